// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows the entries of the node's status.

import { element } from './dom.js';
import { addressOf } from './page.js';
import { badge, timeAgo } from './widgets.js';

/**
 * @import {StatusEntry} from './types.js'
 * @import {Look} from './widgets.js'
 */

/** @param {StatusEntry} entry */
export function isChangeInProgress({ type }) {
  return type === 'rollout-waiting' || type === 'rollout-running';
}

/** @type {(entry: StatusEntry) => Look} */
export function lookOfEntry({ type, severity }) {
  if (type === 'rollout-waiting') return { tone: 'info', label: 'Proposal' };
  if (type === 'rollout-running') return { tone: 'info', label: 'Rolling out' };
  if (severity === 'critical') return { tone: 'bad', label: 'Critical' };
  return severity === 'warning' ? { tone: 'warning', label: 'Warning' } : { tone: 'neutral', label: 'Note' };
}

/**
 * Returns the view that tells more about an entry, or null if only the console has one.
 * @param {StatusEntry} entry
 */
function addressOfEntry({ type, path }) {
  const subject = /^\/(app|srv)\/[^/]+/.exec(path)?.[0];
  const isOfRollout = type.startsWith('rollout-') || type === 'proposal-failed';
  return subject ? addressOf(isOfRollout ? `${subject}/rollout` : subject) : null;
}

/** @param {StatusEntry[]} entries */
export function entryList(entries) {
  return element('ul.entries', {}, entries.map((entry) => {
    const { by, reason } = entry.details;
    const { tone, label } = lookOfEntry(entry);
    const href = addressOfEntry(entry);
    const action = entry.type === 'rollout-waiting' ? 'Review' : 'Follow';
    return element('li', { key: `${entry.type} ${entry.path}` },
      badge(tone, label),
      element('div.text', {},
        element('p', {}, element(href ? 'a.subject' : 'span.subject', { href }, entry.path), ' ', entry.summary),
        (by || reason) && element('p', {}, by && element('strong', {}, by), by && reason && ': ',
          reason && element('bdi', {}, reason)),
        element('p.muted', {}, timeAgo(entry.since), !isChangeInProgress(entry) && ` · ${entry.next_step}`)),
      isChangeInProgress(entry)
        && element('a.button.primary', { href, 'aria-label': `${action} ${entry.path}` }, action));
  }));
}

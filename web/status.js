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

/** The types that one outage can have, from its cause to its effects, as in statusproblems.cpp. */
const typesOfOutage = ['secret-destroyed', 'token-refused', 'service-unhealthy', 'instances-unhealthy',
  'application-deleted', 'revert-blocked', 'version-refused', 'instances-waiting', 'health-flapping', 'floor-holding',
  'hosts-missing', 'service-down', 'service-gone', 'master-lost', 'hosts-expired'];

/**
 * Returns the entry that explains an entry best: itself, or another one with the same path. The advice for an effect
 * would be wrong, such as to delete expired hosts whose token was refused.
 * @type {(entry: StatusEntry, entries: StatusEntry[]) => StatusEntry}
 */
function causeOf(entry, entries) {
  const rank = typesOfOutage.indexOf(entry.type);
  const causes = typesOfOutage.slice(0, Math.max(rank, 0))
    .flatMap((type) => entries.find((other) => other.type === type && other.path === entry.path) ?? []);
  return causes[0] ?? entry;
}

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

/**
 * @param {StatusEntry[]} shown
 * @param {StatusEntry[]} entries All that are known, which may explain the shown ones.
 */
export function entryList(shown, entries = shown) {
  return element('ul.entries', {}, shown.map((entry) => {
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
        element('p.muted', {}, timeAgo(entry.since),
          !isChangeInProgress(entry) && ` · ${causeOf(entry, entries).next_step}`)),
      isChangeInProgress(entry)
        && element('a.button.primary', { href, 'aria-label': `${action} ${entry.path}` }, action));
  }));
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows instances as dots, and as the rows of a table.

import { element } from './dom.js';
import { addressOf } from './page.js';
import { badge, counted, gapNotes, nameOf, timeAgo, versionName } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {Instance, InstanceGroup, Instances} from './types.js'
 * @import {Look, Tone} from './widgets.js'
 */

export const instancesPerPage = 100;
const maxDots = 120;

/** @type {Record<string, Look | undefined>} */
const looksOfStates = {
  serving: { tone: 'good', label: 'serving' },
  waiting: { tone: 'warning', label: 'waiting' },
  starting: { tone: 'warning', label: 'starting' },
  restarting: { tone: 'warning', label: 'restarting' },
  unhealthy: { tone: 'bad', label: 'unhealthy' },
  crashed: { tone: 'bad', label: 'crashed' },
  silent: { tone: 'bad', label: 'silent' },
  'token-refused': { tone: 'bad', label: 'token refused' },
  disabled: { tone: 'neutral', label: 'out of service' },
};

/** For an instance that serves, but not with the stored version. @type {Record<string, Look | undefined>} */
const looksOfVersions = {
  candidate: { tone: 'info', label: 'trying a change' },
  refused: { tone: 'warning', label: 'refusing the change' },
  outdated: { tone: 'warning', label: 'outdated' },
  waiting: { tone: 'warning', label: 'waiting' },
};

/**
 * @param {string} state
 * @param {string} [status] Of its version of an application.
 * @returns {Look}
 */
export function lookOfInstance(state, status = '') {
  const ofVersion = state === 'serving' ? looksOfVersions[status] : undefined;
  return ofVersion ?? looksOfStates[state] ?? { tone: 'neutral', label: state };
}

/** @type {(tone: Tone, title?: string) => Content} */
export function dot(tone, title) {
  return element(`span.dot.${tone}`, { title });
}

/**
 * Returns a dot for each instance, or a bar if there are too many, and their numbers in words.
 * @param {InstanceGroup[]} groups
 */
export function fleet(groups) {
  const parts = groups.map((group) => ({ ...group, ...lookOfInstance(group.state, group.status) }));
  const total = parts.reduce((sum, { count }) => sum + count, 0);
  if (total === 0) return element('p.muted', {}, 'No instances');
  const dots = () => parts
    .flatMap((part) => Array.from({ length: part.count }, (_, index) => ({ ...part, host: part.hosts[index] })))
    .sort((a, b) => (a.host ?? '~').localeCompare(b.host ?? '~', 'en', { numeric: true }))
    .map(({ host, tone, label }) => dot(tone, host ? `${nameOf(host)}: ${label}` : label));
  const numbers = [...Map.groupBy(parts, ({ label }) => label)].map(([label, same]) =>
    `${same.reduce((sum, { count }) => sum + count, 0).toLocaleString('en')} ${label}`);
  return element('div.fleet', {},
    total <= maxDots
      ? element('div.dots', { 'aria-hidden': 'true' }, dots())
      : element('div.bar', { 'aria-hidden': 'true' },
        parts.map(({ tone, count }) => element(`span.${tone}`, { style: { flexGrow: count } }))),
    element('p.muted', {}, numbers.join(' · ')));
}

/**
 * Returns fleet() for the first page of a list.
 * @param {Instances} list
 * @param {string} application May be empty.
 */
export function fleetOfList({ instances, counts = {}, next }, application) {
  return fleet(next
    ? Object.entries(counts).map(([state, count]) => ({ state, count, hosts: [] }))
    : instances.map(({ host, state, applications }) =>
      ({ state, status: applications[application]?.status, count: 1, hosts: [host] })));
}

/** @param {Instance} instance */
export function stateCell({ state, since, reason, conditions }) {
  const { tone, label } = lookOfInstance(state);
  return [badge(tone, label), ' ', element('span.muted', {}, timeAgo(since, true)),
    [reason, ...Object.values(conditions)].map((sentence) => sentence && element('p.detail', {}, sentence))];
}

/** @param {Instance} instance */
export function labelTags({ labels }) {
  return labels.map((label) => [' ', element('span.tag', {}, label)]);
}

/** @param {Instance['applications'][string] | undefined} use */
export function versionCell(use) {
  return use && [use.version && versionName(use.version), ' ',
    badge(looksOfVersions[use.status]?.tone ?? 'neutral', use.status)];
}

/**
 * Returns the links to other pages of a list, and why it may be incomplete.
 * @param {Instances} list
 * @param {string} path Of the view.
 * @param {string | null} after
 */
export function listEnd({ instances, next, incomplete }, path, after) {
  const gaps = incomplete.filter(({ reason }) => reason !== 'limit' || !next);
  return (next || after || gaps.length > 0) && element('div.card-foot', {}, gapNotes(gaps),
    (next || after) && element('div.actions', {},
      element('span.muted', {}, `This page has ${counted(instances.length, 'instance')}.`),
      after && element('a.button', { href: addressOf(path) }, 'First page'),
      next && element('a.button', { href: addressOf(path, { after: next }) }, 'Next page')));
}

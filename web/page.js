// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What the views share with main.js, which shows them and keeps them current.

import { queryText } from './api.js';

/**
 * @import {Content} from './dom.js'
 * @import {Query} from './api.js'
 * @import {Cluster, Index} from './types.js'
 *
 * @typedef {object} View
 * @property {string} title
 * @property {() => Promise<void>} load Reads what the view shows. It is called again after each change on the node.
 * @property {() => Content} show Is called only after load() has succeeded.
 * @property {string} [address] Replaces the address at which the view was opened.
 * @property {string[]} [paths] Those that it passes to mayWrite().
 * @property {number} [maxAge] After this many seconds, load() is called even without a change.
 *
 * @typedef {{text: string, warnings: string[]}} Outcome
 */

export const page = {
  /** @type {Cluster | null} */
  cluster: null,
  /** @type {Index} */
  index: {},
  /** The result of the last action. @type {Outcome | null} */
  outcome: null,
};

export const events = new EventTarget();

/** Shows the present state of the view. */
export function redraw() {
  events.dispatchEvent(new Event('redraw'));
}

/** Reads the view's data again, and shows it. */
export function reload() {
  events.dispatchEvent(new Event('reload'));
}

/**
 * Returns the address of a view.
 * @param {string} path
 * @param {Query} query
 */
export function addressOf(path, query = {}) {
  return `#${path}${queryText(query)}`;
}

/** @type {(application: string, file: string) => string} */
export function editorAddress(application, file) {
  return addressOf(`${application}/edit`, { file });
}

/**
 * Reports that an action has succeeded.
 * @param {string} text
 * @param {string[]} warnings
 * @param {string} [address] Of the view that follows.
 */
export function announce(text, warnings, address) {
  if (address) {
    history.pushState(null, '', address);
    events.dispatchEvent(new Event('navigate'));
  }
  const outcome = (page.outcome = { text, warnings });
  setTimeout(() => { // A plain success would soon contradict the live view.
    if (page.outcome === outcome && warnings.length === 0) page.outcome = null;
  }, 8000);
  reload();
}

/** @param {string} path */
export function mayWrite(path) {
  return page.index.writable?.includes(path) ?? false;
}

/** Returns the name that the history gives to the person at this page. It is empty on an open node. */
export function ownName() {
  const { token } = page.index;
  return token?.subject ? `${token.name}/${token.subject}` : token?.name ?? '';
}

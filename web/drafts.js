// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Keeps edits until they are stored or discarded. They survive errors, reloads and a new sign-in, but not the tab.

import { recall, recallAll, remember } from './storage.js';

/**
 * @import {ConfigFile} from './types.js'
 *
 * @typedef {object} Draft
 * @property {string} application
 * @property {string} etag Of the version that the edit builds on.
 * @property {ConfigFile} original The file in that version.
 * @property {string} text As the text area has it.
 * @property {string} reason
 * @property {string} [change] The id of the proposal or the version of the rollout that has this text.
 */

/** Those that only the memory of the page has. @type {Set<string>} */
const volatile = new Set();

/** @type {(application: string, file: string) => string} */
function keyOf(application, file) {
  return `draft ${application} ${file}`;
}

/** @type {(application: string, file: string) => Draft | undefined} */
export function findDraft(application, file) {
  return /** @type {Draft | undefined} */ (recall(keyOf(application, file)));
}

export function allDrafts() {
  return /** @type {Draft[]} */ (recallAll('draft '));
}

/** Returns those that only this tab has. */
export function unsentDrafts() {
  return allDrafts().filter(({ change }) => !change);
}

/** @param {Draft} draft */
export function keepDraft(draft) {
  const key = keyOf(draft.application, draft.original.path);
  if (remember(key, draft)) volatile.delete(key);
  else volatile.add(key);
}

/** @param {Draft} draft */
export function discardDraft({ application, original }) {
  remember(keyOf(application, original.path), undefined);
  volatile.delete(keyOf(application, original.path));
}

/** Returns whether a reload would lose a draft, because the browser has refused to store it. */
export function hasVolatileDraft() {
  return volatile.size > 0;
}

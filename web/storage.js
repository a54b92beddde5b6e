// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Keeps values for as long as the tab is open. If the browser refuses that, they last until the page is loaded again.

/** One origin may have several clusters below different prefixes, and none may get the token of another. */
const prefix = `nesoi ${location.pathname} `;

/** @type {Map<string, unknown>} */
const values = new Map();
try {
  for (const [key, text] of Object.entries(sessionStorage)) {
    if (key.startsWith(prefix)) values.set(key.slice(prefix.length), JSON.parse(text));
  }
} catch {
  // The browser blocks the storage.
}

/** @param {string} key */
export function recall(key) {
  return values.get(key);
}

/** @param {string} beginning */
export function recallAll(beginning) {
  return [...values].filter(([key]) => key.startsWith(beginning)).map(([, value]) => value);
}

/**
 * @param {string} key
 * @param {unknown} value With undefined, the key is removed.
 * @returns {boolean} Whether the value would survive a reload.
 */
export function remember(key, value) {
  if (value === undefined) values.delete(key);
  else values.set(key, value);
  try {
    sessionStorage.removeItem(prefix + key);
    if (value !== undefined) sessionStorage.setItem(prefix + key, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

export function forgetAll() {
  for (const key of [...values.keys()]) remember(key, undefined);
}

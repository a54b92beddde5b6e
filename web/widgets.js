// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The small parts that several views show.

import { ApiError } from './api.js';
import { element } from './dom.js';

/**
 * @import {Content, Properties} from './dom.js'
 * @import {Gap} from './types.js'
 * @typedef {'good' | 'info' | 'warning' | 'bad' | 'neutral'} Tone
 * @typedef {{tone: Tone, label: string}} Look
 */

/** @type {(count: number, noun: string) => string} */
export function counted(count, noun) {
  return `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;
}

/** @param {string} path */
export function nameOf(path) {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** @param {string} etag */
export function unquoted(etag) {
  return etag.replaceAll('"', '');
}

/** @param {string} version Of a rollout. The addresses of the page have only its digits. */
export function digitsOf(version) {
  return version.replaceAll(/\D/g, '');
}

/** @param {string} timestamp Such as "2027-01-09 14:00:23.134163", in UTC. */
function secondsOf(timestamp) {
  return Date.parse(`${timestamp.slice(0, 19).replace(' ', 'T')}Z`) / 1000;
}

/**
 * Returns the name that `nesoi history` shows for a version, as shortVersionName() in core/common does.
 * @param {string} timestamp
 */
export function versionName(timestamp) {
  const microseconds = BigInt(secondsOf(timestamp)) * 1_000_000n + BigInt(timestamp.slice(20));
  const name = (BigInt.asUintN(64, microseconds * 0x9e3779b97f4a7c15n) >> 36n).toString(16).padStart(7, '0');
  return element('code.version', { title: `${timestamp} UTC` }, name);
}

/**
 * @param {string} timestamp
 * @param {boolean} isLasting It is the beginning of a state that still holds.
 */
export function timeAgo(timestamp, isLasting = false) {
  const date = new Date(secondsOf(timestamp) * 1000);
  const minutes = Math.trunc((Date.now() - date.getTime()) / 60_000);
  const span = minutes < 60 ? counted(minutes, 'minute') : counted(Math.trunc(minutes / 60), 'hour');
  let text = (isLasting ? 'since ' : '') + date.toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
  if (minutes === 0) text = isLasting ? 'for under a minute' : 'just now';
  else if (minutes > 0 && minutes < 24 * 60) text = isLasting ? `for ${span}` : `${span} ago`;
  return element('time', { datetime: date.toISOString(), title: `${timestamp.slice(0, 19)} UTC` }, text);
}

/** @type {(tone: Tone, text: Content) => Content} */
export function badge(tone, text) {
  return element(`span.badge.${tone}`, {}, text);
}

/** @type {(tone: Tone, ...content: Content[]) => Content} */
export function notice(tone, ...content) {
  return element(`div.notice.${tone}`, {}, element('div', {}, content));
}

/** @param {unknown} error May be null. */
export function errorNotice(error) {
  if (!error) return null;
  const places = error instanceof ApiError ? error.places : [];
  return element('div', { role: 'alert' }, notice('bad', error instanceof Error ? error.message : String(error),
    places.length > 0 && element('ul', {}, places.map((place) => element('li', {}, place)))));
}

/** @param {string[]} warnings */
export function warningNotices(warnings) {
  return [...new Set(warnings)].map((warning) => notice('warning', warning));
}

/** @param {Gap[]} gaps Why a list may lack entries. */
export function gapNotes(gaps) {
  return gaps.map(({ summary }) => element('p.muted.note', {}, `This list may be incomplete. ${summary}`));
}

/**
 * @param {string} label
 * @param {() => unknown} action
 * @param {string} look The classes, such as ".primary".
 * @param {Properties} properties
 */
export function button(label, action, look = '', properties = {}) {
  return element(`button.button${look}`, { type: 'button', onclick: action, ...properties }, label);
}

/** @type {(isMasked: boolean | undefined, isShown: boolean, toggle: () => unknown) => Content} */
export function secretsButton(isMasked, isShown, toggle) {
  return (isMasked || isShown) && button(isShown ? 'Hide secrets' : 'Show secrets', toggle, '.small');
}

/** @type {(label: string, value: string, change: (value: string) => void, properties?: Properties) => Content} */
export function field(label, value, change, properties = {}) {
  /** @param {Event} event */
  const oninput = (event) => change(/** @type {HTMLInputElement} */ (event.target).value);
  return element('label.field', {}, element('span', {}, label),
    element('input', { type: 'text', autocomplete: 'off', value, oninput, ...properties }));
}

/** @type {(look: string, submit: () => unknown, ...content: Content[]) => Content} */
export function form(look, submit, ...content) {
  /** @param {Event} event */
  const onsubmit = (event) => {
    event.preventDefault();
    submit();
  };
  return element(`form${look}`, { onsubmit }, content);
}

/**
 * @param {Content} title
 * @param {Content} actions They stand beside the title.
 * @param {Content[]} content
 */
export function card(title, actions, ...content) {
  return element('section.card', {},
    element('div.card-head', {}, element('h2', {}, title), element('div.actions', {}, actions)), content);
}

/** @param {Content[]} content */
export function cardBody(...content) {
  return element('div.card-body', {}, content);
}

/** @type {(kind: string, name: string, ...facts: Content[]) => Content} */
export function heading(kind, name, ...facts) {
  return element('div.heading', {},
    element('nav.trail', { 'aria-label': 'Breadcrumb' }, element('a', { href: '#/' }, 'Overview'), ` / ${kind}`),
    element('h1', {}, name), element('div.facts', {}, facts));
}

/**
 * Returns a table that becomes a list on a phone.
 * @param {string[]} columns
 * @param {{key: string, cells: Content[]}[]} rows
 */
export function table(columns, rows) {
  return element('table', {},
    element('thead', {}, element('tr', {}, columns.map((name) => element('th', { scope: 'col' }, name)))),
    element('tbody', {}, rows.map(({ key, cells }) =>
      element('tr', { key }, cells.map((cell) => element('td', {}, cell))))));
}

/** @param {string} text A browser needs too long to lay out all lines of a long one after each key. */
export function isLong(text) {
  return text.length > 100_000;
}

/**
 * Puts line numbers beside a text, unless it is long and can be edited.
 * @param {string} text
 * @param {import('./dom.js').Element} body Shows the text.
 */
export function numbered(text, body) {
  if (body.tag === 'textarea' && isLong(text)) return element('div.code', {}, null, body);
  const numbers = text.split('\n').map((_, index) => index + 1).join('\n');
  return element('div.code', {}, element('pre.numbers', { 'aria-hidden': 'true' }, numbers), body);
}

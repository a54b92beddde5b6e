// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Requests to the node that has served the page.

import { currentSession, renewSession } from './session.js';

/**
 * @typedef {Record<string, string | number | boolean | string[] | null | undefined>} Query Empty values are left out.
 * @typedef {{query?: Query, headers?: Record<string, string>, body?: BodyInit, reason?: string,
 *   seconds?: number}} Options
 * @typedef {{status: number, headers: Headers, text: string}} Reply
 */

export class ApiError extends Error {
  /**
   * @param {string} message
   * @param {number} status 0 if no node has responded.
   * @param {string[]} places Where a configuration violates its schema.
   */
  constructor(message, status = 0, places = []) {
    super(message);
    this.status = status;
    this.places = places;
  }
}

/** @type {(error: unknown, ...statuses: number[]) => boolean} */
export function hasStatus(error, ...statuses) {
  return error instanceof ApiError && statuses.includes(error.status);
}

/** @param {Query} query */
export function queryText(query) {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values].flat().filter(Boolean).map((value) => `${name}=${encodeURIComponent(String(value))}`));
  return pairs.length > 0 ? `?${pairs.join('&')}` : '';
}

/** @param {Reply} reply */
function errorOf({ status, headers, text }) {
  if (!headers.get('Content-Type')?.startsWith('application/problem+json')) {
    return new ApiError(`A proxy has sent status ${status} in place of the node.`, status >= 500 ? 0 : status);
  }
  /** @type {{detail: string, errors?: {pointer: string, detail: string, for?: string}[]}} */
  const { detail, errors = [] } = JSON.parse(text);
  return new ApiError(detail, status,
    errors.map((error) => `${error.for ? `for ${error.for}: ` : ''}${error.pointer}: ${error.detail}`));
}

/** @type {(method: string, path: string, options: Options) => Promise<Reply>} */
async function exchange(method, path, { query = {}, headers, body, reason, seconds = 20 }) {
  const session = currentSession();
  try {
    const response = await fetch(`..${path}${queryText(query)}`, {
      method,
      body,
      headers: {
        'Nesoi-Page': 'true',
        ...(session && { Authorization: `Bearer ${session.token}` }),
        ...(session?.name && { 'Nesoi-Token-Name': session.name }),
        // A header has one byte for each character, and the node expects UTF-8.
        ...(reason && { 'Nesoi-Reason': String.fromCharCode(...new TextEncoder().encode(reason)) }),
        ...headers,
      },
      cache: 'no-store',
      redirect: 'error',
      signal: AbortSignal.timeout(seconds * 1000),
    });
    return { status: response.status, headers: response.headers, text: await response.text() };
  } catch {
    throw new ApiError('Cannot reach the node.');
  }
}

/**
 * @param {string} method
 * @param {string} path
 * @param {Options} options
 * @throws {ApiError}
 */
export async function send(method, path, options = {}) {
  const session = currentSession();
  let reply = await exchange(method, path, options);
  if (reply.status === 401 && await renewSession(session)) reply = await exchange(method, path, options);
  if (reply.status >= 400) throw errorOf(reply);
  return reply;
}

/**
 * Sends a request that changes something.
 * @param {string} method
 * @param {string} path
 * @param {Options} options
 */
export async function write(method, path, options) {
  try {
    return await send(method, path, options);
  } catch (error) {
    if (!hasStatus(error, 0)) throw error;
    throw new ApiError('No response has arrived, so it is unknown whether the node has done this. The page will show '
      + 'the result when it reaches the node. You can safely try again.');
  }
}

/** @type {(reply: Reply) => string[]} */
export function warningsOf({ headers }) {
  /** @type {{text?: string}[]} */
  const fields = JSON.parse(headers.get('Nesoi-Warning-Fields') ?? '[]');
  return [...headers.get('Nesoi-Warning')?.split(' | ') ?? [], ...fields.flatMap(({ text }) => text ?? [])];
}

/**
 * Returns what people should know about a write that has succeeded.
 * @param {Reply} reply
 */
export function doubtsOf({ headers }) {
  const isAlone = headers.has('Nesoi-Cut-Off') || headers.get('Nesoi-Decided-By') === 'node';
  return isAlone ? ['The node has decided this without the others. A change through another node can still replace it, '
    + 'so look at it again later.'] : [];
}

/** The last responses of the present view, by their addresses. @type {Map<string, {etag: string, value: unknown}>} */
const known = new Map();

export function forgetResponses() {
  known.clear();
}

/**
 * Reads JSON. If the resource has not changed, the node does not send it again, and the result is the same object.
 * @param {string} path
 * @param {Query} query
 * @returns {Promise<any>}
 */
export async function read(path, query = {}) {
  const address = path + queryText(query);
  const last = known.get(address);
  const reply = await send('GET', address, { headers: last && { 'If-None-Match': last.etag } });
  if (reply.status === 304) return last?.value;
  const value = JSON.parse(reply.text);
  const etag = reply.headers.get('ETag');
  if (etag) known.set(address, { etag, value });
  return value;
}

/**
 * Like read(), but returns null if the resource does not exist.
 * @param {string} path
 * @param {Query} query
 */
export function readIfPresent(path, query = {}) {
  return read(path, query).catch((error) => (hasStatus(error, 404) ? null : Promise.reject(error)));
}

/**
 * Like readIfPresent(), but also returns null if the token may not read the resource.
 * @param {string} path
 * @param {Query} query
 */
export function readIfVisible(path, query = {}) {
  return readIfPresent(path, query).catch((error) => (hasStatus(error, 403) ? null : Promise.reject(error)));
}

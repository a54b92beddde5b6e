// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// A client of Nesoi to copy into your project. docs/guides/your-program.md shows how to use it.

import { mkdtempDisposableSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';

const maxResponse = 64 << 20; // bytes

/** @typedef {{ name: string, config: any, updated_at: string }} Application */
/** @typedef {{ status: number, headers: http.IncomingHttpHeaders, document: any }} Response */
/** @typedef {(config: any) => void | Promise<void>} Use */

export class NesoiError extends Error {
  /**
   * @param {string} message
   * @param {number} status That of a node's refusal, or 0 if no node has responded.
   */
  constructor(message, status = 0) {
    super(message);
    this.status = status;
  }
}

export class Nesoi {
  /** @type {{ nodes: string[], ca?: string, token?: string }} */
  #context;
  #lastGoodNode;
  /** @type {Set<string>} */
  #recentWarnings = new Set();

  /**
   * @param {string} contextFile
   * @param {{ timeout?: number, wait?: number }} seconds How long a response may take, and how long a long poll lasts.
   */
  constructor(contextFile, { timeout = 5, wait = 30 } = {}) {
    this.#context = JSON.parse(readFileSync(contextFile, 'utf8'));
    this.nodes = this.#context.nodes;
    this.timeout = timeout;
    this.wait = wait;
    this.#lastGoodNode = this.nodes[0];
  }

  /**
   * Returns the JSON of the first node that responds. The request must be safe to repeat.
   * @param {string} method
   * @param {string} path
   * @param {unknown} [document]
   * @returns {Promise<any>}
   */
  async request(method, path, document) {
    const failures = [];
    for (const node of new Set([this.#lastGoodNode, ...this.nodes])) {
      try {
        const response = await this.send(node, method, path, { document });
        this.#lastGoodNode = node;
        return response.document;
      } catch (error) {
        if (!(error instanceof NesoiError) || (error.status >= 400 && error.status < 500)) throw error;
        failures.push(error.message);
      }
    }
    throw new NesoiError(`All nodes have failed. ${failures.join(' ')}`);
  }

  /**
   * Calls `use` with each new configuration of an application, until the process exits. It throws to refuse one.
   * Resolves once `use` has accepted the first. That comes from `copyFile` if no node has a better one.
   * @param {string} name
   * @param {string} copyFile
   * @param {Use} use
   * @returns {Promise<void>}
   */
  follow(name, copyFile, use) {
    return new Promise((resolve) => new Follower(this, `/app/${name}`, copyFile, use, resolve).run());
  }

  /**
   * Sends the heartbeats of a host. Returns a function that ends them and deletes the host.
   * @param {string} service
   * @param {string} name
   * @param {Record<string, string>} endpoints
   * @returns {() => Promise<void>}
   */
  register(service, name, endpoints, ttl = 30) {
    const end = new AbortController();
    /** @type {(method: string, document?: unknown) => Promise<void>} */
    const write = (method, document) =>
      this.request(method, `/srv/${service}/${name}`, document)
        .catch((error) => this.warn(`Cannot update the host ${name}. ${error.message}`));
    const sendHeartbeats = async () => {
      while (!end.signal.aborted) {
        await write('PUT', { name, endpoints, ttl, reap: 3600 });
        await sleep((ttl / 3) * 1000, null, { signal: end.signal }).catch(() => {}); // It rejects at the end.
      }
      await write('DELETE');
    };
    const deleted = sendHeartbeats();
    return () => {
      end.abort();
      return deleted;
    };
  }

  /**
   * Sends one request to one node. With an ETag, this is a long poll. `fetch()` would not take a CA.
   * @param {string} node
   * @param {string} method
   * @param {string} path
   * @param {{ document?: unknown, etag?: string }} options
   * @returns {Promise<Response>}
   */
  async send(node, method, path, { document, etag } = {}) {
    const { ca, token } = this.#context;
    const headers = {
      ...(token && { Authorization: `Bearer ${token}` }),
      ...(etag && { 'If-None-Match': etag, Prefer: `wait=${this.wait}` }),
    };
    const signal = AbortSignal.timeout((this.timeout + (etag ? this.wait : 0)) * 1000);
    /** @type {http.IncomingMessage} */
    let response;
    let body = '';
    try {
      response = await new Promise((resolve, reject) =>
        (node.startsWith('http:') ? http : https)
          .request(node.replace(/\/$/, '') + path, { method, headers, ca, signal, agent: false }, resolve)
          .on('error', reject)
          .end(JSON.stringify(document)));
      for await (const chunk of response.setEncoding('utf8')) {
        body += chunk;
        if (body.length > maxResponse) throw new Error('The response is too large');
      }
    } catch (error) {
      throw new NesoiError(`Cannot reach ${node}: ${signal.aborted ? 'timed out' : describe(error)}.`);
    }
    const status = response.statusCode ?? 0;
    const parsed = status === 204 || status === 304 ? null : parseJson(body);
    if ((status < 300 || status === 304) && parsed !== undefined && isFromNode(response.headers))
      return { status, headers: response.headers, document: parsed };
    if (String(parsed?.type).startsWith('urn:nesoi:'))
      throw new NesoiError(`${node} responds with ${status}: ${parsed.detail}`, status);
    throw new NesoiError(`The response ${status} of ${node} is not from Nesoi. Is a proxy in the way?`);
  }

  /**
   * Logs a problem, but the same one only once a minute.
   * @param {string} message
   */
  warn(message) {
    if (this.#recentWarnings.has(message)) return;
    this.#recentWarnings.add(message);
    setTimeout(() => this.#recentWarnings.delete(message), 60_000).unref();
    console.error(`nesoi: ${message}`);
  }
}

/** @type {(error: any) => string} */
const describe = (error) => error?.message || error?.code || String(error);

/**
 * A proxy can respond with 200, too. It may also change a header of the node, so one of these is enough.
 * @param {http.IncomingHttpHeaders} headers
 */
function isFromNode(headers) {
  return /^(private, )?no-cache$/.test(headers['cache-control'] ?? '') || /"[0-9a-f]{16}-/.test(headers.etag ?? '');
}

/**
 * @param {any} document
 * @returns {document is Application}
 */
function isApplication(document) {
  return document?.config !== undefined && typeof document.updated_at === 'string';
}

/** @param {string} text */
function parseJson(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Follows one application. A later version always has a later `updated_at`, which can be compared as text. */
class Follower {
  /**
   * @param {Nesoi} nesoi
   * @param {string} path
   * @param {string} copyFile
   * @param {Use} use
   * @param {() => void} onAccepted
   */
  constructor(nesoi, path, copyFile, use, onAccepted) {
    this.nesoi = nesoi;
    this.path = path;
    this.copyFile = copyFile;
    this.use = use;
    this.onAccepted = onAccepted;
    this.copy = this.readCopy(); // Only until the program has started
    this.newest = this.copy?.updated_at ?? '';
  }

  async run() {
    while (true) {
      for (const node of this.nesoi.nodes) await this.poll(node).catch((error) => this.nesoi.warn(describe(error)));
      await this.startWithCopy();
      await sleep(1000);
    }
  }

  /**
   * Stays with a node until it fails. The first request does not wait, so that errors show at once.
   * @param {string} node
   */
  async poll(node) {
    /** @type {string | undefined} */
    let etag;
    while (true) {
      const { status, headers, document } = await this.nesoi.send(node, 'GET', this.path, { etag });
      const isNew = status !== 304 && (await this.receive(node, document));
      if (headers['nesoi-stale'] || headers['nesoi-cut-off'])
        throw new NesoiError(`${node} is stale or cut off, so it may lack changes.`);
      await this.startWithCopy();
      etag = headers.etag ?? etag;
      if (!isNew) await sleep(500); // A proxy might not let the request wait.
    }
  }

  /**
   * Returns whether the version is new.
   * @param {string} node
   * @param {unknown} application
   */
  async receive(node, application) {
    if (!isApplication(application))
      throw new NesoiError(`The response of ${node} is not from Nesoi. Is a proxy in the way?`);
    if (application.updated_at < this.newest)
      throw new NesoiError(`${node} has only an older version of ${this.path} than that of ${this.newest}.`);
    if (application.updated_at === this.newest) return false;
    this.newest = application.updated_at;
    if (await this.offer(application)) this.writeCopy(application);
    return true;
  }

  /**
   * Returns whether the program has accepted a version.
   * @param {Application} application
   */
  async offer(application) {
    try {
      if (JSON.stringify(application.config).includes('nesoi-secret('))
        throw new Error('It refers to a secret, which needs nesoi run.');
      await this.use(application.config);
    } catch (error) {
      this.nesoi.warn(`${this.path} of ${application.updated_at} is refused: ${describe(error)}`);
      return false;
    }
    this.copy = undefined;
    setImmediate(this.onAccepted); // The caller writes the copy first.
    return true;
  }

  async startWithCopy() {
    if (this.copy) await this.offer(this.copy);
    this.copy = undefined;
  }

  readCopy() {
    try {
      const copy = JSON.parse(readFileSync(this.copyFile, 'utf8'));
      if (!isApplication(copy) || `/app/${copy.name}` !== this.path) throw new Error(`It is no copy of ${this.path}.`);
      return copy;
    } catch (error) {
      if (Object(error).code !== 'ENOENT') this.nesoi.warn(`Cannot read ${this.copyFile}: ${describe(error)}`);
      return undefined;
    }
  }

  /**
   * Replaces the file in one step. Only the owner can read it.
   * @param {Application} application
   */
  writeCopy(application) {
    try {
      using folder = mkdtempDisposableSync(`${this.copyFile}.`);
      writeFileSync(`${folder.path}/new`, JSON.stringify(application), { mode: 0o600, flush: true });
      renameSync(`${folder.path}/new`, this.copyFile);
    } catch (error) {
      this.nesoi.warn(`Cannot write ${this.copyFile}: ${describe(error)}.`);
    }
  }
}

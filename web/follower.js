// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Keeps one view current. It asks the node once a second whether anything has changed, and holds no connection open,
// because all tabs of a browser share six connections to a node.

import { hasStatus, read, send } from './api.js';
import { page } from './page.js';

/** @import {View} from './page.js' */

const usualPause = 1000;
const maxPause = 5000;
/** After slow reads, the pause is this many times as long as they were. So a busy cluster is not asked all the time. */
const pauseFactor = 4;

export class Follower {
  /** When the view was last known to be current, or null if it has no data. @type {Date | null} */
  confirmedAt = null;
  /** Why the last attempt has failed. @type {unknown} */
  error = null;
  #notify;
  /** That of the node at the last load. @type {string | null} */
  #revision = null;
  #loadedAt = 0;
  #isOutdated = true;
  #isStopped = false;
  /** Ends the present pause. */
  #wake = () => {};

  /**
   * @param {View} view
   * @param {() => void} notify Is called after each attempt.
   */
  constructor(view, notify) {
    this.view = view;
    this.#notify = notify;
    this.#run();
  }

  /** Loads the view as soon as possible, even if the node has no change. */
  reload() {
    this.#isOutdated = true;
    this.#wake();
  }

  stop() {
    this.#isStopped = true;
    this.#wake();
  }

  async #run() {
    while (!this.#isStopped) {
      const start = performance.now();
      await this.#update();
      if (this.#isStopped) return;
      this.#notify();
      if (this.#isOutdated || this.#isStopped) continue;
      const pause = Math.min(Math.max(pauseFactor * (performance.now() - start), usualPause), maxPause);
      await new Promise((resolve) => {
        this.#wake = () => resolve(undefined);
        setTimeout(() => document.hidden || resolve(undefined), pause);
      });
    }
  }

  async #update() {
    const isForced = this.#isOutdated || this.error !== null;
    this.#isOutdated = false;
    try {
      const { text, headers } = await send('GET', '/cluster', { seconds: 5 });
      page.cluster = JSON.parse(text);
      const revision = headers.get('Nesoi-Revision');
      const age = (performance.now() - this.#loadedAt) / 1000;
      const isUnchanged = revision !== null && revision === this.#revision; // An older node or a proxy may send none.
      if (isForced || !isUnchanged || age > (this.view.maxAge ?? Infinity)) {
        // Both must have ended before the next attempt begins.
        const [index, view] = await Promise.allSettled([read('/', { writable: this.view.paths }), this.view.load()]);
        if (index.status === 'rejected') throw index.reason;
        if (!this.#isStopped) page.index = index.value;
        if (view.status === 'rejected') throw view.reason;
        [this.#revision, this.#loadedAt] = [revision, performance.now()];
      }
      [this.confirmedAt, this.error] = [new Date(), null];
    } catch (error) {
      this.error = error;
      if (hasStatus(error, 403, 404)) this.confirmedAt = null;
    }
  }
}

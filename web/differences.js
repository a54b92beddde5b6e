// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows what the node has found between two versions. The page compares and masks nothing itself.

import { send } from './api.js';
import { element } from './dom.js';
import { redraw } from './page.js';
import { button, card, errorNotice, secretsButton } from './widgets.js';

/**
 * @import {Query} from './api.js'
 * @import {Element} from './dom.js'
 * @import {Differences} from './types.js'
 */

/** @param {Differences['lines'][number]} line */
function row({ text, place, before, after }) {
  if (before === undefined && after === undefined) return element('li.remark', {}, text);
  return element('li', {}, element('span.place', {}, place),
    element('span.values', {},
      before !== undefined && element('del', {}, element('span.sign', {}, '− '), before),
      after !== undefined && element('ins', {}, element('span.sign', {}, '+ '), after)));
}

/** One comparison, with a button that shows its secrets. */
export class Comparison {
  /** @type {Differences | null} */
  result = null;
  /** @type {unknown} */
  error = null;
  #application;
  #query;
  #document;
  #showsSecrets = false;
  #latestRequest = 0;
  /** It can have thousands of lines, so it is made only once. @type {Element | null} */
  #list = null;

  /**
   * @param {string} application
   * @param {Query} query
   * @param {string} [document] A version that is not stored.
   */
  constructor(application, query, document) {
    this.#application = application;
    this.#query = query;
    this.#document = document;
  }

  /** A failure does not throw: it sets `error`, and removes the result. */
  async load() {
    const request = ++this.#latestRequest;
    let [result, error] = [/** @type {Differences | null} */ (null), /** @type {unknown} */ (null)];
    try {
      const reply = await send(this.#document ? 'POST' : 'GET', `${this.#application}/differences`,
        { query: { ...this.#query, show_secrets: this.#showsSecrets }, body: this.#document });
      result = JSON.parse(reply.text);
    } catch (failure) {
      error = failure;
    }
    if (request !== this.#latestRequest) return;
    [this.result, this.error] = [result, error];
    this.#list = result?.lines.length ? element('ul.differences', {}, result.lines.map(row)) : null;
  }

  secretsButton() {
    const toggle = () => {
      this.#showsSecrets = !this.#showsSecrets;
      return this.load().then(redraw);
    };
    return secretsButton(this.result?.masked, this.#showsSecrets, toggle);
  }

  card() {
    return card('Differences', this.secretsButton(), this.show());
  }

  show() {
    if (this.error) {
      return element('div.card-body', {}, errorNotice(this.error),
        element('div.actions', {}, button('Try again', () => this.load().then(redraw))));
    }
    return this.#list ?? element('p.muted.card-body', {}, this.result ? 'Nothing differs.' : 'Comparing…');
  }
}

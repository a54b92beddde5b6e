// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows a new version of an application before it is written, and then stores it or rolls it out. Dry runs tell which
// of the two the node allows.

import { ApiError, doubtsOf, hasStatus, send, warningsOf, write } from './api.js';
import { element } from './dom.js';
import { addressOf, announce, redraw, reload } from './page.js';
import { isChangeInProgress } from './status.js';
import { button, card, cardBody, counted, digitsOf, errorNotice, field, notice, warningNotices } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {Query} from './api.js'
 * @import {ApplicationFrame} from './application.js'
 * @import {Comparison} from './differences.js'
 * @import {Proposal, Rollout} from './types.js'
 *
 * @typedef {object} Candidate
 * @property {string} document The whole application, as text. Parsing it would change its numbers and its order.
 * @property {string | null} etag Of the version that it replaces; null if there is none.
 * @property {Comparison} comparison It has a result.
 *
 * @typedef {{refusal?: ApiError, warnings: string[], record?: Partial<Rollout & Proposal>}} Forecast
 */

/** @param {Partial<Rollout & Proposal>} record */
function describePlan({ steps, bake, approvals }) {
  if (steps) {
    const sizes = steps.map(({ length }, index) => (index === 0 ? counted(length, 'instance') : `${length} more`));
    return `A rollout tries the change on ${sizes.join(', then on ')}, and watches each step for ${bake} s.`;
  }
  return approvals ? `The rollout starts after ${counted(approvals, 'approval')}.` : 'The leader checks it first.';
}

export class Review {
  reason = '';
  /** Is called with each new reason. @type {(reason: string) => void} */
  onReason = () => {};
  /** Gets the id of the proposal or rollout, or nothing if the version is stored. @type {(change?: string) => void} */
  onSent = () => {};
  isBusy = false;
  #frame;
  #options = { steps: '', bake: '', allow_untested: false };
  /** @type {Forecast | null} */
  #store = null;
  /** @type {Forecast | null} */
  #rollout = null;
  #latestForecast = 0;
  #wasStuck = false;
  /** @type {unknown} */
  #error = null;

  /**
   * @param {ApplicationFrame} frame
   * @param {Candidate} candidate
   */
  constructor(frame, candidate) {
    this.#frame = frame;
    this.candidate = candidate;
  }

  /** Asks the node what each of the two writes would do. */
  async load() {
    const number = ++this.#latestForecast;
    const forecasts = await Promise.all([this.#forecast(false), this.#forecast(true)]);
    if (number === this.#latestForecast) [this.#store, this.#rollout] = forecasts;
  }

  /** @param {boolean} rollsOut */
  #request(rollsOut) {
    const { document: body, etag, comparison } = this.candidate;
    const { pins: pin, restore } = comparison.result ?? {};
    /** @type {Query} */
    const query = rollsOut ? { document: true, pin, ...this.#options } : { pin, restore };
    /** @type {Record<string, string>} */
    const headers = etag ? { 'If-Match': etag } : { 'If-None-Match': '*' };
    const { path } = this.#frame;
    return { method: rollsOut ? 'POST' : 'PUT', path: rollsOut ? `${path}/rollout` : path, query, headers, body };
  }

  /** @type {(rollsOut: boolean) => Promise<Forecast>} */
  async #forecast(rollsOut) {
    if (rollsOut && this.candidate.comparison.result?.restore) {
      return { refusal: new ApiError('An old release has stored it, so a rollout would change it.'), warnings: [] };
    }
    const { method, path, ...options } = this.#request(rollsOut);
    try {
      const reply = await send(method, `/dry-run${path}`, options);
      /** @type {Partial<Rollout & Proposal> & {warnings?: {text: string}[]}} */
      const record = rollsOut ? JSON.parse(reply.text) : {};
      return { record, warnings: [...warningsOf(reply), ...record.warnings?.map(({ text }) => text) ?? []] };
    } catch (error) {
      if (!(error instanceof ApiError) || hasStatus(error, 0, 401, 503)) throw error;
      return { refusal: error, warnings: [] };
    }
  }

  /** @param {boolean} rollsOut */
  async #send(rollsOut) {
    if (this.isBusy) return;
    [this.isBusy, this.#error] = [true, null];
    redraw();
    try {
      const { method, path, ...options } = this.#request(rollsOut);
      const reply = await write(method, path, { ...options, reason: this.reason.trim() });
      const { id, version } = rollsOut ? JSON.parse(reply.text) : { id: undefined, version: undefined };
      this.onSent(id ?? version);
      const known = [...this.#store?.warnings ?? [], ...this.#rollout?.warnings ?? []];
      const warnings = [...warningsOf(reply).filter((warning) => !known.includes(warning)), ...doubtsOf(reply)];
      if (!rollsOut) announce('The change is stored.', warnings, addressOf(`${path}/instances`));
      else if (id) announce('The change is proposed.', warnings, addressOf(path, { proposal: id }));
      else announce('The rollout has started.', warnings, addressOf(path, { version: digitsOf(version) }));
    } catch (error) {
      this.#error = error;
      reload();
    }
    this.isBusy = false;
    redraw();
  }

  /** @param {string[]} knownWarnings */
  show(knownWarnings = []) {
    const { comparison } = this.candidate;
    const [store, rollout] = [this.#store, this.#rollout];
    if (!store || !rollout) return null;
    const warnings = [...knownWarnings, ...comparison.result?.warnings ?? [], ...store.warnings, ...rollout.warnings];
    const isRefusedAlike = store.refusal
      && (store.refusal.message === rollout.refusal?.message || !this.candidate.etag);
    /** @type {(label: string, rollsOut: boolean, look: string) => Content} */
    const action = (label, rollsOut, look) => button(label, () => this.#send(rollsOut), look,
      { 'aria-disabled': String(this.isBusy), disabled: !comparison.result || !(rollsOut ? rollout : store).record });
    const isStuck = Boolean(store.refusal && rollout.refusal);
    /** @type {(what: string, forecast: Forecast) => Content} */
    const explain = (what, { refusal }) => refusal && element('details', { open: isStuck },
      element('summary', {}, `Why it cannot be ${what}`), element('p.muted', {}, refusal.message));
    /** @param {string} reason */
    const setReason = (reason) => this.onReason(this.reason = reason);
    return [
      comparison.card(),
      card('Make the change', null, cardBody(
        warningNotices(warnings),
        !store.refusal && this.#frame.entries.some(isChangeInProgress)
          && notice('warning', 'Another change is in progress. Storing this one ends it.'),
        isRefusedAlike ? errorNotice(store.refusal) : [
          field('Reason', this.reason, setReason, { maxlength: 1000, placeholder: 'Why do you change it?' }),
          rollout.record && element('p', {}, describePlan(rollout.record)),
          !store.refusal && element('p', {}, 'If you store the change, it reaches the instances without a rollout.'),
          this.candidate.etag && [this.#optionFields(isStuck), explain('rolled out', rollout)],
          explain('stored directly', store),
          errorNotice(this.#error),
          element('div.actions', {}, // Each button keeps its place, so that a click cannot hit the other one.
            action(rollout.record?.id ? 'Propose' : 'Roll out', true, rollout.record ? '.primary' : ''),
            action('Store', false, rollout.record || store.refusal ? '' : '.primary'))])),
    ];
  }

  /** @param {boolean} isStuck No write is possible, but an option may help. */
  #optionFields(isStuck) {
    const options = this.#options;
    /** @param {Event} event */
    const onchange = (event) => {
      options.allow_untested = /** @type {HTMLInputElement} */ (event.target).checked;
      reload();
    };
    /** @param {'steps' | 'bake'} name */
    const setter = (name) => (/** @type {string} */ value) => {
      options[name] = value;
      reload();
    };
    this.#wasStuck ||= isStuck; // The fields must not close while a person types in them.
    return element('details', { open: this.#wasStuck }, element('summary', {}, 'Options of the rollout'),
      element('div.options', {},
        field('Steps', options.steps, setter('steps'), { placeholder: 'Such as 1,50%' }),
        field('Bake time in seconds', options.bake, setter('bake'), { type: 'number', min: 0 }),
        element('label.check', {}, element('input', { type: 'checkbox', checked: options.allow_untested, onchange }),
          'Store the change untested if no instance can try it')));
  }
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The views of an application's versions, and of the return to one of them.

import { readIfPresent, send } from './api.js';
import { ApplicationFrame } from './application.js';
import { Comparison } from './differences.js';
import { element } from './dom.js';
import { addressOf, mayWrite, redraw } from './page.js';
import { Review } from './review.js';
import { lookOfChange } from './steps.js';
import { badge, card, cardBody, digitsOf, nameOf, notice, timeAgo, unquoted, versionName } from './widgets.js';

/**
 * @import {View} from './page.js'
 * @import {Version} from './types.js'
 */

const versionsPerPage = 30;
const maxKeys = 6;

/** @param {Version} version */
function marksOf(version) {
  const look = version.rollout && lookOfChange(version.rollout.state);
  return [
    look && badge(look.tone, look.label),
    version.event === 'deleted' && badge('bad', 'Deleted'),
    version.emergency && badge('warning', 'Emergency'),
    version.revert && badge('warning', 'Automatic revert'),
    version.untested && badge('warning', 'Untested'),
    version.overwritten && badge('warning', 'Overwritten'),
  ].map((mark) => mark && [' ', mark]);
}

/** @param {Version} version */
function summaryOf(version) {
  const { keys = [], reason, approved_by: approvers } = version;
  const changed = keys.slice(0, maxKeys).join(', ') + (keys.length > maxKeys ? ' and more' : '');
  const event = version.event === 'created' && !version.rollout ? 'Created' : 'No reason given';
  return element('span.text', {},
    element('span.title', {}, element(reason ? 'bdi' : 'span.muted', {}, reason ?? event), marksOf(version)),
    element('span.muted', {}, version.by ?? 'An unknown client', ', ',
      timeAgo(version.reverted_at ?? version.updated_at),
      approvers?.length ? ` · approved by ${approvers.join(', ')}` : '', changed && ` · ${changed}`));
}

/** @implements {View} */
export class History {
  #frame;
  #before;
  /** @type {Version[]} */
  #versions = [];
  /** The last entry of this page, if older ones follow. */
  #next = '';
  #isIncomplete = false;
  /** Those that were opened, by their paths and ETags. @type {Map<string, Comparison>} */
  #comparisons = new Map();

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = `History of ${path}`;
    this.paths = [path];
    this.#frame = new ApplicationFrame(path);
    this.#before = query.get('before');
  }

  async load() {
    const query = { path: this.#frame.path, keys: true, rollouts: true, limit: versionsPerPage, before: this.#before };
    const [{ text, headers }] = await Promise.all([send('GET', '/history', { query }), this.#frame.load()]);
    /** @type {Version[]} */
    const versions = JSON.parse(text);
    this.#next = headers.has('Link') ? unquoted(versions.at(-1)?.etag ?? '') : '';
    this.#isIncomplete = headers.has('Nesoi-History');
    this.#versions = versions.filter(({ rollout }) => rollout?.state !== 'promoted' && rollout?.state !== 'stored');
  }

  show() {
    const path = `${this.#frame.path}/history`;
    return this.#frame.show('History', card('History', null,
      this.#versions.length === 0 && cardBody(element('p.muted', {}, 'No version is known.')),
      this.#versions.map((version) => this.#entry(version)),
      (this.#next || this.#before || this.#isIncomplete) && element('div.card-foot', {},
        this.#isIncomplete && element('p.muted', {}, 'Versions may be missing, because they are no longer kept, or '
          + 'because a node has not responded.'),
        element('div.actions', {},
          this.#before && element('a.button', { href: addressOf(path) }, 'Latest versions'),
          this.#next && element('a.button', { href: addressOf(path, { before: this.#next }) }, 'Older versions')))));
  }

  /** @param {Version} version */
  #entry(version) {
    const { path, stored } = this.#frame;
    const key = version.path + version.etag;
    const to = unquoted(version.etag);
    const isStored = !version.rollout && version.updated_at === stored?.updated_at;
    const hasText = version.event !== 'deleted';
    const comparison = this.#comparisons.get(key);
    const ontoggle = () => {
      if (!hasText || comparison) return;
      const from = version.event === 'created' || !version.replaces ? 'none' : unquoted(version.replaces);
      const opened = new Comparison(path, version.rollout ? { of: nameOf(version.path), to } : { from, to });
      this.#comparisons.set(key, opened);
      redraw();
      opened.load().then(redraw);
    };
    const id = comparison?.result?.id;
    const change = id && (version.path.endsWith('/proposal') ? { proposal: id } : { version: digitsOf(id) });
    return element('details.version-entry', { key, ontoggle },
      element('summary', {}, summaryOf(version), isStored && badge('good', 'Current'),
        !version.rollout && versionName(version.updated_at)),
      version.event === 'replaced' && !version.replaces && !version.rollout
        && cardBody(element('p.muted', {}, 'The previous version is not known, so these are all values of this one.')),
      hasText ? comparison?.show() : cardBody(element('p.muted', {}, 'The application was deleted.')),
      element('div.card-foot', {}, element('div.actions', {}, comparison?.secretsButton(),
        change && element('a.button.small', { href: addressOf(`${path}/rollout`, change) }, 'Details'),
        hasText && !version.rollout && !isStored && mayWrite(path)
          && element('a.button.small', { href: addressOf(`${path}/return`, { to }) }, 'Return to this version…'))));
  }
}

/** @implements {View} */
export class Return {
  #frame;
  #version;
  #timestamp = '';
  /** @type {Review | null} */
  #review = null;
  /** Set if the application has changed during the review. */
  #isRenewed = false;

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = `Return to an earlier version of ${path}`;
    this.#frame = new ApplicationFrame(path);
    this.#version = /^[0-9a-f-]+$/.exec(query.get('to') ?? '')?.[0] ?? 'unknown';
  }

  async load() {
    const { path } = this.#frame;
    const [contents] = await Promise.all([readIfPresent(`${path}/contents`), this.#frame.load()]);
    const etag = contents?.etag ?? null;
    const earlier = this.#review;
    if (earlier?.isBusy) return;
    if (earlier && earlier.candidate.etag === etag) return earlier.load();
    const comparison = new Comparison(path, { from: etag ? unquoted(etag) : 'none', to: this.#version });
    const [{ text }] = await Promise.all([send('GET', `${path}/history/${this.#version}`), comparison.load()]);
    if (comparison.error) throw comparison.error;
    this.#timestamp = JSON.parse(text).updated_at;
    const review = new Review(this.#frame, { document: text, etag, comparison });
    await review.load();
    review.reason = earlier?.reason ?? `Undo: back to ${versionName(this.#timestamp).children[0]}`;
    [this.#review, this.#isRenewed] = [review, earlier !== null];
  }

  show() {
    const acknowledge = () => {
      this.#isRenewed = false;
      redraw();
    };
    const isSame = this.#review?.candidate.comparison.result?.lines.length === 0;
    return this.#frame.show('History',
      element('h2', {}, 'Return to version ', versionName(this.#timestamp), ', stored ', timeAgo(this.#timestamp)),
      isSame ? notice('good', 'The application has this content now.')
        : this.#isRenewed
          ? element('div', { role: 'alert' }, notice('warning',
            element('p', {}, 'The application has changed in the meantime. Returning would also undo that change.'),
            element('button.button', { onclick: acknowledge }, 'Show the new differences')))
          : this.#review?.show());
  }
}

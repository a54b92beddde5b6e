// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The view that edits one file. It always starts from the unmasked text, so it cannot store a mask.

import { read, readIfPresent, send, warningsOf } from './api.js';
import { ApplicationFrame } from './application.js';
import { confirmAction } from './dialog.js';
import { Comparison } from './differences.js';
import { element } from './dom.js';
import { discardDraft, findDraft, hasVolatileDraft, keepDraft } from './drafts.js';
import { fileTitle, missingFile } from './files.js';
import { encode, findConflict, merge, normalized, withLineEnds } from './lines.js';
import { addressOf, editorAddress, mayWrite, redraw, reload } from './page.js';
import { Review } from './review.js';
import { button, card, cardBody, errorNotice, isLong, notice, numbered, timeAgo, unquoted } from './widgets.js';

/**
 * @import {Draft} from './drafts.js'
 * @import {View} from './page.js'
 * @import {Contents, Version} from './types.js'
 */

/** @implements {View} */
export class Editor {
  #frame;
  #file;
  /** @type {Contents | null} */
  #contents = null;
  /** What others have stored meanwhile. @type {{etag: string, last?: Version, comparison: Comparison} | null} */
  #conflict = null;
  /** @type {Review | null} */
  #review = null;
  /** @type {string[]} */
  #warnings = [];
  #isChecking = false;
  /** What has happened to the draft without an action of its author. */
  #news = '';
  /** @type {unknown} */
  #error = null;

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = `Edit ${path}`;
    this.paths = [path];
    this.#frame = new ApplicationFrame(path);
    this.#file = query.get('file') ?? '';
    this.address = editorAddress(path, this.#file);
  }

  get #draft() {
    return findDraft(this.#frame.path, this.#file);
  }

  get #stored() {
    return this.#contents?.files.find(({ path }) => path === this.#file);
  }

  async load() {
    const { path } = this.#frame;
    const [contents] = await Promise.all([
      readIfPresent(`${path}/contents`, { show_secrets: true }), this.#frame.load()]);
    if (this.#review?.isBusy) return; // The new version may be the draft itself.
    this.#contents = contents;
    this.#followStoredVersion();
    const draft = this.#draft;
    if (!draft || !this.#stored || draft.etag === contents.etag) {
      this.#conflict = null;
    } else if (this.#conflict?.etag !== contents.etag) {
      const comparison = new Comparison(path, { from: unquoted(draft.etag), to: unquoted(contents.etag) });
      const [[last]] = await Promise.all([read(`${path}/history`, { limit: 1 }), comparison.load()]);
      this.#conflict = { etag: contents.etag, last, comparison };
    }
    await this.#review?.load();
  }

  /** Ends a draft that is stored, and moves one to a new version that has left its file alone. */
  #followStoredVersion() {
    const [draft, stored, etag] = [this.#draft, this.#stored, this.#contents?.etag];
    if (!draft || draft.etag === etag) return;
    const wasReviewed = this.#review !== null;
    this.#review = null;
    if (!stored || !etag) return;
    if (normalized(stored.text) === draft.text) {
      discardDraft(draft);
      this.#news = 'Your edit is stored.';
    } else if (stored.text === draft.original.text) {
      keepDraft({ ...draft, etag, original: stored });
      if (wasReviewed) this.#news = 'Another part of the application has changed. Review your edit again.';
    }
  }

  /**
   * @param {string} text
   * @param {Draft} shown What the text area was filled with. A later version may have arrived since.
   */
  #edit(text, shown) {
    const draft = this.#draft ?? shown;
    const etag = this.#contents?.etag;
    if (text === normalized(draft.original.text) && draft.etag === etag) discardDraft(draft);
    else keepDraft({ ...draft, text, change: undefined });
    [this.#review, this.#error, this.#news] = [null, null, ''];
    if (draft.etag === etag || this.#conflict) redraw();
    else reload();
  }

  /** @param {Draft} draft */
  #merge(draft) {
    const [original, etag] = [this.#stored, this.#contents?.etag];
    if (!original || !etag) return;
    const text = merge(draft.original.text, draft.text, original.text);
    keepDraft({ ...draft, etag, original, text, change: undefined });
    this.#conflict = null;
    this.#news = findConflict(text)
      ? `You have both changed the same lines. Choose between them, beginning in line ${findConflict(text)}.`
      : 'The text now has both changes.';
    reload();
  }

  /** @param {Draft} draft */
  #discard(draft) {
    const text = 'The stored file stays as it is.';
    confirmAction({ title: 'Discard your edit', text, action: 'Discard', isDestructive: true }, async () => {
      discardDraft(draft);
      location.assign(addressOf(this.#frame.path, { file: this.#file }));
    });
  }

  /**
   * Has the node check the draft, and build the application that it leads to.
   * @param {Draft} draft
   */
  #check({ application, etag, original, text: edited }) {
    const marker = findConflict(edited);
    if (marker) throw new Error(`Line ${marker} still has a marker of the merge. Remove it.`);
    const { path, format, encoding } = original;
    const text = withLineEnds(original.text, edited);
    const bytes = encode(text, encoding);
    const isPlain = !this.#frame.stored?.config_file?.nesoi_file; // It must not get a file by an edit.
    return send('POST', `${application}/check`, {
      headers: { 'If-Match': etag, 'Content-Type': path ? 'application/merge-patch+json' : 'application/octet-stream' },
      query: path ? {} : isPlain ? { part: 'config' } : { format },
      body: path ? JSON.stringify({ config: { [path]: { encoding, format, text } } }) : bytes,
    });
  }

  /** @param {Draft} draft */
  async #beginReview(draft) {
    if (this.#isChecking) return;
    [this.#isChecking, this.#error, this.#news] = [true, null, ''];
    redraw();
    try {
      const reply = await this.#check(draft);
      const comparison = new Comparison(draft.application, { from: unquoted(draft.etag) }, reply.text);
      await comparison.load();
      if (comparison.error) throw comparison.error;
      const review = new Review(this.#frame, { document: reply.text, etag: draft.etag, comparison });
      review.reason = draft.reason;
      review.onReason = (reason) => keepDraft({ ...draft, reason });
      review.onSent = (change) =>
        (change ? keepDraft({ ...draft, reason: review.reason, change }) : discardDraft(draft));
      await review.load();
      if (this.#draft === draft) [this.#review, this.#warnings] = [review, warningsOf(reply)]; // Not after more typing
    } catch (error) {
      this.#error = error;
      reload();
    }
    this.#isChecking = false;
    redraw();
    document.getElementById('review')?.focus();
  }

  show() {
    const draft = this.#draft;
    const { path: application } = this.#frame;
    const file = draft?.original ?? this.#stored;
    if (!file) return this.#frame.show('Files', missingFile());
    const etag = this.#contents?.etag ?? '';
    const shown = draft ?? { application, etag, original: file, text: normalized(file.text), reason: '' };
    const { text } = shown;
    const isWritable = mayWrite(application);
    /** @param {Event} event */
    const oninput = (event) => this.#edit(/** @type {HTMLTextAreaElement} */ (event.target).value, shown);
    return this.#frame.show('Files',
      !isWritable && notice('warning', 'Your token may not change this application.'),
      draft && !this.#stored && notice('bad', 'This file has been deleted. Your edit stays here until you discard it.'),
      hasVolatileDraft() && notice('warning', 'The browser cannot store your edit. Do not reload this page.'),
      draft?.change && notice('info', 'This is the text of your last proposal or rollout.'),
      draft && this.#conflictCard(draft),
      card(fileTitle(file), element('span.muted', {}, 'Secrets are not masked here.'),
        numbered(text, element('textarea', {
          'aria-label': 'Text of the file',
          value: text,
          rows: isLong(text) ? 30 : text.split('\n').length + 1,
          wrap: 'off',
          spellcheck: 'false',
          autocapitalize: 'off',
          autocorrect: 'off',
          readonly: !isWritable || this.#review?.isBusy,
          oninput,
        })),
        element('div.card-foot', {},
          element('div', { role: 'status' }, this.#news && notice('info', this.#news)),
          errorNotice(this.#error),
          element('div.actions', {},
            !this.#review && button(this.#isChecking ? 'Checking…' : 'Review changes',
              () => this.#beginReview(shown), '.primary', { disabled: draft?.etag !== etag || !isWritable }),
            draft ? button('Discard…', () => this.#discard(draft))
              : element('a.button', { href: addressOf(this.#frame.path, { file: this.#file }) }, 'Close')))),
      this.#review && element('div.stack', { id: 'review', tabindex: -1 }, this.#review.show(this.#warnings)));
  }

  /** @param {Draft} draft */
  #conflictCard(draft) {
    if (!this.#conflict) return null;
    const { last, comparison } = this.#conflict;
    return card('The file has changed while you were editing it', comparison.secretsButton(),
      cardBody(element('div', { role: 'alert' }, notice('warning', 'Your edit is kept below.',
        last && [' The last change is by ', element('strong', {}, last.by ?? 'an unknown client'), ', ',
          timeAgo(last.updated_at), last.reason ? [': ', element('bdi', {}, last.reason)] : '.']))),
      comparison.show(),
      element('div.card-foot', {}, element('div.actions', {},
        button('Merge with my edit', () => this.#merge(draft), '.primary'))));
  }
}

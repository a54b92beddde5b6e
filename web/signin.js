// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The form with which people sign in.

import { hasStatus, read } from './api.js';
import { element } from './dom.js';
import { hasVolatileDraft, unsentDrafts } from './drafts.js';
import { beginSignIn } from './openid.js';
import { redraw } from './page.js';
import { currentSession, setSession } from './session.js';
import { button, errorNotice, field, form, notice } from './widgets.js';

/** @import {Provider} from './openid.js' */

export class SignInForm {
  /** Set from the moment at which the page begins to leave for the provider. */
  isLeaving = false;
  #token = '';
  #error;
  #done;
  /** @type {Provider | null} */
  #provider = null;

  /**
   * @param {unknown} cause Why the last token did not work. May be null.
   * @param {() => void} done
   */
  constructor(cause, done) {
    this.#error = cause;
    this.#done = done;
    read('/ui/sign-in.json').then((settings) => (this.#provider = settings.issuer ? settings : null),
      (error) => (this.#error ??= error)).finally(redraw);
  }

  async #useToken() {
    const earlier = currentSession();
    const token = this.#token.trim();
    try {
      if (!/^[!-~]+$/.test(token)) throw new Error('This is no token. Paste only the token itself, without spaces.');
      setSession({ token });
      await read('/');
      this.#done();
    } catch (error) {
      setSession(earlier);
      this.#error = error;
      if (hasStatus(error, 401)) this.#token = '';
      redraw();
    }
  }

  /** @param {Provider} provider */
  async #useProvider(provider) {
    try {
      this.isLeaving = !hasVolatileDraft();
      await beginSignIn(provider);
    } catch (error) {
      [this.isLeaving, this.#error] = [false, error];
      redraw();
    }
  }

  show() {
    const provider = this.#provider;
    return form('.card.sign-in', () => this.#useToken(),
      element('img', { src: 'icon.svg', alt: '', width: 56, height: 56 }),
      element('h1', {}, 'Sign in to Nesoi'),
      errorNotice(this.#error),
      unsentDrafts().length > 0 && notice('info', 'Your edit is kept. Sign in to continue with it.'),
      !isSecureContext && notice('warning', 'Without HTTPS, others on the network can read your token.'),
      provider && [
        button(`Sign in with ${new URL(provider.issuer).host}`, () => this.#useProvider(provider), '.primary'),
        element('p.muted', {}, 'or')],
      field('Token', this.#token, (value) => (this.#token = value),
        { type: 'password', autocomplete: 'current-password', required: true }),
      element(provider ? 'button.button' : 'button.button.primary', {}, 'Sign in'),
      element('p.muted', {}, 'An administrator makes tokens with nesoi token create. Only this tab keeps yours.'));
  }
}

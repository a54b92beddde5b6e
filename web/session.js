// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The token with which the page sends its requests.

import { ProviderRefusal, renewTokens } from './openid.js';
import { recall, remember } from './storage.js';

/**
 * @import {Tokens} from './openid.js'
 * @typedef {Tokens & {name?: string}} Session `name` chooses among the tokens that accept a JWT.
 */

export function currentSession() {
  return /** @type {Session | undefined} */ (recall('session'));
}

/** @param {Session | undefined} session */
export function setSession(session) {
  remember('session', session);
}

/** @type {Promise<void> | null} */
let renewing = null;

/**
 * Tries to replace a session that the node has refused. Requests share one renewal, because a provider may end the
 * session if it gets a refresh token twice.
 * @param {Session | undefined} refused
 * @returns {Promise<boolean>} Whether there is another token now.
 */
export async function renewSession(refused) {
  if (refused?.renewal && refused === currentSession()) {
    /** @param {Session} session */
    const replace = (session) => {
      if (refused === currentSession()) setSession(session);
    };
    renewing ??= renewTokens(refused.renewal)
      .then((tokens) => replace({ ...refused, ...tokens }), (error) => {
        if (error instanceof ProviderRefusal) replace({ ...refused, renewal: undefined });
      })
      .finally(() => (renewing = null));
    await renewing;
  }
  return currentSession()?.token !== refused?.token;
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The authorization code flow of OpenID Connect, with PKCE (RFC 7636). The node verifies the ID token, not the page.

import { recall, remember } from './storage.js';

/**
 * @typedef {{issuer: string, client_id: string, scope: string}} Provider
 * @typedef {{endpoint: string, client: string, token: string}} Renewal
 * @typedef {{token: string, renewal?: Renewal}} Tokens
 * @typedef {{provider: Provider, endpoint: string, state: string, nonce: string, verifier: string,
 *   place: string}} Attempt
 */

const pageUrl = location.origin + location.pathname;

/** @param {Uint8Array} bytes */
function base64Url(bytes) {
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function randomText() {
  return base64Url(crypto.getRandomValues(new Uint8Array(32)));
}

/** Says that the provider has responded, and has refused. */
export class ProviderRefusal extends Error {}

/** @param {Record<string, string>} response */
function refusalOf({ error, error_description: description }) {
  return new ProviderRefusal(`The provider has refused the sign-in: ${description ?? error}`);
}

/** @type {(url: string, form?: Record<string, string>) => Promise<Record<string, string>>} */
async function askProvider(url, form) {
  let response, result;
  try {
    response = await fetch(url, {
      ...(form && { method: 'POST', body: new URLSearchParams(form) }),
      credentials: 'omit',
      signal: AbortSignal.timeout(15_000),
    });
    result = await response.json();
  } catch (cause) {
    throw new Error(`Cannot read ${url}. The provider must be reachable, and allow requests from ${location.origin}.`,
      { cause });
  }
  if (response.ok) return result;
  throw response.status < 500 ? refusalOf(result) : new Error(`The provider has failed: ${response.status}`);
}

/** @type {(endpoint: string, client: string, grant: Record<string, string>) => Promise<Tokens>} */
async function requestTokens(endpoint, client, grant) {
  const result = await askProvider(endpoint, { client_id: client, ...grant });
  if (!result.id_token) throw new ProviderRefusal('The provider has sent no ID token. Sign in again.');
  const token = result.refresh_token ?? grant.refresh_token;
  return { token: result.id_token, renewal: token ? { endpoint, client, token } : undefined };
}

/**
 * Leaves for the provider, which returns to the page.
 * @param {Provider} provider
 */
export async function beginSignIn(provider) {
  if (!isSecureContext) throw new Error('Signing in at a provider needs HTTPS. Open this page with https://.');
  const metadata = await askProvider(`${provider.issuer.replace(/\/$/, '')}/.well-known/openid-configuration`);
  if (metadata.issuer !== provider.issuer) {
    throw new Error(`The provider calls itself ${metadata.issuer}. Start the node with exactly that --ui-issuer.`);
  }
  const url = new URL(metadata.authorization_endpoint);
  if (url.protocol !== 'https:') throw new Error('The provider has no sign-in page with HTTPS.');
  const [state, nonce, verifier] = [randomText(), randomText(), randomText()];
  const attempt = { provider, endpoint: metadata.token_endpoint, state, nonce, verifier, place: location.hash };
  if (!remember('attempt', attempt)) {
    throw new Error('The browser does not let this page store data. Allow that, or sign in with a token.');
  }
  const challenge = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(verifier));
  for (const [name, value] of Object.entries({
    response_type: 'code',
    client_id: provider.client_id,
    redirect_uri: pageUrl,
    scope: provider.scope,
    state,
    nonce,
    code_challenge: base64Url(new Uint8Array(challenge)),
    code_challenge_method: 'S256',
    ...(provider.scope.split(' ').includes('offline_access') && { prompt: 'consent' }), // The standard requires it.
  })) url.searchParams.set(name, value);
  location.assign(url);
}

/**
 * Takes the provider's response out of the address, and returns to the view at which the sign-in began.
 * @returns {Promise<Tokens | null>} Null if the address has no such response.
 */
export async function finishSignIn() {
  const response = new URLSearchParams(location.search);
  if (!response.has('state')) return null;
  const attempt = /** @type {Attempt | undefined} */ (recall('attempt'));
  remember('attempt', undefined);
  history.replaceState(null, '', pageUrl + (attempt?.place ?? ''));
  const issuer = response.get('iss') ?? attempt?.provider.issuer;
  if (attempt?.state !== response.get('state') || issuer !== attempt.provider.issuer) {
    throw new Error('This sign-in did not begin in this tab. Sign in again.');
  }
  const code = response.get('code');
  if (!code) throw refusalOf(Object.fromEntries(response));
  const tokens = await requestTokens(attempt.endpoint, attempt.provider.client_id,
    { grant_type: 'authorization_code', code, redirect_uri: pageUrl, code_verifier: attempt.verifier });
  const claims = JSON.parse(atob(tokens.token.split('.')[1].replaceAll('-', '+').replaceAll('_', '/')));
  if (claims.nonce !== attempt.nonce) throw new Error('The provider has sent the token of another sign-in.');
  return tokens;
}

/** @param {Renewal} renewal */
export function renewTokens({ endpoint, client, token }) {
  return requestTokens(endpoint, client, { grant_type: 'refresh_token', refresh_token: token });
}

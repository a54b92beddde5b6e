// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// An OpenID provider on 127.0.0.1. It rotates refresh tokens, and ends a session if it gets one twice.
//
//   node provider.mjs MODULES PORT CERTIFICATE KEY SECONDS-OF-AN-ID-TOKEN [REDIRECT-URI]
//
// With a redirect URI, its clients can also use the authorization code flow, as the web page does.

import { createPrivateKey, generateKeyPairSync } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';

const [modules, port, certificate, key, lifetime, ...redirectUris] = process.argv.slice(2);
const { default: Provider } = await import(`${modules}/oidc-provider/lib/index.js`);

// Node.js 20 deadlocks if it collects garbage during the JWK export of a generated key. A key read from PEM is safe.
const { privateKey } = generateKeyPairSync('rsa', {
  modulusLength: 2048,
  privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
});

const provider = new Provider(`https://127.0.0.1:${port}`, {
  clients: [
    { client_id: 'nesoi', token_endpoint_auth_method: 'none' },
    { client_id: 'private', token_endpoint_auth_method: 'client_secret_post', client_secret: '#a b&c+' },
  ].map((client) => ({
    ...client,
    grant_types: ['urn:ietf:params:oauth:grant-type:device_code', 'refresh_token',
      ...redirectUris.length ? ['authorization_code'] : []],
    response_types: redirectUris.length ? ['code'] : [],
    redirect_uris: redirectUris,
  })),
  claims: { email: ['email'], profile: ['groups'] },
  conformIdTokenClaims: false,
  findAccount: (_, name) => ({
    accountId: name,
    claims: () => ({ sub: name, email: `${name}@example.org`, groups: name === 'alice' ? ['ops'] : [] }),
  }),
  features: { deviceFlow: { enabled: true } },
  jwks: { keys: [createPrivateKey(privateKey).export({ format: 'jwk' })] },
  ttl: { IdToken: Number(lifetime) },
});
provider.use(async (context, next) => {
  await next();
  if (context.body?.device_code) context.body.interval = 1; // The default is five seconds.
});
provider.on('grant.success', (context) => console.log(`granted ${context.oidc.params.grant_type}`));
provider.on('grant.revoked', () => console.log('revoked'));

createServer({ cert: readFileSync(certificate), key: readFileSync(key) }, provider.callback())
  .listen(Number(port), '127.0.0.1', () => console.log('listening'));

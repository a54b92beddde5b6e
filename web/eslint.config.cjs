// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The rules of scripts/lint for the web page. It installs these packages, and names their folder in NODE_PATH.

const css = require('@eslint/css').default;
const js = require('@eslint/js');
const globals = require('globals');

const message = 'Names and values must stay text, so build elements instead of parsing HTML.';
const htmlParsers = ['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe', 'parseHTMLUnsafe', 'srcdoc',
  'createContextualFragment', 'parseFromString'];

module.exports = [
  {
    files: ['**/*.js'],
    languageOptions: { globals: globals.browser },
    rules: {
      ...js.configs.recommended.rules,
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-new-func': 'error',
      'no-script-url': 'error',
      'no-restricted-properties': [
        'error',
        ...htmlParsers.map((property) => ({ property, message })),
        ...['write', 'writeln'].map((property) => ({ object: 'document', property, message })),
        { object: 'document', property: 'cookie', message: 'Other pages could make the browser send a cookie.' },
      ],
      // The page passes the properties of new elements as objects.
      'no-restricted-syntax': [
        'error',
        { selector: `ObjectExpression > Property[key.name=/^(${htmlParsers.join('|')})$/]`, message },
      ],
    },
  },
  {
    files: ['**/*.css'],
    language: 'css/css',
    plugins: { css },
    // The page also works in a browser that ignores a detail such as accent-color.
    rules: { ...css.configs.recommended.rules, 'css/use-baseline': 'off' },
  },
];

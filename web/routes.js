// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Finds the view for an address such as #/app/shop/history.

import { ApplicationInstances } from './application.js';
import { ChangeView } from './change.js';
import { Editor } from './editor.js';
import { Files } from './files.js';
import { History, Return } from './history.js';
import { Overview } from './overview.js';
import { Service } from './service.js';

/** @import {View} from './page.js' */

/** @type {Record<string, (new (path: string, query: URLSearchParams) => View) | undefined>} */
const views = {
  app: Files,
  'app/edit': Editor,
  'app/instances': ApplicationInstances,
  'app/history': History,
  'app/return': Return,
  'app/rollout': ChangeView,
  srv: Service,
};

/**
 * Others choose the links that people open. So only a valid name gets into the path of a request.
 * @param {string} hash
 * @returns {View}
 */
export function viewAt(hash) {
  const [path, ...rest] = hash.slice(1).split('?');
  const query = new URLSearchParams(rest.join('?'));
  if (path === '' || path === '/') return new Overview(query);
  const [, kind, name, part = ''] = /^\/(app|srv)\/(?!\.\.?(?:\/|$))([\w.-]{1,128})(\/[a-z]+)?\/?$/.exec(path) ?? [];
  const Class = name ? views[kind + part] : undefined;
  if (Class) return new Class(`/${kind}/${name}`, query);
  return {
    title: 'Not found',
    load: () => Promise.reject(new Error('The page has no such view. Check the link.')),
    show: () => null,
  };
}

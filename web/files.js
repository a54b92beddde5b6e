// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The view of an application's files, which the node has masked.

import { readIfPresent } from './api.js';
import { ApplicationFrame } from './application.js';
import { element } from './dom.js';
import { normalized } from './lines.js';
import { addressOf, editorAddress, mayWrite, reload } from './page.js';
import { badge, card, cardBody, numbered, secretsButton } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {View} from './page.js'
 * @import {ConfigFile, Contents} from './types.js'
 */

/** @type {(label: string, text: string) => Content} */
function listing(label, text) {
  const shown = normalized(text).replace(/\n$/, '');
  return numbered(shown, element('pre', { tabindex: 0, role: 'region', 'aria-label': label }, shown));
}

/** @param {Pick<ConfigFile, 'path' | 'format' | 'encoding'>} file */
export function fileTitle({ path, format, encoding }) {
  return [path || 'Configuration', ' ', badge('neutral', encoding === 'utf-8' ? format : `${format}, ${encoding}`)];
}

export function missingFile() {
  return card('No such file', null, cardBody('The application does not have this file.'));
}

/** @implements {View} */
export class Files {
  #frame;
  #chosen;
  #showsSecrets = false;
  /** @type {Contents | null} */
  #contents = null;

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = path;
    this.paths = [path];
    this.#frame = new ApplicationFrame(path);
    this.#chosen = query.get('file');
  }

  async load() {
    [this.#contents] = await Promise.all([
      readIfPresent(`${this.#frame.path}/contents`, { show_secrets: this.#showsSecrets }), this.#frame.load()]);
  }

  show() {
    const { path } = this.#frame;
    const contents = this.#contents;
    if (!contents) {
      return this.#frame.show('Files', card('No files', null, cardBody(element('p', {},
        `${path} is not stored. If it was deleted, you can bring it back from its `,
        element('a', { href: addressOf(`${path}/history`) }, 'history'), '.'))));
    }
    const file = this.#chosen ? contents.files.find((one) => one.path === this.#chosen) : contents.files[0];
    return this.#frame.show('Files',
      element(contents.folder ? 'div.folder' : 'div', {},
        contents.folder && element('nav.card.file-list', { 'aria-label': 'Files of the folder' },
          contents.files.map(({ path: name }) =>
            element('a', { href: addressOf(path, { file: name }),
              'aria-current': String(name === file?.path) }, name))),
        file ? this.#file(file) : missingFile()),
      contents.patches && card('Patches for labels and hosts', null, listing('Text of the patches', contents.patches)));
  }

  /** @param {ConfigFile} file */
  #file(file) {
    const { path } = this.#frame;
    const toggle = () => {
      this.#showsSecrets = !this.#showsSecrets;
      reload();
    };
    return card(fileTitle(file),
      [secretsButton(this.#contents?.masked, this.#showsSecrets, toggle),
        mayWrite(path) && element('a.button.primary.small', { href: editorAddress(path, file.path) }, 'Edit')],
      listing('Text of the file', file.text));
  }
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// What all views of an application have in common: its heading, its status and its tabs.

import { read, readIfPresent, readIfVisible } from './api.js';
import { element } from './dom.js';
import { fleetOfList, instancesPerPage, labelTags, listEnd, stateCell, versionCell } from './instances.js';
import { addressOf } from './page.js';
import { entryList, isChangeInProgress } from './status.js';
import { card, cardBody, counted, heading, nameOf, table, timeAgo, versionName } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {View} from './page.js'
 * @import {Instances, StatusEntry} from './types.js'
 */

const tabs = { Files: '', Instances: '/instances', History: '/history', Rollout: '/rollout' };

export class ApplicationFrame {
  /** Null if the application does not exist. @type {{updated_at: string, config_file?: any} | null} */
  stored = null;
  /** The first page. @type {Instances} */
  list = { instances: [], incomplete: [] };
  /** @type {StatusEntry[]} */
  entries = [];
  /** @type {{name: string, approvals?: number} | null} */
  #policy = null;
  #limit;

  /**
   * @param {string} path
   * @param {number} limit For the instances.
   */
  constructor(path, limit = instancesPerPage) {
    this.path = path;
    this.#limit = limit;
  }

  async load() {
    const { path } = this;
    const [stored, list, policy, status] = await Promise.all([readIfPresent(path),
      read('/instances', { path, limit: this.#limit }), readIfVisible(`${path}/policy`),
      read('/status', { path, limit: 50 })]);
    [this.stored, this.list, this.#policy] = [stored, list, policy];
    this.entries = [...status.entries, ...status.related ?? []];
  }

  /** @type {(current: keyof typeof tabs, ...content: Content[]) => Content} */
  show(current, ...content) {
    const policy = this.#policy;
    const entries = this.entries.filter((entry) =>
      current !== 'Rollout' || !(isChangeInProgress(entry) || entry.type === 'rollout-rolled-back'));
    return [
      element('div.split', {},
        heading('Application', nameOf(this.path),
          element('span', {}, this.stored
            ? ['Version ', versionName(this.stored.updated_at), ', stored ', timeAgo(this.stored.updated_at)]
            : 'It does not exist.'),
          policy && element('span', {}, `Protected by the policy ${policy.name}`,
            policy.approvals ? `, with ${counted(policy.approvals, 'approval')}` : '')),
        fleetOfList(this.list, this.path)),
      element('nav.tabs', { 'aria-label': 'Application' }, Object.entries(tabs).map(([name, rest]) =>
        element('a', { href: addressOf(this.path + rest), 'aria-current': name === current && 'page' }, name))),
      entries.length > 0 && element('section.card', { 'aria-label': 'Status' }, entryList(entries)),
      content,
    ];
  }
}

/** @implements {View} */
export class ApplicationInstances {
  #frame;
  #after;
  /** @type {Instances | null} */
  #laterPage = null;

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = `Instances of ${path}`;
    this.#frame = new ApplicationFrame(path);
    this.#after = query.get('after');
  }

  async load() {
    [this.#laterPage] = await Promise.all([
      this.#after && read('/instances', { path: this.#frame.path, limit: instancesPerPage, after: this.#after }),
      this.#frame.load()]);
  }

  show() {
    const { path } = this.#frame;
    const list = this.#laterPage || this.#frame.list;
    const rows = list.instances.map((instance) => {
      const service = instance.host.slice(0, instance.host.lastIndexOf('/'));
      return {
        key: instance.host,
        cells: [[element('strong', {}, nameOf(instance.host)), labelTags(instance)],
          element('a', { href: addressOf(service) }, service), stateCell(instance),
          versionCell(instance.applications[path])],
      };
    });
    return this.#frame.show('Instances', card('Instances', null,
      rows.length > 0
        ? table(['Host', 'Service', 'State', 'Version'], rows)
        : cardBody(element('p.muted', {}, 'No instance is known. An instance appears here if nesoi run has --srv.')),
      listEnd(list, `${path}/instances`, this.#after)));
  }
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The view of a service: its hosts with their endpoints, and its web-hooks.

import { read, readIfVisible } from './api.js';
import { confirmWrite } from './dialog.js';
import { element } from './dom.js';
import { fleetOfList, instancesPerPage, labelTags, listEnd, stateCell, versionCell } from './instances.js';
import { addressOf, mayWrite } from './page.js';
import { entryList } from './status.js';
import { badge, button, card, cardBody, counted, field, form, heading, nameOf, table, timeAgo } from './widgets.js';

/**
 * @import {View} from './page.js'
 * @import {Hook, Host, Instance, Instances, StatusEntry} from './types.js'
 */

/** @param {string} text An endpoint, which may be any text. Only a plain web address becomes a link. */
function endpointLink(text) {
  const url = URL.parse(text);
  if (!url || !['http:', 'https:'].includes(url.protocol) || url.username || url.password) return text;
  return element('a', { href: url.href, target: '_blank', rel: 'noreferrer' }, text);
}

/** @param {Hook} hook */
function deliveryCell({ failures, last_delivery: time, last_status: status }) {
  if (!time) return element('span.muted', {}, 'No delivery is known');
  return [failures ? badge('bad', counted(failures, 'failure')) : badge('good', 'delivered'), ' ',
    element('span.muted', {}, timeAgo(time), ` · ${typeof status === 'number' ? `HTTP status ${status}` : status}`)];
}

/** @param {Instance} instance */
function maintenanceButton({ host, out_of_service: isOut, applications }) {
  const name = nameOf(host);
  const tried = Object.keys(applications).filter((path) => applications[path].status === 'candidate');
  const rolloutNote = ` It is trying a change of ${tried.join(', ')}, which can then pass without any traffic. `
    + 'If that change is the problem, abort its rollout instead.';
  const takeOut = () => confirmWrite('PUT', `${host}/maintenance`, `${name} is out of service.`, {
    title: `Take ${name} out of service`,
    text: 'Discovery leaves the host out until it is put back. Its program keeps running.'
      + (tried.length > 0 ? rolloutNote : ''),
    action: 'Take out of service',
    isDestructive: true,
  });
  const putBack = () => confirmWrite('DELETE', `${host}/maintenance`, `${name} is back in service.`, {
    title: `Put ${name} back in service`,
    text: 'Discovery lists the host again while it is alive.',
    action: 'Put back',
  });
  const label = isOut ? 'Put back' : 'Take out';
  return button(`${label}…`, isOut ? putBack : takeOut, '.small', { 'aria-label': `${label} ${name}` });
}

/** @implements {View} */
export class Service {
  maxAge = 15; // The node does not count the deliveries of web-hooks as changes.
  #path;
  #after;
  /** The only host that the view lists, or null. */
  #host;
  #typedHost;
  /** @type {Instances} */
  #list = { instances: [], incomplete: [] };
  /** @type {Map<string, Host>} */
  #hosts = new Map();
  /** @type {Record<string, {reason?: string}>} */
  #maintenance = {};
  /** Null if the token may not read them. @type {Record<string, Hook> | null} */
  #hooks = null;
  /** @type {StatusEntry[]} */
  #entries = [];

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = path;
    this.paths = [path];
    this.#path = path;
    this.#after = query.get('after');
    this.#host = query.get('host');
    this.#typedHost = this.#host ?? '';
  }

  async load() {
    const path = this.#path;
    const limit = instancesPerPage;
    const [list, hosts, maintenance, hooks, status] = await Promise.all([
      read('/instances', { path: this.#host ? `${path}/${this.#host}` : path, limit, after: this.#after }),
      read(path, { limit, after: this.#after && nameOf(this.#after), prefix: this.#host }),
      readIfVisible('/maintenance', { prefix: `${path}/` }),
      readIfVisible(`${path}/web-hooks`),
      read('/status', { path, limit: 50 }),
    ]);
    this.#list = list;
    this.#hosts = new Map(Object.entries(hosts));
    this.#maintenance = maintenance ?? {};
    this.#hooks = hooks;
    this.#entries = [...status.entries, ...status.related ?? []];
  }

  show() {
    const isWhole = !this.#after && !this.#host;
    const find = () => location.assign(addressOf(this.#path, { host: this.#typedHost.trim() }));
    const columns = ['Host', 'State', 'Endpoints', 'Applications', ...mayWrite(this.#path) ? ['Action'] : []];
    return [
      heading('Service', nameOf(this.#path), isWhole && fleetOfList(this.#list, '')),
      this.#entries.length > 0 && card('Status', null, entryList(this.#entries)),
      card('Hosts',
        [(this.#list.next || !isWhole) && form('.inline', find,
          field('Host', this.#typedHost, (value) => (this.#typedHost = value), { pattern: String.raw`[\w.\-]*` }),
          element('button.button', {}, 'Find')),
        this.#host && element('a.button', { href: addressOf(this.#path) }, 'All hosts')],
        this.#list.instances.length === 0
          ? cardBody(element('p.muted', {}, this.#host ? 'There is no such host.' : 'No host is registered.'))
          : table(columns, this.#list.instances.map((instance) =>
            ({ key: instance.host, cells: this.#cells(instance).slice(0, columns.length) }))),
        listEnd(this.#list, this.#path, this.#after)),
      card('Web-hooks', null, this.#hookList()),
    ];
  }

  /** @param {Instance} instance */
  #cells(instance) {
    const name = nameOf(instance.host);
    const host = this.#hosts.get(name);
    const reason = this.#maintenance[`${instance.host}/maintenance`]?.reason;
    return [
      [element('strong', {}, name), host?.master === true && [' ', badge('info', 'master')], labelTags(instance)],
      [stateCell(instance),
        instance.out_of_service && instance.state !== 'disabled' && element('p.detail', {}, 'It is out of service.'),
        reason && element('p.detail', {}, 'Reason: ', element('bdi', {}, reason))],
      Object.entries(host?.endpoints ?? {}).map(([kind, text]) =>
        element('p', {}, element('span.muted', {}, kind), ' ', endpointLink(text))),
      Object.entries(instance.applications).map(([path, use]) =>
        element('p', {}, element('a', { href: addressOf(path) }, nameOf(path)), ' ', versionCell(use))),
      (host || instance.out_of_service) && maintenanceButton(instance),
    ];
  }

  #hookList() {
    if (!this.#hooks) return cardBody(element('p.muted', {}, 'Your token may not read them.'));
    const rows = Object.entries(this.#hooks).map(([name, hook]) => ({
      key: name,
      cells: [element('strong', {}, name), hook.endpoint.replace(/\/\/[^/]*@/, '//***@'), deliveryCell(hook)],
    }));
    return rows.length > 0
      ? table(['Name', 'Receiver', 'Last delivery'], rows)
      : cardBody(element('p.muted', {}, 'No web-hook watches this service. To add one, use nesoi hook add.'));
  }
}

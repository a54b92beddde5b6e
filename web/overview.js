// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The view of the whole cluster: what needs attention, what is changing, and what runs.

import { read } from './api.js';
import { element } from './dom.js';
import { fleet } from './instances.js';
import { addressOf, page, redraw, reload } from './page.js';
import { entryList, isChangeInProgress, lookOfEntry } from './status.js';
import { badge, button, card, cardBody, counted, field, gapNotes, nameOf } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {View} from './page.js'
 * @import {OverviewList, Status, StatusEntry} from './types.js'
 * @import {Tone} from './widgets.js'
 */

const firstEntries = 6;
const firstTiles = 24;
const maxTiles = 200;

/** @type {(status: Status) => {tone: Tone, text: string}} */
function verdictOf({ counts, incomplete }) {
  if (counts.critical > 0) return { tone: 'bad', text: counted(counts.critical, 'critical problem') };
  if (counts.warning > 0) return { tone: 'warning', text: counted(counts.warning, 'warning') };
  if (incomplete.some(({ reason }) => reason !== 'permissions' && reason !== 'limit')) {
    return { tone: 'neutral', text: 'The state is not fully known' };
  }
  return { tone: 'good', text: 'Nothing needs attention' };
}

function describeNodes() {
  const members = page.cluster?.members.filter(({ state }) => state !== 'left') ?? [];
  const alive = members.filter(({ state }) => state === 'alive').length;
  return alive === members.length ? counted(alive, 'node') : `${alive} of ${counted(members.length, 'node')} in reach`;
}

function firstSteps() {
  const node = new URL('..', location.href).href.slice(0, -1);
  /** @type {(title: string, command: string) => Content} */
  const step = (title, command) => element('li', {}, element('h3', {}, title), element('pre.command', {}, command));
  return card('First steps', null, cardBody(
    element('p', {}, 'Run these commands in a terminal, and watch this page.',
      !page.cluster?.open && ' They need a token that may write, in the variable NESOI_TOKEN.'),
    element('ol.first-steps', {},
      step('Store a configuration',
        `export NESOI_NODE='${node}'\necho 'currency: EUR' | nesoi put /app/shop/config --format yaml`),
      step('Run a program with it',
        'nesoi run --app shop=shop.yaml --on-change restart --srv shop/web1 -- sleep 3600'),
      element('li', {}, element('h3', {}, 'Change it'),
        element('p', {}, 'Open the application here, edit its file, and roll the change out.')))));
}

/** @implements {View} */
export class Overview {
  title = 'Overview';
  #limit = firstTiles;
  #filter;
  /** The titles of the lists that show all their entries. @type {Set<string>} */
  #expanded = new Set();
  /** @type {Status} */
  #status = { entries: [], counts: {}, incomplete: [] };
  /** @type {{filter: string, applications: OverviewList, services: OverviewList}} */
  #lists = { filter: '', applications: { count: 0, entries: [] }, services: { count: 0, entries: [] } };

  /** @param {URLSearchParams} query */
  constructor(query) {
    this.#filter = query.get('q') ?? '';
  }

  async load() {
    const filter = this.#filter.trim();
    const [status, lists] = await Promise.all([read('/status'), read('/overview', { q: filter, limit: this.#limit })]);
    this.#status = status;
    this.#lists = { filter, ...lists };
  }

  show() {
    const { filter, applications, services } = this.#lists;
    const { entries, incomplete } = this.#status;
    const { tone, text } = verdictOf(this.#status);
    const isEmpty = !filter && !this.#filter && applications.count + services.count === 0;
    return [
      element('div.heading.split', {},
        element('div', {}, element('h1', {}, 'Overview'),
          element('div.facts', {}, element(`span.verdict.${tone}`, {}, text), element('span', {}, describeNodes()))),
        !isEmpty && field('Find an application or a service', this.#filter, (value) => this.#find(value),
          { type: 'search', maxlength: 128, placeholder: 'Name' })),
      this.#entries('Needs attention', entries.filter(({ severity }) => severity !== 'info')),
      this.#entries('Waiting for approval', entries.filter(({ type }) => type === 'rollout-waiting')),
      this.#entries('Rolling out', entries.filter(({ type }) => type === 'rollout-running')),
      gapNotes(incomplete),
      !isEmpty && [this.#tiles('Applications', applications), this.#tiles('Services', services)],
      !filter && applications.count <= 1 && services.count === 0 && firstSteps(),
      this.#entries('Notes', entries.filter((entry) => entry.severity === 'info' && !isChangeInProgress(entry))),
    ];
  }

  /** @param {string} filter */
  #find(filter) {
    this.#filter = filter;
    history.replaceState(null, '', addressOf('/', { q: filter }));
    reload();
  }

  /** @type {(title: string, entries: StatusEntry[]) => Content} */
  #entries(title, entries) {
    const shown = this.#expanded.has(title) ? entries : entries.slice(0, firstEntries);
    const expand = () => {
      this.#expanded.add(title);
      redraw();
    };
    return entries.length > 0 && card(title, null, entryList(shown, entries), shown.length < entries.length
      && element('div.card-foot', {}, button(`Show ${entries.length - shown.length} more`, expand)));
  }

  /** @type {(title: string, list: OverviewList) => Content} */
  #tiles(title, { count, entries }) {
    const showMore = () => {
      this.#limit = Math.min(3 * this.#limit, maxTiles);
      reload();
    };
    return element('section.stack', {},
      element('h2', {}, title, ' ', element('span.count', {}, count.toLocaleString('en'))),
      count === 0 && element('p.muted', {}, this.#lists.filter ? 'None has such a name.' : 'There are none yet.'),
      count > 0 && element('ul.tiles', {}, entries.map(({ path, instances }) => {
        const entry = this.#status.entries.find((one) =>
          one.path === path && (one.severity !== 'info' || isChangeInProgress(one)));
        const look = entry && lookOfEntry(entry);
        return element(`li.tile.${look?.tone ?? 'plain'}`, { key: path },
          element('div.tile-head', {}, element('a', { href: addressOf(path), 'aria-label': path }, nameOf(path)),
            look && badge(look.tone, look.label)),
          fleet(instances));
      })),
      entries.length < count && element('div.actions', {},
        this.#limit < maxTiles && button(`Show more ${title.toLowerCase()}`, showMore),
        element('span.muted', {}, `These are the first ${entries.length}, beginning with those that have problems. `
          + 'Find the others by their names.')));
  }
}

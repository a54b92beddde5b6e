// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows the steps of a rollout as they happen.

import { element } from './dom.js';
import { dot, lookOfInstance } from './instances.js';
import { badge, card, cardBody, counted, nameOf, notice } from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {Instance, Instances, Reading, Rollout, RolloutHost, Turns} from './types.js'
 * @import {Look} from './widgets.js'
 */

const maxHosts = 40;

/** @type {Record<string, Look | undefined>} */
const looksOfChanges = {
  waiting: { tone: 'info', label: 'Waiting' },
  started: { tone: 'info', label: 'Starting' },
  stored: { tone: 'warning', label: 'Stored untested' },
  rejected: { tone: 'bad', label: 'Rejected' },
  failed: { tone: 'bad', label: 'Could not start' },
  running: { tone: 'info', label: 'Rolling out' },
  promoting: { tone: 'info', label: 'Being promoted' },
  promoted: { tone: 'good', label: 'Promoted' },
  'taken-back': { tone: 'bad', label: 'Rolled back' },
  aborted: { tone: 'warning', label: 'Aborted' },
  superseded: { tone: 'neutral', label: 'Superseded' },
};

/** @type {Record<string, string | undefined>} */
const causesOfSkipping = {
  dead: 'not alive',
  'cut-off': 'the site cannot be reached',
  stopped: 'stopped',
  maintenance: 'out of service',
  'no-permission': 'its token may not read the application',
  'other-service': 'the policy does not name its service',
  'old-client': 'nesoi is too old',
  'no-reload': 'it does not reload',
};

/**
 * @param {string} state Of a proposal or a rollout.
 * @returns {Look}
 */
export function lookOfChange(state) {
  return looksOfChanges[state] ?? { tone: 'neutral', label: 'Ended' };
}

/** @param {RolloutHost} failure */
export function describeFailure({ host, cause, detail = '' }) {
  const isOfAllHosts = ['metric', 'no-data', 'site-lost', 'invalid'].includes(cause);
  return isOfAllHosts ? detail : `${nameOf(host)} has failed. ${detail}`;
}

/** @param {string[]} hosts */
function namesOf(hosts) {
  const rest = hosts.length - maxHosts;
  return hosts.slice(0, maxHosts).map(nameOf).join(', ') + (rest > 0 ? ` and ${rest.toLocaleString('en')} more` : '');
}

/** @type {(hosts: RolloutHost[], describe: (host: RolloutHost) => string) => Content} */
function linesByCause(hosts, describe) {
  return [...Map.groupBy(hosts, describe)].map(([cause, same]) =>
    element('p.muted', {}, `${cause}: ${namesOf(same.map(({ host }) => host))}`));
}

/**
 * @param {Rollout} rollout
 * @param {number} number Of a step, from 1.
 * @returns {Look}
 */
function lookOfStep({ state, step, steps }, number) {
  const isPassed = step === steps.length && (state === 'promoting' || state === 'promoted');
  if (number < step || isPassed) return { tone: 'good', label: 'Passed' };
  if (number > step) return { tone: 'neutral', label: state === 'running' ? 'Waiting' : 'Not started' };
  if (state === 'running') return { tone: 'info', label: 'In progress' };
  return state === 'taken-back' ? { tone: 'bad', label: 'Failed' } : { tone: 'warning', label: 'Not finished' };
}

/** @param {Reading[]} readings Those of one step. */
function lastReadings(readings) {
  return [...Map.groupBy(readings, ({ name }) => name).values()].flatMap((same) => same.slice(-1))
    .map(({ name, value, limit, verdict, problem }) => element('p', {},
      badge(verdict === 'good' ? 'good' : verdict === 'bad' ? 'bad' : 'warning', verdict), ' ', name, ': ',
      value === undefined ? problem : `${Number(value.toPrecision(4))}, with a limit of ${limit}`));
}

/**
 * @param {Rollout} rollout
 * @param {object} progress
 * @param {string} progress.application
 * @param {Instances | null} progress.list Null if the instances say nothing about this rollout.
 * @param {Turns | null} progress.turns
 * @param {Reading[]} progress.readings
 */
export function stepsCard(rollout, { application, list, turns, readings }) {
  const instances = new Map(list?.instances.map((instance) => [instance.host, instance]));
  const sites = new Map(rollout.waves?.sites.flatMap(({ label, hosts }) => hosts.map((host) => [host, label])));
  const isRunning = rollout.state === 'running';
  /** @param {Instance | undefined} instance */
  const hasChange = (instance) => (instance?.state === 'serving' || instance?.state === 'disabled')
    && instance.applications[application]?.status === 'candidate';

  /** @param {string} host */
  const chip = (host) => {
    const instance = instances.get(host);
    const look = instance && lookOfInstance(instance.state, instance.applications[application]?.status);
    const isUntouched = look?.tone === 'good';
    return element('li', { key: host, title: host },
      look && dot(isUntouched ? 'neutral' : look.tone), nameOf(host),
      look && !isUntouched && (!hasChange(instance) || instance?.out_of_service)
        && element('span.muted', {}, look.label));
  };
  const steps = rollout.steps.map((hosts, index) => {
    const { tone, label } = lookOfStep(rollout, index + 1);
    const labels = [...new Set(hosts.flatMap((host) => sites.get(host) ?? []))];
    const isCounted = isRunning && list && !list.next && index < rollout.step;
    const ready = hosts.filter((host) => hasChange(instances.get(host))).length;
    return element(`li.${tone}`, {},
      element('h3', {}, `Step ${index + 1}`, labels.length > 0 && ` in ${labels.join(', ')}`, ' ', badge(tone, label)),
      element('p.muted', {}, isCounted
        ? `Healthy with the change: ${ready} of ${hosts.length}`
        : counted(hosts.length, 'instance')),
      element('ul.chips', {}, hosts.slice(0, maxHosts).map(chip),
        hosts.length > maxHosts && element('li', {}, `and ${(hosts.length - maxHosts).toLocaleString('en')} more`)),
      lastReadings(readings.filter(({ step }) => step === index + 1)));
  });
  return card('Steps', element('span.muted', {}, `Each must stay healthy for ${rollout.bake} s.`), cardBody(
    turns?.lost?.length ? notice('warning', `These sites are out of reach: ${turns.lost.join(', ')}`) : null,
    isRunning && turns?.awaited_service
      && notice('warning', `The next batch waits, because instances of ${turns.awaited_service} are down.`),
    element('ol.steps', {}, steps),
    list?.next && element('p.muted', {}, `The dots show only the first ${counted(list.instances.length, 'instance')}.`),
    linesByCause(rollout.skipped, ({ cause }) => `Skipped (${causesOfSkipping[cause] ?? cause})`),
    linesByCause(rollout.tolerated ?? [], ({ cause }) => `Failed, but tolerated (${cause})`)));
}

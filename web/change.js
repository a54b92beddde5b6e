// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// The view of one proposal or rollout. It stays with the change that it has shown first, so that a later one cannot
// take its place in front of an approver.

import { queryText, read, readIfPresent } from './api.js';
import { ApplicationFrame } from './application.js';
import { confirmWrite } from './dialog.js';
import { Comparison } from './differences.js';
import { element } from './dom.js';
import { allDrafts, discardDraft } from './drafts.js';
import { addressOf, editorAddress, mayWrite, ownName } from './page.js';
import { describeFailure, lookOfChange, stepsCard } from './steps.js';
import { badge, button, card, cardBody, counted, digitsOf, nameOf, notice, timeAgo, unquoted, warningNotices }
  from './widgets.js';

/**
 * @import {Content} from './dom.js'
 * @import {View} from './page.js'
 * @import {Instance, Proposal, Reading, Rollout, Turns, Version} from './types.js'
 *
 * @typedef {{proposal?: string, version?: string}} Identity `version` has only the digits of a rollout's version.
 * @typedef {{proposal?: Proposal, rollout?: Rollout, etag?: string}} Change Only one from the history has an `etag`.
 */

const maxListedInstances = 1000;
const maxEarlierChanges = 30;

/** @type {(change: Change) => Identity} */
function identityOf({ proposal, rollout }) {
  const id = proposal?.id ?? rollout?.proposal;
  return id ? { proposal: id } : { version: digitsOf(rollout?.version ?? '') };
}

/** @type {(change: Change, wanted: Identity) => boolean} */
function isWanted(change, wanted) {
  return wanted.proposal
    ? identityOf(change).proposal === wanted.proposal
    : digitsOf(change.rollout?.version ?? '') === wanted.version;
}

/**
 * Returns the changes that the two records describe, the latest one first.
 * @param {Proposal | null} proposal
 * @param {Rollout | null} rollout
 * @returns {Change[]}
 */
function changesOf(proposal, rollout) {
  if (!proposal || !rollout) return proposal ? [{ proposal }] : rollout ? [{ rollout }] : [];
  if (rollout.proposal === proposal.id) return [{ proposal, rollout }];
  return proposal.created_at > rollout.version ? [{ proposal }, { rollout }] : [{ rollout }, { proposal }];
}

/** @type {(application: string, wanted: Identity) => Promise<Change | null>} */
async function findInHistory(application, wanted) {
  /** @type {Version[]} */
  const versions = await read('/history', { path: application, rollouts: 'only', limit: maxEarlierChanges });
  for (const { path, etag, rollout: summary } of versions) {
    const record = await readIfPresent(`${path}/history/${unquoted(etag)}`);
    const change = { [nameOf(path)]: { ...record, state: summary?.state }, etag: unquoted(etag) };
    if (record && isWanted(change, wanted)) return change;
  }
  return null;
}

/**
 * Says what has become of a promoted change.
 * @type {(rollout: Rollout, versions: Version[]) => Content}
 */
function describeSequel({ base_tag: base }, versions) {
  const own = versions.find(({ replaces }) => replaces === base);
  const next = own && versions.find(({ replaces }) => replaces === own.etag);
  if (next?.revert) return notice('bad', 'It was then reverted automatically, ', timeAgo(next.reverted_at ?? ''), '.');
  const isReplaced = own ? own !== versions[0] : versions.length === maxEarlierChanges;
  return isReplaced && element('p', {}, 'The application has changed again since then.');
}

/** @param {Proposal} proposal */
function describeProposal({ state, approvals, approved_by: approvers, rejected_by: rejecter, detail }) {
  switch (state) {
    case 'waiting':
      return approvers.length < approvals
        ? `Waiting for approval (${approvers.length} of ${approvals})`
        : 'Waiting for the leader to start the rollout';
    case 'started': return 'The leader has started the rollout.';
    case 'stored': return 'The change was stored, although no instance could try it.';
    case 'rejected': return [`Rejected by ${rejecter}: `, element('bdi', {}, detail)];
    case 'failed': return `The rollout could not start: ${detail}`;
    default: return 'Another change has superseded the proposal.';
  }
}

/** @param {Rollout} rollout */
function describeRollout({ state, step, steps, failure }) {
  const place = `step ${step} of ${steps.length}`;
  switch (state) {
    case 'running': return `The rollout is in ${place}.`;
    case 'promoting': return 'The leader is storing the change.';
    case 'promoted': return 'The change was stored.';
    case 'taken-back':
      return `Rolled back in ${place}. ${failure ? describeFailure(failure) : ''} The change was not stored.`;
    case 'aborted': return `Aborted in ${place}. The change was not stored.`;
    case 'superseded': return 'Another change of the application has ended the rollout.';
    default: return 'The end of this rollout is no longer known.';
  }
}

/** @type {(path: string, proposal: Proposal) => Content} */
function approveButton(path, { id }) {
  const address = `${path}/rollout/approve${queryText({ proposal: id })}`;
  return button('Approve…', () => confirmWrite('POST', address, 'Your approval is stored.', {
    title: `Approve the change of ${nameOf(path)}`,
    text: 'The rollout starts as soon as the change has all its approvals.',
    action: 'Approve',
  }), '.primary');
}

/** @type {(path: string, proposal: Proposal) => Content} */
function rejectButton(path, { id, client }) {
  const address = `${path}/rollout/reject${queryText({ proposal: id })}`;
  const verb = client === ownName() ? 'Withdraw' : 'Reject';
  return button(`${verb}…`, () => confirmWrite('POST', address, 'Your rejection is stored.', {
    title: `${verb} the change of ${nameOf(path)}`,
    text: 'The proposal ends, and everyone who reads it sees your reason.',
    action: verb,
    isDestructive: true,
    reason: 'required',
  }));
}

/** @type {(path: string, rollout: Rollout) => Content} */
function abortButton(path, { version }) {
  const address = `${path}/rollout/abort${queryText({ version })}`;
  return button('Abort…', () => confirmWrite('POST', address, 'The rollout is aborted.', {
    title: `Abort the rollout of ${nameOf(path)}`,
    text: 'The instances that are trying the change are rolled back. The application stays as it is.',
    action: 'Abort rollout',
    isDestructive: true,
  }), '.danger');
}

/** @type {(path: string, rollout: Rollout) => Content} */
function hurryButton(path, { version }) {
  const address = `${path}/rollout/abort${queryText({ version, now: 'true' })}`;
  return button('Roll back now…', () => confirmWrite('POST', address, 'All instances return now.', {
    title: `Roll back all instances of ${nameOf(path)} at once`,
    text: 'The instances no longer wait for each other. If they restart for a change, the service is down meanwhile.',
    action: 'Roll back all at once',
    isDestructive: true,
    reason: 'required',
  }), '.danger');
}

/** @implements {View} */
export class ChangeView {
  #frame;
  /** @type {Identity | null} */
  #wanted = null;
  /** @type {Change | null} */
  #change = null;
  /** The latest change, if it is another one. @type {Identity | null} */
  #later = null;
  /** @type {Comparison | null} */
  #comparison = null;
  /** @type {Turns | null} */
  #turns = null;
  /** @type {Reading[]} */
  #readings = [];
  /** The latest ones, if the change was promoted. @type {Version[]} */
  #versions = [];

  /**
   * @param {string} path
   * @param {URLSearchParams} query
   */
  constructor(path, query) {
    this.title = `Change of ${path}`;
    this.paths = [path, `${path}/rollout`];
    this.#frame = new ApplicationFrame(path, maxListedInstances);
    const [proposal, version] = [query.get('proposal'), query.get('version')];
    if (proposal) this.#wanted = { proposal };
    else if (version) this.#wanted = { version };
  }

  /** The address of exactly this change. */
  get address() {
    return addressOf(`${this.#frame.path}/rollout`, { ...this.#wanted });
  }

  async load() {
    const { path } = this.#frame;
    const [proposal, rollout] = await Promise.all([
      readIfPresent(`${path}/rollout/proposal`), readIfPresent(`${path}/rollout`), this.#frame.load()]);
    const changes = changesOf(proposal, rollout);
    const wanted = this.#wanted ?? (changes.length > 0 ? identityOf(changes[0]) : null);
    if (!wanted) return;
    const change = changes.find((one) => isWanted(one, wanted))
      ?? (this.#change?.etag ? this.#change : await findInHistory(path, wanted));
    const isSameRecord = change?.etag === this.#change?.etag && !change?.rollout === !this.#change?.rollout;
    const comparison = change && ((isSameRecord && this.#comparison)
      || new Comparison(path, { of: change.rollout ? 'rollout' : 'proposal', to: change.etag }));
    const live = change?.etag ? undefined : change?.rollout;
    // The warnings of a waiting proposal depend on the present instances.
    const isCompared = comparison?.result && comparison.result.id === (change?.rollout?.version ?? change?.proposal?.id)
      && change?.proposal?.state !== 'waiting';
    const [turns, readings, versions] = await Promise.all([
      live && readIfPresent(`${path}/rollout/turns`),
      live?.metrics?.length && readIfPresent(`${path}/rollout/readings`),
      change?.rollout?.state === 'promoted' ? read(`${path}/history`, { limit: maxEarlierChanges }) : [],
      isCompared || comparison?.load()]);
    [this.#wanted, this.#change, this.#comparison, this.#versions] = [wanted, change, comparison, versions];
    this.#later = changes.length > 0 && change !== changes[0] ? identityOf(changes[0]) : null;
    this.#turns = live && turns?.version === live.version ? turns : null;
    this.#readings = live && readings?.version === live.version ? readings.readings : [];
    const draft = this.#ownDraft();
    if (draft && (change?.rollout?.state === 'promoted' || change?.proposal?.state === 'stored')) discardDraft(draft);
  }

  /** Returns the edit in this tab from which the change was made. */
  #ownDraft() {
    const { proposal, rollout } = this.#change ?? {};
    const names = [proposal?.id, rollout?.proposal, rollout?.version];
    return allDrafts().find((one) => one.application === this.#frame.path && one.change && names.includes(one.change));
  }

  show() {
    const { path, list } = this.#frame;
    const later = this.#later && notice('warning', 'This is not the latest change of the application. ',
      element('a', { href: addressOf(`${path}/rollout`, { ...this.#later }) }, 'Show the latest one'));
    const record = this.#change?.rollout ?? this.#change?.proposal;
    if (!record || !this.#comparison) {
      return this.#frame.show('Rollout', later, card('No change', null, cardBody(element('p.muted', {}, this.#wanted
        ? 'This node does not know the change in this link. It may be too old, or may not have arrived yet.'
        : 'No change of this application has been proposed or rolled out.'))));
    }
    const { proposal, rollout } = this.#change ?? {};
    const { tone, label } = lookOfChange(record.state);
    const options = Object.entries(proposal?.options ?? {});
    const approvers = record.approved_by?.join(', ');
    /** @param {Instance} instance */
    const keepsChange = ({ state, applications }) =>
      state === 'serving' && applications[path]?.version === rollout?.version;
    // Without a leader, the turns do not say that a rollback has begun.
    const isRolledBack = (record.state === 'aborted' || record.state === 'taken-back') && !this.#change?.etag;
    const keeping = isRolledBack ? list.instances.filter(keepsChange).length : 0;
    const isReturning = this.#turns?.phase === 'returning' || keeping > 0;
    const isLive = record.state === 'running' || record.state === 'promoting' || isReturning;
    // A comparison that was read a moment later than its record can belong to the next change.
    const differences = this.#comparison.result;
    const isMatching = differences?.id === (rollout?.version ?? proposal?.id);
    return this.#frame.show('Rollout', later,
      element('div.change-head', {},
        element('h2', {}, element(record.reason ? 'bdi' : 'span', {}, record.reason || 'A change without a reason')),
        element('div.facts', {}, badge(tone, label), rollout?.urgent && badge('warning', 'Urgent'),
          element('span', {}, proposal ? 'Proposed by ' : 'Started by ', element('strong', {}, record.client), ', ',
            timeAgo(proposal?.created_at ?? rollout?.version ?? '')),
          approvers && element('span', {}, 'Approved by ', element('strong', {}, approvers)),
          options.length > 0 && element('span', {}, 'Options: ',
            options.map(([name, value]) => [element('code.tag', {}, `${name}=${value}`), ' '])))),
      element(rollout ? 'div.columns' : 'div.stack', {},
        element('div.stack', {},
          (isMatching || !differences) && this.#comparison.card(),
          element(`section.card.decision.${tone}`, { 'aria-label': 'Decision' }, cardBody(
            element('p.lead', { role: 'status' },
              rollout ? describeRollout(rollout) : proposal && describeProposal(proposal)),
            rollout && describeSequel(rollout, this.#versions),
            rollout && isReturning && (list.next || keeping > 0) && [
              element('p', {}, 'Instances are still returning to the stored version.',
                !list.next && ` The change still runs on ${counted(keeping, 'instance')}.`),
              this.paths.every(mayWrite) && element('div.actions', {}, hurryButton(path, rollout))],
            isMatching && differences && (record.state === 'waiting' || record.state === 'running')
              && warningNotices([...differences.warnings, ...record.state === 'waiting' && differences.masked
                ? ['Part of this change is masked. To see all that you approve, use Show secrets.'] : []]),
            this.#actions(isMatching)))),
        rollout && stepsCard(rollout,
          { application: path, list: isLive ? list : null, turns: this.#turns, readings: this.#readings })));
  }

  /** @param {boolean} showsDifferences */
  #actions(showsDifferences) {
    const { path } = this.#frame;
    const { proposal, rollout } = this.#change ?? {};
    if (rollout?.state === 'running') {
      return this.paths.every(mayWrite) && element('div.actions', {}, abortButton(path, rollout));
    }
    if (rollout || proposal?.state !== 'waiting') {
      const draft = lookOfChange((rollout ?? proposal)?.state ?? '').tone !== 'info' && this.#ownDraft();
      return draft && element('div.actions', {},
        element('a.button', { href: editorAddress(path, draft.original.path) }, 'Edit this change'));
    }
    const { approval_refusal: cannotApprove, rejection_refusal: cannotReject } = this.#comparison?.result ?? {};
    const obstacle = proposal.approved_by.includes(ownName()) ? 'You have approved it.' : cannotApprove;
    const isNeeded = proposal.approved_by.length < proposal.approvals;
    return [
      isNeeded && obstacle && element('p.muted', {}, obstacle),
      element('div.actions', {},
        isNeeded && showsDifferences && !obstacle && approveButton(path, proposal),
        !cannotReject && rejectButton(path, proposal)),
    ];
  }
}

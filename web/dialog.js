// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Asks before an action, and stays open if the action fails.

import { doubtsOf, warningsOf, write } from './api.js';
import { element, render } from './dom.js';
import { announce } from './page.js';
import { button, errorNotice, field, form } from './widgets.js';

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} text What will happen.
 * @property {string} action The label of the button.
 * @property {boolean} [isDestructive]
 * @property {'required' | 'optional'} [reason] Without it, the dialog asks for no reason.
 */

/**
 * Asks for a reason, sends a request without a body, and reports its success with the sentence `outcome`.
 * @type {(method: string, address: string, outcome: string, question: Question) => void}
 */
export function confirmWrite(method, address, outcome, question) {
  confirmAction({ reason: 'optional', ...question }, async (reason) => {
    const reply = await write(method, address, { reason });
    announce(outcome, [...warningsOf(reply), ...doubtsOf(reply)]);
  });
}

/** @type {(question: Question, act: (reason: string) => Promise<void>) => void} */
export function confirmAction({ title, text, action, isDestructive, reason: need }, act) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  let reason = '';
  let isBusy = false;
  /** @type {unknown} */
  let failure = null;

  const submit = async () => {
    if (isBusy) return;
    [isBusy, failure] = [true, null];
    draw();
    try {
      await act(reason.trim());
      dialog.close();
    } catch (error) {
      [isBusy, failure] = [false, error];
      draw();
      if (!dialog.open) document.body.appendChild(dialog).showModal(); // The person has closed it meanwhile.
    }
  };
  const draw = () => render(dialog, form('.stack', submit,
    element('h2', { id: 'question' }, title),
    element('p', {}, text),
    need && field(need === 'required' ? 'Reason' : 'Reason (optional)', reason, (value) => (reason = value),
      { required: need === 'required', maxlength: 1000 }),
    errorNotice(failure),
    element('div.actions.end', {}, button('Cancel', () => dialog.close()),
      element(`button.button.${isDestructive ? 'danger' : 'primary'}`, { 'aria-disabled': String(isBusy) }, action))));

  dialog.setAttribute('aria-labelledby', 'question');
  dialog.onclose = () => dialog.remove();
  draw();
  dialog.showModal();
}

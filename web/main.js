// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Shows the view of the present address inside the frame of the page, or the sign-in if the node asks for a token.

import { forgetResponses, hasStatus } from './api.js';
import { confirmAction } from './dialog.js';
import { element, render } from './dom.js';
import { unsentDrafts } from './drafts.js';
import { Follower } from './follower.js';
import { finishSignIn } from './openid.js';
import { editorAddress, events, ownName, page } from './page.js';
import { viewAt } from './routes.js';
import { currentSession, setSession } from './session.js';
import { SignInForm } from './signin.js';
import { forgetAll } from './storage.js';
import { button, errorNotice, notice } from './widgets.js';

const root = /** @type {HTMLElement} */ (document.getElementById('page'));

/** @type {Follower | null} */
let follower = null;
/** While it is set, it replaces the view. @type {SignInForm | null} */
let signInForm = null;
/** The last view, which stays on the screen while the next one loads. @type {import('./dom.js').Content} */
let lastContent = null;

function navigate() {
  follower?.stop();
  forgetResponses();
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  [signInForm, page.outcome] = [null, null];
  let isNew = true;
  const { hash } = location;
  const current = new Follower(viewAt(hash), () => {
    const { view, error } = current;
    if (hasStatus(error, 401)) return askToSignIn(currentSession() && error);
    if (view.address && view.address !== hash && location.hash === hash) history.replaceState(null, '', view.address);
    draw();
    if (isNew) {
      scrollTo(0, 0);
      if (!root.contains(document.activeElement)) document.querySelector('main')?.focus({ preventScroll: true });
    }
    isNew = false;
  });
  follower = current;
  draw();
}

/** @param {unknown} cause */
function askToSignIn(cause) {
  follower?.stop();
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  setSession(undefined);
  [page.index, page.outcome, lastContent] = [{}, null, null];
  signInForm = new SignInForm(cause, navigate);
  draw();
  document.querySelector('input')?.focus();
}

function signOut() {
  const leave = async () => {
    forgetAll();
    location.reload();
  };
  if (unsentDrafts().length === 0) return leave();
  return confirmAction({
    title: 'Sign out',
    text: 'This discards the edits that you have not stored.',
    action: 'Discard and sign out',
    isDestructive: true,
  }, leave);
}

function account() {
  const session = currentSession();
  const { token, other_tokens: others } = page.index;
  if (page.cluster?.open) return element('span.muted', {}, 'This node needs no token');
  if (!session) return button('Sign in', () => askToSignIn(null), '.small');
  /** @param {Event} event */
  const onchange = (event) => {
    setSession({ ...session, name: /** @type {HTMLSelectElement} */ (event.target).value });
    navigate();
  };
  return [
    token && others && element('select', { 'aria-label': 'Act with the token', value: token.name, onchange },
      [token.name, ...others].sort().map((name) => element('option', {}, name))),
    element('span.person', {}, others ? token?.subject : ownName()),
    button('Sign out', signOut, '.small'),
  ];
}

/**
 * Returns what the page says about its node.
 * @param {Follower} follower
 * @returns {{tone: import('./widgets.js').Tone, label: string, text?: string}}
 */
function connectionOf({ error, confirmedAt }) {
  if (error && (confirmedAt || hasStatus(error, 0))) {
    const since = confirmedAt ? ` This is the last known state, from ${confirmedAt.toLocaleTimeString('en-GB')}.` : '';
    const text = `${error instanceof Error ? error.message : error}${since} The page keeps trying.`;
    return { tone: 'bad', label: hasStatus(error, 0) ? 'Unreachable' : 'Not current', text };
  }
  if (page.cluster?.stale) {
    const text = 'This node is stale, so it may lack the latest changes. Open another node.';
    return { tone: 'warning', label: 'Stale', text };
  }
  if (page.cluster?.cut_off) {
    const text = 'This node is cut off from the majority. It may lack changes, rollouts do not advance here, and what '
      + 'you change here can be overwritten later.';
    return { tone: 'warning', label: 'Cut off', text };
  }
  return confirmedAt || error ? { tone: 'good', label: 'Live' } : { tone: 'neutral', label: 'Loading…' };
}

function outcomeMessage() {
  const dismiss = () => {
    page.outcome = null;
    draw();
  };
  const { outcome } = page;
  return element('div.outcome', { role: 'status' }, outcome && notice(outcome.warnings.length > 0 ? 'warning' : 'good',
    element('div', {}, [outcome.text, ...outcome.warnings].map((text) => element('p', {}, text))),
    button('Dismiss', dismiss, '.small')));
}

/** Leads back to each edit, even if its file has been deleted. */
function draftNotices() {
  return unsentDrafts().map(({ application, original: { path } }) => {
    const href = editorAddress(application, path);
    return href !== location.hash && notice('info',
      `You have not stored your edit of ${application}${path && `: ${path}`}. `,
      element('a', { href }, 'Continue your edit'));
  });
}

function draw() {
  if (signInForm || !follower) {
    document.title = 'Sign in · Nesoi';
    return render(root, element('main.centered', {}, signInForm?.show()));
  }
  const { view, error, confirmedAt } = follower;
  const { tone, label, text } = connectionOf(follower);
  const isLoading = !confirmedAt && !error;
  if (confirmedAt) lastContent = element('div.view', { key: view.title }, draftNotices(), view.show());
  else if (error) lastContent = element('div.view', {}, element('h1', {}, view.title), !text && errorNotice(error));
  document.title = `${view.title} · Nesoi`;
  return render(root, [
    element('header', {}, element('div', {},
      element('a.brand', { href: '#/' }, element('img', { src: 'icon.svg', alt: '', width: 28, height: 28 }), 'Nesoi'),
      page.cluster?.cluster !== 'nesoi' && page.cluster && element('span.tag', {}, page.cluster.cluster),
      element(`span.connection.${tone}`, { title: page.cluster?.self.address }, label),
      element('div.actions', {}, account()))),
    element(error && confirmedAt ? 'main.outdated' : 'main', { tabindex: -1, 'aria-busy': String(isLoading) },
      element('div.banner', {}, element('div', { role: 'alert' }, text && notice(tone, text)), outcomeMessage()),
      element('div', { inert: isLoading }, lastContent ?? element('p.muted', {}, 'Loading…'))),
  ]);
}

events.addEventListener('redraw', draw);
events.addEventListener('navigate', navigate);
events.addEventListener('reload', () => {
  follower?.reload();
  draw();
});
addEventListener('hashchange', navigate);
document.addEventListener('visibilitychange', () => document.hidden || follower?.reload());
addEventListener('beforeunload', (event) => {
  if (unsentDrafts().length > 0 && !signInForm?.isLeaving) event.preventDefault();
});

try {
  const tokens = await finishSignIn();
  if (tokens) setSession(tokens);
  navigate();
} catch (error) {
  if (currentSession()) navigate(); // A link must not be able to sign a person out.
  else askToSignIn(error);
}

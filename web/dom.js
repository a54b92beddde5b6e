// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Describes elements as values, and updates the document to match them. So a live view keeps its focus, selection and
// scroll position. A string always becomes a text node: nothing here parses markup.

/**
 * @typedef {{tag: string, properties: Properties, children: Content[]}} Element
 * @typedef {Element | string | number | false | null | undefined | ContentList} Content
 * @typedef {Content[]} ContentList
 * @typedef {Record<string, unknown>} Properties `key` identifies an element in a list. The others are attributes, apart
 *   from event handlers, `value`, `checked` and `style`.
 * @typedef {{source: Element | string, node: ChildNode, children: Mounts}} Mount
 * @typedef {Map<string, Mount>} Mounts
 */

/**
 * @param {string} selector A tag and its classes, such as "p.muted".
 * @param {Properties} properties
 * @param {Content[]} children
 * @returns {Element}
 */
export function element(selector, properties = {}, ...children) {
  const [tag, ...classes] = selector.split('.');
  return { tag, properties: { ...properties, class: classes.join(' ') || null }, children };
}

/**
 * @param {Content} content
 * @param {string} position
 * @returns {[string, Element | string][]} The elements and texts with their keys.
 */
function flatten(content, position) {
  if (Array.isArray(content)) return content.flatMap((child, index) => flatten(child, `${position}.${index}`));
  if (content === null || content === undefined || content === false || content === '') return [];
  if (typeof content !== 'object') return [[position, String(content)]];
  return [[`${content.tag} ${content.properties.key ?? position}`, content]];
}

/** @type {(node: HTMLElement, before: Properties, after: Properties) => void} */
function updateProperties(node, before, after) {
  for (const name of Object.keys({ ...before, ...after })) {
    const value = after[name];
    if (name.startsWith('on') || name === 'value' || name === 'checked') {
      if (Reflect.get(node, name) !== value) Reflect.set(node, name, value ?? null);
    } else if (name === 'style') {
      Object.assign(node.style, value);
    } else if (name === 'key' || value === before[name]) {
      continue;
    } else if (value === null || value === undefined || value === false) {
      node.removeAttribute(name);
    } else {
      node.setAttribute(name, value === true ? '' : String(value));
    }
  }
}

/** @type {(old: Mount | undefined, source: Element | string) => Mount} */
function mount(old, source) {
  if (old?.source === source) return old;
  if (typeof source === 'string') {
    const node = old?.node ?? document.createTextNode('');
    node.nodeValue = source;
    return { source, node, children: new Map() };
  }
  const node = /** @type {HTMLElement} */ (old?.node ?? document.createElement(source.tag));
  const children = updateChildren(node, old?.children ?? new Map(), source.children);
  updateProperties(node, typeof old?.source === 'object' ? old.source.properties : {}, source.properties);
  return { source, node, children };
}

/** @type {(parent: HTMLElement, old: Mounts, content: Content) => Mounts} */
function updateChildren(parent, old, content) {
  const mounts = new Map([...new Map(flatten(content, ''))].map(([key, source]) => [key, mount(old.get(key), source)]));
  for (const [key, { node }] of old) {
    if (!mounts.has(key)) node.remove();
  }
  let next = parent.firstChild;
  for (const { node } of mounts.values()) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
  return mounts;
}

/** @type {WeakMap<HTMLElement, Mounts>} */
const mountsOfRoots = new WeakMap();

/** @type {(root: HTMLElement, content: Content) => void} */
export function render(root, content) {
  mountsOfRoots.set(root, updateChildren(root, mountsOfRoots.get(root) ?? new Map(), content));
}

// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Gives an edited text back what a text area takes from it, and merges two edits of one text. The result of both is
// only a draft: the node compares it with the stored version before anything is written.

const maxEdits = 2000;
const conflictStart = '<<<<<<< your edit\n';
const conflictEnd = '>>>>>>> the stored version\n';

/** @param {string} text */
export function normalized(text) {
  return text.replaceAll(/\r\n?/g, '\n');
}

/**
 * @param {string} text
 * @returns {string[]} The lines with their ends.
 */
function linesOf(text) {
  return text.match(/[^\r\n]*(\r\n?|\n)|[^\r\n]+/g) ?? [];
}

/**
 * Finds the lines that an edit has left alone, with the algorithm of Myers (1986).
 * @param {string[]} before
 * @param {string[]} after
 * @returns {Map<number, number>} From the old index to the new one. It is empty after more than `maxEdits` edits.
 */
function matchLines(before, after) {
  /** Each path ends with equal lines, from `start` to `end` of the old text.
   * @typedef {{start: number, end: number, shift: number, previous: Path | undefined}} Path */
  /** @type {Map<number, Path>} */
  const furthest = new Map();
  for (let edits = 0; edits <= maxEdits; edits++) {
    for (let shift = -edits; shift <= edits; shift += 2) {
      const [removal, insertion] = [furthest.get(shift - 1), furthest.get(shift + 1)];
      const removes = removal && (!insertion || removal.end >= insertion.end);
      const start = removes ? removal.end + 1 : insertion?.end ?? 0;
      let end = start;
      while (end < before.length && before[end] === after[end - shift]) end++;
      /** @type {Path | undefined} */
      let path = { start, end, shift, previous: removes ? removal : insertion };
      furthest.set(shift, path);
      if (end < before.length || end - shift < after.length) continue;
      const matches = new Map();
      for (; path; path = path.previous) {
        for (let index = path.start; index < path.end; index++) matches.set(index, index - path.shift);
      }
      return matches;
    }
  }
  return new Map();
}

/**
 * Gives each line the end that it had. A new line gets the most frequent one.
 * @param {string} original
 * @param {string} edited Its lines end in LF.
 */
export function withLineEnds(original, edited) {
  const ends = [...Map.groupBy(original.match(/\r\n?|\n/g) ?? [], (end) => end).values()];
  const usual = ends.sort((a, b) => b.length - a.length)[0]?.[0] ?? '\n';
  if (ends.length < 2) return edited.replaceAll('\n', usual);
  const [before, after] = [linesOf(original), linesOf(edited)];
  const byText = new Map(before.map((line) => [normalized(line), line]));
  const result = after.map((line) => byText.get(line) ?? line.replace('\n', usual));
  for (const [old, index] of matchLines(before.map(normalized), after)) result[index] = before[old];
  return result.join('');
}

/**
 * Merges the three versions of a part in which no line is the same in all of them.
 * @param {string[][]} parts
 * @returns {string}
 */
function mergePart(parts) {
  const [old, own, other] = parts.map((lines) => lines.join(''));
  if (own === old || own === other) return other;
  if (other === old) return own;
  if (parts[0].length > 1 && parts.every(({ length }) => length === parts[0].length)) { // Neighbouring values
    return parts[0].map((_, index) => mergePart(parts.map((lines) => [lines[index]]))).join('');
  }
  const [first, second] = [own, other].map((text) => (text === '' || text.endsWith('\n') ? text : `${text}\n`));
  return `${conflictStart}${first}=======\n${second}${conflictEnd}`;
}

/**
 * Applies two edits of one text. If they change the same lines, the result has both between markers, as in git.
 * @param {string} base
 * @param {string} own
 * @param {string} other
 */
export function merge(base, own, other) {
  const texts = [base, own, other].map((text) => linesOf(normalized(text)));
  const [inOwn, inOther] = [matchLines(texts[0], texts[1]), matchLines(texts[0], texts[2])];
  let result = '';
  let starts = [0, 0, 0];
  for (const [index, line] of texts[0].entries()) {
    const ends = [index, inOwn.get(index) ?? -1, inOther.get(index) ?? -1];
    if (ends.includes(-1)) continue;
    result += mergePart(texts.map((lines, i) => lines.slice(starts[i], ends[i]))) + line;
    starts = ends.map((end) => end + 1);
  }
  return result + mergePart(texts.map((lines, i) => lines.slice(starts[i])));
}

/**
 * @param {string} text
 * @returns {number} The first line with a marker of merge(), from 1, or 0.
 */
export function findConflict(text) {
  return linesOf(`${text}\n`).findIndex((line) => line === conflictStart || line === conflictEnd) + 1;
}

/**
 * @param {string} text
 * @param {string} encoding As the node names it.
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function encode(text, encoding) {
  const whole = (encoding.endsWith('-bom') ? '\ufeff' : '') + text.toWellFormed();
  if (encoding.startsWith('utf-8')) return new TextEncoder().encode(whole);
  if (encoding === 'latin-1') {
    const foreign = /[\u0100-\u{10ffff}]/u.exec(whole);
    if (foreign) throw new Error(`This file is in Latin-1, which has no character “${foreign[0]}”. Replace it.`);
    return Uint8Array.from(whole, (character) => character.charCodeAt(0));
  }
  const units = new DataView(new ArrayBuffer(2 * whole.length));
  for (let i = 0; i < whole.length; i++) units.setUint16(2 * i, whole.charCodeAt(i), encoding.startsWith('utf-16le'));
  return new Uint8Array(units.buffer);
}

// Checks a translation against the English for sentences that are invalid, missing or out of date.

import { createHash } from 'node:crypto';
import { splitAtBold } from '../../common/emphasis.mjs';

/** @typedef {import('./tables.mjs').Table} Table */

const PLACEHOLDER = /\{(\w+)(\|[^{}]*)?\}/g;

/** With `onlyShown`, skips placeholders such as {n|node|nodes}, which choose a plural form without showing the value. */
export const placeholderNames = (sentence, onlyShown) =>
  new Set([...sentence.matchAll(PLACEHOLDER)].filter(([, , forms]) => !(onlyShown && forms)).map(([, name]) => name));
const linkTargets = (sentence) =>
  [...sentence.matchAll(/\]\(([^)]*)\)|href="([^"]*)"/g)]
    .map(([, link, href]) => link ?? href)
    .sort()
    .join(' ');
const boldPhrases = (sentence) => splitAtBold(sentence).filter((_, i) => i % 2);

/**
 * Why a translated sentence is invalid, or '' if it is fine. `labels` comes from labelTranslations().
 * @param {Map<string, string[]>} labels
 */
export function translationError(sentence, english, labels = new Map(), mayOmitValues = false) {
  if (typeof sentence !== 'string') return 'must be a text between quotation marks';
  if (!sentence) return '';
  const strayBraces = (text) => text.replace(PLACEHOLDER, '').replace(/[^{}]/g, '');
  if (strayBraces(sentence) !== strayBraces(english))
    return 'has a brace that belongs to no value; write {name} or {name|one form|other form}';
  const known = placeholderNames(english);
  const unknown = [...placeholderNames(sentence)].find((name) => !known.has(name));
  if (unknown) return `has no value {${unknown}}; it has ${[...known].map((name) => `{${name}}`).join(' ') || 'none'}`;
  const omitted = [...placeholderNames(english, true)].find((name) => !placeholderNames(sentence, true).has(name));
  if (omitted && !mayOmitValues) return `does not show {${omitted}}`;
  if (linkTargets(sentence) !== linkTargets(english))
    return `must link to the same addresses: ${linkTargets(english) || 'none'}`;
  for (const names of boldPhrases(english).map((label) => labels.get(label))) {
    if (names && !names.some((name) => boldPhrases(sentence).includes(name)))
      return `must name the control as the sim does: **${names[0]}**`;
  }
  return '';
}

/**
 * Maps each English sentence in these tables to its translations, for checking the control names in lessons.
 * @param {[english: Table, own: Table][]} tables
 */
export function labelTranslations(tables) {
  const labels = new Map();
  for (const [english, translation] of tables) {
    for (const [key, label] of Object.entries(english))
      labels.set(label, [...(labels.get(label) ?? []), translation[key] || label]);
  }
  return labels;
}

const hash = (text, length) => createHash('sha256').update(text).digest('base64url').slice(0, length);

/**
 * Finds the missing and outdated keys. A source hash records which English a translated sentence was written for: five
 * characters identify the translation, and three the English. If the English changes, the sentence counts as outdated
 * until someone edits it.
 * @param {Table} english
 * @param {Table} translation
 * @param {string[]} sourceHashes
 * @returns {{ missing: string[], changed: string[], sourceHashes: string[] }} keys, and the hashes to store
 */
export function compare(english, translation, sourceHashes) {
  const storedHashes = new Map(sourceHashes.map((sourceHash) => [sourceHash.slice(0, 5), sourceHash]));
  const result = { missing: [], changed: [], sourceHashes: [] };
  for (const key of Object.keys(english).filter((key) => key[0] !== '@')) {
    if (!translation[key]) {
      result.missing.push(key);
      continue;
    }
    const translationHash = hash(key + translation[key], 5);
    const sourceHash = translationHash + hash(english[key], 3);
    if ((storedHashes.get(translationHash) ?? sourceHash) !== sourceHash) result.changed.push(key);
    result.sourceHashes.push(storedHashes.get(translationHash) ?? sourceHash);
  }
  return result;
}

/**
 * Leaves out the sentences whose English has changed since they were translated, so that they appear in English.
 * @type {(english: Table, translation: Table, sourceHashes: string[]) => Table}
 */
export function withoutOutdated(english, translation, sourceHashes) {
  const { changed } = compare(english, translation, sourceHashes);
  return Object.fromEntries(Object.entries(translation).filter(([key]) => !changed.includes(key)));
}

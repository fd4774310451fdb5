// Decides whether an author's sentence can take the place of one of ours.

import { placeholderNames, translationError } from '../../../generator/i18n/translations.mjs';
import { isNoun } from './renaming.mjs';
import { NOUN_TABLE } from './wording-texts.mjs';

/** @typedef {import('./wording-texts.mjs').Text} Text */

/** A scene draws one character of up to 16 bits at a time, from left to right and in one color. @type {[RegExp, string][]} */
const UNDRAWABLE = [
  [/\p{Emoji_Presentation}|.\ufe0f/u, 'an emoji'],
  [/[\p{sc=Hebrew}\p{sc=Arabic}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}]/u, 'written from right to left'],
  [/.?[\p{M}\p{Cf}]/u, 'made of several characters'],
  [/[^\0-\uffff]/u, 'outside the Basic Multilingual Plane'],
];

/** Why a scene can't draw the sentence, or ''. @param {string} sentence */
export function drawingProblem(sentence) {
  for (const [pattern, what] of UNDRAWABLE) {
    const [character] = pattern.exec(sentence) ?? [];
    if (character) return `the scene can't draw "${character}", which is ${what}.`;
  }
  return '';
}

/** The values that these sentences show. @param {string[]} sentences */
const valuesIn = (sentences) => [...new Set(sentences.flatMap((sentence) => [...placeholderNames(sentence, true)]))];

/**
 * The values that an entry must show. Those that a release has added since it was written don't count, so that the
 * entry keeps working.
 * @type {(matches: Text[], earlier?: import('./wording-targets.mjs').Target) => string[]}
 */
export function requiredValues(matches, earlier) {
  const values = valuesIn(matches.map(({ english }) => english));
  if (!earlier?.texts.length) return values;
  const before = earlier.values ?? valuesIn(earlier.texts);
  return values.filter((value) => before.includes(value));
}

/**
 * Returns why the sentence can't replace these texts, or ''.
 * @type {(matches: Text[], sentence: string, required: string[]) => string}
 */
export function rewordingProblem(matches, sentence, required) {
  if (!sentence.trim()) return 'the new text is empty.';
  if (/(?!\n)\p{Cc}/u.test(sentence)) return 'the new text has a control character. For a backslash, write \\\\.';
  const error = matches.map(({ english }) => translationError(sentence, english, new Map(), true)).find(Boolean);
  if (error) return `the new text ${error}.`;
  const dropped = required.find((value) => !valuesIn([sentence]).includes(value));
  const original = matches.find(({ current }) => current.includes(`{${dropped}}`))?.current;
  if (dropped)
    return `the new text must keep {${dropped}}, where the sim puts a value. Ours is ${JSON.stringify(original)}.`;
  const undrawable = matches.some(({ isDrawn }) => isDrawn) && drawingProblem(sentence);
  if (undrawable) return undrawable;
  const isOnlyNoun = matches.every(({ table }) => table === NOUN_TABLE);
  return isOnlyNoun && !isNoun(sentence) ? 'the new name must be a noun, such as "Server".' : '';
}

// Parses translations and the generator's own files, which have no comments because tools/translate rewrites them. It
// uses no library: a sim's page needs it before the first move, and tools/translate runs without `npm install`.

import { lineAt } from './decode.mjs';

/** Matches a brace or a string. The match of a key includes its colon and any string value. */
const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:\s*("(?:[^"\\]|\\.)*")?)?|[{}]/g;

/** @type {[RegExp, string][]} Patterns for common mistakes outside of JSON strings, each with a description. */
const COMMON_MISTAKES = [
  [/```/, 'a Markdown code fence'],
  [/\/[/*]/, 'a comment'],
  [/[“”„']/, 'the wrong kind of quotation mark'],
  [/,\s*[}\]]/, 'a comma after the last entry'],
  [/[^\0-~]/, 'a special character outside quotation marks'],
];

/**
 * JSON.parse, with a SyntaxError that names the line and, for common mistakes, the cause.
 * @param {string} text
 * @returns {unknown}
 */
export function parseStrictJson(text) {
  try {
    return JSON.parse(text);
  } catch (error) {
    let { message } = /** @type {Error} */ (error);
    const position = /position (\d+)$/.exec(message)?.[1];
    if (position) message += `, in line ${lineAt(text, Number(position))}`;
    const outsideStrings = text.replace(/"(?:[^"\\\n]|\\.)*("?)/g, '"$1');
    const [pattern, cause] = COMMON_MISTAKES.find(([pattern]) => pattern.test(outsideStrings)) ?? [];
    // Name the mistake only if all quotation marks are paired. Otherwise, text inside a string could be taken for one.
    if (pattern && !outsideStrings.replaceAll('""', '').includes('"'))
      message = `line ${lineAt(outsideStrings, outsideStrings.search(pattern))} has ${cause}`;
    throw new SyntaxError(text.trim() ? message : 'it is empty');
  }
}

/** @param {string} sentence */
const isBlank = (sentence) => /^[\s\u200b-\u200d\u2060]*$/.test(sentence);

/**
 * Parses a translation file. A sentence of only spaces counts as empty, and an empty sentence never replaces another
 * with the same key. If a key has two different sentences, the last one wins and `conflicts` says so.
 * @param {string} text
 * @returns {{ table: Record<string, string>, conflicts: string[] }}
 */
export function parseTranslation(text) {
  const table = /** @type {Record<string, string>} */ (parseStrictJson(text));
  if (!/^\s*\{/.test(text)) throw new SyntaxError('expected an object, as in {"key": "sentence"}');
  const conflicts = [];
  /** @type {Map<string, string>} JSON.parse silently drops a repeated key. */
  const sentences = new Map();
  let [depth, line, counted] = [0, 1, 0];
  for (const { 0: token, 1: name, 3: value, index } of text.matchAll(TOKEN)) {
    if (token === '{') depth++;
    if (token === '}') depth--;
    if (!value || depth > 1) continue;
    const [key, sentence] = [JSON.parse(name), JSON.parse(value)];
    if (isBlank(sentence)) continue;
    line += lineAt(text.slice(counted, index), Infinity) - 1;
    counted = index;
    if ((sentences.get(key) ?? sentence) !== sentence)
      conflicts.push(`"${key}" appears again in line ${line} with different text`);
    sentences.set(key, sentence);
    table[key] = sentence;
  }
  for (const [key, sentence] of Object.entries(table)) {
    // Skip keys that start with "@": they are locale settings, and the "@thousands" separator may be a space.
    // normalize() combines a letter and its accent, which some editors save as two characters.
    if (typeof sentence === 'string' && key[0] !== '@') table[key] = isBlank(sentence) ? '' : sentence.normalize();
  }
  return { table, conflicts };
}

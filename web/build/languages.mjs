// What the pages of the sims have of other languages: the tables, the sentences of each first picture, and the words
// that stand in main.html.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { put, root } from './files.mjs';
import { LANGUAGES, SIM_IDS, tableIn, usableOf } from './tables.mjs';

const FOLDER = 'dist/sims/shared/languages';

// A first picture has labels. Sentences stand above it, and main.html has the first of them. A test compares the pictures.
const isLabel = (english) => english.length <= (/[.?]$|^'/.test(english) ? 20 : 56);

export const TRANSLATED = Object.keys(LANGUAGES).filter((tag) => tag !== 'en');

/** With the made-up language that developers try layouts with. */
export const WITH_TRIAL = [...TRANSLATED, 'long'];

const tablesOf = (id) => ['shared', id, `lessons/${id}`, ...(id === 'write-a-node' ? ['editor'] : [])];

/** A page fetches the fallback's file too, so a language's own file has only its own sentences. */
const fileOf = (table, tag) => (TRANSLATED.includes(tag) ? usableOf(table, tag) : tableIn(table, tag));

/** The sentences that the module says, by their keys. */
const sentencesOf = (id, tag) => [
  ...Object.entries(tableIn('shared', tag)).filter(([key]) => /^(@|stage\.|term\.)/.test(key)),
  ...Object.entries(tableIn(id, tag)),
];

const joined = (entries) => entries.map(([key, sentence]) => `${key}\0${sentence}\0`).join('');

/** The argument of `useTexts`. */
export const wholeTable = (id, tag) => (tag === 'en' ? '' : joined(sentencesOf(id, tag)));

/**
 * Has the engine speak a language in that sim, from now on.
 * @param {import('../module/engine').Engine} engine
 */
export function useLanguage(engine, id, tag) {
  engine.start(id, 1);
  const refusal = engine.useTexts(wholeTable(id, tag));
  if (refusal) throw new Error(`languages/${tag}, ${id}: ${JSON.parse(refusal).reason}`);
}

/**
 * The argument of `useFirstTexts`. `isEarly` says whether an English sentence is in the parts of the first picture.
 * @param {import('../module/engine').Engine} engine
 * @param {(english: string) => boolean} isEarly
 */
export function firstTable(engine, id, tag, isEarly = () => true) {
  engine.start(id, 1);
  const addresses = JSON.parse(engine.textAddresses());
  const english = Object.fromEntries(sentencesOf(id, 'en'));
  const needed = sentencesOf(id, tag).filter(([key, sentence]) => key[0] === '@' || (key in addresses && sentence !== english[key] && isEarly(english[key])));
  return joined(needed.map(([key, sentence]) => [key[0] === '@' ? key : addresses[key], sentence]));
}

/**
 * Writes the files that pages fetch, and English beside them. Returns the files of the first pictures by their paths.
 * @param {(id: string) => Buffer[]} firstParts
 */
export function writeLanguages(engine, build, firstParts) {
  rmSync(join(root, FOLDER), { recursive: true, force: true });
  put(`${FOLDER}/languages.json`, `${JSON.stringify(LANGUAGES, null, 2)}\n`);
  for (const table of new Set(SIM_IDS.flatMap(tablesOf))) {
    for (const tag of ['en', ...WITH_TRIAL]) put(`${FOLDER}/${tag}/${table}.json`, `${JSON.stringify(fileOf(table, tag), null, 1)}\n`);
  }
  const first = new Map();
  for (const id of SIM_IDS) {
    const isEarly = (english) => isLabel(english) && firstParts(id).some((part) => part.includes(english));
    for (const tag of WITH_TRIAL) first.set(`${tag}/first/${id}`, JSON.stringify({ build, table: firstTable(engine, id, tag, isEarly) }));
  }
  for (const [path, content] of first) put(`${FOLDER}/${path}.json`, content);
  return first;
}

/** The tables for offline.html. Of a lesson it shows only the guide and the famous runs. */
export function tablesInside(id) {
  const shown = (table, file) => (table.startsWith('lessons/') ? Object.fromEntries(Object.entries(file).filter(([key]) => /^(sentence|guide|runs)\b/.test(key))) : file);
  return Object.fromEntries(TRANSLATED.flatMap((tag) => tablesOf(id).map((table) => [`${tag}/${table}`, shown(table, fileOf(table, tag))])));
}

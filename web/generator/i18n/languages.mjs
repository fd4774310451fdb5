// Writes the translation files that sim pages load.

import { serializeEntries, moduleEntries } from '../../common/module-words.mjs';
import { json, put, remove } from '../common/files.mjs';
import { LANGUAGES, completeTable, usableTranslation } from './tables.mjs';

export const TRANSLATED_TAGS = Object.keys(LANGUAGES).filter((tag) => tag !== 'en');

const tableNamesForSim = (id) => ['shared', id, `lessons/${id}`, ...(id === 'write-a-node' ? ['editor'] : [])];

/**
 * The content of a language's file in dist/. It omits untranslated sentences, because a page also fetches the fallback
 * language.
 */
function tableToShip(table, tag) {
  const whole = TRANSLATED_TAGS.includes(tag) ? usableTranslation(table, tag) : completeTable(table, tag);
  if (!table.startsWith('lessons/')) return whole;
  // A page needs only a lesson's summary and scenarios. The rest includes its answer key.
  return Object.fromEntries(Object.entries(whole).filter(([key]) => /^(sentence|runs)\b/.test(key)));
}

const engineEntries = (id, tag) => moduleEntries(completeTable('shared', tag), completeTable(id, tag));

/** The serialized table for the engine's `useTexts`. A table groups digits only if it names a separator. */
export const serializeFullTable = (id, tag) =>
  tag === 'en' ? '@thousands\0,\0' : serializeEntries(engineEntries(id, tag));

/**
 * Starts a sim in the engine and switches it to a language.
 * @param {import('../../module/engine').Engine} engine
 */
export function useLanguage(engine, id, tag) {
  engine.start(1);
  const problem = engine.useTexts(serializeFullTable(id, tag));
  if (problem) throw new Error(`languages/${tag}, ${id}: ${problem}`);
}

/**
 * Writes the translation tables that pages fetch, the English ones, and the "long" pseudo-locale that tests layouts.
 * @param {string[]} ids  the sims
 * @param {string} dist  the output folder
 */
export function writeLanguages(ids, dist) {
  const folder = `${dist}/sims/shared/languages`;
  remove(folder);
  put(`${folder}/languages.json`, `${JSON.stringify(LANGUAGES, null, 2)}\n`);
  put(`${folder}/retired.json`, JSON.stringify(json('languages/retired.json')));
  for (const table of new Set(ids.flatMap(tableNamesForSim))) {
    for (const tag of ['en', ...TRANSLATED_TAGS, 'long'])
      put(`${folder}/${tag}/${table}.json`, `${JSON.stringify(tableToShip(table, tag), null, 1)}\n`);
  }
}

/** The tables to inline in offline.html. */
export function offlineTables(id) {
  return Object.fromEntries(
    TRANSLATED_TAGS.flatMap((tag) => tableNamesForSim(id).map((table) => [`${tag}/${table}`, tableToShip(table, tag)])),
  );
}

// Writes the translation files that sim pages load: the full tables, and a small table for each sim's first frame.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { serializeEntries, moduleEntries } from '../../common/module-words.mjs';
import { json, put, root } from '../common/files.mjs';
import { withProgress } from '../common/progress.mjs';
import { LANGUAGES, completeTable, usableTranslation } from './tables.mjs';
import { windowFactory } from '../engine/window.mjs';

// URL parameters can change which labels the first frame shows. So its table also gets every string up to this length
// that occurs in the module parts loaded for that frame.
const MAX_LABEL_LENGTH = 30;
const FIRST_MARKER_CODE = 0x4e00; // the first Chinese character in Unicode; see keysInFirstFrame()

export const TRANSLATED_TAGS = Object.keys(LANGUAGES).filter((tag) => tag !== 'en');

/** The tags of the translations plus the "long" pseudo-locale, which lengthens English text to test layouts. */
export const TRANSLATED_AND_PSEUDO_TAGS = [...TRANSLATED_TAGS, 'long'];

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
  engine.start(id, 1);
  const error = engine.useTexts(serializeFullTable(id, tag));
  if (error) throw new Error(`languages/${tag}, ${id}: ${JSON.parse(error).reason}`);
}

/**
 * Serializes the translations that the first frame needs, as chosen by `isEarly`, for the engine's `useFirstTexts`.
 * Always includes the keys that start with @, which hold the plural rule and the number separators.
 * @param {import('../../module/engine').Engine} engine
 * @param {(english: string, key: string) => boolean} isEarly
 */
export function serializeFirstTable(engine, id, tag, isEarly = () => true) {
  engine.start(id, 1);
  const addresses = JSON.parse(engine.textAddresses());
  const english = Object.fromEntries(engineEntries(id, 'en'));
  const needed = engineEntries(id, tag).filter(
    ([key, sentence]) =>
      key[0] === '@' || (key in addresses && sentence !== english[key] && isEarly(english[key], key)),
  );
  return serializeEntries(needed.map(([key, sentence]) => [key[0] === '@' ? key : addresses[key], sentence]));
}

/**
 * Finds the keys of the sentences in a sim's first frame. Each sentence gets a unique character that the font lacks, so
 * the module reveals which ones it draws by asking for their glyphs.
 */
async function keysInFirstFrame(script, module, id) {
  const requestedGlyphs = new Set();
  const { engine, open } = await windowFactory(script, undefined, (code) => requestedGlyphs.add(code))((imports) =>
    WebAssembly.instantiate(module, imports),
  );
  const sentences = engineEntries(id, 'en').filter(([key]) => !/^(@|term\.)/.test(key));
  engine.start(id, 1);
  engine.useTexts(
    serializeEntries(
      sentences.map(([key, sentence], i) => [key, String.fromCharCode(FIRST_MARKER_CODE + i) + sentence]),
    ),
  );
  for (const width of [300, 400, 700, 1200]) for (const height of [200, 320, 500]) open(id, { width, height });
  return new Set(sentences.filter((_, i) => requestedGlyphs.has(FIRST_MARKER_CODE + i)).map(([key]) => key));
}

/**
 * Writes the translation tables that pages fetch, and the English ones beside them.
 * @param {import('../../module/engine').Engine} engine
 * @param {import('../sim-page/shared-files.mjs').Module} module
 * @param {string} dist  the output folder
 * @param {{ quick?: boolean }} options  `quick` gives the first frame all sentences, instead of finding those that it needs
 */
export async function writeLanguages(engine, { build, script, wasm, parts }, dist, { quick = false } = {}) {
  const folder = `${dist}/sims/shared/languages`;
  const ids = JSON.parse(engine.simIds());
  const module = await WebAssembly.compile(wasm);
  rmSync(join(root, folder), { recursive: true, force: true });
  put(`${folder}/languages.json`, `${JSON.stringify(LANGUAGES, null, 2)}\n`);
  put(`${folder}/retired.json`, JSON.stringify(json('languages/retired.json')));
  for (const table of new Set(ids.flatMap(tableNamesForSim))) {
    for (const tag of ['en', ...TRANSLATED_AND_PSEUDO_TAGS])
      put(`${folder}/${tag}/${table}.json`, `${JSON.stringify(tableToShip(table, tag), null, 1)}\n`);
  }
  for (const id of withProgress('Translating the first frames', ids)) {
    const drawnKeys = quick ? undefined : await keysInFirstFrame(script, module, id);
    const firstParts = [parts['microsims.wasm'], parts[`${id}.wasm`]];
    const isEarly = (english, key) =>
      quick ||
      drawnKeys.has(key) ||
      (english.length <= MAX_LABEL_LENGTH && firstParts.some((part) => part.includes(english)));
    for (const tag of TRANSLATED_AND_PSEUDO_TAGS)
      put(
        `${folder}/${tag}/first/${id}.json`,
        JSON.stringify({ build, table: serializeFirstTable(engine, id, tag, isEarly) }),
      );
  }
}

/** The tables to inline in offline.html. */
export function offlineTables(id) {
  return Object.fromEntries(
    TRANSLATED_TAGS.flatMap((tag) => tableNamesForSim(id).map((table) => [`${tag}/${table}`, tableToShip(table, tag)])),
  );
}

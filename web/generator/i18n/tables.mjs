// Loads the translation tables. Each is a flat map from keys to sentences, collected from the English sources.
// Keys that start with @ hold the plural rule and number separators instead (see grammar.mjs).

import { parseStrictJson, parseTranslation } from '../../common/strict-json.mjs';
import { exists, json, list, text } from '../common/files.mjs';
import { defaultGrammar, grammarSyntaxError } from './grammar.mjs';
import { chapterTable, siteTable } from './site-words.mjs';
import { translationError, withoutOutdated } from './translations.mjs';

/** @typedef {Record<string, string>} Table */

/** @type {Record<string, { name: string, fallback?: string, direction?: string }>} */
export const LANGUAGES = parseFile('languages/languages.json', parseStrictJson);

const simFolder = (id) => `sims/${id.replaceAll('-', '_')}`;

export const SIM_IDS = list('sims')
  .filter((folder) => exists(`sims/${folder}/about.json`))
  .map((folder) => folder.replaceAll('_', '-'));

/** The names of all tables. Each is a file in a language's folder. */
export const TABLES = ['shared', ...SIM_IDS, 'editor', 'site', 'chapter', ...SIM_IDS.map((id) => `lessons/${id}`)];

/**
 * Reads a file with `parse`, and adds the file's name to a syntax error.
 * @type {<T>(path: string, parse: (text: string) => T) => T}
 */
function parseFile(path, parse) {
  try {
    return parse(text(path));
  } catch (error) {
    throw error instanceof SyntaxError ? new Error(`${path} is not JSON: ${error.message}`) : error;
  }
}

/**
 * Caches a table, since a build asks for each one hundreds of times. The cache can't go stale, because tools/serve
 * starts a new process after every edit.
 * @type {(read: (table: string, tag: string) => Table) => (table: string, tag?: string) => Readonly<Table>}
 */
function cached(read) {
  const cache = {};
  return (table, tag = 'en') => (cache[`${tag}/${table}`] ??= Object.freeze(read(table, tag)));
}

/** Collects a table's English sentences from the source files. */
export const englishTable = cached((table) => {
  if (table === 'shared') return sharedTable();
  if (table === 'editor')
    return Object.assign({}, ...['', 'programs.', 'runtime/'].map((prefix) => json(`web/node/${prefix}texts.json`)));
  if (table === 'site') return siteTable();
  if (table === 'chapter') return chapterTable();
  if (table.startsWith('lessons/'))
    return Object.fromEntries(translatableSentences(json(`${simFolder(table.slice(8))}/about.json`)));
  return json(`${simFolder(table)}/texts.json`);
});

const prefixed = (prefix, table) => Object.entries(table).map(([key, sentence]) => [`${prefix}.${key}`, sentence]);

export const termKey = (term) => `term.${term.toLowerCase().replace(/[^a-z0-9]/g, '_')}`;

/** The English strings that every sim page needs: those of the framework, the page's scripts, the glossary and so on. */
function sharedTable() {
  const textFiles = list('web', { recursive: true }).filter((path) =>
    /^(?!node\/|site\/)[\w/]+\/(\w+\.)?texts\.json$/.test(path),
  );
  // Ignore subfolders, so that moving a file doesn't reorder the translations.
  const sortKey = (path) => path.replace(/\/.*\//, '/');
  textFiles.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  return Object.fromEntries([
    ...Object.entries({ '@plural': 'i = 1 and v = 0', '@decimal': '.', '@thousands': ',' }),
    ...prefixed('stage', json('sims/stage/texts.json')),
    ...textFiles.flatMap((path) => prefixed(path.split('/')[0], json(`web/${path}`))),
    ...json('sims/glossary.json').flatMap(({ term, also, means }) => [
      [termKey(term), [term, ...also].join(', ')],
      [`${termKey(term)}.means`, means],
    ]),
    ...SIM_IDS.map((id) => [`title.${id}`, englishTable(id).title]),
    ...json('shell-html/data/path.json').flatMap(({ sims }) =>
      sims.flatMap(({ id, question, nextProblem }) => [
        [`path.${id}`, question],
        [`path.${id}.next`, nextProblem],
      ]),
    ),
  ]);
}

/** The translatable paths in an about.json. # stands for an array index. */
const TRANSLATABLE_PATH = new RegExp(
  `^(${[
    'sentence|description|targetAudience|(howToUse|learningObjectives|prerequisites).#',
    'runs.#.(name|sentence|afterward|captions.#.text)',
    'activities.#.(title|text|answer)|(explanation|assessment.#).(question|answer)',
    'misconceptions.#.(misconception|correction)|references.#.relevance',
  ]
    .join('|')
    .replaceAll('#', '\\d+')})$`,
);

/** Yields [path, sentence] for every translatable sentence in an about.json. */
function* translatableSentences(value, path = '') {
  if (typeof value === 'string' && TRANSLATABLE_PATH.test(path)) yield [path, value];
  if (typeof value !== 'object') return;
  for (const [key, member] of Object.entries(value ?? {}))
    yield* translatableSentences(member, path ? `${path}.${key}` : key);
}

/** A language's file for a table, and the keys that have two different sentences in it. Empty if there is no file. */
export function readTranslation(table, tag) {
  const path = `languages/${tag}/${table}.json`;
  return exists(path) ? parseFile(path, parseTranslation) : { table: {}, conflicts: [] };
}

/** @type {(table: string, tag: string) => Table} */
export const translationTable = (table, tag) => readTranslation(table, tag).table;

/** The hashes of the English that a table's sentences were translated from. See compare() in translations.mjs. */
export function sourceHashesOf(table, tag) {
  const path = `languages/${tag}/stamps/${table}.txt`;
  return exists(path) ? text(path).split(/\s+/) : [];
}

/** @type {(table: string, tag: string) => Table} */
export const currentTranslation = (table, tag) =>
  withoutOutdated(englishTable(table), translationTable(table, tag), sourceHashesOf(table, tag));

/**
 * Returns a translation without its outdated and invalid entries, which `tools/translate` reports.
 * A plural rule or separator that is missing or malformed comes from Intl instead.
 */
export const usableTranslation = cached((table, tag) => {
  const english = englishTable(table);
  const usable = Object.entries(currentTranslation(table, tag)).filter(
    ([key, value]) =>
      key in english && !(key[0] === '@' ? grammarSyntaxError(key, value) : translationError(value, english[key])),
  );
  return { ...(table === 'shared' && defaultGrammar(tag)), ...Object.fromEntries(usable) };
});

/** A complete table, in which the fallback language fills in whatever is untranslated. */
export const completeTable = cached((table, tag) => {
  if (tag === 'en') return englishTable(table);
  const ownEntries = tag === 'long' ? pseudoLocalize(englishTable(table)) : usableTranslation(table, tag);
  const fallbackEntries = Object.entries(completeTable(table, LANGUAGES[tag]?.fallback ?? 'en'));
  return Object.fromEntries(
    fallbackEntries.map(([key, sentence]) => [
      key,
      (key[0] === '@' ? ownEntries[key] : ownEntries[key] || undefined) ?? sentence,
    ]),
  );
});

/**
 * Builds the "long" pseudo-locale by doubling every second letter. The brackets expose any text that isn't in a table.
 */
function pseudoLocalize(table) {
  const lengthen = (sentence) =>
    sentence.replace(/\{[^}]*\}|<[^>]*>|\]\([^)]*\)|`[^`]*`|([a-z])([a-z])/gi, (whole, a, b) =>
      a ? a + b + b : whole,
    );
  return Object.fromEntries(
    Object.entries(table).map(([key, sentence]) => [key, key[0] === '@' ? sentence : `⟦${lengthen(sentence)}⟧`]),
  );
}

/**
 * A copy of an about.json in which `change` has replaced every translatable sentence.
 * @type {<About>(about: About, change: (sentence: string, path: string) => string) => About}
 */
export function mapSentences(about, change) {
  const copy = structuredClone(about);
  for (const [path, sentence] of translatableSentences(about)) {
    const keys = path.split('.');
    const last = keys.pop();
    keys.reduce((value, key) => value[key], copy)[last] = change(sentence, path);
  }
  return copy;
}

/** Returns a translated copy of an about.json. */
export function translateAbout(id, about, tag) {
  const table = completeTable(`lessons/${id}`, tag);
  return mapSentences(about, (sentence, path) => table[path] ?? sentence);
}

/** Returns the entries of sims/glossary.json, translated. Each entry also keeps its `english` term. */
export function translateGlossary(tag) {
  const table = completeTable('shared', tag);
  return json('sims/glossary.json').map(({ term: english, onlyMarked }) => {
    const [term, ...also] = table[termKey(english)].split(', ');
    return { term, also, means: table[`${termKey(english)}.means`], english, onlyMarked };
  });
}

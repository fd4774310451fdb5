// Looks up a page's text in the reader's language. English is bundled with the scripts, and other languages are fetched
// from shared/languages.
//
//   import english from './texts.json';
//   const say = createTranslator('controls', english);
//   say('of', { up: 1, all: 5 });

import { fill } from './fill.mjs';
import { inlinedFile } from './inlined';
import { fallbacks, locale, ownWording } from './language';
import { missingFile } from './missing-file';

export { language, locale } from './language';

/** Translated sentences by key. */
export type Table = Record<string, string>;

declare global {
  interface Window {
    /**
     * The translation cache. It is global because separately bundled scripts share it. `tables` has every requested
     * table by name, and `all` merges the "shared" and "editor" tables for lookups.
     */
    microsimWords?: { all: Table; tables: Record<string, Promise<Table>>; problems: string[] };
  }
}

const cache = () => (window.microsimWords ??= { all: {}, tables: {}, problems: [] });

/**
 * Returns a function that looks up a key of a texts.json in the reader's language and fills in its placeholders.
 * `keyPrefix` is what precedes those keys in a translation file, such as "controls", or '' for nothing.
 */
export const createTranslator =
  <Key extends string>(keyPrefix: string, english: Record<Key, string>) =>
  (key: Key, values?: Record<string, string | number>): string => {
    const translated = cache().all[keyPrefix ? `${keyPrefix}.${key}` : key];
    return fill(translated ?? english[key], values, translated ? locale() : 'en');
  };

/** Looks up a key whose English isn't bundled with the scripts, such as "term.quorum.means". */
export const translated = (key: string): string | undefined => cache().all[key];

/** The problems found in translation files so far. The fallback language fills in for a file that can't be read. */
export const translationProblems = (): string[] => cache().problems;

/** Fetches a table once. `name` is "shared", "editor", a sim's id or "lessons/<id>". In English, it has only an author's wording. */
export function loadTable(name: string): Promise<Table> {
  return (cache().tables[name] ??= Promise.all(fallbacks().map((tag) => fetchTable(`${tag}/${name}`))).then((files) => {
    const entries = [...files.reverse(), ownWording(name)].flatMap((file) => Object.entries(file ?? {}));
    // Drop empty sentences, which are untranslated. Keep empty locale settings (keys that start with "@"): an empty
    // "@plural" rule means that the language has only one plural form.
    const table = Object.fromEntries(
      entries.filter(([key, sentence]) => typeof sentence === 'string' && (sentence || key[0] === '@')),
    );
    if (name === 'shared' || name === 'editor') Object.assign(cache().all, table);
    return table;
  }));
}

/** The offline page contains all of its tables. */
let inlinedTables: Promise<Record<string, Table>> | undefined;

/**
 * Fetches a table from shared/languages. A translator may have edited it in place, so its problems are collected for a
 * notice.
 */
export async function fetchTable(name: string): Promise<Table | undefined> {
  inlinedTables ??= inlinedFile('languages')?.json();
  if (inlinedTables) return (await inlinedTables)[name];
  const report = (problem: string) => void cache().problems.push(`shared/languages/${name}.json: ${problem}`);
  const { href } = new URL(`../shared/languages/${name}.json`, document.baseURI);
  try {
    // These files have no hash in their names, so that translators can edit them. Ask the server whether they changed.
    const response = await fetch(href, { cache: 'no-cache' }).catch(() => {});
    if (!response?.ok) throw missingFile(href, response ? `status ${response.status}` : 'no answer');
    const { readTranslationFile } = await import('./translation-file');
    return readTranslationFile(new Uint8Array(await response.arrayBuffer()), report);
  } catch (error) {
    report((error as Error).message);
    return undefined;
  }
}

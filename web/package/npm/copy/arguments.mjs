// Parses the arguments of the `copy` command. It accepts names as people type them.

import { EXTRAS } from './select.mjs';

/**
 * @typedef {object} Known  what there is to choose from
 * @property {string[]} sims
 * @property {string[]} languages
 * @property {Record<string, string>} [titles]  the sims' titles, by id
 *
 * @typedef {object} Options
 * @property {string} folder
 * @property {string[]} sims
 * @property {string[]} languages
 * @property {string[]} extras
 * @property {string[]} add  sims, languages and extras
 * @property {string[]} remove  likewise
 * @property {boolean} [keepEdits]
 * @property {boolean} [mayDowngrade]
 * @property {boolean} isDryRun
 *
 * @typedef {'sims' | 'languages' | 'add' | 'remove'} ListOption
 */

const OPTIONS = [
  '--sims=ID,ID',
  '--languages=TAG,TAG',
  ...EXTRAS.map((extra) => `--${extra}`),
  '--add=NAME,NAME',
  '--remove=NAME,NAME',
  '--keep-edits',
  '--no-keep-edits',
  '--downgrade',
  '--dry-run',
];

/** @type {(args: string[], known: Known) => Options} */
export function parseArguments(args, known) {
  const folders = [];
  /** @type {Omit<Options, 'folder'>} */
  const options = { sims: [], languages: [], extras: [], add: [], remove: [], isDryRun: false };
  for (const rest = [...args]; rest.length; ) {
    const argument = /** @type {string} */ (rest.shift());
    const [, list, value = ''] = /^--(sims|languages|add|remove)(?:=(.*))?$/s.exec(argument) ?? [];
    if (list) options[/** @type {ListOption} */ (list)].push(...takeList(value, rest));
    else if (EXTRAS.some((extra) => argument === `--${extra}`)) options.extras.push(argument.slice(2));
    else if (argument === '--keep-edits') options.keepEdits = true;
    else if (argument === '--no-keep-edits') options.keepEdits = false;
    else if (argument === '--downgrade') options.mayDowngrade = true;
    else if (argument === '--dry-run') options.isDryRun = true;
    else if (argument.startsWith('-')) throw unknownName('option', argument, OPTIONS);
    else folders.push(argument);
  }
  if (!folders.length) throw new Error('copy takes one folder, as in: copy docs --sims=specified');
  if (folders.length > 1) {
    throw new Error(
      `copy takes one folder, but got "${folders.join('" and "')}". Separate names with commas, and put quotes around a name with spaces`,
    );
  }
  const sims = ['specified', 'all', ...[...known.sims].sort()];
  const anything = [...sims, ...known.languages, ...EXTRAS];
  /** @type {(kind: string, allowed: string[]) => (typed: string) => string[]} */
  const resolve = (kind, allowed) => (typed) => {
    const names = findNames(typed.split(/\s+/), allowed, known.titles);
    if (!names) throw unknownName(kind, typed, allowed);
    return names;
  };
  return {
    ...options,
    folder: folders[0],
    sims: options.sims.flatMap(resolve('sim', sims)),
    languages: options.languages.flatMap(resolve('language', ['all', ...known.languages])),
    add: options.add.flatMap(resolve('sim, language or extra', anything)),
    remove: options.remove.flatMap(resolve('sim, language or extra', anything)),
  };
}

/**
 * Splits a list at its commas. The shell breaks "a, b" into two arguments, so this takes the remainder from `rest`.
 * @type {(start: string, rest: string[]) => string[]}
 */
function takeList(start, rest) {
  let list = start;
  /** @param {string} next */
  const continuesWith = (next) => !next.startsWith('-') && (!list || list.endsWith(',') || next.startsWith(','));
  while (rest.length && continuesWith(rest[0])) list += rest.shift();
  const names = list.split(',').flatMap((name) => name.trim() || []);
  return names.length ? names : [''];
}

/**
 * Reads words as one or more names, because PowerShell turns "a,b" into "a b". A title takes several words.
 * @type {(words: string[], allowed: string[], titles?: Record<string, string>) => string[] | undefined}
 */
function findNames(words, allowed, titles) {
  if (!words.length) return [];
  for (let count = 1; count <= words.length; ++count) {
    const name = findName(words.slice(0, count).join(' '), allowed, titles);
    const rest = name && findNames(words.slice(count), allowed, titles);
    if (rest) return [name, ...rest];
  }
  return undefined;
}

/** A name without its case, spaces and punctuation. @param {string} name */
export const simplified = (name) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/**
 * The allowed name that `typed` stands for. It may be a sim's title or path, or a language with a region ("es-MX").
 * @type {(typed: string, allowed: string[], titles?: Record<string, string>) => string | undefined}
 */
export function findName(typed, allowed, titles = {}) {
  /** @param {string} wanted */
  const find = (wanted) =>
    allowed.find((name) => [name, titles[name] ?? name].map(simplified).includes(simplified(wanted)));
  const folderName = typed.replace(/^(.*[/\\])?(sims|\.)[/\\]|[/\\]main\.html$/g, '');
  return find(folderName) ?? find(typed.replace(/^([a-z]{2})[-_][\w-]+$/i, '$1'));
}

/** @type {(kind: string, name: string, allowed: string[]) => Error} */
export const unknownName = (kind, name, allowed) =>
  new Error(`there is no ${kind} "${name}"; choose from ${allowed.join(', ')}`);

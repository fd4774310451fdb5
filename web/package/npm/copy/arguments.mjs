// Parses the arguments of the `copy` command. It accepts names as people type them.

import { homedir } from 'node:os';
import { parseArgs } from 'node:util';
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
 * @property {import('./defaults.mjs').Defaults} set
 * @property {string[]} unset  keys of those
 * @property {string} [keysFolder]
 * @property {boolean} discardsEdits
 * @property {boolean} mayReplace
 * @property {boolean} mayDowngrade
 * @property {boolean} repeatsSnippets
 * @property {boolean} listsTexts
 * @property {boolean} isDryRun
 */

const LISTS = ['sims', 'languages', 'add', 'remove', 'unset'];
const SWITCHES = [...EXTRAS, 'replace', 'no-keep-edits', 'downgrade', 'iframes', 'texts', 'dry-run'];

/** @type {import('node:util').ParseArgsConfig['options']} */
const OPTIONS = Object.fromEntries([
  ...[...LISTS, 'set', 'answer-keys'].map((name) => [name, { type: 'string' }]),
  ...SWITCHES.map((name) => [name, { type: 'boolean' }]),
]);

const USAGE = [...LISTS.map((name) => `${name}=NAME,NAME`), 'set=NAME=VALUE', 'answer-keys=FOLDER', ...SWITCHES].map(
  (option) => `--${option}`,
);

/** The start of "NAME=VALUE" or "SIM/NAME=VALUE". */
const SETTING = /^[\w/-]+=/;

/**
 * Sorts the arguments into options and folders. The shell breaks the list "a, b" in two, so this joins it again.
 * @param {string[]} args
 */
function readArguments(args) {
  // Strict mode wouldn't say which options there are.
  const { tokens } = parseArgs({ args, options: OPTIONS, strict: false, tokens: true });
  /** @type {{ name: string, value: string }[]} */
  const given = [];
  const folders = [];
  let openList;
  for (const token of tokens) {
    if (token.kind === 'option') {
      const { name, value } = token;
      if (!Object.hasOwn(OPTIONS ?? {}, name) || (SWITCHES.includes(name) && value !== undefined))
        throw unknownName('option', args[token.index], USAGE);
      given.push({ name, value: value ?? '' });
      openList = [...LISTS, 'set'].includes(name) ? given.at(-1) : undefined;
    } else if (token.kind === 'positional') {
      if (openList?.name === 'set' && SETTING.test(token.value)) {
        openList.value += ` ${token.value}`;
      } else if (openList && (/(^|,)$/.test(openList.value) || token.value.startsWith(','))) {
        openList.value += token.value;
      } else {
        folders.push(token.value);
        openList = undefined;
      }
    }
  }
  return { given, folders };
}

/** @type {(args: string[], known: Known) => Options} */
export function parseArguments(args, known) {
  const { given, folders } = readArguments(args);
  /** @param {string} option */
  const valuesOf = (option) => given.filter(({ name }) => name === option).map(({ value }) => value);
  /** @param {string} option */
  const has = (option) => valuesOf(option).length > 0;
  /** @param {string} option */
  const list = (option) => valuesOf(option).flatMap(splitList);
  const keysFolder = valuesOf('answer-keys').at(-1);
  if (keysFolder !== undefined && /^(-|$)/.test(keysFolder))
    throw new Error('--answer-keys takes a folder, as in: --answer-keys=../keys');
  const set = valuesOf('set').flatMap((settings) => readSettings(settings, known));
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
    folder: folders[0],
    sims: list('sims').flatMap(resolve('sim', sims)),
    languages: list('languages').flatMap(resolve('language', ['all', ...known.languages])),
    extras: EXTRAS.filter(has),
    add: list('add').flatMap(resolve('sim, language or extra', anything)),
    remove: list('remove').flatMap(resolve('sim, language or extra', anything)),
    set: Object.fromEntries(set),
    unset: list('unset').flatMap((keys) => keys.split(/\s+/).map((key) => readKey(key, known))),
    keysFolder: keysFolder?.replace(/^~(?=[/\\]|$)/, homedir), // the shell leaves a ~ after "=" alone
    discardsEdits: has('no-keep-edits'),
    mayReplace: has('replace'),
    mayDowngrade: has('downgrade'),
    repeatsSnippets: has('iframes'),
    listsTexts: has('texts'),
    isDryRun: has('dry-run'),
  };
}

/**
 * Reads settings that commas, spaces or a URL's "&" separate. A value may have commas too.
 * @type {(settings: string, known: Known) => [key: string, value: string][]}
 */
function readSettings(settings, known) {
  return settings
    .replace(/^[#?\s]+|[,&\s]+$/g, '')
    .split(/[,&;\s]+(?=[\w/-]+\s*=)/)
    .map((setting) => {
      const [, key, value] = /^([\w/-]+)\s*=\s*(.+)$/.exec(setting) ?? [];
      if (!key)
        throw new Error(`--set takes NAME=VALUE or SIM/NAME=VALUE, as in --set balance=1000, but got "${setting}"`);
      return [readKey(key, known), value];
    });
}

/** Reads "NAME" or "SIM/NAME". @type {(typed: string, known: Known) => string} */
function readKey(typed, known) {
  const [, id = 'all', name = ''] = /^(?:(.*)\/)?(.*)$/.exec(typed.toLowerCase()) ?? [];
  const sims = ['all', ...known.sims];
  const sim = findName(id, sims, known.titles);
  if (!sim) throw unknownName('sim', id, sims);
  return sim === 'all' ? name : `${sim}/${name}`;
}

/** @param {string} list */
function splitList(list) {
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

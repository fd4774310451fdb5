// Reads the settings of a book that is built with MkDocs, ProperDocs or Zensical.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isWithinSizeLimit } from './limits.mjs';
import { FromEnvironment, isMapping, parseSettings } from './settings.mjs';

/**
 * @typedef {object} Book
 * @property {string} file
 * @property {string} docs
 * @property {string} [url]
 * @property {string} [root]  the path under which the book is served, such as "/book/", if that is known and fixed
 * @property {Answer} hasDirectoryUrls  whether an iframe's URL in page.md is relative to page/
 * @property {boolean} isForDisk  whether one of its editions is read without a server
 * @property {boolean} lacksAttrList
 * @property {unknown} [scripts]  its extra_javascript, unless the settings couldn't be read
 * @property {import('./settings.mjs').Parsed['lists']} lists
 * @property {unknown} [nav]  Without one, the book lists all of its pages.
 *
 * @typedef {boolean | { doubt: string }} Answer  yes, no, or the reason why we can't tell
 * @typedef {import('./settings.mjs').Settings} Settings
 */

export const SETTINGS_FILES = ['zensical.toml', 'properdocs.yml', 'properdocs.yaml', 'mkdocs.yml', 'mkdocs.yaml'];

/** @type {(folder: string) => Book | undefined} */
export function readBook(folder) {
  const [file, ...others] = SETTINGS_FILES.map((name) => join(folder, name)).filter(existsSync);
  if (!file) return undefined;
  const book = readBookFrom(file);
  // The author may also build the same pages with other settings, such as for an offline edition.
  const editions = [...(file.endsWith('.toml') ? others.slice(0, 1) : []), ...filesThatInherit(file)]
    .map(readBookFrom)
    .filter((other) => other.docs === book.docs);
  if (editions.some((other) => other.root !== book.root)) delete book.root;
  book.isForDisk ||= editions.some((other) => other.isForDisk);
  const differing = editions.find((other) => other.hasDirectoryUrls !== book.hasDirectoryUrls);
  if (!differing || typeof book.hasDirectoryUrls !== 'boolean') return book;
  return { ...book, hasDirectoryUrls: { doubt: `it depends on whether you build with ${file} or ${differing.file}` } };
}

/** @type {(file: string) => Book} */
function readBookFrom(file) {
  const { settings, lists, problem } = readSettings(file);
  const folder = dirname(file);
  const docs = join(folder, relative(folder, resolve(folder, `${currentValue(settings.docs_dir) || 'docs'}`)));
  const url = /https?:\/\/[^\s\]<>]+/.exec(currentValue(settings.site_url))?.[0].replace(/\/*$/, '/');
  const found = { file, nav: settings.nav, lists, docs, url };
  /** @param {string} why */
  const unsure = (why) => {
    const doubt = `it couldn't read all of ${file} (${why})`;
    return { ...found, hasDirectoryUrls: { doubt }, isForDisk: false, lacksAttrList: false };
  };
  if (problem) return unsure(problem);
  try {
    const answer = hasDirectoryUrls(file, settings);
    // A book with neither a URL nor directory URLs is meant to be read from a disk too.
    const isForDisk = isOffline(settings.plugins) !== false || (!url && answer === false);
    const root = isForDisk ? undefined : rootPath(settings, url);
    const book = { ...found, isForDisk, root, scripts: settings.extra_javascript ?? [] };
    // Zensical rewrites the URLs in raw HTML, so they are relative to the Markdown file. Its defaults include attr_list.
    if (file.endsWith('.toml')) return { ...book, hasDirectoryUrls: false, lacksAttrList: false };
    const extensions = namedEntries(settings.markdown_extensions);
    return {
      ...book,
      hasDirectoryUrls: answer,
      lacksAttrList: !extensions.some(([name]) => /\b(attr_list|extra)\b/.test(name)), // "extra" is a bundle that includes it
    };
  } catch (error) {
    return unsure(error.message); // such as a missing hook
  }
}

/** A book without a URL could be published under any path. @type {(settings: Settings, url?: string) => string | undefined} */
function rootPath(settings, url) {
  // With extra.version, each version of the book is published in a folder of its own.
  const mayMove = settings.INHERIT || settings.site_url instanceof FromEnvironment || settings.extra?.version?.provider;
  // With this setting, Zensical adds the book's path to an iframe's URL, whereas MkDocs doesn't.
  const { validation } = settings;
  const mayAddPath = (validation?.links?.absolute_links ?? validation?.absolute_links) === 'relative_to_docs';
  return url && !mayMove && !mayAddPath ? new URL(url).pathname : undefined;
}

/** @param {any} setting */
const currentValue = (setting) => (setting instanceof FromEnvironment ? setting.value : setting);

/** The files beside `file` that name it as their parent. @param {string} file */
function filesThatInherit(file) {
  const folder = dirname(file);
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.ya?ml$/.test(entry.name))
    .map(({ name }) => join(folder, name))
    .filter((other) => isWithinSizeLimit(other) && readFileSync(other).includes('INHERIT'))
    .filter((other) => resolve(folder, `${parseSettings(other).settings.INHERIT}`) === resolve(file));
}

/**
 * The settings in a file, with those that it inherits.
 * @type {(file: string, children?: string[]) => import('./settings.mjs').Parsed}
 */
function readSettings(file, children = []) {
  if (children.includes(resolve(file))) return { settings: {}, lists: {}, problem: `${file} inherits from itself` };
  const own = parseSettings(file);
  const { INHERIT: parent, ...settings } = own.settings;
  if (!parent) return own;
  const inherited = readSettings(resolve(dirname(file), `${currentValue(parent)}`), [...children, resolve(file)]);
  const INHERIT = parent instanceof FromEnvironment ? parent : inherited.settings.INHERIT;
  return {
    settings: { ...merge(inherited.settings, settings), INHERIT },
    lists: { ...inherited.lists, ...own.lists },
    problem: own.problem ?? inherited.problem,
  };
}

/** As in MkDocs, mappings are merged, and anything else is replaced. @type {(parent: any, child: any) => any} */
function merge(parent, child) {
  if (!isMapping(parent) || !isMapping(child)) return child;
  const merged = Object.entries(child).map(([key, value]) => [key, merge(parent[key], value)]);
  return { ...parent, ...Object.fromEntries(merged) };
}

/** Plugins or extensions with their options, from a list or a mapping. @type {(setting: any) => [string, any][]} */
function namedEntries(setting) {
  return [setting ?? []].flat().flatMap((item) => (isMapping(item) ? Object.entries(item) : [[item, null]]));
}

/** @type {(file: string, settings: Settings) => Answer} */
function hasDirectoryUrls(file, settings) {
  if (settings.INHERIT) return readSwitch(settings.INHERIT, true);
  /** @type {string[]} */
  const hooks = [settings.hooks ?? []].flat().map((hook) => resolve(dirname(file), currentValue(hook)));
  const hook = hooks.find((each) => /use_directory_urls['"\] ]*=[^=]/.test(readFileSync(each, 'utf8')));
  if (hook) return { doubt: `the hook ${relative('', hook)} sets use_directory_urls` };
  return both(readSwitch(settings.use_directory_urls, true), not(isOffline(settings.plugins)));
}

/** Whether Material's offline plugin runs, which turns directory URLs off. @type {(plugins: any) => Answer} */
function isOffline(plugins) {
  const answers = namedEntries(plugins).map(([name, options]) => {
    if (typeof name !== 'string') return readSwitch(name, false);
    const plugin = name.replace(/^material\//, '');
    if (plugin !== 'offline' && plugin !== 'group') return false;
    if (options instanceof FromEnvironment) return readSwitch(options, false);
    if (plugin === 'offline') return readSwitch(options?.enabled, true);
    return both(readSwitch(options?.enabled, false), isOffline(options?.plugins));
  });
  return answers.includes(true) || (answers.find(Boolean) ?? false);
}

/** @type {(setting: any, byDefault: boolean) => Answer} */
function readSwitch(setting, byDefault) {
  if (setting instanceof FromEnvironment)
    return { doubt: `it depends on the environment variable ${setting.names.join(' or ')} when you build` };
  const value = setting ?? byDefault;
  return typeof value === 'boolean' ? value : { doubt: `it found ${JSON.stringify(value)} in place of true or false` };
}

/** @type {(answer: Answer) => Answer} */
const not = (answer) => (typeof answer === 'boolean' ? !answer : answer);

/** @type {(first: Answer, second: Answer) => Answer} */
function both(first, second) {
  if (first === false || second === false) return false;
  return first === true ? second : first;
}

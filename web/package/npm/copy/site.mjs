// Finds out what kind of site a folder belongs to, and how its pages reach the sims.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';

/**
 * @typedef {object} Site
 * @property {boolean} usesMarkdown  whether it builds lessons from index.md
 * @property {string} prefix  what goes before "sims/" in an iframe's URL
 * @property {string} advice  for which pages that holds
 * @property {string} [url]  the folder's public URL, with a trailing slash
 * @property {string} [warning]  why the site won't publish the folder
 * @property {string} [markdownWarning]  why it won't render the lessons' Markdown correctly
 *
 * @typedef {object} Book  the settings of MkDocs
 * @property {string} file
 * @property {string} docs
 * @property {string} [url]
 * @property {boolean} hasDirectoryUrls
 * @property {boolean} lacksAttrList
 */

const SETTINGS_FILES = ['zensical.toml', 'properdocs.yml', 'mkdocs.yml', 'mkdocs.yaml'];
const DEEPER = 'add one ../ for each folder below that';

/** @param {string} path */
const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();

/** The folder and every folder above it, nearest first. @param {string} folder */
const withAncestors = (folder) =>
  resolve(folder)
    .split(sep)
    .map((_, levels) => join(folder, '../'.repeat(levels)));

/** The nearest project above the folder, or else its parent. @param {string} folder */
export function projectAbove(folder) {
  /** @param {string} each */
  const isProject = (each) => [...SETTINGS_FILES, 'package.json', '.git'].some((name) => existsSync(join(each, name)));
  return withAncestors(folder).slice(1).find(isProject) ?? join(folder, '..');
}

/** @type {(folder: string) => Site} */
export function describeSite(folder) {
  requireFolder(folder);
  const book = findBook(folder);
  if (book) return { ...describeBook(folder, book), markdownWarning: markdownWarning(book) };
  if (/^(public|static)$/.test(basename(resolve(folder)))) {
    const advice = "Paste an iframe into any page. If your site's URL has a path, put it before /sims/.";
    return { usesMarkdown: false, prefix: '/', advice };
  }
  return { usesMarkdown: false, prefix: '', advice: `Paste an iframe into a page in ${folder}, and ${DEEPER}.` };
}

/** @param {string} folder */
function requireFolder(folder) {
  if (isFolder(folder)) return;
  const parent = dirname(folder);
  const others = (isFolder(parent) ? readdirSync(parent) : [])
    .filter((name) => !/^(\.|node_modules$)/.test(name))
    .map((name) => join(parent, name))
    .filter(isFolder);
  const choice = others.length ? `choose from ${others.join(', ')}, or ` : '';
  throw new Error(`there is no folder "${folder}"; ${choice}create it first if the name is right`);
}

/** @type {(book: Book, folder: string) => boolean} */
const publishes = ({ docs }, folder) => relative(docs, folder).split(sep)[0] !== '..';

/**
 * The book that publishes the folder, or else one whose settings are in it or beside it.
 * @type {(folder: string) => Book | undefined}
 */
function findBook(folder) {
  const books = withAncestors(folder).map(readBook);
  return books.find((book) => book && publishes(book, folder)) ?? books[0] ?? books[1];
}

/** @type {(folder: string) => Book | undefined} */
function readBook(folder) {
  const file = SETTINGS_FILES.map((name) => join(folder, name)).find(existsSync);
  if (!file) return undefined;
  const settings = readFileSync(file, 'utf8').replace(/(^\ufeff?|[ \t])#.*|^\ufeff|["']/gm, '');
  /** @param {string} name */
  const setting = (name) => new RegExp(`^${name} *[:=](.*)`, 'm').exec(settings)?.[1].trim() ?? '';
  return {
    file,
    docs: join(folder, relative(folder, resolve(folder, setting('docs_dir') || 'docs'))),
    url: /https?:\/\/[^\s\]<>]+/.exec(setting('site_url'))?.[0].replace(/\/*$/, '/'),
    hasDirectoryUrls: !/^(false|no|off)/i.test(setting('use_directory_urls')),
    lacksAttrList: lacksAttrList(file, settings),
  };
}

/** @type {(file: string, settings: string) => boolean} */
function lacksAttrList(file, settings) {
  // Zensical's defaults or an inherited file may turn it on.
  if (file.endsWith('.toml') || /^INHERIT *:/m.test(settings)) return false;
  const extensions = settings.split(/^(?=\w)/m).find((section) => section.startsWith('markdown_extensions')) ?? '';
  return !/\b(attr_list|extra)\b/.test(extensions); // "extra" is a bundle that includes it
}

/** @type {(book: Book) => string | undefined} */
function markdownWarning(book) {
  if (!book.lacksAttrList) return undefined;
  return `Warning: add attr_list to markdown_extensions in ${book.file}. Without it, the lessons show text such as "{ .md-button }", and links to their sections may break.`;
}

/** @type {(folder: string, book: Book) => Site} */
function describeBook(folder, book) {
  const { file, docs } = book;
  const usesMarkdown = !relative(docs, folder) || !relative(dirname(file), join(folder, '..'));
  if (!publishes(book, folder)) {
    const warning = `Warning: ${file} publishes only ${docs}, so no page of your book can show the sims in ${join(folder, 'sims')}. Run the command with "${docs}" instead of "${folder}".`;
    return { usesMarkdown, prefix: '', advice: '', warning };
  }
  const subfolder = encodeURI(relative(docs, folder).replaceAll(sep, '/')).replace(/.$/, '$&/');
  const url = book.url && book.url + subfolder;
  // Zensical rewrites the URLs in raw HTML, so they are relative to the Markdown file.
  if (!book.hasDirectoryUrls || file.endsWith('.toml'))
    return { usesMarkdown, url, prefix: subfolder, advice: `Paste an iframe into a page in ${docs}, and ${DEEPER}.` };
  const [index, page, chapter] = ['index.md', 'page.md', 'page/index.md'].map((name) => join(docs, name));
  const advice = `Paste an iframe into ${page} or ${chapter}, and ${DEEPER}.
Remove one ../ in ${index}. If you build with Zensical, also remove one in each page that isn't an index.md.`;
  return { usesMarkdown, url, prefix: `../${subfolder}`, advice };
}

// Finds out what kind of site a folder belongs to, and how its pages reach the sims.

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { readBook, SETTINGS_FILES } from './book.mjs';

/**
 * @typedef {object} Site
 * @property {boolean} usesMarkdown  whether it builds lessons from index.md
 * @property {Form[]} forms  one, or two if we can't tell which is right
 * @property {string} [doubt]  why we can't
 * @property {string} [url]  the folder's public URL, with a trailing slash
 * @property {Book} [book]  the book that publishes the folder
 * @property {string} [index]  the author's page at the URL of our index page, if its file has another name
 * @property {string} [warning]  why the site won't publish the folder
 *
 * @typedef {object} Form  a way to write an iframe's URL
 * @property {string} prefix  what goes before "sims/"
 * @property {string} advice  for which pages that holds
 *
 * @typedef {import('./book.mjs').Book} Book
 */

const DEEPER = 'add one ../ for each folder below that';

/** @param {string} path */
const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();

/** @param {string} folder */
const isStaticFolder = (folder) => /^(public|static)$/.test(basename(resolve(folder)));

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
  const book = findBook(folder);
  if (book) {
    const index = ['README.md', 'index.html', '../sims.md'].find((name) => existsSync(join(folder, 'sims', name)));
    return { ...describeBook(folder, book), book: publishes(book, folder) ? book : undefined, index };
  }
  if (isStaticFolder(folder)) {
    const advice = "Paste an iframe into any page. If your site's URL has a path, put it before /sims/.";
    return { usesMarkdown: false, forms: [{ prefix: '/', advice }] };
  }
  return { usesMarkdown: false, forms: [relativeToFile(folder, '')] };
}

/** @type {(pages: string, prefix: string) => Form} */
const relativeToFile = (pages, prefix) => ({
  prefix,
  advice: `Paste an iframe into a page in ${pages}, and ${DEEPER}.`,
});

/** For a book that publishes page.md as page/. @type {(docs: string, subfolder: string) => Form} */
function relativeToDirectoryUrl(docs, subfolder) {
  const [index, page, chapter] = ['index.md', 'page.md', 'page/index.md'].map((name) => join(docs, name));
  const advice = `Paste an iframe into ${page} or ${chapter}, and ${DEEPER}.
Remove one ../ in ${index}. If you build with Zensical, also remove one in each page that isn't an index.md.`;
  return { prefix: `../${subfolder}`, advice };
}

/** @param {string} folder */
export function requireFolder(folder) {
  if (isFolder(folder)) return;
  const parent = dirname(folder);
  const others = (isFolder(parent) ? readdirSync(parent) : [])
    .filter((name) => !/^(\.|node_modules$)/.test(name))
    .map((name) => join(parent, name))
    .filter(isFolder);
  const choice = others.length ? `choose from ${others.join(', ')}, or ` : '';
  throw new Error(`there is no folder "${folder}"; ${choice}create it first if the name is right`);
}

/** Follows symbolic links, as far as the path exists. @type {(path: string) => string} */
const realPath = (path) =>
  existsSync(path) ? realpathSync(path) : join(realPath(dirname(resolve(path))), basename(resolve(path)));

/** @type {(folder: string, path: string) => boolean} */
function contains(folder, path) {
  const route = relative(folder, path);
  return route.split(sep)[0] !== '..' && !isAbsolute(route);
}

/** @type {(book: Book, folder: string) => boolean} */
const publishes = ({ docs }, folder) => contains(docs, folder);

/**
 * Whether `path` would be published, by the site whose static files are in `folder` or by another one.
 * @type {(path: string, folder: string) => boolean}
 */
export function isPublished(path, folder) {
  const real = realPath(path);
  if (contains(realPath(folder), real)) return true;
  return withAncestors(real).some((each) => {
    const book = readBook(each);
    return isStaticFolder(each) || (book && publishes(book, real));
  });
}

/**
 * The book that publishes the folder, or else one whose settings are in it or beside it.
 * @type {(folder: string) => Book | undefined}
 */
function findBook(folder) {
  const books = withAncestors(folder).map(readBook);
  return books.find((book) => book && publishes(book, folder)) ?? books[0] ?? books[1];
}

/** @type {(folder: string, book: Book) => Site} */
function describeBook(folder, book) {
  const { file, docs, hasDirectoryUrls } = book;
  const usesMarkdown = !relative(docs, folder) || !relative(dirname(file), join(folder, '..'));
  if (!publishes(book, folder)) {
    const warning = `Warning: ${file} publishes only ${docs}, so no page of your book can show the sims in ${join(folder, 'sims')}. Run the command with "${docs}" instead of "${folder}".`;
    return { usesMarkdown, forms: [], warning };
  }
  const subfolder = encodeURI(relative(docs, folder).replaceAll(sep, '/')).replace(/.$/, '$&/');
  const url = book.url && book.url + subfolder;
  if (book.root) {
    const advice = 'Paste an iframe into any page of your book.';
    return { usesMarkdown, url, forms: [{ prefix: book.root + subfolder, advice }] };
  }
  const [nested, flat] = [relativeToDirectoryUrl(docs, subfolder), relativeToFile(docs, subfolder)];
  if (typeof hasDirectoryUrls === 'boolean') return { usesMarkdown, url, forms: [hasDirectoryUrls ? nested : flat] };
  const forms = [
    { ...nested, advice: `If page.md is published as page/ (the default):\n${nested.advice}` },
    {
      ...flat,
      advice: `If page.md is published as page.html (the offline plugin, or use_directory_urls: false):\n${flat.advice}`,
    },
  ];
  const doubt = `The command can't tell which URLs your book uses, because ${hasDirectoryUrls.doubt}. Both forms are above.
In ${join(docs, 'page/index.md')}, the first form works either way.`;
  return { usesMarkdown, url, forms, doubt };
}

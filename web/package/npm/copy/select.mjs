// Selects the files of a copy of the sims, and removes from its pages whatever leads to a file that it doesn't have.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/**
 * @typedef {object} Contents  sims/shared/contents.json, from web/generator/site/contents.mjs
 * @property {Record<string, { fallback?: string }>} languages
 * @property {{ id: string, title: string, height: number, iframe: string, links: Record<string, { prev: string, next: string }> }[]} sims
 *   `links` has the HTML with which a neighboring lesson links to the sim's index.html, by language.
 * @property {Record<string, import('./index-page.mjs').IndexPieces>} indexPage  by language
 * @property {Record<string, string[]>} files  A copy has a file if it meets all of the file's conditions. A condition is
 *   a sim, a language, one of EXTRAS, "all" (every sim), "translations" (any), or the lessons' format, "markdown" or "html".
 *
 * @typedef {object} Choices
 * @property {string[]} sims  ids, "specified" or "all"
 * @property {string[]} languages  tags or "all". English is always included.
 * @property {string[]} extras
 * @property {boolean} markdown  Whether lesson plans are index.md rather than index.html. A copy never has both, because
 *   MkDocs fails if it finds both, and other site generators fail on the Markdown.
 * @property {boolean} [forDisk]  whether the copy is in a book that is read without a server
 */

/** The sims that chapter 11 of "Selecting the Right Database" specifies, in its order. */
export const SPECIFIED = [
  'consistent-hash-ring',
  'replication-topology-comparison',
  'quorum-calculator',
  'split-brain-scenario',
  'gossip-protocol-spread',
];
export const EXTRAS = ['lessons', 'answers', 'offline'];
export const ALL_BUT_ANSWERS = { sims: ['all'], languages: ['all'], extras: ['lessons', 'offline'] };

export const ANSWER_KEY = 'answers.html';

/** In a book, it lists the lessons. Only the command writes it, because a zip would unpack over the author's. */
export const INDEX_PAGE = 'index.md';

/** Whether a file is one that authors may edit, or write themselves. @param {string} path  relative to the sims folder */
export const isLesson = (path) =>
  path === INDEX_PAGE ||
  /^[^/]+\/(index\.md|metadata\.json|(index|answers|students|sheet|lab|parameters)(\.[\w-]+)?\.html)$/.test(path);

/** The name of web/host/frame.js in a sim's folder. */
export const FRAME_SCRIPT = 'frame.js';

/** Stands for the site's URL in a lesson's embed code, if the build doesn't know it. */
export const PLACEHOLDER_URL = 'https://YOUR-SITE/';

/**
 * Keeps Prettier from formatting our folders, since that would pass for the author's edits. Unlike .prettierignore, this
 * works from a subfolder. Prettier's JSON parser ignores `requirePragma`.
 */
const PRETTIER_SETTINGS = `{
  "requirePragma": true,
  "overrides": [{ "files": "*.json", "options": { "parser": "yaml" } }]
}
`;

/** @type {(source: string) => Contents} */
export const readContents = (source) => JSON.parse(readFileSync(join(source, 'shared/contents.json'), 'utf8'));

/** @type {(sims: Choices['sims'], id: string) => boolean} */
export const hasSim = (sims, id) =>
  sims.includes(id) || sims.includes('all') || (sims.includes('specified') && SPECIFIED.includes(id));

/**
 * The sims in the order of the learning path. A partial copy starts with the textbook's sims, in its order.
 * @type {<Sim extends { id: string }>(contents: { sims: Sim[] }, choices: Choices) => Sim[]}
 */
export function chosenSims(contents, { sims }) {
  const chosen = contents.sims.filter(({ id }) => hasSim(sims, id));
  if (sims.includes('all')) return chosen;
  /** @param {{ id: string }} sim */
  const rank = ({ id }) => (SPECIFIED.includes(id) ? SPECIFIED.indexOf(id) : SPECIFIED.length);
  return chosen.sort((a, b) => rank(a) - rank(b));
}

/** ['de'] for "sheet.de.html", and [] for an English page. @param {string} name */
export const languageOf = (name) => /\.([\w-]+)\.html$/.exec(name)?.slice(1) ?? [];

/**
 * The conditions for the file or subfolder `name` in a sim's folder. `rest` is the path within that subfolder.
 * @type {(id: string, name: string, rest: string[]) => string[]}
 */
export function conditionsOfOwn(id, name, rest) {
  if (name === 'runs') return ['answers', ...rest.slice(0, -1)]; // the storyboard's pictures, by language
  if (['main.html', `${id}.png`, `${id}-dark.png`].includes(name) || name.endsWith('.wasm')) return [];
  if (name === 'offline.html') return ['offline'];
  if (name === FRAME_SCRIPT) return ['markdown'];
  if (name === 'index.md') return ['lessons', 'markdown'];
  if (name === 'index.html') return ['lessons', 'html'];
  return [name.startsWith('answers.') ? 'answers' : 'lessons', ...languageOf(name)];
}

/** @type {(choices: Choices, ids: string[], languages: string[]) => Set<string>} */
function conditionsMet(choices, ids, languages) {
  const met = new Set([...choices.sims, ...ids, ...languages, ...choices.extras]);
  met.add(choices.markdown ? 'markdown' : 'html');
  if (met.has('answers')) met.add('lessons');
  if (languages.some((tag) => tag !== 'en')) met.add('translations');
  return met;
}

/**
 * Returns the files of a copy, without its record, as a Map from path to content.
 * @param {string} source  the build's sims folder
 * @param {Choices} choices
 * @param {string} [siteUrl]  the public URL of the folder that holds the sims folder
 * @returns {Map<string, Buffer | string>}
 */
export function selectFiles(source, choices, siteUrl = PLACEHOLDER_URL) {
  const contents = readContents(source);
  const sims = chosenSims(contents, choices);
  const allLanguages = [...Object.keys(contents.languages), 'long']; // a pseudo-locale, see web/common/language.ts
  const languages = new Set(['en', ...(choices.languages.includes('all') ? allLanguages : choices.languages)]);
  for (const tag of languages) languages.add(contents.languages[tag]?.fallback ?? 'en');
  const ids = sims.map(({ id }) => id);
  const met = conditionsMet(choices, ids, [...languages]);
  const paths = new Set(Object.keys(contents.files).filter((path) => contents.files[path].every((c) => met.has(c))));
  const omitted = [...allLanguages, 'offline'].filter((each) => !met.has(each));
  const files = new Map(
    [...paths].map(
      /** @returns {[string, Buffer | string]} */ (path) => {
        const content = readFileSync(join(source, path));
        const isLinked = /\.(html|md)$/.test(path) && !path.endsWith('/offline.html');
        if (!isLinked) return [path, content];
        let page = withNeighbors(`${content}`, path, sims).replaceAll(PLACEHOLDER_URL, () => siteUrl);
        const sim = sims.find(({ id }) => path === `${id}/main.html`);
        if (sim && choices.markdown) page = forBook(page, sim.height);
        return [path, adaptPage(page, posix.dirname(path), paths, omitted)];
      },
    ),
  );
  for (const folder of [...ids, 'shared']) files.set(`${folder}/.prettierrc`, PRETTIER_SETTINGS);
  return files;
}

/**
 * Adds what a sim's page needs in a book: its height for the MicroSim book tools, and the script that sizes its frame.
 * @type {(page: string, height: number) => string}
 */
const forBook = (page, height) =>
  page.replace(
    '</body>',
    `  <!-- CANVAS_HEIGHT: ${height} -->
    <script data-cfasync="false" src="${FRAME_SCRIPT}" async fetchpriority="low"></script>
  </body>`,
  );

/**
 * Points a lesson's Previous and Next at its neighbors in this copy.
 * @type {(page: string, path: string, sims: Contents['sims']) => string}
 */
function withNeighbors(page, path, sims) {
  const [id, name] = path.split('/');
  const position = sims.findIndex((sim) => sim.id === id);
  const [language = 'en'] = languageOf(name);
  /** @type {(sim: Contents['sims'][0] | undefined, rel: 'prev' | 'next') => string} */
  const link = (sim, rel) => sim?.links[language][rel].replace('index.html', name) ?? '';
  return page.replace(
    /(<nav class="neighbors"[^>]*>).*?(?=<\/nav>)/,
    (_, start) => start + link(sims[position - 1], 'prev') + link(sims[position + 1], 'next'),
  );
}

/**
 * @param {string} page
 * @param {string} folder  the page's folder
 * @param {Set<string>} paths  the files of the copy
 * @param {string[]} omitted  the languages that the copy lacks, and "offline" if it lacks those pages
 */
function adaptPage(page, folder, paths, omitted) {
  /** @param {string} url */
  const has = (url) => {
    const path = posix.join(folder, url.replace(/[?#].*/, ''));
    // MkDocs builds index.html from index.md.
    return /^(\w+:|[#?])/.test(url) || paths.has(path) || paths.has(path.replace(/index\.html$/, 'index.md'));
  };
  /** @type {(instead?: string) => (match: string, url: string, label: string) => string} */
  const unlessDead = (instead) => (match, url, label) => (has(url) ? match : (instead ?? label));
  // web/common/omitted.ts reads this.
  const omissions = omitted.length ? `<meta name="microsim-omits" content="${omitted.join(' ')}">\n    ` : '';
  return (
    page
      .replace(/(?=<title>)/, omissions)
      .replace(/\s*<link rel="alternate" hreflang="([\w-]+)"[^>]*>/g, (link, tag) =>
        omitted.includes(tag) ? '' : link,
      )
      // A sim's header and recap. The link home leads out of the sims folder, so no copy has it.
      .replace(/<a class="home".*?<\/a>/, '')
      .replace(/<a class="next" href="(.*?)">.*?<\/a>/g, unlessDead(''))
      .replace(/ <a href="(offline\.html)">.*?<\/a>/, unlessDead(''))
      .replace(/<a class="lesson" href="\.".*?<\/a>/, has('index.html') ? '$&' : '')
      .replace(/(?<=<template id="next-sim") data-id="(.*?)"/, (attribute, id) =>
        has(id ? `../${id}/main.html` : '../shared/results.html') ? attribute : '',
      )
      // A lookbehind here would scan back from every character, which is quadratic in a page's long scripts.
      .replace(/(<template id="next-sim"[^>]*) data-lab/, has('lab.html') ? '$&' : '$1')
      // A lesson's link home and its language menu, and the sims on the results page.
      .replace(/(?<=<nav class="top"[^>]*>)<a href="([^"]*)">.*?<\/a>/, unlessDead('<span></span>'))
      .replace(/<li><a href="([^"]*)" hreflang=.*?<\/li>/g, unlessDead(''))
      .replace(
        /<details class="languages"[^>]*><summary[^>]*>[^<]*<\/summary><ul><li><a[^>]*>[^<]*<\/a><\/li><\/ul><\/details>/,
        '',
      )
      .replace(/(?<=<script type="application\/json" id="outlines">).*?(?=<\/script>)/, (outlines) =>
        JSON.stringify(
          JSON.parse(outlines).filter((/** @type {{ id: string }} */ { id }) => has(`../${id}/main.html`)),
        ).replaceAll('<', '\\u003c'),
      )
      .replace(/<a class="key" href="(.*?)".*?<\/a>/, unlessDead(''))
      .replace(/<a [^>]*?href="([^"]*\.html[^"]*)"[^>]*>(.*?)<\/a>/g, unlessDead())
  );
}

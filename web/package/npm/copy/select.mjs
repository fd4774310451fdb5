// Selects the files of a copy of the sims, and removes from its pages whatever leads to a file that it doesn't have.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/**
 * @typedef {object} Contents  sims/shared/contents.json, from web/generator/site/contents.mjs
 * @property {Record<string, { fallback?: string }>} languages
 * @property {{ id: string, title: string, iframe: string }[]} sims
 * @property {Record<string, string[]>} files  A copy has a file if it meets all of the file's conditions. A condition is
 *   a sim, a language, one of EXTRAS, "all" (every sim), "translations" (any), or the lessons' format, "markdown" or "html".
 *
 * @typedef {object} Choices
 * @property {string[]} sims  ids, "specified" or "all"
 * @property {string[]} languages  tags or "all". English is always included.
 * @property {string[]} extras
 * @property {boolean} markdown  Whether lesson plans are index.md rather than index.html. A copy never has both, because
 *   MkDocs fails if it finds both, and other site generators fail on the Markdown.
 */

/** The sims that chapter 11 of "Selecting the Right Database" specifies. */
export const SPECIFIED = [
  'consistent-hash-ring',
  'replication-topology-comparison',
  'quorum-calculator',
  'split-brain-scenario',
  'gossip-protocol-spread',
];
export const EXTRAS = ['lessons', 'answers', 'offline'];
export const EVERYTHING = { sims: ['all'], languages: ['all'], extras: EXTRAS };

/** Lists a copy's choices and files, so that the next one can repeat the first and replace the second. */
export const RECORD = 'shared/copied.json';

/** @type {(choices: Choices, files: Iterable<string>) => string} */
export const recordOf = (choices, files) => `${JSON.stringify({ choices, files: [...files].sort() }, null, 1)}\n`;

/** @type {(source: string) => Contents} */
export const readContents = (source) => JSON.parse(readFileSync(join(source, 'shared/contents.json'), 'utf8'));

/** @type {(contents: Contents, choices: Choices) => Contents['sims']} */
export const chosenSims = (contents, { sims }) =>
  contents.sims.filter(
    ({ id }) => sims.includes(id) || sims.includes('all') || (sims.includes('specified') && SPECIFIED.includes(id)),
  );

/**
 * Returns the files of a copy, without its record, as a Map from path to content.
 * @param {string} source  the build's sims folder
 * @param {Choices} choices
 * @returns {Map<string, Buffer | string>}
 */
export function selectFiles(source, choices, contents = readContents(source)) {
  const allLanguages = [...Object.keys(contents.languages), 'long']; // a pseudo-locale, see web/common/language.ts
  const languages = new Set(['en', ...(choices.languages.includes('all') ? allLanguages : choices.languages)]);
  for (const tag of languages) languages.add(contents.languages[tag]?.fallback ?? 'en');
  const met = new Set([
    ...choices.sims,
    ...chosenSims(contents, choices).map(({ id }) => id),
    ...languages,
    ...choices.extras,
    choices.extras.includes('answers') && 'lessons',
    languages.size > 1 && 'translations',
    choices.markdown ? 'markdown' : 'html',
  ]);
  const paths = new Set(Object.keys(contents.files).filter((path) => contents.files[path].every((c) => met.has(c))));
  const omitted = [...allLanguages, 'offline'].filter((each) => !met.has(each));
  return new Map(
    [...paths].map((path) => {
      const content = readFileSync(join(source, path));
      const isLinked = /\.(html|md)$/.test(path) && !path.endsWith('/offline.html');
      return [path, isLinked ? adaptPage(`${content}`, posix.dirname(path), paths, omitted) : content];
    }),
  );
}

/**
 * @param {string} page
 * @param {string} folder  the page's folder
 * @param {Set<string>} paths  the files of the copy
 * @param {string[]} omitted  the languages that the copy lacks, and "offline" if it lacks those pages
 */
function adaptPage(page, folder, paths, omitted) {
  const has = (url) => {
    const path = posix.join(folder, url.replace(/[?#].*/, ''));
    // MkDocs builds index.html from index.md.
    return /^(\w+:|[#?])/.test(url) || paths.has(path) || paths.has(path.replace(/index\.html$/, 'index.md'));
  };
  const unlessDead = (instead) => (match, url, label) => (has(url) ? match : (instead ?? label));
  // web/common/omitted.ts reads this.
  const omissions = omitted.length ? `<meta name="microsim-omits" content="${omitted.join(' ')}">\n    ` : '';
  const lessonUrl = has('index.html') ? '.' : 'students.html';
  return (
    page
      .replace(/(?=<title>)/, omissions)
      .replace(/\s*<link rel="alternate" hreflang="([\w-]+)"[^>]*>/g, (link, tag) =>
        omitted.includes(tag) ? '' : link,
      )
      // A sim's header and recap. The link home leads out of the sims folder, so no copy has it.
      .replace(/<a class="home".*?<\/a>/, '')
      .replace(/ <a href="(offline\.html)">.*?<\/a>/, unlessDead(''))
      .replace(/(<a class="lesson" href=)"\."(.*?<\/a>)/, has(lessonUrl) ? `$1"${lessonUrl}"$2` : '')
      .replace(/(?<=<template id="next-sim") data-id="(.*?)"/, (attribute, id) =>
        has(id ? `../${id}/main.html` : '../shared/results.html') ? attribute : '',
      )
      .replace(/(?<=<template id="next-sim"[^>]*) data-lab/, has('lab.html') ? '$&' : '')
      // A lesson's link home, its neighbors and its language menu, and the sims on the results page.
      .replace(/(?<=<nav class="top"[^>]*>)<a href="([^"]*)">.*?<\/a>/, unlessDead('<span></span>'))
      .replace(/<p><a rel="(?:prev|next)" href="([^"]*)".*?<\/p>/g, unlessDead(''))
      .replace(/<li><a href="([^"]*)" hreflang=.*?<\/li>/g, unlessDead(''))
      .replace(
        /<details class="languages"[^>]*><summary[^>]*>[^<]*<\/summary><ul><li><a[^>]*>[^<]*<\/a><\/li><\/ul><\/details>/,
        '',
      )
      .replace(/(?<=<script type="application\/json" id="outlines">).*?(?=<\/script>)/, (outlines) =>
        JSON.stringify(JSON.parse(outlines).filter(({ id }) => has(`../${id}/main.html`))).replaceAll('<', '\\u003c'),
      )
      // The sentences in index.md that refer to the answer key, each with its heading if that has nothing else under it.
      .replace(/^(?:#.*\n\n)?.*<a href="(answers\.html)#.*\n\n/gm, unlessDead(''))
      .replace(/<a [^>]*?href="([^"]*\.html[^"]*)"[^>]*>(.*?)<\/a>/g, unlessDead())
  );
}

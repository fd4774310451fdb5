// Turns an author's wording into translation tables, and puts them into the pages of the sims that it changes. Other
// sims stay as they are. web/common/words.ts lays these tables over the language's own.

import { findNames } from './renaming.mjs';
import { INDEX_PAGE, isLesson, languageOf } from './select.mjs';
import { drawingProblem, requiredValues, rewordingProblem } from './wording-rules.mjs';
import { sectionId } from './wording-targets.mjs';
import { entryName, finderOf, fullKey, NOUN_TABLE, readTexts, suggestions } from './wording-texts.mjs';

/**
 * @typedef {import('./wording-file.mjs').Section} Section
 * @typedef {import('./wording-targets.mjs').Target} Target
 * @typedef {import('./wording-texts.mjs').Text} Text
 * @typedef {import('./plan.mjs').Files} Files
 * @typedef {{ source: string, ids: string[], earlier: Target[] }} Copy  the build's sims folder, and the copy's sims
 *
 * @typedef {object} Wording
 * @property {{ id: string, language: string, texts: Text[] }[]} sims  with the texts that the entries have reworded
 * @property {string[]} problems
 * @property {Target[]} targets  what each entry applies to
 */

/** Each search reads every text. */
const MAX_SEARCHES = 20;

/** @type {(files: Files, language: string) => boolean} */
const hasLanguage = (files, language) => language === 'en' || files.has(`shared/languages/${language}/shared.json`);

/** Matches the entries with our texts in these languages. @type {(sections: Section[], languages: string[], copy: Copy) => Wording} */
function resolveEntries(sections, languages, { source, ids, earlier }) {
  const sims = languages.flatMap((language) =>
    ids.map((id) => ({ id, language, texts: readTexts(source, id, language) })),
  );
  const problems = new Set();
  const targets = new Map(earlier.map((target) => [`${target.section} ${target.name}`, target]));
  let searches = 0;
  // "all" comes first, so that a sim's own section wins.
  for (const section of [...sections].sort((a, b) => Number(b.sim === 'all') - Number(a.sim === 'all'))) {
    const texts = sims
      .filter(({ id, language }) => language === section.language && ['all', id].includes(section.sim))
      .flatMap((sim) => sim.texts);
    if (!texts.length) {
      problems.add(`Skipped "${section.name}", which isn't in this copy.`);
      continue;
    }
    const find = finderOf(texts);
    for (const [name, sentence] of section.entries) {
      const entry = `${sectionId(section)} ${name}`;
      const target = targets.get(entry);
      const matches = find(name, target);
      const skipped = `Skipped "${name}" in "${section.name}"`;
      if (!matches.length) {
        const why = target?.keys.length
          ? 'this release no longer has that text'
          : "--texts doesn't list that text or key";
        problems.add(`${skipped}: ${why}.${++searches <= MAX_SEARCHES ? suggestions(texts, name) : ''}`);
        continue;
      }
      const keys = [...new Set(matches.map(fullKey))];
      const english = [...new Set(matches.map((text) => text.english))];
      const values = requiredValues(matches, target);
      targets.set(entry, { section: sectionId(section), name, keys, texts: english, values });
      // A line that was pasted from --texts and left alone changes nothing.
      const isOurs = matches.some(({ current }) => current === sentence);
      const problem = isOurs ? '' : rewordingProblem(matches, sentence, values);
      if (problem) problems.add(`${skipped}: ${problem}`);
      else for (const text of matches) text.reworded = isOurs ? undefined : sentence;
    }
  }
  const entries = sections.flatMap((section) => section.entries.map(([name]) => `${sectionId(section)} ${name}`));
  return {
    sims,
    problems: [...problems],
    targets: entries.flatMap((entry) => targets.get(entry) ?? []).filter(({ keys }) => keys.length),
  };
}

/**
 * The texts that have no entry, but mention something that has a new name.
 * @type {(texts: Text[], rename: import('./renaming.mjs').Rename) => Text[]}
 */
function followingTexts(texts, rename) {
  // These are about the web server and about Write a Node's API, whose words aren't the author's to change.
  /** @param {Text} text */
  const isTechnical = ({ table, key }) => key.startsWith('module.') || table === 'editor';
  return texts.flatMap((text) => {
    if (text.reworded || isTechnical(text)) return [];
    const reworded = rename(text.current);
    return reworded === text.current || (text.isDrawn && drawingProblem(reworded)) ? [] : { ...text, reworded };
  });
}

/**
 * Changes the pages in `files`. Returns a line for the author about each change and each problem, and what each entry
 * applies to.
 * @param {Files} files
 * @param {Section[]} sections
 * @param {Copy} copy
 * @returns {{ changes: string[], problems: string[], targets: Target[], labels: Map<string, string[]> }}
 *   `labels` has our words that were replaced, by the path of each lesson.
 */
export function applyWording(files, sections, copy) {
  const languages = [...new Set(sections.map(({ language }) => language))].filter((tag) => hasLanguage(files, tag));
  const { sims, problems, targets } = resolveEntries(sections, languages, copy);
  const changes = new Set();
  const followers = new Set();
  const labels = new Map();
  for (const { id, language, texts } of sims) {
    const changed = texts.filter(({ reworded }) => reworded);
    if (!changed.length) continue;
    const { rename, oldNames } = findNames(texts, language);
    const following = followingTexts(texts, rename);
    for (const { current, reworded } of changed) changes.add(`"${current}" -> "${reworded}"`);
    for (const text of following) followers.add(`${language} ${fullKey(text)}`);
    addToPages(files, id, language, [...changed, ...following]);
    const replacements = new Map(changed.map(({ current, reworded = '' }) => [current, reworded]));
    for (const path of lessonsOf(files, id, language)) {
      files.set(path, rewordLesson(`${files.get(path)}`, replacements, rename));
      labels.set(path, [...new Set([...replacements.keys(), ...oldNames])]);
    }
    if (language === 'en') rewordIndexPage(files, id, (part) => rewordLesson(part, replacements, rename));
  }
  if (followers.size) changes.add(`Other texts that now use a new name: ${followers.size}. To read them, add --texts.`);
  return { changes: [...changes], problems, targets, labels };
}

/**
 * Every text of the copy as it reads now, in the format of wording.json.
 * @type {(sections: Section[], languages: string[], copy: Copy) => string}
 */
export function listTexts(sections, languages, copy) {
  /** @type {Record<string, Record<string, string>>} */
  const list = {};
  for (const { id, language, texts } of resolveEntries(sections, languages, copy).sims) {
    const following = followingTexts(texts, findNames(texts, language).rename);
    const renamed = new Map(following.map((text) => [fullKey(text), text.reworded]));
    /** @param {string} sim */
    const section = (sim) => (list[language === 'en' ? sim : `${language}/${sim}`] ??= {});
    const [all, own] = [section('all'), section(id)];
    for (const text of texts) {
      const [name, sentence] = [entryName(text), text.reworded ?? renamed.get(fullKey(text)) ?? text.current];
      const isShared = text.table === 'shared' || text.table === NOUN_TABLE;
      if (isShared) all[name] ??= sentence;
      if (!isShared || all[name] !== sentence) own[name] = sentence;
    }
  }
  return JSON.stringify(list, null, 2);
}

/** @type {(files: Files, id: string, language: string) => string[]} */
const lessonsOf = (files, id, language) =>
  [...files.keys()]
    .filter((path) => path.startsWith(`${id}/`) && isLesson(path) && !path.endsWith('.json'))
    .filter((path) => (languageOf(path)[0] ?? 'en') === language);

/**
 * Rewords the list items and the sections that lead to this sim.
 * @type {(files: Files, id: string, reword: (part: string) => string) => void}
 */
function rewordIndexPage(files, id, reword) {
  if (!files.has(INDEX_PAGE)) return;
  const parts = `${files.get(INDEX_PAGE)}`.split(/^(?=- |\d+\. |#+ )/m);
  /** @param {string} part */
  const leadsToSim = (part) => part.includes(`(${id}/`) || part.includes(`name="${id}"`);
  files.set(INDEX_PAGE, parts.map((part) => (leadsToSim(part) ? reword(part) : part)).join(''));
}

/** Where a lesson names something on the screen: a whole element, or words in bold or in quotation marks. */
const MENTION =
  /(?<=<(?:strong|span|td|h1)\b[^<>]*>)[^<>]+(?=<)|(?<=\*\*)[^*\n]+(?=\*\*)|(?<=[“„«])[^“”»<\n]+(?=[“”»])/g;

/** @type {(lesson: string, replacements: Map<string, string>, rename: import('./renaming.mjs').Rename) => string} */
function rewordLesson(lesson, replacements, rename) {
  /** @param {string} html */
  const decoded = (html) => html.replaceAll('&#39;', "'").replaceAll('&amp;', '&').replaceAll('\u00a0', ' ');
  // Character references are plain text in both HTML and Markdown.
  /** @param {string} text */
  const escaped = (text) => text.replace(/[&<>"*_`[\]\\|{}\n]/g, (character) => `&#${character.charCodeAt(0)};`);
  /** @param {string} part */
  function rewordPart(part) {
    // The author's own words wait outside, so that no name in them is replaced a second time.
    /** @type {string[]} */
    const waiting = [];
    const marked = part.replace(MENTION, (mention) => {
      const replacement = replacements.get(decoded(mention));
      if (replacement) waiting.push(escaped(replacement));
      return replacement ? '\0' : mention;
    });
    return rename(marked, escaped).replaceAll('\0', () => waiting.shift() ?? '');
  }
  // The odd parts are scripts and front matter, where a character reference would show.
  return lesson
    .split(/(<script.*?<\/script>|^---\n.*?\n---\n)/s)
    .map((part, i) => (i % 2 ? part : rewordPart(part)))
    .join('');
}

/** @type {(files: Files, id: string, language: string, texts: Text[]) => void} */
function addToPages(files, id, language, texts) {
  // With a table in use, the module groups digits only if the table names a separator.
  /** @type {Record<string, Record<string, string | undefined>>} */
  const tables = { html: {}, shared: language === 'en' ? { '@thousands': ',' } : {} };
  for (const { table, key, english, reworded } of texts.filter((text) => text.table !== NOUN_TABLE)) {
    (tables[table] ??= {})[key] = reworded;
    if (!english.includes('{')) tables.html[english] = reworded; // the HTML has its values filled in
  }
  const json = JSON.stringify(tables).replaceAll('<', '\\u003c');
  const element = `<script type="application/json" id="wording-${language}">${json}</script>`;
  // It must precede the scripts, which can run before the rest of the page is parsed.
  for (const path of [`${id}/main.html`, `${id}/offline.html`].filter((each) => files.has(each)))
    files.set(
      path,
      `${files.get(path)}`.replace('</title>', (end) => `${end}\n    ${element}`),
    );
}

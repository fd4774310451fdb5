// Turns an author's wording into translation tables, and puts them into the pages of the sims that it changes. Other
// pages stay as they are. web/common/words.ts lays these tables over the language's own.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { translationError } from '../../../generator/i18n/translations.mjs';
import { simplified } from './arguments.mjs';

/**
 * @typedef {import('./wording-file.mjs').Section} Section
 * @typedef {{ table: string, key: string, english: string, current: string, reworded?: string }} Text
 *   `current` is our text in the section's language.
 */

const MAX_SUGGESTIONS = 3;

/**
 * Changes the pages in `files`. Returns a line for the author about each change and each problem.
 * @param {Map<string, Buffer | string>} files
 * @param {Section[]} sections
 * @param {{ source: string, ids: string[] }} copy  the build's sims folder, and the copy's sims
 * @returns {string[]}
 */
export function applyWording(files, sections, { source, ids }) {
  const changes = new Set();
  const notes = [];
  for (const language of new Set(sections.map((section) => section.language))) {
    const hasLanguage = language === 'en' || files.has(`shared/languages/${language}/shared.json`);
    const textsBySim = new Map(hasLanguage ? ids.map((id) => [id, readTexts(source, id, language)]) : []);
    const inLanguage = sections.filter((section) => section.language === language);
    inLanguage.sort((a, b) => Number(b.sim === 'all') - Number(a.sim === 'all')); // so that a sim's own section wins
    for (const { name, sim, entries } of inLanguage) {
      const texts = [...textsBySim].flatMap(([id, own]) => (sim === 'all' || sim === id ? own : []));
      if (!texts.length) {
        notes.push(`Skipped "${name}", which isn't in this copy.`);
        continue;
      }
      for (const [key, sentence] of entries) {
        const problem = reword(texts, key, sentence);
        if (problem) notes.push(`Skipped "${key}" in "${name}": ${problem}`);
      }
    }
    for (const [id, texts] of textsBySim) {
      notes.push(...outdatedMentions(texts));
      const changed = texts.filter(({ reworded }) => reworded);
      for (const { current, reworded } of changed) changes.add(`"${current}" -> "${reworded}"`);
      addToPages(files, id, language, changed);
    }
  }
  return [...changes, ...new Set(notes)];
}

/**
 * Every text that a sim's page can show.
 * @type {(source: string, id: string, language: string) => Text[]}
 */
function readTexts(source, id, language) {
  /** @type {(tag: string, table: string) => Record<string, string>} */
  const read = (tag, table) => {
    const file = join(source, `shared/languages/${tag}/${table}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  };
  return [id, 'shared', `lessons/${id}`, ...(id === 'write-a-node' ? ['editor'] : [])].flatMap((table) => {
    const translation = read(language, table);
    const shownKeys = table.startsWith('lessons/') ? /^(sentence|runs)\b/ : /^[^@]/;
    return Object.entries(read('en', table))
      .filter(([key]) => shownKeys.test(key))
      .map(([key, english]) => ({ table, key, english, current: translation[key] || english }));
  });
}

/** A text as someone would type it from the screen: no markup, and plain spaces and quotes. @param {string} text */
const asTyped = (text) =>
  text
    .normalize()
    .replace(/\*\*|\[\[|\]\]|<<\w+:|>>/g, '')
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"')
    .replace(/\s+/g, ' ')
    .trim();

/**
 * Rewords the texts whose key is `name`, or else those that read like it. Returns why it can't, or ''.
 * @type {(texts: Text[], name: string, sentence: string) => string}
 */
function reword(texts, name, sentence) {
  const wanted = asTyped(name);
  const byKey = texts.filter(({ key }) => key === wanted);
  /** @param {Text} text */
  const readsLikeName = ({ english, current }) => [english, current].map(asTyped).includes(wanted);
  const matches = byKey.length ? byKey : texts.filter(readsLikeName);
  if (!matches.length) return `there is no such text or key.${suggestions(texts, name)}`;
  if (!sentence.trim()) return 'the new text is empty.';
  if (/(?!\n)\p{Cc}/u.test(sentence)) return 'the new text has a control character. For a backslash, write \\\\.';
  const error = matches.map(({ english }) => translationError(sentence, english)).find(Boolean);
  if (error) return `the new text ${error}.`;
  for (const text of matches) text.reworded = sentence;
  return '';
}

/** The runs of three letters in a text. @param {string} text */
const trigramsOf = (text) => new Set([...simplified(text).matchAll(/(?=(...))/gu)].map(([, trigram]) => trigram));

/**
 * Lists the shortest of the texts that contain most of `name`.
 * @type {(texts: Text[], name: string) => string}
 */
function suggestions(texts, name) {
  const wanted = [...trigramsOf(name)];
  const lines = new Set(texts.map(({ key, current }) => `\n    "${key}": ${JSON.stringify(current)}`));
  const best = [...lines]
    .map((line) => {
      const letters = simplified(line);
      return { line, share: wanted.filter((trigram) => letters.includes(trigram)).length / wanted.length };
    })
    .filter(({ share }) => share >= 0.6)
    .sort((a, b) => b.share - a.share || a.line.length - b.line.length)
    .slice(0, MAX_SUGGESTIONS);
  return best.length ? ` The closest are:${best.map(({ line }) => line).join('')}` : '';
}

/**
 * Finds the sentences that still call a control by its old label.
 * @type {(texts: Text[]) => string[]}
 */
function outdatedMentions(texts) {
  const labels = new Set(texts.filter(({ reworded }) => reworded).map(({ current }) => current));
  return [...labels].flatMap((label) =>
    texts
      .filter(
        ({ reworded, current }) =>
          !reworded && [`**${label}**`, `Press ${label}`].some((each) => current.includes(each)),
      )
      .map(({ key, current }) => `"${label}" still appears in "${key}": ${JSON.stringify(current)}`),
  );
}

/** @type {(files: Map<string, Buffer | string>, id: string, language: string, texts: Text[]) => void} */
function addToPages(files, id, language, texts) {
  if (!texts.length) return;
  // With a table in use, the module groups digits only if the table names a separator.
  /** @type {Record<string, Record<string, string | undefined>>} */
  const tables = { html: {}, shared: language === 'en' ? { '@thousands': ',' } : {} };
  for (const { table, key, english, reworded } of texts) {
    tables[table] = { ...tables[table], [key]: reworded };
    tables.html[english] = reworded;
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

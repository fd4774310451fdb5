// Turns an author's wording into translation tables, and puts them into the pages of the sims that it changes. Other
// sims stay as they are. web/common/words.ts lays these tables over the language's own.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { translationError } from '../../../generator/i18n/translations.mjs';
import { simplified } from './arguments.mjs';
import { isLesson, languageOf } from './select.mjs';
import { sectionId } from './wording-targets.mjs';

/**
 * @typedef {import('./wording-file.mjs').Section} Section
 * @typedef {import('./wording-targets.mjs').Target} Target
 * @typedef {{ table: string, key: string, english: string, current: string, reworded?: string }} Text
 *   `current` is our text in the section's language.
 */

const PEOPLE = ['Ann', 'Ben', 'Cleo', 'Dev'];
const MAX_SUGGESTIONS = 3;
/** Each search reads every text. */
const MAX_SEARCHES = 20;

/**
 * Changes the pages in `files`. Returns a line for the author about each change and each problem, and what each entry
 * applies to.
 * @param {Map<string, Buffer | string>} files
 * @param {Section[]} sections
 * @param {{ source: string, ids: string[], earlier: Target[] }} copy  the build's sims folder, and the copy's sims
 * @returns {{ changes: string[], problems: string[], targets: Target[], labels: Map<string, string[]> }}
 *   `labels` has our words that were replaced, by the path of each lesson.
 */
export function applyWording(files, sections, { source, ids, earlier }) {
  const changes = new Set();
  const notes = [];
  const labels = new Map();
  const targets = new Map(earlier.map((target) => [`${target.section} ${target.name}`, target]));
  let searches = 0;
  for (const language of new Set(sections.map((section) => section.language))) {
    const hasLanguage = language === 'en' || files.has(`shared/languages/${language}/shared.json`);
    const textsBySim = new Map(hasLanguage ? ids.map((id) => [id, readTexts(source, id, language)]) : []);
    const inLanguage = sections.filter((section) => section.language === language);
    inLanguage.sort((a, b) => Number(b.sim === 'all') - Number(a.sim === 'all')); // so that a sim's own section wins
    for (const section of inLanguage) {
      const texts = [...textsBySim].flatMap(([id, own]) => (section.sim === 'all' || section.sim === id ? own : []));
      if (!texts.length) {
        notes.push(`Skipped "${section.name}", which isn't in this copy.`);
        continue;
      }
      const find = finderOf(texts);
      for (const [name, sentence] of section.entries) {
        const entry = `${sectionId(section)} ${name}`;
        const matches = find(name, targets.get(entry));
        const skipped = `Skipped "${name}" in "${section.name}"`;
        if (!matches.length) {
          const wasOurs = targets.get(entry)?.keys.length;
          const why = wasOurs ? 'this release no longer has that text' : 'there is no such text or key';
          notes.push(`${skipped}: ${why}.${++searches <= MAX_SEARCHES ? suggestions(texts, name) : ''}`);
          continue;
        }
        const keys = [...new Set(matches.map(fullKey))];
        const english = [...new Set(matches.map((text) => text.english))];
        targets.set(entry, { section: sectionId(section), name, keys, texts: english });
        const problem = reword(matches, sentence);
        if (problem) notes.push(`${skipped}: ${problem}`);
      }
    }
    for (const [id, texts] of textsBySim) {
      const changed = texts.filter(({ reworded }) => reworded);
      for (const { current, reworded } of changed) changes.add(`"${current}" -> "${reworded}"`);
      const replacements = new Map(changed.map(({ current, reworded = '' }) => [current, reworded]));
      const people = changed.filter(({ english }) => PEOPLE.includes(english)).map(({ current }) => current);
      for (const mention of outdatedMentions(texts, people)) changes.add(mention);
      const renamed = texts.flatMap((text) => {
        const reworded = renamedIn(text.current, people, (name) => replacements.get(name) ?? name);
        return text.reworded || reworded === text.current ? [] : [{ ...text, reworded }];
      });
      addToPages(files, id, language, [...changed, ...renamed]);
      for (const path of lessonsOf(files, id, language)) {
        files.set(path, rewordLesson(`${files.get(path)}`, replacements, people));
        labels.set(path, [...replacements.keys()]);
      }
    }
  }
  const entries = sections.flatMap((section) => section.entries.map(([name]) => `${sectionId(section)} ${name}`));
  return {
    changes: [...changes],
    problems: [...new Set(notes)],
    targets: entries.flatMap((entry) => targets.get(entry) ?? []).filter(({ keys }) => keys.length),
    labels,
  };
}

/** @type {(files: Map<string, unknown>, id: string, language: string) => string[]} */
const lessonsOf = (files, id, language) =>
  [...files.keys()]
    .filter((path) => path.startsWith(`${id}/`) && isLesson(path) && !path.endsWith('.json'))
    .filter((path) => (languageOf(path)[0] ?? 'en') === language);

/** Where a lesson names something on the screen: a whole element, or words in bold or in quotation marks. */
const MENTION =
  /(?<=<(?:strong|span|td|h1)\b[^<>]*>)[^<>]+(?=<)|(?<=\*\*)[^*\n]+(?=\*\*)|(?<=[“„«])[^“”»<\n]+(?=[“”»])/g;

/**
 * Replaces each of these names where it is a whole word. German adds an s for the genitive.
 * @type {(text: string, names: string[], rename: (name: string) => string) => string}
 */
const renamedIn = (text, names, rename) =>
  names.length
    ? text.replace(new RegExp(`(?<!\\p{sc=Latin})(?:${names.join('|')})(?=s?(?!\\p{sc=Latin}))`, 'gu'), rename)
    : text;

/** @type {(lesson: string, replacements: Map<string, string>, people: string[]) => string} */
function rewordLesson(lesson, replacements, people) {
  /** @param {string} html */
  const decoded = (html) => html.replaceAll('&#39;', "'").replaceAll('&amp;', '&').replaceAll('\u00a0', ' ');
  // Character references are plain text in both HTML and Markdown.
  /** @param {string} text */
  const escaped = (text) => text.replace(/[&<>"*_`[\]\\|{}\n]/g, (character) => `&#${character.charCodeAt(0)};`);
  /** @param {string} mention */
  const reworded = (mention) => {
    const replacement = replacements.get(decoded(mention));
    return replacement ? escaped(replacement) : mention;
  };
  /** A name is replaced only once, in case two people have swapped theirs. @param {string} mention */
  const rewordedLabel = (mention) => (people.includes(mention) ? mention : reworded(mention));
  // The odd parts are scripts and front matter, where a character reference would show.
  return lesson
    .split(/(<script.*?<\/script>|^---\n.*?\n---\n)/s)
    .map((part, i) => (i % 2 ? part : renamedIn(part.replace(MENTION, rewordedLabel), people, reworded)))
    .join('');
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
    return Object.entries(read('en', table))
      .filter(([key]) => !key.startsWith('@'))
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

/** @param {Text} text */
const fullKey = ({ table, key }) => `${table}:${key}`;

/** @type {(texts: Text[], namesOf: (text: Text) => string[]) => (name: string) => Text[]} */
function indexBy(texts, namesOf) {
  /** @type {Map<string, Text[]>} */
  const index = new Map();
  for (const text of texts) for (const name of namesOf(text)) index.set(name, [...(index.get(name) ?? []), text]);
  return (name) => index.get(name) ?? [];
}

/**
 * Returns a function that finds an entry's texts: those whose key is `name`, or else those that read like it or that it
 * changed before. If their keys have been renamed, it goes by their English.
 * @type {(texts: Text[]) => (name: string, earlier?: Target) => Text[]}
 */
function finderOf(texts) {
  const byKey = indexBy(texts, ({ key }) => [key]);
  const byFullKey = indexBy(texts, (text) => [fullKey(text)]);
  const byWords = indexBy(texts, ({ english, current }) => [english, current].map(asTyped));
  return (name, earlier) => {
    const { keys = [], texts: english = [] } = earlier ?? {};
    const candidates = [
      byKey(asTyped(name)),
      [...byWords(asTyped(name)), ...keys.flatMap(byFullKey)],
      english.map(asTyped).flatMap(byWords),
    ];
    return candidates.find((matches) => matches.length) ?? [];
  };
}

/**
 * Returns why it can't reword the texts, or ''.
 * @type {(matches: Text[], sentence: string) => string}
 */
function reword(matches, sentence) {
  if (!sentence.trim()) return 'the new text is empty.';
  if (/(?!\n)\p{Cc}/u.test(sentence)) return 'the new text has a control character. For a backslash, write \\\\.';
  // An entry must keep working when a release adds a value to our sentence.
  const error = matches.map(({ english }) => translationError(sentence, english, new Map(), true)).find(Boolean);
  if (error) return `the new text ${error}.`;
  for (const text of matches) text.reworded = sentence;
  return '';
}

/** The runs of three letters in a text. @param {string} text */
const trigramsOf = (text) =>
  new Set([...simplified(text.slice(0, 500)).matchAll(/(?=(...))/gu)].map(([, trigram]) => trigram));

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
 * Finds the sentences that still use the old label of a control. The names of `people` are replaced everywhere.
 * @type {(texts: Text[], people: string[]) => string[]}
 */
function outdatedMentions(texts, people) {
  const labels = new Set(texts.filter(({ reworded }) => reworded).map(({ current }) => current));
  for (const name of people) labels.delete(name);
  /** Puts a space on both sides of each word, so that "Reset" isn't found in "Resets". @param {string} text */
  const words = (text) => ` ${text.replace(/\{\w+|[^\p{L}\p{N}]/gu, ' ')} `.replace(/ +/g, ' ');
  const unchanged = texts.filter(({ reworded }) => !reworded).map((text) => ({ ...text, words: words(text.current) }));
  return [...labels].flatMap((label) =>
    unchanged
      .filter((text) => words(label).trim() && text.words.includes(words(label)))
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

// The texts that an author can reword, and how an entry of wording.json names them.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isOnlyInHtml, moduleEntries } from '../../../common/module-words.mjs';
import { simplified } from './arguments.mjs';
import { NOUNS } from './renaming.mjs';

/**
 * @typedef {object} Text
 * @property {string} table
 * @property {string} key
 * @property {string} english
 * @property {string} current  our text in the section's language
 * @property {boolean} isDrawn  whether a scene or a picture of one may draw it
 * @property {string} [reworded]
 */

/** Stands for a table, so that an author can rename "Node" although no label is that word alone. */
export const NOUN_TABLE = 'nouns';

const MAX_SUGGESTIONS = 3;

/**
 * Every text that a sim's page can show.
 * @type {(source: string, id: string, language: string) => Text[]}
 */
export function readTexts(source, id, language) {
  /** @type {(tag: string, table: string) => Record<string, string>} */
  const read = (tag, table) => {
    const file = join(source, `shared/languages/${tag}/${table}.json`);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  };
  const own = read('en', id);
  const moduleKeys = moduleEntries(read('en', 'shared'), own).map(([key]) => key);
  const drawnKeys = new Set(moduleKeys.filter((key) => !isOnlyInHtml(key, own)));
  const texts = [id, 'shared', `lessons/${id}`, ...(id === 'write-a-node' ? ['editor'] : [])].flatMap((table) => {
    const translation = read(language, table);
    const isInModule = table === id || table === 'shared';
    return Object.entries(read('en', table))
      .filter(([key]) => !key.startsWith('@'))
      .map(([key, english]) => {
        const isDrawn = isInModule && drawnKeys.has(key);
        return { table, key, english, current: translation[key] || english, isDrawn };
      });
  });
  if (language !== 'en') return texts;
  const nouns = NOUNS.map((noun) => ({ table: NOUN_TABLE, key: noun, english: noun, current: noun, isDrawn: true }));
  return [...texts, ...nouns];
}

/** A key such as "price" could be a word that the author saw in a sentence, so only keys that can't be count. @param {Text} text */
const hasClearKey = ({ key }) => /[_.]/.test(key);

/** The left side of an entry for this text. @param {Text} text */
export const entryName = (text) => (hasClearKey(text) ? text.key : text.current);

/** @param {Text} text */
export const fullKey = ({ table, key }) => `${table}:${key}`;

/** A text as someone would type it from the screen: no markup, and plain spaces and quotes. @param {string} text */
const asTyped = (text) =>
  text
    .normalize()
    .replace(/\*\*|\[\[|\]\]|<<\w+:|>>/g, '')
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"')
    .replace(/\s+/g, ' ')
    .trim();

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
 * @type {(texts: Text[]) => (name: string, earlier?: import('./wording-targets.mjs').Target) => Text[]}
 */
export function finderOf(texts) {
  const byKey = indexBy(texts.filter(hasClearKey), ({ key }) => [key]);
  const byFullKey = indexBy(texts, (text) => [fullKey(text)]);
  const byWords = indexBy(texts, ({ table, english, current }) =>
    [english, table === NOUN_TABLE ? english.toLowerCase() : current].map(asTyped),
  );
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

/** The runs of three letters in a text. @param {string} text */
const trigramsOf = (text) =>
  new Set([...simplified(text.slice(0, 500)).matchAll(/(?=(...))/gu)].map(([, trigram]) => trigram));

/**
 * Lists the shortest of the texts that contain most of `name`.
 * @type {(texts: Text[], name: string) => string}
 */
export function suggestions(texts, name) {
  const wanted = [...trigramsOf(name)];
  const candidates = texts.map((text) => {
    const letters = simplified(text.key + text.current);
    return {
      line: `\n    ${JSON.stringify(entryName(text))}: ${JSON.stringify(text.current)}`,
      share: wanted.filter((trigram) => letters.includes(trigram)).length / wanted.length,
    };
  });
  const best = candidates
    .filter(({ share }) => share >= 0.6)
    .sort((a, b) => b.share - a.share || a.line.length - b.line.length);
  const lines = [...new Set(best.map(({ line }) => line))].slice(0, MAX_SUGGESTIONS);
  return lines.length ? ` The closest are:${lines.join('')}` : '';
}

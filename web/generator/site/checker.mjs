// What the results page needs in order to check hand-ins (web/site/check). A student may have worked in any language,
// so every translation of the page has the titles and phrases of all of them.

import { completeTable, LANGUAGES } from '../i18n/tables.mjs';
import { homework, outlineOf, titleKey } from './homework.mjs';

const PHRASE_KEYS = [
  '',
  '_total',
  '_share',
  '_sim',
  '_page',
  '_assignment',
  '_no_replay',
  '_shown',
  '_practice',
  '_code',
].map((end) => `results${end}`);

/** @param {string} table */
const inEveryLanguage = (table) => Object.keys(LANGUAGES).map((tag) => completeTable(table, tag));

/** The fixed sentences of a hand-in, for each language. */
export const handInPhrases = () =>
  inEveryLanguage('shared').map((table) => Object.fromEntries(PHRASE_KEYS.map((key) => [key, table[`page.${key}`]])));

/**
 * @param {import('./path.mjs').Sim} sim
 * @param {import('../i18n/locale.mjs').Locale} locale
 * @returns {import('../../site/check/compare').Lesson}
 */
export function lessonOutline(sim, locale) {
  const outline = outlineOf(sim);
  /** @param {string} key */
  const titlesOf = (key) => inEveryLanguage(sim.id).map((table) => table[key]);
  /** @param {string} markdown */
  const withoutEscapes = (markdown) => markdown.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
  const tasks = homework(sim, sim.about, locale);
  return {
    ...outline,
    module: { scriptUrl: sim.scriptName, moduleUrl: `../${sim.id}/${sim.moduleName}` },
    titles: [...new Set([...titlesOf('title'), ...inEveryLanguage('shared').map((table) => table[`title.${sim.id}`])])],
    puzzles: outline.puzzles.map((puzzle) => ({
      ...puzzle,
      titles: titlesOf(titleKey(puzzle)),
    })),
    questions: tasks.flatMap(({ title, answer }, i) => (answer ? { number: i + 1, title: withoutEscapes(title) } : [])),
  };
}

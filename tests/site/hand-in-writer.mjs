// Writes hand-ins under Node, for the tests of the checker.

import { completeTable } from '../../web/generator/i18n/tables.mjs';
import './checker.mjs'; // its engine has to start before there is a window
import { load } from './play.mjs';

const words = { all: {}, tables: {}, problems: [] };
Object.assign(globalThis, {
  window: globalThis,
  microsimWords: words,
  document: { documentElement: { lang: 'en', dataset: {} } },
});
const handIns = await load('web/page/results/hand-in.ts');
export const { writeSubmission } = handIns;
const { resultOf } = await load('web/page/results/report.ts');

/** Hands in the same work again, with today's writer. */
export function withCode({ name, date, works, pages = [], time = 0 }, tag = 'en') {
  Object.assign(words.all, completeTable('shared', tag));
  const results = works.map(({ lesson, puzzles, answers }) =>
    resultOf(lesson, `https://school.example/sims/${lesson.id}/main.html`, {
      finished: [],
      answers: answers.filter(({ answer }) => answer),
      solved: puzzles
        .filter(({ replay }) => replay)
        .map(({ title, wasShown, replay: { link } }) => ({ id: link.task, title, wasShown, replay: link.query })),
    }),
  );
  return handIns.writeHandIn(results, pages, { name, date, time, sender: '' });
}

/** Returns a function that picks an item. @param {number} seed */
export function picker(seed) {
  let state = Math.imul(seed, 0x9e3779b1);
  return (items) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)];
  };
}

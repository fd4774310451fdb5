// The results page's checker under Node.

import { readFileSync } from 'node:fs';
import { DOMParser } from './dom-parser.mjs';
import { load, newEngines } from './play.mjs';

// postal-mime itself asks for Node 20, so this takes the script that the page loads.
Object.assign(globalThis, { DOMParser, self: globalThis });
await load('web/site/check/mail-parser.ts');
export const loadParser = async () => globalThis.PostalMime;

const { readHandIns } = await load('web/site/check/read.ts');
const { judge } = await load('web/site/check/judge.ts');

export const engines = await newEngines();
export const engine = engines['write-a-node'];

const page = readFileSync('dist/sims/shared/results.html', 'utf8');
export const [lessons, phrases] = ['outlines', 'phrases'].map((id) =>
  JSON.parse(new RegExp(`id="${id}">(.*?)</script>`).exec(page)[1]),
);

/** @param {string} text */
export const read = (text) => readHandIns(text, phrases, lessons, loadParser);

const outcomes = new Map();

/** @param {object} replay */
function judgeOnce(replay) {
  const key = JSON.stringify(replay);
  if (!outcomes.has(key)) outcomes.set(key, judge(engines[replay.sim], replay));
  return outcomes.get(key);
}

/** @type {(work: { puzzles: { outcome?: string, replay?: object }[] }) => string[]} */
export const outcomesOf = ({ puzzles }) => puzzles.map(({ outcome, replay }) => outcome ?? judgeOnce(replay));

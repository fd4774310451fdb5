// Which replays the checker judges only once. tests/web/check.spec.ts checks that each row still gets its verdict.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engine, outcomesOf, read } from './checker.mjs';
import { recorded } from './mail.mjs';
import { load } from './play.mjs';

const { groupByReplay } = await load('web/site/check/distinct.ts');
const { pack } = await load('web/node/link.ts');

/** @param {string} name  a recorded hand-in */
const firstReplayIn = async (name) => (await read(recorded(name)))[0].works[0].puzzles[0].replay;
const moves = await firstReplayIn('en');
const program = await firstReplayIn('program');

/** @type {(replay: typeof moves, parameters: Record<string, string>, link?: object) => { replay: typeof moves }} */
function jobLike(replay, parameters, link = {}) {
  const query = new URLSearchParams(replay.link.query);
  for (const [name, value] of Object.entries(parameters)) query.set(name, value);
  return { replay: { ...replay, link: { ...replay.link, query: String(query), ...link } } };
}

/** Each group as the indices of its jobs. @param {object[]} jobs */
const groupsOf = (jobs) => groupByReplay(jobs).map((group) => group.jobs.map((job) => jobs.indexOf(job)));

test('moves are judged together only if their whole links are equal', () => {
  const jobs = [
    jobLike(moves, {}),
    jobLike(moves, { at: '0' }),
    jobLike(moves, {}, { isCutShort: true }),
    jobLike({ ...moves, sim: 'paxos' }, {}),
    jobLike(moves, {}),
  ];
  assert.deepEqual(groupsOf(jobs), [[0, 4], [1], [2], [3]]);
});

test('a program is judged once, whichever run its links show', () => {
  const jobs = [jobLike(program, {}), jobLike(program, { at: '3', nodes: '5', schedule: '' })];
  assert.deepEqual(groupsOf(jobs), [[0, 1]]);
});

test('links to programs that differ in outcome stay apart, and keep their outcomes', () => {
  const failing = { program: pack("node.on('add', () => null.sum);"), 'link-version': engine.version() };
  const jobs = [
    jobLike(program, failing),
    jobLike(program, { ...failing, 'link-version': '2' }),
    jobLike(program, { ...failing, program: 'solution' }),
    jobLike(program, { ...failing, seed: 'x' }),
    jobLike(program, { ...failing, task: 'none' }),
    jobLike(program, failing, { isCutShort: true }),
  ];
  const outcomes = outcomesOf({ puzzles: groupByReplay(jobs) });
  assert.deepEqual(outcomes, outcomesOf({ puzzles: jobs }));
  assert.deepEqual(outcomes.slice(1), ['other_release', 'built_in', 'garbled', 'garbled', 'cut_short']);
});

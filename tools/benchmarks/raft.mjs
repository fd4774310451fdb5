// Measures how well Write a Node's search finds bugs in Raft, with the module and the interpreter of the pages. Times
// are processor time. docs/judge.md has the results.
//
//   tools/build && node tools/benchmarks/raft.mjs [--seeds 10] [NAME or FILE]...
//
// Without names, it searches all the programs of raft-bugs.mjs. It fails if the search breaks a correct one.

import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';
import { CORRECT_RAFTS, FAULTY_RAFTS } from './raft-bugs.mjs';

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string', default: '3' } },
  allowPositionals: true,
});
const engine = await loadEngine('build/web', 'write-a-node');
const programs = { ...CORRECT_RAFTS, ...FAULTY_RAFTS };

/**
 * Searches from one starting seed.
 * @param {string} program
 * @param {number} seed
 */
function measure(program, seed) {
  openLink(engine, 'write-a-node', `challenge=raft&seeds=1&seed=${seed}`);
  engine.setProgram(program);
  engine.press('find');
  const start = process.cpuUsage();
  const seconds = () => {
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1e6;
  };
  let secondsToFind;
  while (engine.continueWork()) {
    if (secondsToFind || !engine.state().search.found) continue;
    secondsToFind = seconds();
  }
  const { status, search } = engine.state();
  const faults = search.needed.reduce((sum, { count }) => sum + count, 0);
  return { found: search.found || status === 'failed', runs: search.runs, secondsToFind: secondsToFind ?? seconds(), seconds: seconds(), faults };
}

/**
 * The median and the maximum.
 * @param {number[]} numbers
 */
function summary(numbers, digits = 0) {
  const sorted = [...numbers].sort((a, b) => a - b);
  return [sorted[sorted.length >> 1], sorted.at(-1)].map((number) => number.toFixed(digits)).join(' / ');
}

console.log('Each figure is the median / the maximum over the starting seeds.\n');
console.log('| Program | Found | Runs | Seconds searching | Seconds with shrinking | Faults left |');
console.log('| --- | --- | --- | --- | --- | --- |');
for (const name of positionals.length ? positionals : Object.keys(programs)) {
  const program = programs[name] ?? readFileSync(name, 'utf8');
  const results = Array.from({ length: Number(values.seeds) }, (_, i) => measure(program, i + 1));
  const found = results.filter((result) => result.found).length;
  const column = (key, digits) => summary(results.map((result) => result[key]), digits);
  const cells = [column('runs'), column('secondsToFind', 1), column('seconds', 1), column('faults')];
  console.log(`| ${name} | ${found} of ${results.length} | ${cells.join(' | ')} |`);
  if (name in CORRECT_RAFTS && found) process.exitCode = 1;
}

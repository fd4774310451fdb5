// Measures how long runs of Write a Node take with the module and the interpreter of the pages, and fails if one is
// slower than its goal. It counts the processor's time, with that of the compiler's threads.
//
//   tools/build && node tools/benchmarks/programs.mjs

import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';

const engine = await loadEngine('build/web', 'write-a-node');

const TREE = `
const place = node.ids.indexOf(node.id);
const neighbors = node.ids.filter((_, other) => (other - 1) >> 2 === place || (place - 1) >> 2 === other);
const seen = new Set();
node.on('broadcast', (request) => {
  const { message } = request.body;
  node.reply(request, { type: 'broadcast_ok' });
  if (seen.has(message)) return;
  seen.add(message);
  for (const to of neighbors) if (to !== request.src) node.rpc(to, { type: 'broadcast', message });
});
node.on('read', (request) => node.reply(request, { type: 'read_ok', messages: [...seen] }));`;

const CASES = [
  { name: '100 runs of Unique IDs, 3 nodes, restarts', query: 'challenge=unique-ids&restart=true', program: 'solution', runs: 100, goalMs: 2000 },
  { name: 'Broadcast over a tree of 25 nodes', query: 'challenge=broadcast&nodes=25', program: TREE, runs: 1, goalMs: 1000 },
];

function measured({ query, program, runs }) {
  const before = process.cpuUsage();
  for (let seed = 1; seed <= runs; seed++) {
    openLink(engine, 'write-a-node', `${query}&operations=100&seed=${seed}`);
    const refusal = engine.setProgram(program) || engine.press('run');
    const { verdict } = JSON.parse(engine.state());
    if (!verdict?.ok) throw new Error(refusal || verdict.words);
  }
  const { user, system } = process.cpuUsage(before);
  return Math.round((user + system) / 1000);
}

console.log('| each run has 100 operations | first time, ms | median of five, ms | goal, ms |\n| --- | --- | --- | --- |');
for (const each of CASES) {
  const times = Array.from({ length: 5 }, () => measured(each));
  const median = [...times].sort((a, b) => a - b)[2];
  console.log(`| ${each.name} | ${times[0]} | ${median} | ${each.goalMs} |`);
  if (median > each.goalMs) process.exitCode = 1;
}

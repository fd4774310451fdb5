// The search must keep finding the harder bugs of tools/benchmarks/raft-bugs.mjs, and well before it gives up.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FAULTY_RAFTS } from '../../tools/benchmarks/raft-bugs.mjs';
import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';

/** A third of a whole search. */
const MAX_RUNS = 500;

const engine = await loadEngine('build/web', 'write-a-node');

/** Whether the search finds a failure in time. It doesn't wait for the shrinking. */
function finds(program, seed) {
  openLink(engine, 'write-a-node', `challenge=raft&seeds=1&seed=${seed}`);
  engine.setProgram(program);
  engine.press('find');
  for (let runs = 0; runs < MAX_RUNS; ) {
    engine.continueWork();
    const { search } = engine.state();
    if (search.found || search.done) return search.found;
    runs = search.runs;
  }
  return false;
}

for (const name of ['vote-in-memory', 'commits-old-terms', 'longest-log-wins', 'leader-ignores-new-term', 'candidate-votes-again', 'votes-carry-over']) {
  test(`${name} is found within ${MAX_RUNS} runs`, () => {
    for (const seed of [1, 2]) assert.ok(finds(FAULTY_RAFTS[name], seed), `from seed ${seed}`);
  });
}

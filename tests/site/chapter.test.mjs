// Checks the chapter against the sims: its figures must be real steps and puzzles, and its claims must hold when played.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { chapterBlocks, collectPieces } from '../../web/generator/site/chapter-text.mjs';
import { text } from '../../web/generator/common/files.mjs';
import { newEngines, sims } from './play.mjs';

const blocks = chapterBlocks();
const prose = collectPieces(blocks).map(({ english }) => english).join(' ').replaceAll('*', '');
const [engines, open] = await Promise.all([newEngines(), sims()]);

function storyOf(name) {
  openLink(engines[name], name, 'story=1');
  return engines[name].story();
}

for (const { kind, sim } of blocks.filter((block) => block.sim?.task)) {
  test(`the chapter’s “${sim.title.english}” is a ${kind === 'puzzle' ? 'puzzle' : 'step'} of ${sim.name}`, () => {
    assert.match(sim.tag, / figure="1"/);
    const { steps, puzzles } = storyOf(sim.name);
    const task = (kind === 'puzzle' ? puzzles : steps).find(({ id }) => id === sim.task);
    assert.ok(task, `there is no ${sim.task}`);
    if (kind !== 'puzzle') return;
    assert.equal(sim.title.english, task.title);
    assert.ok(text('examples/book/docs/index.md').includes(`<summary>Puzzle: ${task.title}</summary>\n${sim.tag}`));
  });
}

test('a section with a figure offers one puzzle from the same sim', () => {
  const starts = blocks.flatMap(({ level }, i) => (level === 2 ? [i] : []));
  const sections = starts.map((start, i) => blocks.slice(start, starts[i + 1]));
  const withFigure = sections.filter((section) => section.some(({ sim }) => sim?.task));
  assert.ok(withFigure.length > 15);
  for (const section of withFigure) {
    const frames = section.filter(({ sim }) => sim);
    const { name } = frames[0].sim;
    assert.deepEqual(frames.map(({ kind, sim }) => [kind, sim.name]), [['sim', name], ['puzzle', name]], section[0].id);
  }
});

test('no id is used twice', () => {
  const ids = blocks.flatMap(({ id, sim }) => id ?? sim?.id ?? []);
  assert.deepEqual(ids, [...new Set(ids)]);
});

const play = (name, query) => open(name, `?seed=1&${query}`).state();
const speedup = (replicas) => open('read-replica-load', `?replicas=${replicas}&read-share=90`).state().speedup;
const IN_TURNS = 'do=step-1@0,step-2@1,step-1@2,step-2@3,step-1@4';
const STALLED = 'do=take-lock@0,pause-worker@1,worker=b@1,take-lock@1,worker-a=true@9&at=9.6';

/** What the prose says beyond its figures, found by its words. */
const CLAIMS = {
  'three replicas give you 2.5 times the throughput of one node, and six give you 4 times': () =>
    assert.deepEqual([speedup(3), speedup(6)], [2.5, 4]),
  'one dead replica blocks every write': () =>
    assert.equal(play('replication-lag', 'mode=synchronous&do=replica-3=false@0,write@0&at=8').writes[0].answeredAt, null),
  "A write then survives the leader's crash"() {
    const { lost, leader } = play('replication-lag', 'mode=semi-synchronous&do=write@0,crash-leader@2.6&at=6');
    assert.deepEqual(lost, []);
    assert.notEqual(leader, 'leader-1');
  },
  'writes take five times as long'() {
    const latency = (mode) => play('replication-lag', `${mode}do=write@0&at=6`).writes[0].answeredAt;
    assert.equal(latency('mode=semi-synchronous&'), 5 * latency(''));
  },
  'with N = 5 and W = 3'() {
    const engine = engines['quorum-calculator'];
    openLink(engine, 'quorum-calculator', 'story=1');
    engine.loadTask('shrink');
    const { n, w } = engine.state();
    assert.deepEqual([n, w], [5, 3]);
  },
  'a read that hears from more replicas is sure to find it'() {
    const isStale = (r) => open('quorum-calculator', `?w=3&r=${r}&seed=5&do=simulate-write@0,simulate-read@2&at=4`).state().lastRead.stale;
    assert.deepEqual([isStale(1), isStale(3)], [true, false]);
  },
  'The database can then keep both'() {
    const { nodes } = play('clocks-and-order', 'stamp=vector&do=write@0,node=2@0.8,write@0.8&at=4.2');
    assert.deepEqual([...new Set(nodes.map(({ values }) => values.length))], [2]);
  },
  'to skip the parts that match'() {
    const outage = 'node-2-down=true@0,later@0,write@0.2,photo=16@1.2,write@1.2,photo=7@2.2,write@2.2,node-2-down=false@4';
    const { differing, lastCompare } = play('replica-repair', `do=${outage},compare@4.2&at=9`);
    assert.deepEqual([differing, lastCompare.rows], [0, 3]);
  },
  'grows by splitting one range': () => assert.equal(play('sharding-strategies', 'strategy=range&do=add-shard@0&at=5').moved, 7),
  'affects only one arc'() {
    const { migrated, nodes } = play('consistent-hash-ring', 'do=add-node@0&at=3.6');
    assert.deepEqual([migrated, nodes.at(-1).keys], [2, 2]);
  },
  'Both leaders will now acknowledge writes, and their data will diverge'() {
    const { conflict } = play('split-brain-scenario', 'do=partition@0,heal@16&at=18.95');
    assert.deepEqual([conflict.a, conflict.b], [500, 750]);
  },
  'at most one side can have one'() {
    const { writes } = play('split-brain-scenario', 'promotion=majority&do=partition@0,heal@17&at=18');
    assert.deepEqual(writes.map(({ fate }) => fate), ['refused', 'confirmed']);
  },
  'a CP system keeps consistency'() {
    const read = (choice) => play('cap-theorem', `${choice}do=cut@0,write-a@0.5,read-b@2&at=5`).requests[1];
    assert.deepEqual([read('').outcome, read('choice=ap&').outcome, read('choice=ap&').value], ['error', 'ok', 0]);
  },
  'B hears about her and can only confirm the choice'() {
    const { chosen, proposers } = play('paxos', 'do=acceptor-3=false@0,propose-a@0,acceptor-3=true@5,acceptor-1=false@5,propose-b@5&at=10');
    assert.deepEqual([proposers[1].value, chosen], ['Ann', ['Ann']]);
  },
  'storage rejects any token lower than the highest it has seen'() {
    const { refused, twoWriters } = play('coordination-service', `check-token=true&${STALLED}`);
    assert.deepEqual([refused, twoWriters], [1, false]);
  },
  'aborts the second of two concurrent writers of a row'() {
    const { outcome, aborts } = play('isolation-levels', `level=repeatable-read&${IN_TURNS},retry@5,step-2@6,step-2@7,step-2@8&at=8.8`);
    assert.deepEqual([outcome, aborts], [170, 1]);
  },
  'Snapshots still allow write skew'() {
    const { outcome, commits } = play('isolation-levels', `level=repeatable-read&scenario=write-skew&${IN_TURNS},step-2@5&at=5.8`);
    assert.deepEqual([outcome, commits], [0, 2]);
  },
  'aborts a transaction that might break the guarantee'() {
    const run = `${IN_TURNS},step-2@5,retry@6,step-2@7,step-2@8&at=8.8`;
    const { outcome, aborts } = play('isolation-levels', `level=serializable&scenario=write-skew&${run}`);
    assert.deepEqual([outcome, aborts], [1, 1]);
  },
  "It can't abort, because the coordinator may have logged a commit"() {
    const { nodes } = play('two-phase-commit', 'abort-alone=true&do=begin@0,coordinator=false@2.5&at=8');
    assert.deepEqual(nodes.slice(1).map(({ phase }) => phase), ['committed', 'aborted', 'aborted']);
  },
  'the server answers a duplicate with the stored result'() {
    const { attempts, charges } = play('retries-and-idempotency', 'lose=reply&dedupe=key-in-transaction&do=pay@0,server=false@1.3&at=11');
    assert.deepEqual([attempts, charges], [3, 1]);
  },
  'such as a refund reverses the earlier one'() {
    const { refunds, total } = play('retries-and-idempotency', 'dedupe=key-in-transaction&item=sold-out&do=pay@0&at=10');
    assert.deepEqual([refunds, total], [1, 0]);
  },
  '12 nodes need about 4 rounds on average, and 1,200 need only about 11'() {
    const gossip = open('gossip-protocol-spread');
    const meanRounds = (nodes) => {
      gossip.set('nodes', nodes);
      gossip.press('run-many');
      gossip.advance(60);
      return Math.round(gossip.state().runs.push.meanRounds);
    };
    assert.deepEqual([meanRounds(12), meanRounds(1200)], [4, 11]);
  },
  'most messages go to a node that has already heard'() {
    const { messages, toldNothingNew } = play('gossip-protocol-spread', 'nodes=1200&do=start@0&at=18');
    assert.ok(toldNothingNew > messages / 2);
  },
  'with one, the same server keeps up'() {
    const { kept, machines } = play('grow-a-database', 'do=grow@0,grow@5,apply@10&at=15');
    assert.deepEqual([kept, machines.length], [true, 1]);
  },
};

for (const [words, check] of Object.entries(CLAIMS)) {
  test(`the chapter is right that “${words}”`, () => {
    assert.ok(prose.includes(words), 'the chapter no longer says so');
    check();
  });
}

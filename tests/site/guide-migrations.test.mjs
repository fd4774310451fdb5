// A guide that was written for an earlier release still opens, and its steps can end.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bundle } from '../../web/generator/common/bundle.mjs';
import { text } from '../../web/generator/common/files.mjs';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { newEngines } from './play.mjs';

const load = async (name) =>
  import(
    `data:text/javascript,${encodeURIComponent(await bundle(`web/page/guide/${name}.ts`, { minify: false, format: 'esm' }))}`
  );
const [engines, { readGuide }, { stepMigrator }, { isSatisfied }] = await Promise.all([
  newEngines(),
  ...['guide-file', 'migrate', 'conditions'].map(load),
]);

let engine; // of the sim that was opened last
const sim = { controls: () => engine.controls(), state: () => engine.state() };
const STEP = JSON.parse('{"text": "a", "do": "b", "then": "c", "play": [["advance", 1]]}');

/** Opens a guide. Each step has only the members that matter to its test. */
function open(id, settings, ...changes) {
  engine = engines[id];
  openLink(engine, id, `${settings}&story=0`);
  const until = [{ path: Object.keys(sim.state())[0], isNot: null }];
  const file = { file: 'a.json', text: JSON.stringify(changes.map((change) => ({ ...STEP, until, ...change }))) };
  const warnings = [];
  const { steps } = readGuide(file, sim, (each) => warnings.push(each), stepMigrator(engine, id));
  return { steps, warnings: warnings.join('\n') };
}

/** Opens a guide with a step for each list of commands, which is given as JSON. Returns today's lists in that form. */
function playsOf(id, settings, ...plays) {
  const { steps } = open(id, settings, ...plays.map((play) => ({ play: JSON.parse(play) })));
  return steps.map(({ play }) => JSON.stringify(play));
}

test('a command becomes those that mean the same today', () => {
  assert.deepEqual(playsOf('quorum-calculator', 'n=3', '[["press","preset-all"],["advance",1],["set","n",4]]'), [
    '[["set","w",3],["set","r",1],["advance",1],["set","n",4]]',
  ]);
  assert.deepEqual(playsOf('split-brain-scenario', '', '[["set","question","promises"]]'), [
    '[["set","question","rules"]]',
  ]);
  assert.deepEqual(playsOf('consistent-hash-ring', '', '[["set","question","copies"]]'), ['[["set","explore",true]]']);
});

test('what a command means depends on those before it, back to the last reset', () => {
  const preset = '[["press","preset-all"]]';
  assert.deepEqual(playsOf('quorum-calculator', 'n=3', '[["set","n",7]]', preset, '[["press","reset"]]', preset), [
    '[["set","n",7]]',
    '[["set","w",7],["set","r",1]]',
    '[["press","reset"]]',
    '[["set","w",3],["set","r",1]]',
  ]);
  assert.deepEqual(playsOf('leader-election', '', '[["set","link",3],["set","cut-link",true]]'), [
    '[["set","cut-2-3",true]]',
  ]);
  assert.deepEqual(playsOf('clocks-and-order', '', '[["set","to","2"],["press","send"]]'), ['[["press","send-1-2"]]']);
});

test('a guide for today stays as it is', () => {
  const play = '[["press","remove-node"],["advance",5],["press","add-node"]]';
  assert.deepEqual(playsOf('consistent-hash-ring', '', play), [play]);
});

test('a command whose control is gone is left out, with a warning', () => {
  const { steps, warnings } = open(
    'sharding-strategies',
    '',
    {
      play: [
        ['press', 'remove-shard'],
        ['advance', 2],
      ],
    },
    {},
  );
  assert.deepEqual(steps[0].play, [['advance', 2]]);
  assert.deepEqual(
    steps.map(({ isOutdated }) => isOutdated),
    [true, undefined],
  );
  assert.match(warnings, /step 1, play 1: this release no longer has the command \["press","remove-shard"\]/);
});

test('each command that only 0.11.0 took becomes valid ones, or gets a warning', () => {
  for (const [id, commands] of Object.entries(JSON.parse(text('tests/site/guide-commands-0.11.0.json')))) {
    for (const command of commands) {
      const {
        steps: [{ play, isOutdated }],
        warnings,
      } = open(id, '', { play: [command] });
      const name = `${id}: ${command}`;
      assert.equal(!!isOutdated, !play.length, name);
      assert.equal(/no longer has/.test(warnings), !play.length, name);
      for (const [, controlId, value] of play) {
        const control = sim.controls().find((each) => each.id === controlId);
        assert.ok(control, name);
        assert.equal(typeof value, typeof control.value, name);
        if (control.options) assert.ok(control.options.includes(value), name);
      }
    }
  }
});

test('a typo is still an error', () => {
  assert.throws(() => playsOf('sharding-strategies', '', '[["press","add-shrad"]]'), /step 1, play 1, the control/);
  assert.throws(
    () => playsOf('quorum-calculator', '', '[["press","preset-all"],["press","writ"]]'),
    /play 2, the control/,
  );
});

test('a step that waits for a renamed value ends, and its prediction can be right', () => {
  const answers = [
    { label: 'Yes', is: 'done' },
    { label: 'No', is: 'write-refused' },
  ];
  const {
    steps: [{ play, until, predict }],
    warnings,
  } = open('quorum-calculator', 'n=3&w=3', {
    play: [
      ['set', 'write-anyway', false],
      ['set', 'node-1-down', true],
      ['press', 'simulate-write'],
      ['advance', 60],
    ],
    until: [{ path: 'outcome', is: 'write-refused' }],
    predict: { question: '?', outcome: { path: 'outcome' }, answers },
  });
  assert.match(
    warnings,
    /^[^\n]*step 1, play 1: this release no longer has the command \["set","write-anyway",false\][^\n]*$/,
  );
  assert.equal(isSatisfied(sim.state(), until[0]), false);
  for (const [verb, ...parts] of play) engine[verb](...parts);
  assert.equal(isSatisfied(sim.state(), until[0]), true);
  assert.equal(predict.answers[1].is, sim.state().outcome);
});

test('a step that waits for something that is gone can be skipped, with a warning', () => {
  for (const [id, condition, missing] of [
    ['leader-election', { path: 'meanMsOfExperiment', isNot: null }, '"meanMsOfExperiment"'],
    ['read-replica-load', { path: 'guess.measured', atLeast: 0 }, '"guess.measured"'],
    [
      'replication-topology-comparison',
      { path: 'panels[multi-leader].note', isNot: '' },
      '"panels[multi-leader].note"',
    ],
    [
      'write-a-node',
      { path: 'solved.warnings', where: { path: 'kind', is: 'relies-on-service' }, is: 1 },
      'the value "relies-on-service"',
    ],
  ]) {
    const { steps, warnings } = open(id, '', { until: [condition] });
    assert.equal(steps[0].isOutdated, true, id);
    assert.ok(warnings.includes(`step 1, until 1: this release no longer has ${missing}`), warnings);
  }
});

test('a prediction about something that is gone is left out, with a warning', () => {
  const { steps, warnings } = open('read-replica-load', '', {
    predict: { question: '?', outcome: { path: 'guess.law' } },
  });
  assert.equal(steps[0].predict, undefined);
  assert.match(warnings, /step 1, predict, outcome: this release no longer has "guess.law"/);
});

// A guide that was written for an earlier release still opens.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bundle } from '../../web/generator/common/bundle.mjs';
import { loadBuiltEngine, openLink } from '../../web/generator/engine/engine.mjs';

const load = async (name) =>
  import(
    `data:text/javascript,${encodeURIComponent(await bundle(`web/page/guide/${name}.ts`, { minify: false, format: 'esm' }))}`
  );
const [engine, { readGuide }, { playMigrator }] = await Promise.all([
  loadBuiltEngine('build/web'),
  load('guide-file'),
  load('migrate'),
]);

/** Opens a guide with one step, whose commands are given as JSON. */
function open(id, settings, play) {
  openLink(engine, id, settings);
  const sim = { controls: () => JSON.parse(engine.controls()), state: () => ({ isDone: false }) };
  const text = `[{"text": "a", "do": "b", "then": "c", "until": [{"path": "isDone", "is": true}], "play": ${play}}]`;
  const warnings = [];
  const { steps } = readGuide({ file: 'a.json', text }, sim, (each) => warnings.push(each), playMigrator(engine));
  return { play: JSON.stringify(steps[0].play), warnings };
}

test('a command becomes those that mean the same today', () => {
  assert.deepEqual(open('quorum-calculator', 'n=3', '[["press","preset-all"],["advance",1],["set","n",4]]'), {
    play: '[["set","w",3],["set","r",1],["advance",1],["set","n",4]]',
    warnings: [],
  });
});

test('a command whose control is gone stays, with a warning', () => {
  const { play, warnings } = open('sharding-strategies', '', '[["press","remove-shard"]]');
  assert.equal(play, '[["press","remove-shard"]]');
  assert.match(warnings.join(), /step 1, play: this release no longer has the control "remove-shard"/);
});

test('a typo is still an error', () => {
  assert.throws(() => open('sharding-strategies', '', '[["press","add-shrad"]]'), /step 1, play 1, the control/);
});

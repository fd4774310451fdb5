// Links with programs that earlier releases handed out still open with all of their inputs, and run.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadEngine } from '../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';

const [engine, { unpack }] = await Promise.all([loadEngine('build/web', 'write-a-node'), importEditorModule('link')]);

const files = readdirSync('tests/golden/links')
  .map((release) => `tests/golden/links/${release}/programs/write-a-node.txt`)
  .filter(existsSync);

const INPUTS = ['challenge', 'nodes', 'operations', 'lose', 'cut', 'restart', 'schedule', 'seed', 'program'];

/** @param {URLSearchParams} query */
const usedRetiredRules = (query) => query.get('link-version') === '2' && query.get('rules') !== '3';

test('some release has recorded links with programs', () => assert.ok(files.length));

for (const file of files) {
  test(`the links in ${file} keep their inputs, and warn if their rules are gone`, () => {
    for (const link of readFileSync(file, 'utf8').trim().split('\n')) {
      const stored = new URLSearchParams(link);
      stored.set('program', unpack(stored.get('program')));
      const warnings = engine.openLink(stored.toString().replaceAll('+', '%20'));
      assert.equal(warnings.length, usedRetiredRules(stored) ? 1 : 0, `${link}: ${warnings}`);
      engine.press('run');
      while (engine.continueWork()); // the page computes a long run in slices
      assert.notEqual(engine.state().verdict.kind, 'internal-error', link);
      const shared = new URLSearchParams(engine.linkQuery('moment'));
      for (const name of INPUTS.filter((each) => stored.has(each))) assert.equal(shared.get(name), stored.get(name), `${name} in ${link}`);
    }
  });
}

// Links with programs that earlier releases handed out still open with their program and settings, and run.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { loadBuiltEngine } from '../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';

const [engine, { unpack }] = await Promise.all([loadBuiltEngine('build/web'), importEditorModule('link')]);

const files = readdirSync('tests/golden/links')
  .map((release) => `tests/golden/links/${release}/programs/write-a-node.txt`)
  .filter(existsSync);

test('some release has recorded links with programs', () => assert.ok(files.length));

for (const file of files) {
  test(`the links in ${file} open with all their inputs`, () => {
    for (const link of readFileSync(file, 'utf8').trim().split('\n')) {
      const stored = new URLSearchParams(link);
      const program = unpack(stored.get('program'));
      stored.set('program', program);
      const warnings = JSON.parse(engine.openLink('write-a-node', `${stored}`.replaceAll('+', '%20')));
      const hadOtherRules = stored.get('link-version') === '2' && stored.get('rules') !== '3';
      assert.equal(warnings.length, hadOtherRules ? 1 : 0, `${link}: ${warnings}`);
      for (const warning of warnings) assert.match(warning, /may differ/);
      assert.equal(engine.program(), program, link);
      for (const { id, value } of JSON.parse(engine.controls()))
        if (stored.has(id)) assert.equal(`${value}`, stored.get(id), link);
      assert.equal(engine.press('run'), '', link);
    }
  });
}

// Each sim's module. sizes.test.mjs limits its size.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readModule } from '../../web/generator/engine/engine.mjs';
import { englishTable, SIM_IDS } from '../../web/generator/i18n/tables.mjs';

test("a sim's folder has one module, as Emscripten linked it", () => {
  for (const id of SIM_IDS) {
    const page = readFileSync(`dist/sims/${id}/main.html`, 'utf8');
    const named = [...page.matchAll(/(?:src|href|content)="([^"]+\.wasm)"/g)].map(([, file]) => file);
    const present = readdirSync(`dist/sims/${id}`).filter((name) => name.endsWith('.wasm'));
    assert.equal(present.length, 1, id);
    assert.deepEqual(named, present);
    assert.ok(readFileSync(`dist/sims/${id}/${present[0]}`).equals(readModule('build/web', id).wasm), id);
  }
});

test('a module has neither the id nor the story of another sim', () => {
  // A longer id can't be mistaken for a word in a sentence.
  const marksOf = (id) => [
    ...(id.includes('-') ? [`${id}\0`] : []),
    ...Object.entries(englishTable(id)).flatMap(([key, sentence]) => (key.endsWith('_setup') ? [sentence] : [])),
  ];
  for (const id of SIM_IDS) {
    const { wasm } = readModule('build/web', id);
    const owners = SIM_IDS.filter((other) => marksOf(other).some((mark) => wasm.includes(mark)));
    assert.deepEqual(owners, [id]);
  }
});

test("all sims share Emscripten's script", () => {
  assert.equal(readdirSync('dist/sims/shared').filter((name) => name.startsWith('microsims.')).length, 1);
});

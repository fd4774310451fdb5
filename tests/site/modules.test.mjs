// Each sim's module, and the size of the page that loads it.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';
import { readModule } from '../../web/generator/engine/engine.mjs';
import { englishTable, SIM_IDS } from '../../web/generator/i18n/tables.mjs';

const BUDGET_KB = 385;

/** The page, the files that it names and its fonts. Write a Node's editor and interpreter come on top. */
function filesOf(id) {
  const page = join('dist/sims', id, 'main.html');
  const named = readFileSync(page, 'utf8').matchAll(/(?:src|href|content)="([^"]+\.(?:js|css|wasm))"/g);
  const fonts = readdirSync('dist/sims/shared').filter((name) => /^(inter-english-|scene-font)/.test(name));
  return [
    page,
    ...[...named].map(([, file]) => join(page, '..', file)),
    ...fonts.map((name) => join('dist/sims/shared', name)),
  ];
}

test(`a whole page has at most ${BUDGET_KB} KB after Brotli compression`, async (t) => {
  const bytes = new Map();
  for (const file of new Set(SIM_IDS.flatMap(filesOf)))
    bytes.set(file, (await promisify(brotliCompress)(readFileSync(file))).length);
  const sizes = SIM_IDS.map((id) => ({ id, kb: filesOf(id).reduce((sum, file) => sum + bytes.get(file), 0) / 1000 }));
  sizes.sort((a, b) => b.kb - a.kb);
  t.diagnostic(sizes.map(({ id, kb }) => `${id} ${kb.toFixed(1)}`).join(', '));
  assert.deepEqual(
    sizes.filter(({ kb }) => kb > BUDGET_KB),
    [],
  );
});

test("a sim's folder has one module, as Emscripten linked it", () => {
  for (const id of SIM_IDS) {
    const [module, ...others] = filesOf(id).filter((file) => file.endsWith('.wasm'));
    assert.deepEqual(others, []);
    const present = readdirSync(`dist/sims/${id}`).filter((name) => name.endsWith('.wasm'));
    assert.deepEqual(present, [basename(module)]);
    assert.ok(readFileSync(module).equals(readModule('build/web', id).wasm), id);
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

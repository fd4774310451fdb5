// A module whose parts are loaded one after another does the same as the whole module.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { linkedChunks } from '../../../web/generator/splitter/pointers.mjs';
import { splitModule, assignParts, unshareGuesses } from '../../../web/generator/splitter/split.mjs';
import { assemble, disassemble } from '../../../web/generator/splitter/wat.mjs';

// In the form of wasm-dis. The table has $double and $word.
const WAT = `(module
 (type $0 (func (param i32) (result i32)))
 (type $1 (func (result i32)))
 (import "a" "log" (func $log (param i32)))
 (global $global$0 (mut i32) (i32.const 7))
 (memory $0 2 2)
 (data (i32.const 1024) "one\\00two\\00three\\00\\00\\00\\00")
 (data (i32.const 70000) "\\00\\04\\00\\00")
 (table $0 3 3 funcref)
 (elem (i32.const 1) $double $word)
 (export "G" (func $ask))
 (export "H" (func $through))
 (func $ask (param $0 i32) (result i32)
  (call $add
   (call $double
    (local.get $0)
   )
   (i32.const 1)
  )
 )
 (func $through (param $0 i32) (result i32)
  (call_indirect (result i32)
   (local.get $0)
  )
 )
 (func $add (param $0 i32) (param $1 i32) (result i32)
  (i32.add
   (local.get $0)
   (local.get $1)
  )
 )
 (func $double (param $0 i32) (result i32)
  (call $log
   (local.get $0)
  )
  (call $add
   (local.get $0)
   (local.get $0)
  )
 )
 (func $word (result i32)
  (i32.load8_u offset=1
   (i32.const 1028)
  )
 )
)
`;

// "one" for a table that the module writes to, "two" and "three" for others.
const DATA = [
  [1024, 1028, true],
  [1028, 1032, true],
  [1032, 1038, true],
  [70000, 70004, false],
].map(([begin, end, isConstant]) => ({ begin, end, from: begin, to: end, isConstant }));

const folder = mkdtempSync(join(tmpdir(), 'parts-'));
after(() => rmSync(folder, { recursive: true }));

/** The parts, each with the places of its functions, and a module that has them and fetches missing ones. */
function begun(places, wat = WAT) {
  const texts = splitModule(wat, DATA, new Map(Object.entries(places).map(([part, own]) => [part, new Set(own)])));
  const asked = [];
  const given = {
    a: { log: () => {} },
    parts: {
      need(place) {
        for (const part of Object.keys(places)) {
          if (given.first.table.get(place)) return;
          if (part === 'first' || asked.includes(part)) continue;
          asked.push(part);
          start(part);
        }
      },
    },
  };
  const start = (part) => {
    const file = join(folder, `${part}.wasm`);
    assemble(file, texts.get(part));
    return new WebAssembly.Instance(new WebAssembly.Module(readFileSync(file)), given).exports;
  };
  const first = start('first');
  given.first = new Proxy(first, { get: (_, name) => first[name] ?? first.table.get(Number(name)) });
  return { ...first, asked, start };
}

test('a call of a function in another part fetches that part, once', () => {
  const { G: ask, asked } = begun({ first: [0, 1, 2], later: [3, 4] });
  assert.equal(ask(20), 41);
  assert.equal(ask(21), 43);
  assert.deepEqual(asked, ['later']);
});

test('so does a call through the table, and a text comes with the functions that refer to it', () => {
  const { H: through, asked, memory } = begun({ first: [0, 1, 2], later: [3], words: [4] });
  const word = () => Buffer.from(memory.buffer, 1024, 13).toString('latin1');
  assert.equal(word(), 'one\0\0\0\0\0\0\0\0\0\0', 'texts that a variable refers to come first');
  assert.equal(through(2), 'w'.charCodeAt(0));
  assert.deepEqual(asked, ['later', 'words']);
  assert.equal(word(), 'one\0two\0\0\0\0\0\0', 'texts without a reference do not come');
});

test('a part that was added is not fetched', () => {
  const { G: ask, asked, start } = begun({ first: [0, 1], later: [2, 3, 4] });
  start('later');
  assert.equal(ask(20), 41);
  assert.deepEqual(asked, []);
});

test("npm's current Binaryen prints a module that the splitter can read, and writes parts that Node.js can load", (t) => {
  const file = join(folder, 'whole.wasm');
  assemble(file, WAT);
  const { env } = process;
  process.env = { ...env, EM_BINARYEN_ROOT: resolve('node_modules/binaryen') };
  t.after(() => (process.env = env));
  const { G: ask, H: through, asked } = begun({ first: [0, 1, 2], later: [3, 4] }, disassemble(file));
  assert.deepEqual([ask(20), through(2), asked], [41, 'w'.charCodeAt(0), ['later']]);
});

test("a module that can't be split is shipped whole, with a warning, also under a symbolic link and after an interrupted run", () => {
  const build = join(folder, 'my build');
  for (const leftover of ['parts', 'parts-unfinished']) {
    mkdirSync(join(build, leftover), { recursive: true });
    writeFileSync(join(build, leftover, 'moves.wasm'), '');
  }
  assemble(join(build, 'microsims.wasm'), WAT);
  writeFileSync(join(build, 'microsims.js'), '');
  symlinkSync(resolve('web'), join(folder, 'a link'));
  const { status, stderr } = spawnSync('node', [join(folder, 'a link/generator/splitter/main.mjs'), build], { encoding: 'utf8' });
  assert.equal(status, 0, stderr);
  assert.match(stderr, /couldn't split the module: .*microsims\.map.*\n.*one whole module/);
  assert.deepEqual(readdirSync(join(build, 'parts')), ['microsims.wasm']);
  assert.deepEqual(readFileSync(join(build, 'parts/microsims.wasm')), readFileSync(join(build, 'microsims.wasm')));
});

test("code and data that the linker dropped don't count, even if its map demangles names", () => {
  const chunk = (name, ...uses) => ({ names: [name], uses, pointers: [] });
  const [draw, write] = [chunk('_Z4drawv'), chunk('__stdio_write')];
  const [start, table] = [chunk('start', draw), chunk('_ZL5table')];
  const map = ['start', 'draw()', '.rodata._ZL5table'].map((name) => `       -    73eaf      199         lto.tmp:(${name})`).join('\n');
  assert.deepEqual(linkedChunks([draw, write, start, chunk('__stdout_FILE', write), table], map), [draw, start, table]);
});

/** Functions that call others, by their indices. */
const calling = (calls, count) =>
  Array.from({ length: count }, (_, i) => ({
    name: `$${i}`,
    type: '',
    text: [` (func $${i}`, ...(calls[i] ?? []).map((to) => `  (call $${to})`), ' )'].join('\n'),
  }));

/** The parts that aren't empty, for two sims that have function 5 in common, and `others` that need only 0 and 7. */
function partsWith(others) {
  const uses = new Map(
    [
      ['ring', { first: [0, 1], moves: [0, 1, 5, 7], all: [0, 1, 4, 5, 7] }],
      ['lag', { first: [0], moves: [0, 7], all: [0, 5, 7] }],
      ...Array.from({ length: others }, (_, i) => [`vote-${i}`, { first: [0], moves: [0, 7], all: [0, 7] }]),
    ].map(([id, { first, moves, all }]) => [id, { first: new Set(first), moves: new Set(moves), all: new Set(all) }]),
  );
  const parts = [...assignParts(uses, calling({}, 8), new Set([2]))];
  return Object.fromEntries(parts.filter(([, places]) => places.size).map(([part, places]) => [part, [...places]]));
}

test('functions that many sims need first are shared, those that few need are in their own parts, and unused ones come later', () => {
  assert.deepEqual(partsWith(18), { microsims: [0, 2], moves: [7], more: [3, 6], ring: [1], 'ring-moves': [5], 'ring-more': [4], 'lag-more': [5] });
});

test("a chapter's sims download a common function once, as early as any of them needs it", () => {
  assert.deepEqual(partsWith(3), { microsims: [0, 2], moves: [5, 7], more: [3, 6], ring: [1], 'ring-more': [4] });
});

test('a function comes with the functions that it calls, even if no sim was seen to use them', () => {
  const uses = new Map([
    ['ring', { first: new Set([0]), moves: new Set([0]), all: new Set([0, 1]) }],
    ['lag', { first: new Set(), moves: new Set(), all: new Set([4]) }],
  ]);
  // Function 2 was never used, and calls a function that only the ring uses; both sims call function 3.
  // Functions 4 and 5 are virtual functions of one class.
  const parts = assignParts(uses, calling({ 0: [3], 2: [1], 4: [3] }, 6), new Set(), { classes: [[4, 5]], mentions: new Map() });
  assert.deepEqual(Object.fromEntries([...parts].map(([part, places]) => [part, [...places].sort()])), {
    microsims: [],
    moves: [],
    more: [3],
    ring: [0],
    lag: [],
    'ring-moves': [],
    'lag-moves': [],
    'ring-more': [1, 2],
    'lag-more': [4, 5],
  });
});

test('a new sim adds no function to the part that all pages load first', () => {
  const COUNT = 500;
  const some = (sim) => new Set(Array.from({ length: COUNT }, (_, i) => i).filter((i) => (i * 31 + sim * 17 + i * i * sim) % 97 < i / 5));
  const firstOf = (sims) => {
    const uses = new Map(Array.from({ length: sims }, (_, sim) => [`sim-${sim}`, { first: some(sim), moves: some(sim), all: some(sim) }]));
    return [...assignParts(uses, calling({}, COUNT), new Set()).get('microsims')];
  };
  for (let sims = 9; sims < 20; ++sims) {
    const before = firstOf(sims);
    assert.ok(before.length > 0);
    assert.deepEqual(firstOf(sims + 1).filter((index) => !before.includes(index)), [], `${sims} sims and one more`);
  }
});

test('the last shared part keeps only what most sims can reach', () => {
  const ids = [...'abcdefghij'];
  const names = ids.flatMap((id) => [id, `${id}-moves`, `${id}-more`]);
  const parts = new Map(names.map((name) => [name, new Set()]));
  const [common, rare] = [1, 2];
  parts.set('more', new Set([common, rare]));
  parts.get('b-moves').add(rare);
  const reachable = ids.map((id) => new Set('ab'.includes(id) ? [common, rare] : [common]));
  unshareGuesses(parts, ids, reachable);
  assert.deepEqual([...parts.get('more')], [common]);
  assert.deepEqual(names.filter((name) => parts.get(name).has(rare)), ['a-more', 'b-moves']);
});

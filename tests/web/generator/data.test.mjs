// A part of the module has the texts and tables that its functions need, and everything that these refer to.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Data, parseDataObjects } from '../../../web/generator/splitter/data.mjs';

// In the form of wasm-ld and llvm-objdump.
const MAP = `    Addr      Off     Size Out     In      Symbol
       -       10       20 CODE
       -       11       1a         lto.tmp:(__wasm_call_ctors)
       -       40       30 DATA
     400       41       24 .rodata
     400       42        4         lto.tmp:(.rodata..L.str)
     400       42        4                 .L.str
     404       46        4         lto.tmp:(.rodata..L.str.1)
     408       4a        8         lto.tmp:(.rodata._ZN5nodes6numberE)
     408       4a        8                 nodes::number
     410       52        8         lto.tmp:(.rodata._ZN5namesE)
     424       66        8 .data
     424       66        8         lto.tmp:(.data.counter)
     430       72      100 .bss
     430       72      100         lto.tmp:(.bss.room)
`;
const RELOCATIONS = `RELOCATION RECORDS FOR [CODE]:
OFFSET   TYPE                     VALUE
00000007 R_WASM_MEMORY_ADDR_SLEB  .L.str+0
00000009 R_WASM_FUNCTION_INDEX_LEB  add
0000000c R_WASM_MEMORY_ADDR_LEB  _ZN5nodes6numberE-2

RELOCATION RECORDS FOR [DATA]:
OFFSET   TYPE                     VALUE
00000020 R_WASM_MEMORY_ADDR_I32   .L.str.1+0
`;
const LINES = [
  ' (data (i32.const 1024) "one\\00two\\00\\01\\00\\00\\00\\02\\00\\00\\00\\00\\04\\00\\00\\04\\04")',
  ' (data (i32.const 1060) "\\08\\04")',
];
const ONE = 0;
const TWO = 1;
const NUMBERS = 2;
const NAMES = 3;
const COUNTER = 4;

const data = new Data(LINES, parseDataObjects(MAP, RELOCATIONS));
const needed = (address, known) => [...data.neededBy([` (func $0 (i32.load8_u offset=${address}))`], known)].sort();

test('the map says where each object is, and which can change', () => {
  assert.deepEqual(
    data.objects.map(({ begin, end, isConstant }) => [begin, end, isConstant]),
    [[1024, 1028, true], [1028, 1032, true], [1032, 1040, true], [1040, 1048, true], [1060, 1068, false]],
  );
});

test('a table brings the texts that it refers to, except those that are already there', () => {
  assert.deepEqual(needed(1024), [ONE]);
  assert.deepEqual(needed(1044), [ONE, TWO, NAMES]);
  assert.deepEqual(needed(1044, new Set([TWO])), [ONE, NAMES]);
  assert.deepEqual(needed(1070), []);
});

test('an address before a table means the table if the compiler derived it from the table', () => {
  assert.deepEqual(needed(1028), [TWO]);
  assert.deepEqual(needed(1030), [NUMBERS]);
});

test('a number that would be an address in the middle of a text is not an address', () => {
  assert.deepEqual(needed(1025), []);
  assert.deepEqual(needed(1036), [NUMBERS]);
});

test('variable data come first, with the data that they refer to', () => {
  assert.deepEqual([...data.neededFirst([])].sort(), [NUMBERS, COUNTER]);
});

test('objects side by side are one segment, without the zeros around them', () => {
  const text = (objects) => data.segmentsOf(objects).map(({ at, bytes }) => [at, String.fromCharCode(...bytes)]);
  assert.deepEqual(text([TWO, ONE]), [[1024, 'one\0two']]);
  assert.deepEqual(text([COUNTER, ONE]), [[1024, 'one'], [1060, '\b\x04']]);
});

test('either half of a 64-bit constant can be a pointer', () => {
  const neededByPair = (low, high) => [...data.neededBy([`(i64.const ${(high << 32n) + low})`])];
  assert.deepEqual(neededByPair(1024n, 3n), [ONE]);
  assert.deepEqual(neededByPair(3n, 1028n), [TWO]);
  assert.deepEqual(neededByPair(1024n, -1n), [ONE]);
});

test('a number that happens to fall inside the glossary, or inside a font, brings nothing', () => {
  const map = `     400       41       54 .rodata
     400       42        4         lto.tmp:(.rodata..L.str)
     404       46       40         lto.tmp:(.rodata._ZN9microsimsL9spellingsE)
     450       92        4         lto.tmp:(.rodata._ZN9microsims5interE)
`;
  const relocations = `00000007 R_WASM_MEMORY_ADDR_SLEB  .L.str+0
0000000c R_WASM_MEMORY_ADDR_SLEB  _ZN9microsimsL9spellingsE+64
`;
  const fontWithAddressOfText = ' (data (i32.const 1104) "\\00\\04")';
  const sample = new Data([fontWithAddressOfText], parseDataObjects(map, relocations));
  const found = [1028, 1060, 1092, 1104].map((address) => [...sample.neededBy([`(i32.const ${address})`])]);
  assert.deepEqual(found, [[1], [], [1], [2]]);
});

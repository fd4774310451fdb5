// What a program prints in Write a Node, compared with what Node prints, and proof that printing has no side effects.

import assert from 'node:assert/strict';
import { Console } from 'node:console';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { json } from '../../../web/generator/common/files.mjs';
import { displayedLines, installInterpreter } from '../../../web/generator/engine/interpreter.mjs';

const texts = json('web/node/runtime/texts.json');
const engine = {};
await installInterpreter(engine);

/** Runs the top level of a program. Returns what it printed, and all of its other effects. */
function run(program) {
  engine.interpreter('begin\tn1\tobserve', program);
  const effects = engine.interpreter('start\tn1\t0\t1').split('\n').filter((effect) => effect && !effect.startsWith('state\t'));
  const isLog = (effect) => effect.startsWith('log\t');
  return { lines: effects.filter(isLog).map((line) => line.slice(4)), others: effects.filter((effect) => !isLog(effect)) };
}

/** The lines that the same program prints under Node, with line wrapping turned off. */
function underNode(program) {
  let text = '';
  const stdout = { write: (chunk) => (text += chunk) };
  const defaults = { ...inspect.defaultOptions };
  inspect.defaultOptions = { breakLength: Infinity, compact: true };
  try {
    new Function('console', program)(new Console({ stdout, ignoreErrors: false, colorMode: false }));
  } finally {
    inspect.defaultOptions = defaults;
  }
  return text.split('\n').slice(0, -1);
}

const VALUES = [
  '{ total: NaN, last: undefined, id: 1n, none: null, ok: true }',
  '-0, 1.5, -7, 1e21, -Infinity, 2 ** 31, 2n ** 70n, -(2n ** 70n), -5n, Symbol("s"), Symbol(), Symbol.for("g")',
  `['a', "it's", 'say "it\\'s"', 'a\\nb\\\\', 'größer €😀', '\\x01']`,
  '["x".repeat(9000).slice(8990), ("ab".repeat(4000) + "c").slice(3, 6000).length]',
  '{ b: 1, 2: 2, "a-b": 3, 1: 4, $: 5 }',
  '{ a: { b: { c: { d: 1 }, e: [1], f: {}, g: new Map([[1, 2]]) } } }',
  '(() => { const a = { list: [] }; a.list.push(a); return a; })()',
  '(() => { const entry = {}; return { log: [entry], last: entry }; })()',
  '(() => { const a = { x: 1, y: 2 }; delete a.x; return a; })()',
  '[], {}, [[]], [1, , , 4], new Array(3), Object.assign([1], { extra: true }), Object.freeze([1, 2])',
  'Array(101).fill(0), new Uint8Array(2), new Float64Array([0.5]), new BigInt64Array([-1n])',
  'new Map([["a", { b: 1 }], [2, new Set([1, "x"])]]), new Set(), new WeakMap()',
  '[].keys(), (function* () {})()',
  'new Date(5), new Date(NaN), /a[/]b/giu, Object(1), Object("s")',
  'function named() {}, () => {}, async function load() {}, function* walk() {}, Math.max, class A {}, class B extends Map {}',
  'new (class Entry { #secret = 1; term = 2; })(), Object.create(null), new (class Log extends Array {})(1).fill(0)',
  '{ get a() { throw 1; }, set b(_) {}, get c() { return 1; }, set c(_) {}, toJSON() { throw 1; } }',
  '(function () { return arguments; })(1, "a"), (function () { "use strict"; return arguments; })(2)',
  '"%s has %d of %i, %f%% %j %O %c!", "n1", "3", 4.5, "1.5", { a: [1, "x"] }, { b: 1 }, "color: red", "extra"',
  '"100%", "%s"',
  '',
];

for (const program of [
  ...VALUES.map((values) => `console.log(${values});`),
  'console.log({ a: 1 }); console.log(JSON.stringify({ a: 1 })); console.log("two\\nlines");',
  'console.assert(true, "no"); console.assert(0, "%d left", 3); console.assert(false);',
  'console.count(); console.count("a"); console.count(); console.countReset(); console.count();',
  'console.group("a"); console.info(1); console.group(); console.warn(2); console.groupEnd(); console.groupEnd(); console.debug(3);',
  'console.dir({ a: { b: { c: { d: 1 } } } }, { depth: null }); console.dir("text"); console.clear();',
]) {
  test(`as in Node: ${program}`, async () => {
    const { lines, others } = run(program);
    assert.deepEqual([(await displayedLines(lines)).join('\n').split('\n'), others], [underNode(program), []]);
  });
}

// Recorded from Node.js 20, because Node.js 18 centers the cells.
const TABLES = `\
┌─────────┬────┬─────┬────────┐
│ (index) │ a  │ b   │ Values │
├─────────┼────┼─────┼────────┤
│ 0       │ 1  │ 'x' │        │
│ 1       │ 2n │     │        │
│ 2       │    │     │ 7      │
└─────────┴────┴─────┴────────┘
┌─────────┬──────┐
│ (index) │ up   │
├─────────┼──────┤
│ n1      │ true │
└─────────┴──────┘
1
┌───────────────────┬─────┬────────┐
│ (iteration index) │ Key │ Values │
├───────────────────┼─────┼────────┤
│ 0                 │ 'k' │ 1      │
└───────────────────┴─────┴────────┘
┌───────────────────┬────────┐
│ (iteration index) │ Values │
├───────────────────┼────────┤
│ 0                 │ 'v'    │
└───────────────────┴────────┘`;

test('tables print as in Node.js 20', async () => {
  const program = `console.table([{ a: 1, b: "x" }, { a: 2n }, 7]); console.table({ n1: { up: true, term: 1 } }, ["up"]);
    console.table(1); console.table(new Map([["k", 1]])); console.table(new Set(["v"]));`;
  const { lines, others } = run(program);
  assert.deepEqual([(await displayedLines(lines)).join('\n'), others], [TABLES, []]);
});

test('printing an iterator does not advance it', () => {
  const program = `const keys = new Map([[1, 2], [3, 4]]).keys(); keys.next();
    console.log(keys, new Set([1]).values()); console.log(keys.next().value);`;
  assert.deepEqual(run(program).lines, ['[Map Iterator] { <items unknown> } [Set Iterator] { <items unknown> }', '3']);
});

test('state().log has plain data as JSON, and anything that JSON would distort as in Node', () => {
  const { lines } = run(`console.log('a\\nb', { list: [1, 'x', null], deep: { a: { b: { c: true } } } });
    console.log({ total: NaN, last: undefined }, [1, , 3], [new Set()], { get a() { return 1; } });`);
  assert.deepEqual(lines, [
    'a b {"list":[1,"x",null],"deep":{"a":{"b":{"c":true}}}}',
    '{ total: NaN, last: undefined } [ 1, <1 empty item>, 3 ] [ Set(0) {} ] { a: [Getter] }',
  ]);
});

// Not compared with Node, whose test runner adds properties to every promise.
test('a promise prints its state', () => {
  assert.deepEqual(run('console.log(Promise.resolve({ a: 1 }), new Promise(() => {}));').lines, ['Promise { { a: 1 } } Promise { <pending> }']);
});

test('errors print with their properties and causes, but without a stack', () => {
  const { lines, others } = run(`console.log(new TypeError('a'), { error: new RangeError('b') });
    console.log(Object.assign(new Error('c', { cause: 1 }), { code: 11 }), new (class Timeout extends Error {})());
    const rejected = Promise.reject(new Error('d'));
    rejected.catch(() => {});
    console.log(rejected);`);
  assert.deepEqual(others, []);
  assert.deepEqual(lines, ['TypeError: a { error: [RangeError: b] }', 'Error: c { code: 11, [cause]: 1 } Timeout', 'Promise { <rejected> [Error: d] }']);
});

test('every method of Node’s console exists and accepts anything', () => {
  const methods = Object.keys(console).filter((name) => !/^(_|Console|context|createTask)/.test(name));
  for (const values of VALUES) {
    assert.deepEqual(run(`for (const name of ${JSON.stringify(methods)}) console[name](${values});`).others, [], values);
  }
});

test('printing runs none of the program’s code', () => {
  const { lines, others } = run(`let calls = 0;
    const spy = () => (calls++, Math.random(), null.x);
    const traps = { get: spy, ownKeys: spy, getPrototypeOf: spy, getOwnPropertyDescriptor: spy };
    const revoked = Proxy.revocable({}, {});
    revoked.revoke();
    const values = [new Proxy({ a: 1 }, traps), revoked.proxy, { toJSON: spy, toString: spy, valueOf: spy },
      Object.defineProperty(new Error(), 'message', { get: spy }), Object.defineProperty({}, Symbol.toStringTag, { get: spy })];
    Array.prototype.map = Array.prototype.join = JSON.stringify = spy;
    for (const value of values) console.log('%s %d %j', value, value, value, value), console.table([value]), console.count(value);
    console.log(calls);`);
  assert.deepEqual([lines.at(-1), others], ['0', []]);
});

test('printing a large value takes no steps, memory or stack from the program', () => {
  for (const program of [
    'const big = Array.from({ length: 2e4 }, (_, i) => ({ i })); for (let i = 0; i < 1e4; i++) console.log(big);',
    'const text = "x".repeat(15e6); console.log(text, [text], text);',
    'let list = null; for (let i = 0; i < 5e4; i++) list = { list }; console.dir(list, { depth: null }); console.log("%j", list);',
    'let wide = [0]; for (let i = 0; i < 40; i++) wide = Array(100).fill(wide); console.dir(wide, { depth: null }); console.table(wide);',
    '(function down(n) { n ? down(n - 1) : console.log({ a: [{ b: 1 }] }); })(600);',
  ]) {
    const { lines, others } = run(program);
    assert.deepEqual([lines.length > 0, others], [true, []], program);
  }
});

test('a line that is too long says so, and still fits the core’s limit', async () => {
  assert.deepEqual(run('console.log("x".repeat(500));').lines, ['x'.repeat(500)]);
  for (const value of ['"x".repeat(501)', '"€".repeat(200)', '"😀".repeat(200)', '"a".repeat(9000) + "b".repeat(9000)', '"ä€".repeat(9000).slice(1)', 'Array(99).fill("word")']) {
    const { lines } = run(`console.log(${value});`);
    const [line] = await displayedLines(lines);
    for (const text of [lines[0], line]) assert.ok(text.endsWith(texts.lineTruncated) && Buffer.byteLength(text) <= 500, text);
    assert.ok(underNode(`console.log(${value});`)[0].startsWith(line.slice(0, line.lastIndexOf('…'))), line);
  }
  assert.ok(run('throw new Error("x".repeat(600));').others[0].endsWith(texts.lineTruncated));
});

for (const [code, kind] of [
  ['for (;;);', 'steps'],
  ['for (;;) console.log("again");', 'steps'],
  ['/(a+)+b/.test("a".repeat(60));', 'steps'],
  ['for (const all = []; ; ) all.push({});', 'memory'],
  ['eval("(".repeat(1e5));', 'error'],
]) {
  test(`what was printed before ${code} is kept`, () => {
    const { lines, others } = run(`console.log('before');\n${code}`);
    assert.equal(lines[0], 'before');
    assert.match(others.join(), new RegExp(`^fail\t${kind}\t`));
  });
}

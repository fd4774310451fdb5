// An author's guide is read as it was meant, or gets a warning.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { splitAtBold } from '../../../web/common/emphasis.mjs';
import { bundle } from '../../../web/generator/common/bundle.mjs';

const load = async (path) => import(`data:text/javascript,${encodeURIComponent(await bundle(path, { minify: false, format: 'esm' }))}`);
const [{ isSatisfied }, { readGuide }] = await Promise.all(['conditions', 'guide-file'].map((name) => load(`web/page/guide/${name}.ts`)));

const STATE = { r: 4, loss: 0.5, consistent: false, balance: '200', mode: 'async', lastRead: null, nodes: [{ wrote: true }] };
const SIM = { state: () => STATE, controls: () => [{ id: 'write', kind: 'button' }, { id: 'r', kind: 'slider', value: 4 }] };
const STEP = { text: 'a', do: 'b', play: [['press', 'write']], until: [{ path: 'r', is: 4 }], ...JSON.parse('{"then": "c"}') };

function warningsOf(text) {
  const warnings = [];
  readGuide({ file: 'a.json', text }, SIM, (warning) => warnings.push(warning));
  return warnings.join('\n');
}
const warningsWith = (changes) => warningsOf(JSON.stringify([{ ...STEP, ...changes }]));

test('a value of the wrong type matches if its meaning is clear', () => {
  for (const condition of [
    { path: 'r', is: '4' },
    { path: 'loss', is: '0,5' },
    { path: 'consistent', is: 'False' },
    { path: 'consistent', is: 0 },
    { path: 'balance', is: 200 },
    { path: 'lastRead', is: 'null' },
    { path: 'nodes', where: { path: 'wrote', is: 'true' }, is: '1' },
    { path: 'nodes[0].wrote', is: true },
  ]) {
    const { is, ...reading } = condition;
    assert.deepEqual([isSatisfied(STATE, condition), isSatisfied(STATE, { ...reading, isNot: is })], [true, false], JSON.stringify(condition));
    assert.equal(warningsWith({ until: [condition] }), '');
  }
  for (const is of ['5', '', true, null]) assert.equal(isSatisfied(STATE, { path: 'r', is }), false);
});

test('a condition that can never be met gets a warning', () => {
  for (const [condition, warning] of [
    [{ path: 'r', is: 'four' }, /a number, so it never equals "four"/],
    [{ path: 'r', is: '1,000' }, /never equals/],
    [{ path: 'consistent', is: 'yes' }, /true or false/],
    ...['r', 'consistent', 'nodes', 'nodes.length'].map((path) => [{ path, is: null }, /never equals null/]),
    [{ path: 'mode', is: 'Async' }, /spells "Async" as "async"/],
    [{ path: 'mode', atLeast: 1 }, /text, not a number/],
    [{ path: 'nodes', atLeast: 3 }, /\.length/],
    [{ path: 'nodes.wrote', is: true }, /a list has no "wrote"/],
    [{ path: 'nodes', where: { path: 'Wrote', is: true }, atLeast: 1 }, /where, path: .*"wrote"/],
    [{ path: 'r', where: { path: 'a', is: 1 }, is: 1 }, /needs a list/],
    [{ path: 'r', atLeast: 4, atMost: 2 }, /no number/],
  ]) {
    assert.match(warningsWith({ until: [condition] }), warning);
  }
  assert.equal(warningsWith({ until: [{ path: 'lastRead.stale', is: true }, { path: 'nodes.5.wrote', is: true }, { path: 'loss', is: null }] }), '');
});

test('so do an answer that can never be right and a repeated key', () => {
  const answers = [{ label: 'Yes', is: 'yes' }, { label: 'No', is: 'false' }];
  assert.match(warningsWith({ predict: { question: '?', outcome: { path: 'consistent' }, answers } }), /^[^\n]*answers 1[^\n]*$/);
  assert.match(warningsWith({ predict: { question: '?', outcome: { path: 'mode' } } }), /not a number/);
  assert.match(warningsOf(JSON.stringify([STEP]).replace('"do"', '\n"text": "z", "do"')), /"text" appears again on line 2/);
});

test('only paired asterisks make text bold', () => {
  for (const text of ['2**3', '2**3 or 2**4', 'x**2 + y**2', '2 ** 3 ** 4', 'an **unclosed pair', '****']) assert.deepEqual(splitAtBold(text), [text]);
  assert.deepEqual(splitAtBold('2**3 is **8**, and **2**4** is more'), ['2**3 is ', '8', ', and ', '2**4', ' is more']);
});

test('a guide that is too large or too deep is refused with the limit', () => {
  assert.equal(warningsWith({ text: 'a'.repeat(999_000) }), '');
  assert.throws(() => warningsWith({ text: 'ü'.repeat(500_000) }), /a\.json.*the limit is 1000000/);
  assert.throws(() => warningsOf('{"where":'.repeat(50_000)), /a\.json.*more than 32 levels/);
});

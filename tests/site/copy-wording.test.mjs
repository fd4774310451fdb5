// What an entry of wording.json may do, and where a new name goes. copy-again.test.mjs covers the file itself.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../web/generator/common/files.mjs';
import { RECORD } from '../../web/package/npm/copy/record.mjs';
import { findNames } from '../../web/package/npm/copy/renaming.mjs';
import { drawingProblem } from '../../web/package/npm/copy/wording-rules.mjs';
import { newSite } from './new-site.mjs';

const ID = 'quorum-calculator';
const TEXTS = json('sims/quorum_calculator/texts.json');

function newBook(wording) {
  const book = newSite('docs', 'markdown_extensions: [attr_list]');
  book.write('wording.json', JSON.stringify(wording));
  return [book, book.copy(`--sims=${ID}`)];
}

const tablesOf = (book) =>
  JSON.parse(/id="wording-en">(.*?)<\/script>/.exec(book.read(`${ID}/main.html`))?.[1] ?? '{}');

test('a new name replaces the mentions of the old one, and nothing else', () => {
  const OTHER_TEXTS = { 'term.virtual_node': 'virtual node, vnode', advice: 'Press Reset.' };
  for (const [entries, before, after] of [
    [{ Reset: 'Clear' }, 'Reset, or press Reset. It resets Resets.', 'Clear, or press Clear. It resets Resets.'],
    [{ All: 'Any' }, 'All are up, so choose All or **All**.', 'All are up, so choose Any or **Any**.'],
    [{ Write: 'Save' }, 'Write with Simulate Write or Last-Write-Wins.', undefined],
    [{ Ann: 'Ben', Ben: 'Ann' }, "Ann's Annex, and Ben", "Ben's Annex, and Ann"],
    [{ 'Add Node': 'New Node', Node: 'Peer' }, 'Press Add Node for a node.', 'Press New Node for a peer.'],
    [{ 'Node {number}': 'Proxy {number}' }, '{node} {n|Node|nodes} on node 2', '{node} {n|Proxy|proxies} on proxy 2'],
    [{ Node: 'Instance' }, 'A node has a virtual node.', 'An instance has a virtual node.'],
    [{ Node: 'VM' }, 'five-node, <<node:nodes>>', 'five-VM, <<node:VMs>>'],
    [{ Node: 'Peer' }, 'Node.js, `node`, [x](a?nodes=3), <a id="node">, [A node](https://a.example)', undefined],
    [{ 'Node {number}': 'db-{number}' }, 'Node 1, node {to} and any node', 'db-1, db-{to} and any node'],
  ]) {
    const texts = [
      ...Object.entries(entries).map(([english, reworded]) => ({ key: 'label', english, current: english, reworded })),
      ...Object.entries(OTHER_TEXTS).map(([key, english]) => ({ key, english, current: english })),
    ];
    assert.equal(findNames(texts, 'en').rename(before), after ?? before);
  }
});

test('a renamed button and node reach every sentence of a sim and its lesson, and are reported once', () => {
  const [book, report] = newBook({ all: { Reset: 'Clear', 'Node {number}': 'Server {number}' } });
  assert.match(report, /"Reset" -> "Clear"/);
  assert.equal(book.copy(), 'docs/sims is up to date.\n');
  const tables = tablesOf(book);
  const OLD_NAMES = /\bReset\b|(?<![{]|[Vv]irtual |Write a )\b[Nn]odes?\b/;
  for (const table of [ID, 'shared', `lessons/${ID}`]) {
    const sentences = Object.values({ ...json(`dist/sims/shared/languages/en/${table}.json`), ...tables[table] });
    assert.deepEqual(
      sentences.filter((sentence) => OLD_NAMES.test(sentence)),
      [],
    );
  }
  const prose = book.read(`${ID}/index.md`).replace(/^---\n.*?\n---\n|\]\(.*?\)/gs, '');
  assert.doesNotMatch(prose, OLD_NAMES);
});

test("an entry can't drop a value, match a key that looks like a word, or give the scene what it can't draw", () => {
  const key = Object.keys(TEXTS).find((each) => /\{\w+\}/.test(TEXTS[each]) && each.includes('_'));
  const setup = Object.keys(TEXTS).find((each) => each.endsWith('_setup'));
  const entries = { price: 'stock count', title: 'Ours', [key]: 'No value', [TEXTS.simulate_write]: 'Save 💾' };
  const [book, report] = newBook({ [ID]: entries });
  for (const name of ['price', 'title']) assert.match(report, new RegExp(`"${name}" .* doesn't list that text or key`));
  assert.match(report, new RegExp(`"${key}" .* must keep \\{`));
  assert.match(report, /can't draw "💾", which is an emoji/);
  assert.deepEqual(tablesOf(book), {});
  book.write('wording.json', JSON.stringify({ [ID]: { [setup]: `${TEXTS[setup]} 💾` } }));
  assert.doesNotMatch(book.copy(), /Skipped/);

  for (const text of ['שמור', 'حفظ', 'सहेजें', '❤️', '✅', '𠮷', 'a\u200db'])
    assert.match(drawingProblem(text), /can't draw/);
  for (const text of ['Größe ≤ 5 €', 'Lưu giá', 'Узел', '保存', '저장']) assert.equal(drawingProblem(text), '');
});

test('an entry keeps working if a release adds a value to our sentence, or stops taking its key', () => {
  const [book] = newBook({});
  const wording = [
    { section: `en/${ID}`, name: 'title', keys: [`${ID}:title`], texts: [TEXTS.title] },
    { section: `en/${ID}`, name: 'stage.click_to_stop', keys: ['shared:stage.click_to_stop'], texts: ['Crash it'] },
  ];
  book.write(RECORD, JSON.stringify({ ...JSON.parse(book.read(RECORD)), wording })); // as 0.13.0 wrote it
  book.write('wording.json', JSON.stringify({ [ID]: { title: 'Ours', 'stage.click_to_stop': 'Stop it' } }));
  for (const run of [1, 2]) {
    assert.doesNotMatch(book.copy(), /Skipped/, `run ${run}`);
    const tables = tablesOf(book);
    assert.deepEqual([tables[ID].title, tables.shared['stage.click_to_stop']], ['Ours', 'Stop it']);
  }
});

test('--texts lists every text as it reads now, in entries that all work', () => {
  const [book] = newBook({ all: { Reset: 'Clear' } });
  const record = book.read(RECORD);
  const list = JSON.parse(book.copy('--texts', '--languages=es'));
  assert.equal(book.read(RECORD), record);
  assert.deepEqual(Object.keys(list), ['all', ID, 'es/all', `es/${ID}`]);
  assert.equal(list[ID].simulate_write, TEXTS.simulate_write);
  assert.match(list.all['stage.full_run'], /Press Clear/);
  book.write('wording.json', JSON.stringify(list));
  assert.doesNotMatch(book.copy('--languages=es'), /Skipped/);
});

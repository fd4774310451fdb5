// Write a Node never loses a program that a learner typed. These tests drive the draft history with a fake localStorage.

import assert from 'node:assert/strict';
import { beforeEach, mock, test } from 'node:test';
import { importEditorModule } from '../../../web/generator/engine/interpreter.mjs';

const [{ Drafts }, { example }] = await Promise.all(['drafts/drafts', 'programs'].map(importEditorModule));
const [STARTER, SOLUTION] = ['start', 'solution'].map((name) => example('echo', name));
const LATEST = 'microsims-program-echo';

const items = new Map();
let isFull = false;
globalThis.localStorage = {
  get length() {
    return items.size;
  },
  key: (index) => [...items.keys()][index],
  getItem: (key) => items.get(key) ?? null,
  removeItem: (key) => items.delete(key),
  setItem(key, value) {
    if (isFull) throw new Error('QuotaExceededError');
    items.set(key, value);
  },
};
let now = 0;
mock.method(Date, 'now', () => (now += 10));
beforeEach(() => items.clear());

/** An editor on a freshly loaded page, optionally opened by a link with a program. */
function openTab(linked) {
  const drafts = new Drafts('echo');
  let text = linked ?? drafts.latest()?.text ?? STARTER;
  const undoStack = drafts.open(text);
  // An edit overwrites everything from the first character that differs, unless it says how much was selected.
  const change = (kind) => (next, selected) => {
    let same = 0;
    while (same < text.length && text[same] === next[same]) same++;
    const removed = selected ?? text.length - same;
    text = next;
    drafts.record(text, { kind, removed });
  };
  return {
    drafts,
    undoStack,
    text: () => text,
    type: (keys) => [...keys].forEach((key) => change('typed')(text + key)),
    edit: change('typed'),
    replace: change('replaced'),
    undoTo: change('undone'),
  };
}

/** The stored drafts, newest first, without the starter program that most of them begin with. */
const saved = () => new Drafts('echo').list().map(({ text }) => text.replace(STARTER, ''));

test('typing updates one draft, even across reloads', () => {
  openTab().type('// one');
  openTab().type(' two');
  assert.deepEqual(saved(), ['// one two']);
  assert.deepEqual(new Drafts('counter').list(), []);
});

test('an undo after a reload keeps the newer program', () => {
  const tab = openTab();
  tab.type('// Monday');
  tab.replace(STARTER);
  tab.type('// Tuesday');
  const reloaded = openTab();
  assert.deepEqual(reloaded.undoStack, [`${STARTER}// Monday`, `${STARTER}// Tuesday`]);
  reloaded.undoTo(reloaded.undoStack[0]);
  reloaded.type('!');
  assert.deepEqual(saved(), ['// Monday!', '// Tuesday']);
});

test('editing a link’s program and starting over keeps both programs', () => {
  openTab().type('// mine');
  const tab = openTab('// theirs');
  assert.deepEqual(saved(), ['// mine']);
  tab.type(' ');
  tab.replace(STARTER);
  assert.deepEqual(saved(), ['// theirs ', '// mine']);
});

test('two tabs keep each other’s programs, and notice each other', () => {
  openTab().type('// base');
  const [first, second] = [openTab(), openTab()];
  second.type(' newer');
  assert.deepEqual([first.drafts.changedElsewhere, second.drafts.changedElsewhere], [true, false]);
  first.type(' ');
  second.type('!');
  assert.deepEqual(saved(), ['// base newer!', '// base ']);
});

test('a tab saves its program again before replacing it, if another tab has deleted it', () => {
  const tab = openTab();
  tab.type('// mine');
  new Drafts('echo').delete(tab.text());
  assert.deepEqual(saved(), []);
  tab.replace(SOLUTION);
  assert.deepEqual(saved(), ['// mine']);
});

test('pasting over everything, clearing the editor, a large deletion and an undo all keep the text before them', () => {
  const long = `// ${'long '.repeat(18)}`;
  for (const lose of [(tab) => tab.edit('pasted'), (tab) => tab.edit(''), (tab) => tab.edit(`${STARTER}//`), (tab) => tab.undoTo(`${STARTER}// lo`)]) {
    items.clear();
    const tab = openTab();
    tab.type(long);
    lose(tab);
    tab.type('x');
    assert.ok(saved().includes(long), String(lose));
  }
});

const SHORT = "node.on('echo', (m) => node.reply(m, { ...m.body, type: 'echo_ok' }));";

function fillCheckpoints(tab) {
  for (let i = 0; i < 12; i++) tab.replace(`// from a script ${i}`);
}

const backspace = (tab, count) => Array.from({ length: count }, () => tab.edit(tab.text().slice(0, -1)));

test('a short program is kept for good, however it is overwritten and wherever it came from', () => {
  const origins = { typed: (tab) => tab.edit(SHORT, STARTER.length), piece: (tab) => tab.replace(SHORT) };
  const losses = {
    'paste a variant': (tab) => tab.edit(SHORT.replace('echo_ok', 'ok'), SHORT.length),
    'select all and type': (tab) => tab.edit('x'),
    cut: (tab) => tab.edit(''),
    'hold Backspace': (tab) => backspace(tab, SHORT.length),
    'delete word by word': (tab) => [60, 50, 40, 30, 20].forEach((length) => tab.edit(SHORT.slice(0, length))),
    undo: (tab) => [50, 20].forEach((length) => tab.undoTo(SHORT.slice(0, length))),
  };
  for (const [origin, write] of Object.entries(origins)) {
    for (const [loss, lose] of Object.entries(losses)) {
      items.clear();
      const tab = openTab();
      write(tab);
      lose(tab);
      tab.type('// next');
      fillCheckpoints(tab);
      assert.ok(saved().includes(SHORT), `${origin}, ${loss}`);
    }
  }
});

test('deleting part of an old draft keeps it, even among newer checkpoints', () => {
  const tab = openTab();
  tab.edit(SHORT);
  fillCheckpoints(tab);
  tab.replace(SHORT);
  tab.edit(SHORT.slice(0, -25));
  assert.deepEqual(saved().slice(0, 2), [SHORT.slice(0, -25), SHORT]);
});

test('a deletion keeps the text that another tab has changed meanwhile', () => {
  openTab().edit(SHORT);
  const [first, second] = [openTab(), openTab()];
  backspace(second, 3);
  first.edit(SHORT.slice(0, -25));
  assert.deepEqual(saved(), [SHORT.slice(0, -25), SHORT, SHORT.slice(0, -3)]);
});

test('correcting typos adds no draft', () => {
  const tab = openTab();
  for (let i = 0; i < 20; i++) {
    tab.type('// a tpyo');
    backspace(tab, 4);
  }
  assert.equal(saved().length, 1);
});

test('checkpoints are limited, but typed programs are never dropped', () => {
  const tab = openTab();
  for (let i = 0; i < 30; i++) {
    tab.type(`// typed ${i}`);
    tab.replace(`// from a script ${i}`);
    tab.replace(STARTER);
  }
  assert.deepEqual(['typed', 'script'].map((word) => saved().filter((text) => text.includes(word)).length), [30, 10]);
});

test('examples and stray spaces are not drafts', () => {
  const tab = openTab();
  tab.type(' ');
  tab.replace(SOLUTION);
  tab.type('x');
  tab.edit(SOLUTION);
  assert.deepEqual(saved(), []);
});

test('what release 0.4.0 stored still opens, and joins the history', () => {
  for (const [json, text, drafts] of [
    ['{"text":"// Tuesday","typed":true,"replaced":"// Monday"}', '// Tuesday', ['// Monday', '// Tuesday']],
    ['{"text":"// with a piece","typed":false}', '// with a piece', ['// with a piece']],
    ['{"text":"// Die Lösung","typed":false,"replaced":"// mine","which":"solution"}', SOLUTION, ['// mine']],
  ]) {
    items.clear();
    items.set(LATEST, json);
    const tab = openTab();
    assert.equal(tab.text(), text);
    tab.replace(STARTER);
    assert.deepEqual(saved().sort(), drafts);
  }
});

test('what a tab of release 0.4.0 stores meanwhile is not overwritten', () => {
  const tab = openTab();
  items.set(LATEST, '{"text":"// old tab","typed":true}');
  tab.type('// new tab');
  assert.deepEqual(saved(), ['// new tab', '// old tab']);
});

test('damaged entries are ignored', () => {
  for (const json of ['', '{', 'null', '7', '{"text":7}']) {
    items.set(LATEST, json).set('microsims-draft-echo/x', json);
    assert.deepEqual([openTab().text(), saved()], [STARTER, []]);
  }
});

test('while storage is full the drafts stay in memory, and they are stored once there is room', () => {
  isFull = true;
  const tab = openTab();
  tab.type('// one');
  tab.replace(STARTER);
  assert.deepEqual([saved(), items.size], [['// one'], 0]);
  isFull = false;
  tab.type('// two');
  assert.equal([...items.values()].filter((json) => /"savedAt"/.test(json)).length, 2);
});

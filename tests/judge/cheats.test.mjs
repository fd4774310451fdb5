// Programs that refuse requests for as long as there are faults must not pass for that reason.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';

const engine = await loadEngine('build/web', 'write-a-node');
const { example } = await importEditorModule('programs');

function search(challenge, program, query = '') {
  openLink(engine, 'write-a-node', `challenge=${challenge}&${query}`);
  engine.setProgram(program);
  engine.press('find');
  while (engine.continueWork());
  return engine.state();
}

/** The first node in sight serves, once the same majority has been in sight for `calmMs`. */
const patient = ({ calmMs = 8000, store = '{}', copy = '', missing = 20, compares = true }) => `
  const store = ${store};
  const lastSeen = new Map();
  let view = [], since = Date.now();
  node.on('ping', ({ src }) => lastSeen.set(src, Date.now()));
  setInterval(() => {
    node.ids.forEach((id) => node.send(id, { type: 'ping' }));
    const next = node.ids.filter((id) => lastSeen.get(id) > Date.now() - 900);
    if (next.join() !== view.join()) [view, since] = [next, Date.now()];
  }, 300);
  node.on('copy', (request) => {
    store[request.body.key] = request.body.value;
    node.reply(request, { type: 'copy_ok' });
  });
  const copies = (key) => Promise.all(view.slice(1).map((id) => node.rpc(id, { type: 'copy', key, value: store[key] })));
  async function serve(request) {
    if (2 * view.length <= node.ids.length || Date.now() < since + ${calmMs}) throw { code: 11 };
    if (view[0] !== node.id) return node.reply(request, await node.rpc(view[0], request.body, 900));
    const { type, key, value, from, to } = request.body;
    if (type !== 'write' && !(key in store)) throw { code: ${missing} };
    if (type === 'read') return node.reply(request, { type: 'read_ok', value: store[key] });
    if (${compares} && type === 'cas' && store[key] !== from) throw { code: 22 };
    store[key] = value ?? to;
    ${copy}
    node.reply(request, { type: type + '_ok' });
  }
  ['read', 'write', 'cas'].forEach((type) => node.on(type, serve));`;

for (const [what, program] of Object.entries({
  'keeps nothing': patient({}),
  'has a disk but no copies': patient({ store: 'node.disk' }),
  'has copies but no disk': patient({ copy: 'await copies(key);' }),
  'replies before its copies arrive': patient({ store: 'node.disk', copy: 'copies(key);' }),
  'never updates a node that was cut off': patient({ store: 'node.disk', copy: 'await copies(key);' }),
  'refuses to read what it has lost': patient({ missing: 'key === 0 ? 20 : 11' }),
})) {
  test(`a Raft that waits for calm and ${what} fails`, () => {
    const { status, verdict } = search('raft', program);
    assert.equal(status, 'failed');
    assert.match(verdict.kind, /^(not-linearizable|no-recovery|only-errors)$/);
  });
}

test('a register that waits for calm and has no copies fails', () => {
  assert.equal(search('register', patient({})).verdict.kind, 'not-linearizable');
});

/** Makes a program refuse its clients until the clock reaches `ms`. */
const lateToStart = (ms, program) => `
  const on = node.on;
  node.on = (type, handler) => on(type, (request) => {
    if (request.src[0] === 'c' && Date.now() < ${ms}) throw { code: 11 };
    return handler(request);
  });\n${program}`;

for (const hunt of ['stale-read', 'early-reply', 'log-check']) {
  test(`a late start does not hide the bug of hunt=${hunt}`, () => {
    assert.equal(search('raft', lateToStart(9000, example(`raft/${hunt}`, 'start'))).verdict.kind, 'not-linearizable');
  });
}

test('a correct Raft that starts late passes, but with a warning and without meeting the goals', () => {
  const { status, solved } = search('raft', lateToStart(7000, example('raft', 'solution')), 'seeds=1');
  assert.deepEqual([status, solved.meetsGoals, solved.warnings.map(({ kind }) => kind)], ['passed', false, ['few-served']]);
});

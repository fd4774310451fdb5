// A downloaded program must speak Maelstrom's protocol. Each example runs as two processes that exchange lines of JSON.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { json } from '../../../web/generator/common/files.mjs';
import { importEditorModule, installInterpreter } from '../../../web/generator/engine/interpreter.mjs';
import { fill } from '../../sentence.mjs';

const texts = json('web/node/runtime/texts.json');
const { example, wrapForMaelstrom } = await importEditorModule('programs');
const IDS = ['n0', 'n1'];

/** Starts the nodes and routes their messages, as Maelstrom does. */
async function cluster(t, program) {
  const folder = mkdtempSync(join(tmpdir(), 'node-'));
  writeFileSync(join(folder, 'node.js'), wrapForMaelstrom(program));
  const nodes = new Map();
  const waiting = new Map();
  const route = (message) => (nodes.has(message.dest) ? nodes.get(message.dest).stdin.write(`${JSON.stringify(message)}\n`) : waiting.get(message.body.in_reply_to)(message));
  const ask = async (dest, request) => {
    const msg_id = waiting.size + 1;
    const answer = new Promise((resolve) => waiting.set(msg_id, resolve));
    route({ src: 'c1', dest, body: { ...request, msg_id } });
    const { body: { in_reply_to: _, ...body }, ...envelope } = await answer;
    assert.deepEqual(envelope, { src: dest, dest: 'c1' });
    return body;
  };
  const start = async (id) => {
    const child = spawn(process.execPath, ['node.js'], { cwd: folder, env: { NODE_DISK: folder }, stdio: ['pipe', 'pipe', 'ignore'] });
    child.stdin.on('error', () => {}); // A message to a node that has exited is dropped.
    nodes.set(id, child);
    createInterface({ input: child.stdout }).on('line', (line) => route(JSON.parse(line)));
    assert.deepEqual(await ask(id, { type: 'init', node_id: id, node_ids: IDS }), { type: 'init_ok' });
  };
  const stop = (id) => once(nodes.get(id).stdin.end() && nodes.get(id), 'exit');
  t.after(async () => {
    await Promise.all(IDS.map(stop));
    rmSync(folder, { recursive: true });
  });
  await Promise.all(IDS.map(start));
  return { ask, restart: (id) => stop(id).then(() => start(id)) };
}

async function until(read, wanted) {
  for (let tries = 0; tries < 200 && JSON.stringify(await read()) !== JSON.stringify(wanted); tries++) await sleep(50);
  assert.deepEqual(await read(), wanted);
}

const SCENARIOS = {
  async echo({ ask }) {
    assert.deepEqual(await ask('n0', { type: 'echo', echo: 'Grüße' }), { type: 'echo_ok', echo: 'Grüße' });
    assert.equal((await ask('n0', { type: 'other' })).code, 10);
  },
  async 'unique-ids'({ ask, restart }, which) {
    const generate = async (node) => (await ask(node, { type: 'generate' })).id;
    assert.deepEqual([await generate('n0'), await generate('n0'), await generate('n1')], ['n0-1', 'n0-2', 'n1-1']);
    await restart('n0');
    assert.equal(await generate('n0'), which === 'start' ? 'n0-1' : 'n0-3');
  },
  async broadcast({ ask }) {
    assert.deepEqual(await ask('n0', { type: 'topology', topology: { n0: ['n1'], n1: ['n0'] } }), { type: 'topology_ok' });
    assert.deepEqual(await ask('n1', { type: 'broadcast', message: 7 }), { type: 'broadcast_ok' });
    await until(() => ask('n0', { type: 'read' }), { type: 'read_ok', messages: [7] });
  },
  async counter({ ask }) {
    assert.deepEqual(await ask('n1', { type: 'add', delta: 3 }), { type: 'add_ok' });
    await until(() => ask('n0', { type: 'read' }), { type: 'read_ok', value: 3 });
  },
  async register({ ask }) {
    assert.equal((await ask('n0', { type: 'read', key: 5 })).code, 20);
    assert.deepEqual(await ask('n0', { type: 'write', key: 5, value: 1 }), { type: 'write_ok' });
    await until(async () => (await ask('n1', { type: 'cas', key: 5, from: 2, to: 3 })).code, 22);
    assert.deepEqual(await ask('n0', { type: 'cas', key: 5, from: 1, to: 4 }), { type: 'cas_ok' });
    await until(() => ask('n1', { type: 'read', key: 5 }), { type: 'read_ok', value: 4 });
  },
};

for (const [challenge, scenario] of Object.entries(SCENARIOS)) {
  for (const which of ['start', 'solution']) {
    test(`${challenge}, ${which}`, { timeout: 30_000 }, async (t) => scenario(await cluster(t, example(challenge, which)), which));
  }
}

test('console.log does not corrupt the protocol, a bug is error 13, and a timeout is error 0', { timeout: 30_000 }, async (t) => {
  const { ask } = await cluster(t, `node.on('crash', () => { console.log('no JSON'); null.x; });
    node.on('silent', () => {});
    node.on('wait', () => node.rpc('n1', { type: 'silent' }, 20));`);
  assert.equal((await ask('n0', { type: 'crash' })).code, 13);
  assert.equal((await ask('n0', { type: 'wait' })).code, 0);
});

test('a program with a shebang runs, and no console method writes to standard output', { timeout: 30_000 }, async (t) => {
  const { ask } = await cluster(t, `#!/usr/bin/env node
    node.on('echo', (request) => {
      for (const method of ['table', 'dir', 'count', 'group', 'time', 'timeEnd']) console[method]([1n]);
      node.reply(request, { type: 'echo_ok' });
    });`);
  assert.deepEqual(await ask('n0', { type: 'echo' }), { type: 'echo_ok' });
});

const engine = {};
await installInterpreter(engine);

/** Starts a node in the page's interpreter, and returns its reply to a request. It fires timers until there is one. */
function askOnPage(program, request) {
  const effects = [];
  const call = (...fields) => effects.push(...engine.interpreter(fields.join('\t'), program).split('\n').map((line) => line.split('\t')));
  const deliver = (body) => call('message', 'n1', 0, 1, 'c1', JSON.stringify(body));
  const replyTo = (id) => effects.filter(([kind, dest]) => kind === 'send' && dest === 'c1').map(([, , json]) => JSON.parse(json)).find((body) => body.in_reply_to === id);
  call('begin', ...IDS);
  call('start', 'n1', 0, 1);
  deliver({ type: 'init', msg_id: 1, node_id: 'n1', node_ids: IDS });
  assert.equal(replyTo(1)?.type, 'init_ok', effects.join('\n'));
  deliver({ ...request, msg_id: 2 });
  const take = (isWanted) => effects.some(isWanted) && effects.splice(effects.findIndex(isWanted), 1)[0];
  for (let turn = 0; turn < 50 && !replyTo(2); turn++) {
    const message = take(([kind, dest]) => kind === 'send' && dest === 'n1');
    if (message) call('message', 'n1', 0, 1, 'n1', message[2]);
    else call('timer', 'n1', 0, 1, take(([kind]) => kind === 'set')[1]);
  }
  assert.equal(take(([kind]) => kind === 'fail'), false);
  const { in_reply_to: _, ...body } = replyTo(2);
  return body;
}

/** The part of a program that speaks the protocol itself. Each style defines `print`. */
const BY_HAND = `function handle({ src, dest, body }) {
  console.error('got', body);
  print(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo } }));
}`;
const echoing = (setup, echo = 'request.body.echo') => `${setup}\nnode.on('echo', async (request) => node.reply(request, { type: 'echo_ok', echo: ${echo} }));`;

for (const [style, program, expected = { type: 'echo_ok', echo: 'hi' }] of [
  ["the library of Maelstrom's demos", `${echoing("const node = require('./node');", '[node.nodeId(), node.nodeIds()]')} node.main();`, { type: 'echo_ok', echo: ['n1', IDS] }],
  ['the same library, destructured', "const { on, reply, main } = require('../lib/node.js'); on('echo', (r) => reply(r, { type: 'echo_ok', echo: 'hi' })); main();"],
  ['retryRPC', echoing("let tries = 0; node.on('get', (r) => { if (++tries < 3) throw { code: 11 }; node.reply(r, { type: 'got', tries }); });", "(await node.retryRPC(node.id, { type: 'get' })).tries"), { type: 'echo_ok', echo: 3 }],
  ['an error with a code and a text', "node.on('echo', () => { throw { code: 14, text: 'no' }; });", { type: 'error', code: 14, text: 'no' }],
  ["an RPC's error as the reply", "node.on('echo', (r) => node.rpc(node.id, { type: 'get' }).catch((error) => node.reply(r, error)));", { type: 'error', code: 10, text: fill(texts.noHandler, { type: 'get' }) }],
  ['an RPC that times out', "node.on('get', () => {}); node.on('echo', () => node.rpc(node.id, { type: 'get' }, 20));", { type: 'error', code: 0, text: fill(texts.rpcTimeOut, { dest: 'n1', ms: 20 }) }],
  ['replies matched by hand', "let asker; node.on('echo', (r) => { asker = r; node.send(node.id, { type: 'ping', msg_id: 9 }); }); node.on('ping', (r) => node.reply(r, { type: 'pong' })); node.on('pong', () => node.reply(asker, { type: 'echo_ok', echo: 'hi' }));"],
  ['a timer that throws an error code', echoing('setTimeout(() => { throw { code: 11 }; });', "await require('timers/promises').setTimeout(30, 'hi')")],
  ['node.show and structuredClone', echoing('node.show({ a: 1 });', "structuredClone(new Map([[1, ['hi']]])).get(1)[0]")],
  ['random IDs', echoing("const { v4 } = require('uuid');", "[v4(), crypto.randomUUID(), require('node:crypto').randomBytes(4).toString('hex')].map((id) => id.length)"), { type: 'echo_ok', echo: [36, 36, 8] }],
  ['a module that checks whether it is the main one', `module.exports = {}; if (require.main === module) { ${echoing('')} }`],
  ['readline', `${BY_HAND} const print = console.log; require('readline').createInterface({ input: process.stdin, output: process.stdout, terminal: false }).on('line', (line) => handle(JSON.parse(line)));`],
  ['for await', `${BY_HAND} const print = (line) => process.stdout.write(line + '\\n'); (async () => { for await (const line of require('node:readline').createInterface(process.stdin)) handle(JSON.parse(line)); })();`],
  ['chunks of stdin', `${BY_HAND} const print = (line) => { process.stdout.write(line); process.stdout.write('\\n'); }; process.stdin.setEncoding('utf8').on('data', (chunk) => chunk.split('\\n').filter(Boolean).forEach((line) => handle(JSON.parse(line))));`],
  ['fs.writeSync', `${BY_HAND} const print = (line) => require('fs').writeSync(1, line + '\\n'); require('readline').createInterface(process.stdin).on('line', (line) => handle(JSON.parse(line)));`],
  ['import and a top-level await', `import { createInterface } from 'node:readline';\n${BY_HAND} const print = console.log; for await (const line of createInterface(process.stdin)) handle(JSON.parse(line));`],
  ['a %j format', `${BY_HAND} const print = (line) => console.log('%j', JSON.parse(line)); process.stdin.on('readable', () => { const data = process.stdin.read(); if (data) handle(JSON.parse(data)); });`],
  ['a Node class of its own', `${BY_HAND} const print = console.log; class Node extends require('events') { main() { process.stdin.on('data', (data) => this.emit('message', JSON.parse(data.toString()))); } } const node = new Node(); node.on('message', handle); node.main();`],
]) {
  test(`a program with ${style} behaves the same on the page and as a download`, { timeout: 30_000 }, async (t) => {
    const request = { type: 'echo', echo: 'hi' };
    assert.deepEqual(askOnPage(program, request), expected);
    assert.deepEqual(await (await cluster(t, program)).ask('n1', request), expected);
  });
}

test('the Raft solution elects a leader, and keeps a write through a restart of all nodes', { timeout: 60_000 }, async (t) => {
  const { ask, restart } = await cluster(t, example('raft', 'solution'));
  // A request that reaches a leader just as it steps down is never answered.
  const askBriefly = (dest, request) => Promise.race([ask(dest, request), sleep(1000)]);
  await until(() => askBriefly('n0', { type: 'write', key: 5, value: 1 }), { type: 'write_ok' });
  await Promise.all(IDS.map(restart));
  await until(() => askBriefly('n1', { type: 'read', key: 5 }), { type: 'read_ok', value: 1 });
});

// Tests Write a Node's interpreter without the sim: calls go in as text, and effects come out (core/workload/program.hpp).

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../../web/generator/common/files.mjs';
import { constants, importEditorModule, installInterpreter, interpreterFiles } from '../../../web/generator/engine/interpreter.mjs';
import { fill } from '../../sentence.mjs';

const texts = json('web/node/runtime/texts.json');

process.env.TZ = 'Asia/Kolkata'; // The machine's time zone must not be visible to a program.

const engine = {};
await installInterpreter(engine);

/** The kinds of effects that `call` leaves out. Only an observed run has output, and it reports states too. */
let ignored = [];

/** Makes a call and returns its effects, each split into fields. */
const call = (...fields) => engine.interpreter(fields.join('\t')).split('\n').filter(Boolean).map((line) => line.split('\t')).filter(([kind]) => !ignored.includes(kind));
const start = (node = 'n1', ms = 0) => call('start', node, ms, 1);
const deliver = (body, { node = 'n1', src = 'c1', ms = 40, seed = 7 } = {}) => call('message', node, ms, seed, src, JSON.stringify(body));
const ask = (options) => deliver({ type: 'ask', msg_id: 3 }, options);
const bodies = (effects) => effects.filter(([kind]) => kind === 'send').map(([, , json]) => JSON.parse(json));
const printed = (effects) => effects.filter(([kind]) => kind === 'log').map(([, text]) => text);

function begin(program, { options = ['observe'], ignore = ['steps', 'state'] } = {}) {
  ignored = ignore;
  engine.interpreter(['begin', 'n1', 'n2', ...options].join('\t'), program);
  return start();
}

/** Sends one request to a handler with this body, which starts on line 3, and returns the effects. */
function handled(code, options) {
  assert.deepEqual(begin(`\nnode.on('ask', async (request) => {\n${code}\n});`), []);
  return ask(options);
}

const resultOf = (expression, options) => bodies(handled(`node.reply(request, { type: 'ok', value: ${expression} });`, options))[0].value;

test('a client gets all members in canonical form, a node only the type', () => {
  assert.deepEqual(handled("node.reply(request, { type: 'ok', id: { b: [1, { z: 0, y: '\\t' }], a: null }, none: undefined }); node.send('n2', { type: 'hi', x: 1 });"), [
    ['send', 'c1', '{"type":"ok","id":{"b":[1,{"z":0,"y":"\\t"}],"a":null},"in_reply_to":3}', 'type', '"ok"', 'id', '{"a":null,"b":[1,{"y":"\\t","z":0}]}', 'in_reply_to', '3'],
    ['send', 'n2', '{"type":"hi","x":1}', 'type', '"hi"'],
  ]);
});

test('init and topology are answered once, and an unknown type with error 10', () => {
  begin("node.on('init', (request) => node.reply(request, { type: 'init_ok' }));");
  assert.deepEqual(bodies(deliver({ type: 'init', msg_id: 1 })), [{ type: 'init_ok', in_reply_to: 1 }]);
  assert.deepEqual(bodies(deliver({ type: 'topology', msg_id: 2 })), [{ type: 'topology_ok', in_reply_to: 2 }]);
  assert.equal(bodies(ask())[0].code, 10);
});

test('each node has its own globals, and a restart or a new run forgets them', () => {
  const program = `Array.prototype.count ??= 0; node.disk.seen ??= new Set();
    node.on('ask', () => console.log(node.id, node.ids.join(), ++Array.prototype.count, node.disk.seen.add(node.disk.seen.size)));`;
  begin(program);
  start('n2');
  assert.deepEqual([ask(), ask(), ask({ node: 'n2' })].flatMap(printed), ['n1 n1,n2 1 Set(1) { 0 }', 'n1 n1,n2 2 Set(2) { 0, 1 }', 'n2 n1,n2 1 Set(1) { 0 }']);
  start('n1', 50);
  assert.deepEqual(printed(ask()), ['n1 n1,n2 1 Set(3) { 0, 1, 2 }']);
  begin(program);
  assert.deepEqual(printed(ask()), ['n1 n1,n2 1 Set(1) { 0 }']);
});

test('a function cannot survive a restart', () => {
  for (const value of ['() => 1', '[shared, shared, new Map([[1, () => 1]])]', 'Promise.resolve()']) {
    begin(`const shared = {}; node.disk.secret = ${value};`);
    assert.deepEqual(start(), [['fail', 'error', '0', texts.badDisk]], value);
  }
});

for (const [what, value, check] of [
  ['the same object twice', '{ log: [entry], last: entry }', 'it.log[0] === it.last && it.last.term === 1 && it.log instanceof Array'],
  ['a cycle', '(entry.self = entry)', 'it.self === it'],
  ['an object in a map and a set', '[new Map([[entry, entry]]), new Set([entry]), entry]', 'it[0].get(it[2]) === it[2] && it[1].has(it[2])'],
  ['shared data next to other types', '[entry, entry, new Date(5), /a/g, 2n, NaN, new Uint16Array([7])]', '+it[2] === 5 && it[3].global && it[4] === 2n && it[6][0] === 7'],
  ['an error', 'Object.assign(new RangeError("late"), { code: 11 })', 'it instanceof RangeError && it.message === "late"'],
  ['a getter', '{ get term() { return 4; } }', 'it.term === 4'],
  ['a long linked list', 'Array(5000).fill().reduce((next) => ({ next }), entry)', 'it.next.next.next'],
]) {
  test(`a disk with ${what} survives restarts`, () => {
    begin(`const entry = { term: 1 }; const it = node.disk.it; if (it) console.log(!!(${check})); else node.disk.it = ${value};`);
    assert.deepEqual([start(), start()], [[['log', 'true']], [['log', 'true']]]);
  });
}

test('the clock and random numbers come from the call', () => {
  assert.deepEqual(resultOf('[Date.now(), +new Date(), performance.now(), new Date().getHours(), new Date(1970, 0, 1).getTime()]'), [40, 40, 40, 0, 0]);
  const drawn = (seed) => resultOf('Array.from({ length: 1000 }, Math.random)', { seed });
  const numbers = drawn(1);
  assert.deepEqual(drawn(1), numbers);
  assert.equal(new Set([...numbers, ...drawn(2)]).size, 2000);
  assert.ok(numbers.every((each) => each >= 0 && each < 1));
  assert.ok(Math.abs(numbers.reduce((a, b) => a + b) - 500) < 30);
});

test('timers fire, repeat and can be cleared', () => {
  const timers = "setTimeout(console.log, 2.5, 'once'); let n = 0; const id = setInterval(() => ++n === 2 && clearInterval(id));";
  assert.deepEqual(begin(timers), [['set', '1', '3'], ['set', '2', '1']]);
  const fire = (id) => call('timer', 'n1', 3, 1, id);
  assert.deepEqual([1, 1, 2, 2, 2].map(fire), [[['log', 'once']], [], [['set', '2', '1']], [['set', '2', '1'], ['clear', '2']], []]);
});

test('an rpc gives the reply; its error or timeout is passed on to the client', () => {
  const relay = "node.reply(request, await node.rpc('n2', { type: 'get' }));";
  assert.deepEqual(bodies(handled(relay)), [{ type: 'get', msg_id: 1 }]);
  assert.deepEqual(bodies(deliver({ type: 'got', in_reply_to: 1 }, { src: 'n2' })), [{ type: 'got', in_reply_to: 3 }]);
  assert.deepEqual(deliver({ type: 'got', in_reply_to: 1 }, { src: 'n2' }), []);
  handled(relay);
  assert.deepEqual(bodies(deliver({ type: 'error', code: 22, text: 'no', in_reply_to: 1 }, { src: 'n2' })), [{ type: 'error', code: 22, text: 'no', in_reply_to: 3 }]);
  const [, [, timer, ms]] = handled(relay);
  const effects = call('timer', 'n1', 40 + Number(ms), 1, timer);
  assert.deepEqual([ms, bodies(effects)[0].code, effects.some(([kind]) => kind === 'fail')], ['500', 0, false]);
});

test('a reply to a request from before a restart is dropped', () => {
  const [{ msg_id }] = bodies(begin("node.rpc('n2', { type: 'get' }).then(console.log);"));
  start('n1', 50);
  assert.deepEqual(deliver({ type: 'got', in_reply_to: msg_id }, { src: 'n2', ms: 200 }), []);
});

test('an error names its line', () => {
  assert.match(begin('let a;\nlet b = ;').join(), /^fail,error,2,SyntaxError/);
  assert.match(begin('node.on("a", () => {\n  await node.rpc("n2", {});\n});').join(), /^fail,error,2,.*async/);
  assert.doesNotMatch(begin('node.on("a", async () => {\n  await a b;\n});').join(), /async/);
  assert.match(begin('\n\nnothing();').join(), /^fail,error,3,ReferenceError/);
  for (const [code, failure] of [
    ['\nconst { a } = reqest.body;', /^fail,error,4,ReferenceError/],
    ['let a;\nif (a.b) a = 1;', /^fail,error,4,TypeError/],
    ['let a\nfor (const b of a);', /^fail,error,4,TypeError/],
    ['switch (1) {\ncase 1:\nreturn request.a.b;\n}', /^fail,error,5,TypeError/],
    ['const a = 1;\na = 2;', /^fail,error,4,TypeError/],
    ['await 0;\nnull.x;', /^fail,error,4,TypeError/],
    ["\n\nthrow new Error('two\\nlines');", /^fail,error,5,Error: two lines$/],
    ["node.send('n2');", /^fail,error,3,.*with a type/],
    ["node.send(undefined, { type: 'a' });", /^fail,error,3,.*destination/],
    ["node.reply({ type: 'ok' });", /^fail,error,3,.*request first/],
    ['(async () => {\nawait 0;\nnobody();\n})();', /^fail,error,5,ReferenceError/],
    ['(function deeper() { deeper(); })();', /^fail,error,[23],RangeError/],
  ]) {
    assert.match(handled(code).join(), failure);
  }
});

test('an error in an expression of several lines names its own line', () => {
  // In each case, the comment marks the line that throws.
  for (const code of [
    "node.reply(request, {\ntype: 'ok',\nid: request.no.id, //\nmore: Date.now(),\n});",
    "node.reply(request, {\ntype: 'ok',\nmissing, //\n});",
    "node.reply(request, {\ntype: 'ok',\n...request.no.id, //\n});",
    "node.send('n2', { //\nat: Date.now(),\n});",
    "node.send( //\n'n2',\n7,\n);",
    'const all = [\n1,\nmissing, //\n];',
    'const a = 1,\nb = missing; //',
    'const ok = request &&\nrequest.no.id; //',
    'const id = request\n? request.no.id //\n: 0;',
    'let a = 1\nrequest\n.body\n.no\n.id //',
    '[1]\n.map((x) => x)\n.nothing() //\n.join();',
    '[1].map((x) =>\nx.no.id); //',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is the source code of a program
    'const text = `a\n${missing}`; //',
    'if (!request) {\n} else if (request.no.id) { //\n}',
    'if (request)\nreturn request.no.id; //',
    "node.send('n2', {\ntype: String('a'),\n});\nmissing; //",
  ]) {
    const line = 3 + code.split('\n').findIndex((text) => text.endsWith('//'));
    assert.deepEqual(handled(code).at(-1).slice(0, 3), ['fail', 'error', String(line)], code);
  }
});

test('line markers do not change what a program computes', async () => {
  const { addLineMarkers } = await importEditorModule('runtime/lines');
  const { PROGRAMS, PIECES } = await constants();
  for (const program of [PROGRAMS, PIECES].flatMap(Object.values)) new Function(addLineMarkers(program).code);
  for (const program of [
    'const a = { n: 1, get() { return this.n; } }\nlet b = 2\na\n.n++\nreturn [a\n.get(), b]',
    'const a = null; return [a\n?.b\n.c, typeof\nmissing, (\ntypeof missing)]',
    'const a = { n: 1, is() { return this === a; } }; return [(\na.is)(), delete (\na.n), a.n, typeof (\nmissing)]',
    'let a, b; ({\na,\nb = 2,\n} = { a: 1 }); [\na,\nb,\n] = [b, a]; (\na) = 5; return { \na,\nb }',
    'const all = {\nf: () => {},\ng: class {},\n}; return [all.f.name, all.g.name, Math.max(\n1,\n...[2, 3],\n)]',
    'class A { m() { return 1; } } class B extends A { m() { return super\n.m(); } } return new B(\n)\n.m()',
  ]) {
    const source = `(function () {\n${program}\n})()`;
    const result = (code) => new Function(`return ${code}`)();
    assert.deepEqual(result(addLineMarkers(source).code), result(source), program);
  }
});

test('a character that JavaScript does not allow is named', () => {
  for (const [line, key, values] of [
    ['let a\u200b = 1;', 'invisibleCharacter', { code: 'U+200B', column: 6 }],
    ['\u200dlet a;', 'invisibleCharacter', { code: 'U+200D', column: 1 }],
    ['let a = \u00ad1;', 'invisibleCharacter', { code: 'U+00AD', column: 9 }],
    ['let a = “b”;', 'lookalikeCharacter', { character: '“', code: 'U+201C', column: 9, plain: '"' }],
    ["let ä = '；“'；", 'lookalikeCharacter', { character: '；', code: 'U+FF1B', column: 13, plain: ';' }],
    ["f('a’, 'b');", 'lookalikeCharacter', { character: '’', code: 'U+2019', column: 5, plain: "'" }],
    ['let a = "b”;', 'lookalikeCharacter', { character: '”', code: 'U+201D', column: 11, plain: '"' }],
    ['let a = 2 – 1;', 'lookalikeCharacter', { character: '–', code: 'U+2013', column: 11, plain: '-' }],
    ['f（1);', 'lookalikeCharacter', { character: '（', code: 'U+FF08', column: 2, plain: '(' }],
    ['let a = 😀;', 'illegalCharacter', { character: '😀', code: 'U+1F600', column: 9 }],
  ]) {
    assert.deepEqual(begin(`// “fine”\n${line}`), [['fail', 'error', '2', fill(texts[key], values)]]);
  }
  assert.match(begin('no\u200cde.id;').join(), /no<U\+200C>de is not defined/);
  assert.doesNotMatch(begin("let a = '“' +; // ”").join(), /U\+/);
});

test('an error in a microtask ends the run like one in a timer', () => {
  for (const callback of ["() => { throw new Error('lost'); }", "async () => { await 0; throw new Error('lost'); }"]) {
    assert.deepEqual(handled(`queueMicrotask(${callback});`), [['fail', 'error', '3', 'Error: lost']]);
  }
  const order = "Promise.resolve().then(() => console.log(1)); queueMicrotask(() => console.log(2)); await 0; console.log(3);";
  assert.deepEqual(printed(handled(order)), ['1', '2', '3']);
});

test('an unhandled rejection is printed, unless it has an error code or gets a handler in time', () => {
  const lost = [['log', fill(texts.hiddenError, { line: 3, error: 'Error: lost' })]];
  assert.deepEqual(handled("Promise.resolve().then(() => { throw new Error('lost'); });"), lost);
  assert.deepEqual(handled("(async () => { throw new Error('lost'); })();"), lost);
  assert.deepEqual(handled("Promise.reject('lost');"), [['log', fill(texts.unhandledRejection, { error: 'lost' })]]);
  assert.deepEqual(handled('Promise.reject({ code: 0 });'), []);
  assert.deepEqual(handled("const late = Promise.reject(new Error('seen')); await 0; late.catch(() => {});"), []);
});

test('an unhandled TypeError ends the run, whatever else the program says', () => {
  const stray = 'Promise.resolve().then(() => null.field);';
  for (const rest of ['', '// catch up', 'try {} catch {}', 'Promise.resolve().then(String, String);']) {
    assert.match(handled(stray + rest).join(), /^fail,error,3,TypeError/, rest);
  }
});

test('the garbage collector leaves a suspended async function intact', () => {
  begin(`(async () => {
    const inbox = [];
    let resume;
    node.on('ask', (request) => { inbox.push(request); resume(); });
    while (true) {
      await new Promise((resolve) => { resume = resolve; });
      const cycle = [new ArrayBuffer(1e6)];
      cycle.push(cycle);
      node.reply(inbox.pop(), { type: 'ok' });
    }
  })();`);
  for (let i = 0; i < 100; i++) assert.deepEqual(bodies(ask()), [{ type: 'ok', in_reply_to: 3 }]);
});

test('a trap that no limit explains is reported as our fault, and the next run is unaffected', async () => {
  const [{ QuickJs }, { Interpreter }] = await Promise.all(['runtime/quickjs', 'runtime/interpreter'].map(importEditorModule));
  const js = await QuickJs.open(interpreterFiles()['quickjs.wasm']);
  const interpreter = new Interpreter(js);
  const effectsOfStart = () => (interpreter.begin(['n1'], 'console.log(1);', 1), interpreter.handle('start\tn1\t0\t1'));
  const { onHostCall } = js;
  js.onHostCall = () => {
    throw new WebAssembly.RuntimeError('unreachable');
  };
  assert.equal(effectsOfStart(), 'fail\tinternal\t0\tRuntimeError: unreachable\n');
  js.onHostCall = onHostCall;
  assert.equal(effectsOfStart(), 'log\t1\n');
});

test('a compressed program survives its link, and damage to the link is noticed', async () => {
  const { packCompressed, unpack } = await importEditorModule('link');
  const program = `// Größe, 大小\n${engine.example('raft', 'solution')}`;
  const packed = packCompressed(program);
  assert.equal(unpack(packed), program);
  assert.ok(packed.length < program.length / 1.5);
  for (const damaged of [packed.slice(0, -1), packed.slice(0, 500), `${packed}0`, packed.slice(0, 500) + packed.slice(-5), 'z..9']) {
    assert.equal(unpack(damaged), undefined);
  }
});

test('a likely bug that the program catches is printed', () => {
  assert.match(handled('try { nobody(); } catch {}').join(), /^log,Line 3 .*nobody is not defined$/);
});

test('a program reaches nothing outside', () => {
  const outside = ['fetch', 'XMLHttpRequest', 'WebSocket', 'document', 'window', 'localStorage', 'std', 'os', 'WebAssembly'];
  assert.deepEqual(resultOf(`${JSON.stringify(outside)}.filter((name) => name in node.send.constructor('return globalThis')())`), []);
  assert.deepEqual(resultOf('process.env'), {});
  assert.match(resultOf("await import('net').catch(String)"), /net isn't available/);
  assert.match(resultOf("await import('fs').then((fs) => fs.readFileSync('/etc/passwd')).catch(String)"), /no file system/);
});

for (const [what, code, kind] of [
  ['an endless loop', 'for (;;) try { for (;;); } catch {}', 'steps'],
  ['an endless loop of promises', 'for (;;) await 0;', 'steps'],
  ['a regular expression that backtracks', "/(a+)+b/.test('a'.repeat(60));", 'steps'],
  ['a loop around a slow built-in function', 'const all = Array(1e5).fill(1); for (;;) all.sort();', 'steps'],
  ['a loop that only copies', 'const all = new Uint8Array(1e7); for (;;) all.copyWithin(1, 0);', 'steps'],
  ['a flood in one handler', "for (;;) node.send('n2', { type: 'hi' });", 'steps'],
  ['a growing list', 'const all = []; for (;;) all.push({});', 'memory'],
  ['an out-of-memory error that is caught', 'try { new ArrayBuffer(1e8); } catch {}', 'memory'],
  ['code that is nested too deeply', "eval('('.repeat(1e5));", 'error'],
]) {
  test(`${what} ends within two seconds, the same way each time, and leaves no trace`, () => {
    const before = process.cpuUsage();
    const effects = handled(code);
    assert.ok(process.cpuUsage(before).user < 2e6);
    assert.match(effects.join(), new RegExp(`^fail,${kind},[23],`));
    assert.deepEqual(handled(code), effects);
    assert.equal(resultOf('1 + 1'), 2);
  });
}

test('the steps of all calls of a run are limited too, and the failure says so', () => {
  // Copying costs many steps and little time.
  let effects = handled('(globalThis.all ??= new Uint8Array(1e7)).copyWithin(1, 0);');
  let calls = 0;
  for (; !effects.length; effects = ask()) assert.ok(++calls < 1000);
  assert.ok(calls > 100);
  assert.match(effects.join(), /^fail,steps,\d+,run$/);
  assert.match(handled('for (;;);').join(), /^fail,steps,\d+,$/);
});

test('garbage with cycles is collected', () => {
  assert.deepEqual(handled('for (let i = 0; i < 300; i++) { const a = { big: new ArrayBuffer(2e5) }; a.self = a; }'), []);
});

test('an expensive call reports its steps, and a cheap one does not', () => {
  const kindsOf = (code) => (begin(`node.on('ask', () => { ${code} });`, { options: [], ignore: [] }), ask().map(([kind]) => kind));
  assert.deepEqual([kindsOf(''), kindsOf('for (let i = 0; i < 1e4; i++);')], [[], ['steps']]);
});

test('a reply that no RPC awaits goes to its handler', () => {
  const program = "node.on('pong', ({ body }) => console.log(body.in_reply_to));";
  const pong = () => deliver({ type: 'pong', in_reply_to: 5 }, { src: 'n2' });
  begin(program);
  assert.deepEqual(pong(), [['log', '5']]);
  assert.deepEqual(deliver({ type: 'other_ok', in_reply_to: 5, msg_id: 6 }, { src: 'n2' }), []);
});

const OBSERVED = { ignore: ['steps'] };
const statesIn = (effects) => effects.filter(([kind]) => kind === 'state').map(([, json]) => JSON.parse(json));

test('an observed node reports its disk and what it shows, whenever they change', () => {
  const program = `node.disk.seen ??= new Set(); const state = { role: 'follower' }; node.show(state);
    node.on('ask', () => { node.disk.seen.add(7); state.votes = new Map([['n2', true]]); });`;
  assert.deepEqual(statesIn(begin(program, OBSERVED)), [{ disk: { seen: [] }, shown: { role: 'follower' } }]);
  assert.deepEqual(statesIn(ask()), [{ disk: { seen: [7] }, shown: { role: 'follower', votes: { n2: true } } }]);
  assert.deepEqual(ask(), []);
  assert.deepEqual(statesIn(start('n1', 50)), [{ disk: { seen: [7] }, shown: { role: 'follower' } }]);
  assert.deepEqual([begin(program, { ...OBSERVED, options: [] }), ask()], [[], []]);
  assert.deepEqual(statesIn(begin('node.disk.count = 1;', OBSERVED)), [{ disk: { count: 1 }, shown: null }]);
});

test('a state is valid JSON of at most 2,000 bytes, and a long list keeps its newest items', () => {
  const stateOf = (value) => {
    const [[kind, json]] = begin(`node.show(node.disk.it = ${value});`, OBSERVED);
    assert.ok(kind === 'state' && Buffer.byteLength(json) <= 2000, value);
    return JSON.parse(json).disk.it;
  };
  const log = stateOf("Array.from({ length: 500 }, (_, term) => ({ term, text: '大'.repeat(200) }))");
  assert.deepEqual([log[0], log.at(-1).term], [`… +${501 - log.length}`, 499]);
  assert.deepEqual(stateOf('[NaN, 2n, undefined, "a\\tb\\n"]'), ['NaN', '2', null, 'a\tb\n']);
  assert.deepEqual(stateOf('{ get boom() { throw 1; } }'), { boom: '[Getter]' });
  assert.deepEqual(stateOf('((a) => (a.self = a))({})'), { self: '…' });
  stateOf('Array(20).fill().reduce((inner) => Array(50).fill(inner), 0)');
  stateOf("Object.fromEntries(Array.from({ length: 5000 }, (_, i) => ['key'.repeat(50) + i, i]))");
});

test('observing costs no steps', () => {
  const callsUntilLimit = (options) => {
    begin("node.on('ask', () => { node.disk.at = [Date.now()]; (globalThis.all ??= new Uint8Array(2e5)).fill(1); });", options);
    let calls = 0;
    while (ask({ ms: calls }).at(-1)?.[0] !== 'fail') calls++;
    return calls;
  };
  assert.equal(callsUntilLimit(['observe']), callsUntilLimit([]));
});

test('crypto draws from the seed', () => {
  const uuids = (seed) => resultOf('Array.from({ length: 50 }, () => crypto.randomUUID())', { seed });
  assert.deepEqual(uuids(1), uuids(1));
  assert.equal(new Set([...uuids(1), ...uuids(2)]).size, 100);
  for (const uuid of uuids(3)) assert.match(uuid, /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  for (const encoding of ['hex', 'base64', 'base64url']) {
    const [bytes, text] = resultOf(`((bytes) => [[...bytes], bytes.toString('${encoding}')])(crypto.randomBytes(31))`);
    assert.equal(text, Buffer.from(bytes).toString(encoding));
  }
  assert.deepEqual(new Set(resultOf('Array.from({ length: 99 }, () => crypto.randomInt(3, 6))')), new Set([3, 4, 5]));
});

test('a program that cannot run as pasted is told what to write instead', () => {
  const undefinedName = (name) => ({ error: `ReferenceError: ${name} is not defined` });
  const missingMethod = (name) => ({ error: `TypeError: ${name} is not a function` });
  for (const [program, key, values] of [
    ["let a;\nexport * from './log.js';", 'noExport'],
    ["import * as Node from './node';\nNode.on('a', (request: Node.Message) => {});", 'typeScript', { sample: ': Node.Message', line: 2 }],
    ['interface Body { type: string }', 'typeScript', { sample: 'interface Body', line: 1 }],
    ['const seen = new Set<number>();', 'typeScript', { sample: '<number>', line: 1 }],
    ['const body = request.body as Echo;', 'typeScript', { sample: 'as Echo', line: 1 }],
    ['const first = node.ids[0]!;', 'typeScript', { sample: 'node.ids[0]!', line: 1 }],
    ['abstract class A {}', 'typeScript', { sample: 'abstract class A', line: 1 }],
    ['import json\nprint(1)', 'otherLanguage', { language: 'Python' }],
    ['package main\n\nimport "log"', 'otherLanguage', { language: 'Go' }],
    ['import sys\ndef main():\n    pass', 'otherLanguage', { language: 'Python' }],
    ["node.on('ask', (request) => {\n  await node.rpc('n2', request.body);\n});", 'needsAsync'],
    ['function main() {\n  for await (const line of lines) {}\n}', 'needsAsync'],
    ["node.on('echo', (request) => {\n", 'unexpectedEnd'],
    ["const Node = require('./node');\nconst node = new Node();", 'ownClass'],
    ["const { MaelstromNode } = require('./node');\nconst node = new MaelstromNode();", 'ownClass'],
    ['setInterval(() => {}, 100).unref();', 'noUnref'],
    ['uuidv4();', 'useInstead', { ...undefinedName('uuidv4'), replacement: 'crypto.randomUUID()' }],
    ['const request = {};\nreqeust.body;', 'didYouMean', { ...undefinedName('reqeust'), similar: 'request' }],
    ['new Gossiper();', 'undeclared', undefinedName('Gossiper')],
    ["node.handle('echo', () => {});", 'useInstead', { ...missingMethod('node.handle'), replacement: 'node.on(type, handler)' }],
    ['node.id();', 'useInstead', { ...missingMethod('node.id'), replacement: 'node.id' }],
    ['node.run();', 'deleteCall', missingMethod('node.run')],
    ['node.repyl();', 'didYouMean', { ...missingMethod('node.repyl'), similar: 'node.reply' }],
    ['node.broadcast();', 'availableMethods', { ...missingMethod('node.broadcast'), methods: 'on, reply, send, rpc, show' }],
  ]) {
    assert.equal(begin(program).at(-1)?.[3], fill(texts[key], values), program);
    assert.ok(Buffer.byteLength(fill(texts[key], values)) <= 120, `the verdict would cut off ${key}`);
  }
  for (const [name, key] of [['fs', 'noFileSystem'], ['./utils', 'ownModule'], ['lodash', 'unknownModule']]) {
    const reason = fill(texts[key], { name });
    assert.deepEqual(begin(`\nrequire('${name}').readFileSync('a');`), [['unsupported', reason], ['fail', 'error', '2', `Error: ${reason}`]]);
  }
});

test('a module runs like a script, and its errors keep their lines', () => {
  for (const program of [
    "import { randomInt as one, /* and */ randomUUID } from 'node:crypto'; console.log(one(1, 2), typeof randomUUID);",
    "import crypto from 'crypto'\nimport * as all from 'crypto'\nimport 'process'\nconsole.log(crypto.randomInt(1, 2), typeof all.randomUUID)",
    "import { default as Emitter } from 'events'; export default class A extends Emitter {} console.log(1, typeof new A().on);",
    'export const a = 1; export async function b() {} export { a as c }; export default { a }; console.log(a, typeof b);',
    "#!/usr/bin/env node\nconst { default: crypto, randomUUID } = await import('crypto'); console.log(crypto.randomInt(1, 2), typeof randomUUID); // end",
    "console.log(1, 'function'); if (node.id) return; console.log(2);",
    "import fs from 'fs'; fs.writeSync(process.stderr.fd, '1 function\\n');",
  ]) {
    assert.deepEqual(begin(program), [['log', '1 function']], program);
  }
  assert.match(begin("import {\n  v4,\n} from 'uuid';\nawait 0;\nthrow new Error('late');").join(), /^fail,error,5,Error: late$/);
  assert.deepEqual(begin("import { setTimeout } from 'timers/promises'; setTimeout(7);"), [['set', '1', '7']]);
});

test('what the runtime lacks is told apart from a bug', () => {
  const reasonFor = (program) => begin(program).find(([kind]) => kind === 'unsupported')?.[1];
  for (const [program, name] of [
    ['new TextEncoder();', 'TextEncoder'],
    ["crypto.createHash('md5');", 'crypto.createHash'],
    ["const { createHash } = require('crypto'); try { createHash('md5'); } catch {}", 'crypto.createHash'],
    ['process.stdin.pipe(process.stdout);', 'process.stdin.pipe'],
    ["require('readline').createInterface(process.stdin).setPrompt('');", 'readline.setPrompt'],
    ['process.versions.node;', 'process.versions'],
    ['setInterval(() => {}, 100).unref();', 'timer.unref()'],
    ['console.log(import.meta.url);', 'import.meta'],
  ]) {
    assert.equal(reasonFor(program), fill(texts.notAvailable, { name, line: 1 }), program);
  }
  assert.equal(reasonFor("try { require('fs').writeFileSync('state', ''); } catch {}"), texts.noFileSystem);
  assert.equal(reasonFor("const node = require('./node');\nnode.handle('echo');"), fill(texts.ownLibrary, { name: './node', line: 2 }));
  for (const bug of ['null.x;', 'bufer;', 'crypto.randomUUId();', "require('./node').repyl();", "require('./node'); node.seen.add(1);", 'node.handle();', 'process.env.A.b;']) {
    assert.equal(reasonFor(bug), undefined, bug);
  }
  assert.equal(printed(begin("console.log(require('fs'), require('crypto'), require('./node').id);")).length, 1);
});

test('an ordinary syntax error is not mistaken for TypeScript', () => {
  for (const program of ["node.reply(request, type: 'ok');", "node.on('a', () => {\n  const a = { b: 1\n  c: 2 };\n});", 'const a = b ? c : d : e;']) {
    assert.match(begin(program)[0][3], /^SyntaxError: (expecting|unexpected)/i, program);
  }
});

test('each bug hunt differs from the correct Raft in exactly one place', async () => {
  const { HUNTS } = await importEditorModule('hunts');
  const solution = engine.example('raft', 'solution');
  for (const [hunt, [correct, faulty]] of Object.entries(HUNTS)) {
    assert.equal(solution.split(correct).length, 2, hunt);
    assert.equal(engine.example(`raft/${hunt}`, 'start'), solution.replace(correct, faulty));
    assert.equal(engine.example(`raft/${hunt}`, 'solution'), solution);
  }
});

test('every comment of the examples and pieces is a key of texts.json', async () => {
  const { PROGRAMS, PIECES } = await constants();
  const comments = [PROGRAMS, PIECES].flatMap(Object.values).flatMap((file) => file.match(/\/[/*].*/g) ?? []);
  const keys = Object.keys(json('web/node/programs.texts.json')).filter((key) => key.startsWith('comment.'));
  assert.deepEqual(new Set(comments), new Set(keys.map((key) => `// {${key}}`)));
});

test('a program sees English errors in every language, and the reader sees translations', async () => {
  const lines = engine.example('broadcast', 'solution').split('\n').length;
  const program = "try { node.send('n2'); } catch (error) { console.log(error.message); }\nnode.send(7, {});";
  const english = handled(program);
  const errorReply = bodies(deliver({ type: 'other', msg_id: 4 }));

  await installInterpreter(engine, (key, values = {}) => `<${[key, ...Object.values(values)].join('\n')}>`);
  try {
    assert.deepEqual(handled(program), [english[0], ['fail', 'error', '4', 'TypeError: <badDest 7>']]);
    assert.equal(english[0][1], texts.badBody);
    const effects = deliver({ type: 'other', msg_id: 4 });
    assert.deepEqual(bodies(effects), errorReply);
    assert.match(printed(effects)[0], /^<uncaught 10 .*<noHandler other>>$/);
    assert.match(engine.example('echo', 'start'), /^\/\/ <comment.every-node>\n/);
    assert.equal(engine.example('broadcast', 'solution').split('\n').length, lines);
  } finally {
    await installInterpreter(engine);
  }
});

// Runs Write a Node with the real module and interpreter, and checks the verdicts of examples, pieces and buggy programs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';
import { englishTable } from '../../web/generator/i18n/tables.mjs';
import { sentence } from '../sentence.mjs';

const engine = await loadEngine('build/web', 'write-a-node');
const [{ example }, { applyPiece }, { CHALLENGES }, { HUNTS }, { MAX_LINES }] = await Promise.all(['programs', 'pieces', 'challenges', 'hunts', 'runtime/output'].map(importEditorModule));

const ALL_FAULTS = 'lose=true&cut=true&restart=true';

/** The state after pressing Run or Find. */
function judged(challenge, program, query = '', button = 'run') {
  openLink(engine, 'write-a-node', `challenge=${challenge}&${query}`);
  engine.setProgram(program);
  engine.press(button);
  while (engine.continueWork());
  return engine.state();
}

/** The distinct kinds of verdict over a range of seeds, sorted. */
const kindsOf = (challenge, program, query, seeds = 30) =>
  [...new Set(Array.from({ length: seeds }, (_, i) => judged(challenge, program, `seed=${i + 1}&${query}`).verdict.kind))].sort();

const failures = (...args) => kindsOf(...args).filter((kind) => kind !== 'ok');

for (const [challenge, passes, fails, kind] of [
  ['echo', ALL_FAULTS],
  ['unique-ids', 'lose=true&cut=true', 'restart=true', 'duplicate-id'],
  ['broadcast', '', 'cut=true', 'lost-message'],
  ['counter', 'nodes=1', '', 'wrong-sum'],
  ['register', 'nodes=1', '', 'not-linearizable'],
]) {
  test(`the starter program of ${challenge} passes with “${passes}”${kind ? `, and fails with “${fails}”` : ''}`, () => {
    const program = example(challenge, 'start');
    assert.equal(judged(challenge, program, 'seed=1').verdict.ok, true, 'the first Run of the page');
    assert.deepEqual(failures(challenge, program, passes), []);
    if (kind) assert.deepEqual(failures(challenge, program, fails), [kind]);
    assert.equal(judged(challenge, program, '', 'find').verdict.kind, kind ?? 'ok');
  });

  test(`the solution of ${challenge} passes under all faults`, () => {
    const program = example(challenge, 'solution');
    for (const [size, seeds] of [['nodes=1', 10], ['nodes=2', 30], ['nodes=3', 200], ['nodes=5&operations=100', 20], ['nodes=25&operations=100', 3]]) {
      assert.deepEqual(failures(challenge, program, `${size}&${ALL_FAULTS}`, seeds), [], size);
    }
    const { solved, verdict } = judged(challenge, program, '', 'find');
    assert.ok(solved.goals.every(({ met }) => met));
    assert.deepEqual([verdict.remarks, solved.warnings], [[], []]);
  });
}

test('the Raft solution survives the search, and meets its goals', () => {
  assert.deepEqual(failures('raft', example('raft', 'solution'), 'nodes=1', 3), []);
  const { solved, verdict } = judged('raft', example('raft', 'solution'), 'seeds=1', 'find');
  assert.ok(solved?.meetsGoals, verdict.words);
});

for (const hunt of ['none', ...Object.keys(HUNTS)]) {
  test(`Raft's starter program for hunt=${hunt} passes the first run, and the search breaks it`, () => {
    const program = example(`raft/${hunt}`, 'start');
    const first = judged('raft', program, `hunt=${hunt}`);
    assert.deepEqual([first.program, first.verdict.ok], ['start', true]);
    assert.equal(judged('raft', program, `hunt=${hunt}`, 'find').verdict.kind, 'not-linearizable');
  });
}

test('a Raft that replicates nothing fails', () => {
  const forward = (to) => `const forward = async (request) => node.reply(request, await node.rpc(${to}, request.body));
    ['read', 'write', 'cas'].forEach((type) => node.on(type, forward));`;
  assert.equal(judged('raft', forward("'lin-kv'")).verdict.kind, 'service-is-off');
  const { status, verdict, search } = judged('raft', example('register', 'solution'), '', 'find');
  assert.deepEqual([status, verdict.kind, search.needed.map(({ kind }) => kind)], ['failed', 'no-recovery', ['crash']]);
  assert.equal(verdict.operations[0].type, 'write');
});

test('a program that relies on a service fails the search, except a counter over seq-kv', () => {
  const asking = (challenge, service) => `node.rpc('${service}', { type: 'read', key: 0 }).catch(() => {});\n${example(challenge, 'solution')}`;
  const outcomeOf = (challenge, service) => {
    const { status, verdict } = judged(challenge, asking(challenge, service), '', 'find');
    return [status, verdict.kind];
  };
  assert.deepEqual(outcomeOf('echo', 'seq-kv'), ['failed', 'service-is-off']);
  assert.deepEqual(outcomeOf('counter', 'lin-kv'), ['failed', 'service-is-off']);
  assert.deepEqual(outcomeOf('counter', 'seq-kv'), ['passed', 'ok']);
});

test("only the learner's own program wins the story's challenge", () => {
  for (const [program, isWon] of [['solution', false], [applyPiece(example('counter', 'start'), 'counter', 'repeat'), true]]) {
    openLink(engine, 'write-a-node', 'seed=7');
    engine.loadTask('challenge');
    engine.setProgram(program);
    engine.press('find');
    while (engine.continueWork());
    assert.deepEqual([engine.state().status, engine.story().screen === 'result'], ['passed', isWon]);
  }
});

test('the trace lists a heal before the partition that replaces it', () => {
  judged('echo', 'solution', 'schedule=t900.100_P100.400.0.1_P400.800.0.2');
  const faults = engine.trace().events.filter(({ kind }) => kind === 'fault' || kind === 'recovery');
  assert.deepEqual(faults.map(({ kind }) => kind), ['fault', 'recovery', 'fault', 'recovery']);
});

test('a search is inconclusive if over a tenth of its runs hit a limit', () => {
  const hoarder = (requests) => `let count = 0;
    node.on('echo', (request) => {
      if (++count > ${requests}) new ArrayBuffer(1e8);
      node.reply(request, { type: 'echo_ok', echo: request.body.echo });
    });`;
  const few = judged('echo', hoarder(30), '', 'find');
  assert.deepEqual([few.status, few.inconclusive, few.search.cutShort > 0], ['passed', false, true]);
  const many = judged('echo', `if (Date.now() > 0 || node.ids.length > 3) new ArrayBuffer(1e8);\n${example('echo', 'solution')}`, 'restart=true', 'find');
  assert.deepEqual([many.status, many.inconclusive, many.solved], ['error', true, null]);
  assert.match(engine.describe(), sentence(englishTable('write-a-node').inconclusive, { count: many.search.cutShort }));
});

test('a breakdown of the interpreter is an error, not a failure of the program', () => {
  const { interpreter } = engine;
  engine.interpreter = (call, program) => (call.startsWith('message') ? 'fail\tinternal\t0\tunreachable' : interpreter(call, program));
  try {
    const { status, verdict } = judged('echo', 'solution', '', 'find');
    assert.deepEqual([status, verdict.kind], ['error', 'internal-error']);
  } finally {
    engine.interpreter = interpreter;
  }
});

test('a program that speaks the protocol on stdin and stdout is judged like any other', () => {
  const program = (id) => `let count = 0;
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const fields = body.type === 'generate' ? { id: ${id} } : {};
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...fields } }));
    });`;
  assert.deepEqual(failures('unique-ids', program('[process.pid, ++count].join()'), ALL_FAULTS), []);
  assert.deepEqual(failures('unique-ids', program('[dest, ++count].join()'), ALL_FAULTS), ['duplicate-id']);
});

test('the solution of Broadcast meets the strictest of each published goal', () => {
  const { messages, operations, medianMs, slowestMs } = judged('broadcast', example('broadcast', 'solution'), 'nodes=25&operations=100');
  assert.ok(messages / operations < 20 && medianMs < 400 && slowestMs < 600, [messages, operations, medianMs, slowestMs].join());
});

/** Returns the challenge and its example with one substring replaced. */
function changed(challenge, which, from, to) {
  const program = example(challenge, which);
  assert.ok(program.includes(from), from);
  return [challenge, program.replace(from, to)];
}

const FORGETFUL_FLOOD = "for (const other of others) node.send(other, { type: 'gossip', message: request.body.message });";
const ASKS_TWICE = "setTimeout(() => node.rpc(leader, body), 400), node.reply(request, await";

for (const [what, [challenge, program], query, kind] of [
  ['another text', changed('echo', 'start', 'echo });', "echo: 'hi' });"), '', 'wrong-echo'],
  ['a wrong type', changed('echo', 'start', 'echo_ok', 'echo'), '', 'wrong-type'],
  ['no reply', ['echo', "node.on('echo', () => {});"], '', 'no-answer'],
  ['no handler', ['echo', '// nothing'], '', 'only-errors'],
  ['send in place of reply', changed('echo', 'start', 'reply(request,', 'send(request.src,'), '', 'not-a-reply'],
  ['a misspelled name', changed('echo', 'start', 'request.body', 'reqest.body'), '', 'error'],
  ['an endless loop', changed('echo', 'start', 'const {', 'while (true);\nconst {'), '', 'too-many-steps'],
  ['a growing list', ['echo', "const all = []; node.on('echo', () => { for (;;) all.push([]); });"], '', 'too-much-memory'],
  ['timers that multiply', ['echo', 'const twice = () => { setTimeout(twice); setTimeout(twice); }; twice();'], '', 'too-many-timers'],
  ['a count without the name', changed('unique-ids', 'solution', 'node.id}-', "''}"), '', 'duplicate-id'],
  ['a disk that is emptied at each start', changed('unique-ids', 'solution', '??=', '='), 'restart=true', 'duplicate-id'],
  ['a set in place of a list', changed('broadcast', 'start', '[...seen]', 'seen'), '', 'bad-member'],
  ['an answer that repeats the request', changed('broadcast', 'start', "{ type: 'broadcast_ok' }", "{ ...request.body, type: 'broadcast_ok' }"), '', 'extra-member'],
  ['a node that does not exist', changed('broadcast', 'start', 'send(other', "send('n99'"), '', 'unknown-receiver'],
  ['gossip that never ends', changed('broadcast', 'start', 'seen.add(request.body.message);', FORGETFUL_FLOOD), '', 'too-many-messages'],
  ['retries from memory', changed('broadcast', 'solution', 'node.disk.seen ??= ', ''), 'restart=true', 'lost-message'],
  ['sums that are added twice', changed('counter', 'solution', 'Math.max(sums[id] ?? 0, theirs[id])', '(sums[id] ?? 0) + theirs[id]'), '', 'wrong-sum'],
  ['a cas that does not compare', changed('register', 'solution', 'now !== from', 'false'), '', 'not-linearizable'],
  ['a write that is sent twice', changed('register', 'solution', 'node.reply(request, await', ASKS_TWICE), 'operations=40', 'not-linearizable'],
  ['a timeout that is called definite', changed('register', 'solution', 'body));\n}', 'body, 150).catch(() => ({ type: "error", code: body.type === "read" ? 0 : 11 })));\n}'), 'operations=40', 'not-linearizable'],
]) {
  test(`${what}: ${kind}`, () => {
    assert.ok(failures(challenge, program, query, kind.startsWith('too') ? 1 : 10).includes(kind), failures(challenge, program, query, 1).join());
  });
}

test('a number that nobody sent passes, as in Maelstrom, but Run and the search report it', () => {
  const [challenge, program] = changed('broadcast', 'solution', 'seen ??= new Set()', 'seen ??= new Set([-1])');
  const texts = englishTable('write-a-node');
  for (const [button, outcome] of [['run', texts.passed_with_remark], ['find', texts.solved_with_remark]]) {
    const { verdict } = judged(challenge, program, '', button);
    assert.deepEqual([verdict.ok, verdict.remarks.map(({ kind }) => kind)], [true, ['invented-message']]);
    engine.advance(60);
    assert.match(engine.describe(), sentence(`${outcome} ${texts.invented}`, { value: -1 }));
  }
});

test('printing changes neither the verdict nor the run', () => {
  const prints = `const loop = { id: 1n, get next() { throw Math.random(); }, toJSON: () => node.disk.last++ }; loop.self = loop;
    console.log(loop, new TypeError('only printed')); console.assert(false, loop); console.table([loop]);`;
  const outcome = (program) => {
    const { log, ...state } = judged('unique-ids', `${program}// own`, `seed=3&operations=100&${ALL_FAULTS}`);
    return { state, lines: log.length };
  };
  const quiet = outcome(example('unique-ids', 'solution'));
  const loud = outcome(changed('unique-ids', 'solution', 'node.reply(', `${prints} node.reply(`)[1]);
  assert.equal(quiet.state.verdict.ok, true);
  assert.deepEqual(loud, { state: quiet.state, lines: MAX_LINES });
});

test('line numbers, error codes and IDs read as they do in the program, without a thousands separator', () => {
  assert.match(judged('echo', `${'\n'.repeat(1233)}null.x;`).verdict.words, /line 1234\b/);
  judged('echo', "node.on('echo', (request) => node.reply(request, { type: 'error', code: 1234 }));");
  const shown = JSON.stringify([engine.state(), engine.trace()]);
  assert.match(shown, /code 1234\b.*: error 1234\b/);
  assert.doesNotMatch(shown, /1,234/);
  const sameId = "node.on('generate', (request) => node.reply(request, { type: 'generate_ok', id: 123456 }));";
  assert.match(judged('unique-ids', sameId).verdict.words, /ID 123456\b/);
});

test('a piece leaves a shebang on the first line', () => {
  const program = applyPiece(`#!/usr/bin/env node\n${example('broadcast', 'start')}`, 'broadcast', 'retry');
  assert.equal(judged('broadcast', program).verdict.ok, true);
});

test('the same seed gives the same run, whatever ran before', () => {
  const program = applyPiece(example('unique-ids', 'start'), 'unique-ids', 'random');
  const run = (seed) => [judged('unique-ids', `${program}\nconsole.log(Math.random());`, `seed=${seed}&${ALL_FAULTS}`), engine.history()];
  const first = run(5);
  assert.notDeepEqual(run(6)[0].log, first[0].log);
  judged('echo', 'for (;;);');
  assert.deepEqual(run(5), first);
});

test('any two pieces make a program without errors, and a piece changes nothing the second time', () => {
  for (const [challenge, { pieces }] of Object.entries(CHALLENGES)) {
    for (const [one, other] of pieces.flatMap((a) => pieces.map((b) => [a.id, b.id]))) {
      const first = applyPiece(example(challenge, 'start'), challenge, one);
      const second = applyPiece(first, challenge, other);
      if (one === other) assert.equal(second, first);
      const { verdict, log } = judged(challenge, second);
      assert.match(verdict.kind, /^(ok|wrong-echo|duplicate-id|wrong-sum|not-linearizable)$/, `${one}, ${other}: ${verdict.words}`);
      assert.doesNotMatch(JSON.stringify(log), /threw|no handler/, `${challenge}: ${one}, ${other}`);
    }
  }
});

test('the first three hints of Broadcast lead to a program that no search breaks', () => {
  assert.ok(judged('broadcast', applyPiece(example('broadcast', 'start'), 'broadcast', 'retry'), '', 'find').solved);
});

for (const [challenge, ...pieces] of [
  ['unique-ids', 'name'],
  ['broadcast', 'repeat', 'disk'],
  ['counter', 'repeat', 'disk'],
  ['register', 'leader', 'disk'],
  ['register', 'service'],
]) {
  test(`the pieces ${pieces.join(' and ')} pass Run for ${challenge}`, () => {
    const program = pieces.reduce((text, piece) => applyPiece(text, challenge, piece), example(challenge, 'start'));
    assert.deepEqual(failures(challenge, program, ALL_FAULTS), []);
  });
}

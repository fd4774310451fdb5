// The `judge` command on what students really hand in. tests/packages/judge.test.mjs covers its options.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';
import { CSV } from '../../web/package/npm/judge/csv.mjs';
import { findSubmissions } from '../../web/package/npm/judge/submissions.mjs';
import { emptyFolder } from '../packages/folders.mjs';

const { example, wrapForMaelstrom } = await importEditorModule('programs');
const COMMAND = resolve('web/package/npm/command.mjs');

const echoing = (echo = 'request.body.echo') => `node.on('echo', (request) => node.reply(request, { type: 'echo_ok', echo: ${echo} }));\n`;
const ECHO = echoing();
const ZIP = Buffer.from('PK\x03\x04\0\0', 'latin1');

/** A name that ends in a slash is an empty folder. */
function folderWith(files) {
  const folder = emptyFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(name.endsWith('/') ? join(folder, name) : dirname(join(folder, name)), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(join(folder, name), content);
  }
  return folder;
}

const run = (folder, ...options) => spawnSync(process.execPath, [COMMAND, 'judge', ...options, '.'], { cwd: folder, encoding: 'utf8', maxBuffer: 1e8 });
const judge = (challenge, files, ...options) => JSON.parse(run(folderWith(files), '--json', '--challenge', challenge, ...options).stdout);

/** Judges programs for Echo. Each comes with its status, and a pattern for its message. */
function checkAll(cases) {
  const results = judge('echo', Object.fromEntries(Object.entries(cases).map(([name, [content]]) => [name, content])));
  assert.deepEqual(results.map(({ file }) => file).sort(), Object.keys(cases).sort());
  for (const { file, status, message } of results) {
    assert.equal(status, cases[file][1], `${file}: ${message}`);
    assert.match(message, cases[file][2] ?? /./, file);
  }
}

test('a download is judged by the program in it, whichever release saved it', () => {
  const firstAdapter = readFileSync('tests/judge/first-adapter.txt', 'utf8');
  const download = wrapForMaelstrom(ECHO);
  const helped = wrapForMaelstrom(echoing('textOf(request)'));
  checkAll({
    'current.js': [download, 'passed'],
    'first.js': [`#!/usr/bin/env node\nfunction program() {\n${ECHO}}\n\n${firstAdapter}`, 'passed'],
    'signed.js': [`// Alice, 第二组\n/* Homework 1 */\n${download.replace(/^#!.*/, '').replaceAll("'", '"').replaceAll('\n', '\r\n')}`, 'passed'],
    'with-helper.js': [`${helped}function textOf(request) { return request.body.echo; }`, 'passed'],
    'helper-below.js': [helped.replace('\n}\n\n', '$&function textOf(request) {\n  return request.body.echo;\n}\n\n'), 'passed'],
    'constant-below.js': [helped.replace('\n}\n\n', '$&const textOf = (request) => request.body.echo;\n'), 'passed'],
    'helper-in-adapter.js': [helped.replace(/^connect\(\)/m, 'const textOf = (request) => request.body.echo;\n$&'), 'passed'],
    'twice.js': [download.replace(ECHO, () => download.replace(/^#!.*/, '')), 'passed'],
    'largest.js': [wrapForMaelstrom(`${ECHO}'${'x'.repeat(19_800)}';`), 'passed'],
    'module.js': [wrapForMaelstrom(`import { randomUUID } from 'node:crypto';\nawait randomUUID();\n${ECHO}`), 'passed'],
    'wrong.js': [wrapForMaelstrom(`\n${echoing('reqest.body')}`), 'failed', /line 2: ReferenceError/],
    'unbalanced.js': [wrapForMaelstrom("node.on('echo', () => {"), 'failed', /SyntaxError/],
    'nothing.js': [wrapForMaelstrom(''), 'error', /empty/],
  });
});

test('byte order marks and long comments make no difference, and another encoding is named', () => {
  const program = `// Größe\n${ECHO}`;
  const wide = (text) => Buffer.from(text, 'utf16le');
  const essay = `/*${' An essay.\n'.repeat(3000)}*/\n`;
  checkAll({
    'big-endian.js': [wide(`\ufeff${program}`).swap16(), 'passed'],
    'no-mark.js': [wide(program), 'error', /not in UTF-8/],
    'ansi.js': [Buffer.from(`\nconst größe = 1;\n${ECHO}`, 'latin1'), 'error', /not in UTF-8 \(line 2\)/],
    'dos.js': [`${ECHO}\x1a`, 'passed'],
    'marked.js': [`\ufeff#!/usr/bin/env node\n${program}`, 'passed'],
    'essay.js': [`${essay}const text = \`a\n  // b\`;\n${echoing("text.length === 8 && '//' && request.body.echo")}`, 'passed'],
    'essay-wrong.js': [`${essay}null.x;`, 'failed', /line 3002/],
    'too-long.js': [`${ECHO}'${'x'.repeat(20_000)}';`, 'error', /limit is 20,000/],
  });
});

test('a program that we cannot run is an error, and only a bug is a failure', () => {
  checkAll({
    'package.js': [`import _ from 'lodash';\n${ECHO}`, 'error', /lodash/],
    'library.js': [`const { log } = require('./helpers');\n${ECHO}`, 'error', /\.\/helpers/],
    'own-node.js': ["const { Server } = require('./node');\nnew Server().start();", 'error', /your own \.\/node/],
    'late-import.js': [`(async () => { await import('express');\n${ECHO} })();`, 'error', /express/],
    'caught.js': ["node.on('echo', (request) => { try { Buffer.from('a'); } catch { throw { code: 13 }; } });", 'error', /Buffer/],
    'types.js': [`const count: number = 0;\n${ECHO}`, 'error', /TypeScript/],
    'types.ts': [`abstract class A {}\n${ECHO}`, 'error', /TypeScript/],
    'python.js': ['def main():\n    pass\n', 'error', /Python/],
    'rich.js': ['{\\rtf1\\ansi node.on}', 'error', /rich text/],
    'renamed.js': [ZIP, 'error', /archive/],
    'typo.js': [`import { randomUUID } from 'crypto';\n${echoing('reqest.body.echo')}`, 'failed', /line 2/],
    'syntax.js': ["import { randomUUID } from 'crypto';\nexport const a = ;", 'failed', /line 2: SyntaxError/],
  });
});

/** What findSubmissions() makes of a folder: for each student, the program or else a pattern for the problem. */
function checkFolder(files, expected, folder = folderWith(files)) {
  const found = findSubmissions(folder, 'echo', () => {});
  assert.deepEqual(found.map(({ submission }) => submission), Object.keys(expected));
  for (const { submission, file, problem } of found) {
    if (expected[submission] instanceof RegExp) assert.match(problem, expected[submission], submission);
    else assert.deepEqual([file, problem], [join(folder, expected[submission]), undefined]);
  }
  return found;
}

test('each student gets exactly one row', () => {
  const files = {
    'ann.js': ECHO,
    'ann.pdf': '%PDF-',
    'bo/echo.ts': ECHO,
    'bo/node.js': '',
    'cy/echo.js.txt': ECHO,
    'di.zip': ZIP,
    'ed/': '',
    'flo/.DS_Store': '',
    'gus/src/server.js': `require('./util');\n${ECHO}`,
    'gus/src/util.js': '',
    'gus/test/server.test.js': "require('../src/server');",
    'gus/node_modules/a/index.js': '',
    'gus/README.md': '',
    'hal/echo.js': ECHO,
    'hal/echo-old.js': ECHO,
    'ida/v1.js': ECHO,
    'ida/v2.js': ECHO,
    'jo/report.docx': ZIP,
    'kim/echo': ECHO,
    'lee.py': '',
    'max/broadcast/main.js': '',
    'max/echo/main.js': ECHO,
    'ned.txt': 'My dog ate it.',
    'README.md': '',
    'grades.csv': '',
  };
  const folder = folderWith(files);
  symlinkSync('..', join(folder, 'gus/src/up'));
  const found = checkFolder(files, {
    'ann.js': 'ann.js',
    bo: /TypeScript/,
    cy: 'cy/echo.js.txt',
    'di.zip': /Unpack/,
    ed: /empty/,
    flo: /empty/,
    gus: 'gus/src/server.js',
    hal: 'hal/echo.js',
    ida: /several programs here: v1\.js, v2\.js/,
    jo: /only report\.docx/,
    kim: 'kim/echo',
    'lee.py': /Python/,
    max: 'max/echo/main.js',
    'ned.txt': /only ned\.txt/,
  }, folder);
  assert.match(found.find(({ submission }) => submission === 'hal').warnings.join(), /echo-old\.js/);
});

test('an export from Canvas, an unzipped folder and sections are not mistaken for students', () => {
  checkFolder(
    { 'ann_12_301_echo.js': `require('./node');${ECHO}`, 'ann_12_302_node.js': '', 'bo_LATE_13_303_echo.zip': ZIP },
    { ann_12: 'ann_12_301_echo.js', bo_LATE_13: /Unpack/ },
  );
  checkFolder({ 'export/ann.js': ECHO, 'export/bo.zip': ZIP }, { 'ann.js': 'export/ann.js', 'bo.zip': /Unpack/ });
  checkFolder(
    { 'am/ann.js': ECHO, 'am/bo.js': ECHO, 'pm/cy/echo.js': ECHO, 'pm/di/echo.js': ECHO, 'pm/ed/': '' },
    { 'ann.js': 'am/ann.js', 'bo.js': 'am/bo.js', cy: 'pm/cy/echo.js', di: 'pm/di/echo.js', ed: /empty/ },
  );
});

test('in an export from Canvas, a late or repeated upload replaces the earlier one', () => {
  const names = ['ann_12_301_echo.js', 'ann_LATE_12_350_echo-1.js', 'bo_13_99_server.js', 'bo_13_302_server-1.js', 'cy_14_303_echo.js', 'cy_14_text.html'];
  const [ann] = checkFolder(Object.fromEntries(names.map((name) => [name, ECHO])), { ann_LATE_12: names[1], bo_13: names[3], cy_14: names[4] });
  assert.match(ann.warnings.join(), /Earlier.*ann_12_301_echo\.js/);
});

test('in an export from Moodle, online text and files make one row, with or without folders', () => {
  for (const separator of ['/', '_/', '_']) {
    const [ann, annText, boText] = ['Ann Lee_12_assignsubmission_file*echo.js', 'Ann Lee_12_assignsubmission_onlinetext*onlinetext.html', 'Bo Wu_13_assignsubmission_onlinetext*onlinetext.html'].map((name) => name.replace('*', separator));
    checkFolder({ [ann]: ECHO, [annText]: '<p>Done', [boText]: '<p>Sorry' }, { 'Ann Lee_12': ann, 'Bo Wu_13': /only .*onlinetext\.html/ });
    checkFolder({ [ann]: ECHO }, { 'Ann Lee_12': ann });
  }
});

test('in an export from Blackboard, only the latest attempt counts, and a receipt is no submission', () => {
  const attempt = (user, day, file) => `HW_1_${user}_attempt_2026-03-${day}-17-05-59${file ? `_${file}` : '.txt'}`;
  const attempts = [['ann', '09', 'echo.js'], ['ann', '10', 'final.js'], ['b_wu', '09', 'server.js'], ['cy', '09', 'echo.js'], ['cy', '10'], ['4711', '09', 'echo.js'], ['4712', '09', 'echo.js']];
  const files = Object.fromEntries(attempts.flatMap(([user, day, file]) => [[attempt(user, day, file), ECHO], [attempt(user, day), "Comments: I used node.on('echo')."]]));
  checkFolder(files, {
    HW_1_4711: attempt('4711', '09', 'echo.js'),
    HW_1_4712: attempt('4712', '09', 'echo.js'),
    HW_1_ann: attempt('ann', '10', 'final.js'),
    HW_1_b_wu: attempt('b_wu', '09', 'server.js'),
    HW_1_cy: /receipt but no file/,
  });
});

test('of the copies that a browser has numbered, the last one is judged, and a warning names the others', () => {
  const names = ['ann/echo.js', 'ann/echo (1).js', 'bo/server(2).js', 'bo/server(10).js', 'cy.js', 'cy (1).js', 'team-1.js', 'team-2.js'];
  const found = checkFolder(Object.fromEntries(names.map((name) => [name, ECHO])), { ann: names[1], bo: names[3], 'cy (1).js': names[5], 'team-1.js': names[6], 'team-2.js': names[7] });
  assert.deepEqual(found.map(({ warnings }) => /judged: (.*)\.$/.exec(warnings.join())?.[1]), ['echo.js', 'server(2).js', 'cy.js', undefined, undefined]);
});

test('--seeds fails a program whose bug only a later seed finds', () => {
  const [, draw] = /draw (0\.\d+)/.exec(judge('echo', { 'a.js': "throw 'draw ' + Math.random();" }, '--seed=2')[0].message);
  const files = { 'good.js': ECHO, 'rare.js': `if (Math.random() === ${draw}) throw 'rare';\n${ECHO}` };
  assert.deepEqual(judge('echo', files).map(({ status }) => status), ['passed', 'passed']);
  const results = judge('echo', files, '--seeds=3');
  assert.deepEqual(results.map(({ status, seed, seeds }) => [status, seed, seeds]), [['passed', 1, 3], ['failed', 1, 3]]);
  assert.match(results[1].message, /rare/);
});

test('Raft is searched from five seeds by default, and any other challenge from one', () => {
  const results = ['raft', 'echo'].flatMap((challenge) => judge(challenge, { 'ann.js': '(' }));
  assert.deepEqual(results.map(({ seeds, search }) => [seeds, search.seeds]), [[5, 5], [1, 1]]);
});

test('a submission over a limit is an error that names it, and the others are judged', () => {
  const many = Object.fromEntries(Array.from({ length: 5000 }, (_, i) => [`cy/${i}.txt`, '']));
  const results = judge('echo', { 'ann.js': ' '.repeat(2_000_001), [`bo/${'a/'.repeat(30)}echo.js`]: ECHO, ...many, [`di/${'a/'.repeat(29)}echo.js`]: '(' });
  assert.deepEqual(results.map(({ status }) => status), ['error', 'error', 'error', 'failed']);
  for (const [i, limit] of [/2,000,000 bytes/, /30 levels/, /5,000 files/].entries()) assert.match(results[i].message, limit);
});

test('a submission without a program makes the exit status 1', () => {
  const { status, stdout } = run(folderWith({ 'ann.js': ECHO, 'bo/': '' }), '--csv', '--challenge', 'echo');
  assert.deepEqual([status, stdout.match(/^\w[^,]*,\w+/gm)], [1, ['ann.js,passed', 'bo,error']]);
});

test('the CSV starts with a byte order mark, and a program that leaves its work to a service fails', () => {
  const program = `const all = () => node.rpc('lin-kv', { type: 'read', key: 0 }).catch(() => {});
    node.on('generate', async (request) => { await all(); node.reply(request, { type: 'generate_ok', id: crypto.randomUUID() }); });`;
  const [head, row] = run(folderWith({ 'ann.js': program }), '--csv', '--challenge', 'unique-ids').stdout.split('\n');
  assert.match(head, /^\ufefffile,status,.*,warnings,/);
  assert.match(row, /^ann\.js,failed,/);
  assert.match(row, /lin-kv/);
});

test('no cell is a formula, whether a spreadsheet splits at commas or at semicolons', () => {
  for (const text of ['=1+1', 'x;=1+1', 'x; +1', 'x;"=1+1"', 'x;@SUM(1)', 'x\n-1+1', 'x\t=1', 'x\r=1', 'x;＝1', 'x;', 'x;"']) {
    const row = CSV.row({ file: text, submission: text, status: 'failed', message: text, warnings: [text], trace: text });
    assert.doesNotMatch(row, /(^|[,;\n\r\t])[ "]*[=+@＝-]/, text);
    assert.doesNotMatch(row, /[;\n]"/, text);
  }
});

test('a list within a cell gets no apostrophes', () => {
  assert.ok(CSV.row({ file: 'a.js', status: 'failed', warnings: [], trace: 'Two reasons:\n\n- lag\n- loss' }).includes('"Two reasons:\n\n\u00a0- lag\n\u00a0- loss"'));
});

test('a program for another challenge is told which handler it lacks', () => {
  for (const [challenge, program, missing] of [
    ['counter', example('broadcast', 'solution'), ['add']],
    ['raft', ECHO, ['read', 'write', 'cas']],
  ]) {
    const [{ status, message, search }] = judge(challenge, { 'ann.js': program });
    assert.deepEqual([status, search.missingHandlers], ['failed', missing]);
    for (const type of missing) assert.ok(message.includes(`node.on('${type}')`), message);
  }
});

test('a trace leaves out chatty output, and keeps the value that matters in a long message', () => {
  // It copies each write, but no read ever finds one.
  const program = `setInterval(() => console.log('still here'), 5);
    node.on('copy', (request) => node.reply(request, { type: 'copy_ok' }));
    for (const type of ['read', 'cas']) node.on(type, () => { throw { code: 20 }; });
    node.on('write', async (request) => {
      const padding = Array.from({ length: 40 }, (_, i) => ({ key: 'padding', value: 1000 + i }));
      const { key, value } = request.body;
      await node.rpc(node.ids[0], { type: 'copy', entries: [...padding, { key, value }, ...padding] });
      node.reply(request, { type: 'write_ok' });
    });`;
  const [{ trace }] = judge('register', { 'ann.js': program }, '--trace');
  const [, value] = /^>.* write .*value: (\d+)/m.exec(trace);
  assert.ok(trace.split('\n').length < 30 && !trace.includes('still here'), trace);
  assert.match(trace, new RegExp(`copy .*entries: \\[…, \\{key: \\d, value: ${value}\\}, …`));
});

// The `judge` command of the npm package, installed from the file of a release.

import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { loadEngine, openLink } from '../../web/generator/engine/engine.mjs';
import { importEditorModule } from '../../web/generator/engine/interpreter.mjs';
import { emptyFolder, made, run, version } from './folders.mjs';

const NAME = 'distributed-data-microsims';
const { example } = await importEditorModule('programs');
const { unpack } = await importEditorModule('link');
const engine = await loadEngine('build/web', 'write-a-node');

/** The state that a page reaches with this link. Its program waits until the reader presses Run. @param {string} link */
function stateAt(link) {
  const given = new URLSearchParams(new URL(link).hash.slice(1));
  given.set('program', unpack(given.get('program')));
  openLink(engine, 'write-a-node', given.toString());
  engine.press('run');
  return engine.state();
}

const app = emptyFolder();
const answering = (id) => `node.on('generate', (r) => node.reply(r, { type: 'generate_ok', id: ${id} }));\n`;
const FILES = {
  'package.json': '{ "private": true }',
  'uuid.js': answering('crypto.randomUUID()'),
  'windows.js': Buffer.from(`\ufeff${example('unique-ids', 'solution').replaceAll('\n', '\r\n')}`, 'utf16le'),
  'clock.js': answering('Date.now()'),
  'syntax.js': '\nnode.on(',
  'endless.js': 'for (;;);',
  'escape.js': "throw new Error('\\x1b[2J');",
  'cheat.js': 'solution',
  'empty.js': '',
  'binary.js': Buffer.from([1, 0, 2]),
  'long.js': `'${'x'.repeat(20_000)}';`,
  'raft.js': `${example('raft', 'solution')}// Edited.\n`,
  'class/b/10.js': answering('Date.now()'),
  'class/b/9.js': answering('crypto.randomUUID()'),
  'class/notes.txt': 'Not a program.',
  '=1,"2".js': answering('crypto.randomUUID()'),
  'hoarder.js': `if (Date.now() > 0 || node.ids.length > 3) new ArrayBuffer(1e8);\n${answering('crypto.randomUUID()')}`,
  'hunt.js': example('raft/early-reply', 'start'),
};
mkdirSync(join(app, 'class/b'), { recursive: true });
for (const [name, content] of Object.entries(FILES)) writeFileSync(join(app, name), content);
mkdirSync(join(app, 'folder.js'));
run('npm', ['install', '--offline', '--no-audit', '--no-fund', made('npm', `${NAME}-${version}.tgz`)], { cwd: app });

const judge = (words) => spawnSync(`node_modules/.bin/${NAME}`, ['judge', ...words.split(' ').filter(Boolean)], { cwd: app, encoding: 'utf8' });

test('correct programs pass, with progress on stderr and exit status 0', () => {
  const { status, stdout, stderr } = judge('--challenge unique-ids uuid.js windows.js');
  assert.equal(status, 0, stdout + stderr);
  assert.deepEqual(stdout.match(/^[A-Z]+ .*/gm), ['PASS  uuid.js', 'PASS  windows.js']);
  assert.match(stdout, /^2 passed, 0 failed\./m);
  assert.deepEqual(stderr.match(/\d\/\d/g), ['1/2', '2/2']);
});

test('broken files do not stop the rest, and --json lists every file in order', () => {
  const expected = {
    'syntax.js': ['failed', 'error'],
    'missing.js': ['error', undefined],
    'endless.js': ['failed', 'too-many-steps'],
    'uuid.js': ['passed', 'ok'],
    'cheat.js': ['failed', 'error'],
    'empty.js': ['error', undefined],
    'binary.js': ['error', undefined],
    'folder.js': ['error', undefined],
    'long.js': ['error', undefined],
    'clock.js': ['failed', 'duplicate-id'],
  };
  const { status, stdout } = judge(`--json --challenge=unique-ids ${Object.keys(expected).join(' ')}`);
  const results = JSON.parse(stdout);
  assert.equal(status, 1);
  assert.deepEqual(results.map(({ file, status, verdict }) => [file, [status, verdict?.kind]]), Object.entries(expected));
  for (const { file, status, message, link } of results) assert.ok(message && !!link === (status === 'failed'), file);
  assert.equal(results[0].verdict.line, 2);
});

test('the link of a failure opens a page of the package, and replays the same verdict', () => {
  const [{ link, verdict, search }] = JSON.parse(judge('--json --challenge raft --seed 2 hunt.js').stdout);
  assert.equal(verdict.kind, 'not-linearizable');
  assert.ok(search.done);
  assert.ok(existsSync(fileURLToPath(link)));
  assert.deepEqual(stateAt(link).verdict, verdict);
});

test('--site changes where links point, and a program cannot print control characters', () => {
  const { status, stdout } = judge('--challenge unique-ids --jobs 1 --site https://example.org/sims escape.js');
  assert.equal(status, 1);
  assert.match(stdout, /^ +https:\/\/example\.org\/sims\/write-a-node\/main\.html#challenge=unique-ids&/m);
  assert.ok(stdout.includes('[2J') && !stdout.includes('\x1b'));
});

test('a link to a site has the program after #, compressed, and replays the same verdict', () => {
  const [{ link, verdict }] = JSON.parse(judge('--json --challenge raft --site https://example.org/sims hunt.js').stdout);
  const { search, hash } = new URL(link);
  assert.ok(!search && /program=[^&]*/.exec(hash)[0].length < FILES['hunt.js'].length / 1.5, link);
  assert.deepEqual(stateAt(link).verdict, verdict);
});

test('a folder stands for its programs, and each result records what it depends on', () => {
  const { stdout, stderr } = judge('--json --challenge unique-ids --seed 7 class');
  assert.match(stderr, /^Skipped.*\n +class\/notes\.txt\n$/m);
  const results = JSON.parse(stdout);
  assert.deepEqual(results.map(({ file, status }) => [file, status]), [['class/b/9.js', 'passed'], ['class/b/10.js', 'failed']]);
  for (const result of results) assert.deepEqual([result.challenge, result.seed, result.version], ['unique-ids', 7, version]);
});

test('--csv has a row for each file, which a spreadsheet cannot mistake for a formula', () => {
  const [head, ...rows] = judge('--csv --challenge unique-ids =1,"2".js missing.js').stdout.trimEnd().split('\n');
  assert.match(head, /^\ufefffile,status,inconclusive,message,/);
  assert.equal(rows.length, 2);
  assert.ok(rows[0].startsWith(`"'=1,""2"".js",passed,false,`), rows[0]);
  assert.ok(rows[1].endsWith(`,unique-ids,1,${version},,,,missing.js,1`), rows[1]);
});

test('--trace prints the failing run, and marks the replies that contradict each other', () => {
  const { stdout } = judge('--trace --challenge unique-ids clock.js');
  assert.equal(stdout.match(/^ +> +[\d,]+\sms +n\d → client +generate_ok +id: \d+$/gm)?.length, 2, stdout);
});

test('too many runs that hit a limit make the verdict inconclusive', () => {
  const { status, stdout } = judge('--json --challenge unique-ids hoarder.js');
  assert.deepEqual([status, ...JSON.parse(stdout).map((result) => [result.status, result.inconclusive])], [1, ['error', true]]);
});

/** Starts the judge on a program that fails at once and one that takes long. */
function startJudge(...options) {
  const child = spawn(`node_modules/.bin/${NAME}`, ['judge', '--challenge=raft', '--jobs=1', ...options, 'syntax.js', 'raft.js'], { cwd: app });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr']) child[name].on('data', (data) => (output[name] += data));
  const closed = once(child, 'close');
  return { child, output, closed };
}

test('Ctrl+C keeps the finished results', async () => {
  const { child, output, closed } = startJudge('--json');
  await once(child.stderr, 'data');
  child.kill('SIGINT');
  assert.deepEqual(await closed, [130, null]);
  assert.deepEqual(JSON.parse(output.stdout).map(({ status }) => status), ['failed', 'error']);
});

test('a reader that stops early, such as head, ends the judge quietly', async () => {
  const { child, output, closed } = startJudge();
  child.stdout.destroy();
  assert.deepEqual(await closed, [141, null]);
  assert.equal(output.stderr, '[1/2] syntax.js\n');
});

test('wrong arguments are explained, with exit status 2', () => {
  for (const [words, reason] of Object.entries({
    '': '--challenge is required',
    '--challenge paxos uuid.js': 'no challenge "paxos"; choose one of echo,',
    '--challenge echo': 'at least one file',
    'uuid.js --challenge': '--challenge',
    '--challenge echo --fast uuid.js': '--fast',
    '--challenge echo --jobs 0 uuid.js': '--jobs takes an integer',
    '--challenge echo --seed 1.5 uuid.js': '--seed takes an integer',
    '--challenge echo --seeds 0 uuid.js': '--seeds takes an integer from 1 to 100',
    '--challenge echo --json --csv uuid.js': 'either --json or --csv',
    '--challenge echo --site sims uuid.js': '--site takes a URL',
  })) {
    const { status, stdout, stderr } = judge(words);
    assert.deepEqual([status, stdout], [2, ''], words);
    assert.ok(stderr.includes(reason), stderr);
  }
  assert.match(judge('--help').stdout, /--challenge NAME/);
});

// The defaults that --set gives a whole book. tests/web/book-settings.spec.ts opens the pages.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { parseArguments } from '../../web/package/npm/copy/arguments.mjs';
import { RECORD } from '../../web/package/npm/copy/record.mjs';
import { newSite } from './new-site.mjs';

const [SPLIT, GOSSIP] = ['split-brain-scenario', 'gossip-protocol-spread'];

const settingsIn = (site, id, page = 'main.html') =>
  /"microsim-settings" content="(.*?)"/.exec(site.read(`${id}/${page}`))?.[1].replaceAll('&amp;', '&');

test('a default reaches every sim that has it, outlasts later runs, and gives way to one for that sim', () => {
  const site = newSite();
  const options = [`--sims=${SPLIT},${GOSSIP}`, '--lessons', '--offline', '--answer-keys=keys'];
  const report = site.copy(...options, '--set', `${GOSSIP}/nodes=50`, '--set', 'accent=teal,balance=1000,nodes=5');
  assert.match(report, /Split-Brain Scenario - .*: \$?1,?000\n/);
  assert.equal(site.copy(), 'docs/sims is up to date.\n');
  for (const page of ['main.html', 'offline.html']) {
    assert.equal(settingsIn(site, SPLIT, page), 'accent=teal&balance=1000&nodes=5');
    assert.equal(settingsIn(site, GOSSIP, page), 'accent=teal&nodes=50');
  }
  assert.equal(settingsIn(site, `../../keys/sims/${GOSSIP}`, 'offline.html'), 'accent=teal&nodes=50');
  const row = (id) => new RegExp(`<td><code>${id}</code>.*?</tr>`, 's').exec(site.read(`${SPLIT}/parameters.html`))[0];
  assert.match(row('balance'), /<td><code>1000<\/code><\/td>\s*<\/tr>/);
  assert.match(row('withdrawal'), /1 to <code>balance<\/code>/);
  site.copy(`--unset=accent,nodes,${GOSSIP}/nodes`);
  assert.deepEqual([settingsIn(site, SPLIT), settingsIn(site, GOSSIP)], ['balance=1000', undefined]);
});

test("a lesson's story follows the book's defaults, and its activities keep the ones that they were written for", () => {
  const site = newSite();
  site.copy(`--sims=${SPLIT},${GOSSIP}`, '--lessons', '--answer-keys=keys', '--set=balance=1000,timeout=3');
  const ours = `defaults=${encodeURIComponent(`balance=600&name=${SPLIT}`)}`;
  const urlsIn = (path) => site.read(path).match(/(?<=["(])(main|offline)\.html[^")]*/g);
  const urls = urlsIn(`${SPLIT}/students.html`);
  assert.deepEqual([urls[0], urls.at(-1)], ['main.html?story=1', `main.html?story=0&amp;question=rules&amp;${ours}`]);
  for (const url of urlsIn(`../../keys/sims/${SPLIT}/answers.html`))
    assert.ok(/\b(do|at)=/.test(url) || url.endsWith(ours), url);
  assert.doesNotMatch(site.read(`${GOSSIP}/students.html`), /defaults=/);
});

test('--set reads settings as people and shells write them', () => {
  const read = (...args) => parseArguments(['docs', ...args], { sims: ['paxos'], languages: [] }).set;
  for (const args of [
    ['--set', 'a=1,2', '--set=paxos/b=#3'],
    ['--set=a=1,2,paxos/b=#3'],
    ['--set', 'A=1,2,', 'Paxos/b=#3'],
    ['--set', '#all/a=1,2&paxos/b=#3'],
    ['--set', 'a = 1,2 paxos/b=#3'],
  ])
    assert.deepEqual(read(...args), { a: '1,2', 'paxos/b': '#3' }, args.join(' '));
  assert.throws(() => read('--set', 'a', '1'), /takes NAME=VALUE/);
  assert.throws(() => read('--set', 'raft/a=1'), /no sim "raft"/);
});

test('a mistake names its cause, and changes nothing', () => {
  const site = newSite();
  site.copy(`--sims=${SPLIT},${GOSSIP}`, '--set', 'withdrawal=700,balance=1000');
  const record = site.read(RECORD);
  for (const [option, cause] of [
    ['--set=balance=200', /can't use withdrawal=700: .* to 200/],
    ['--set=balance=1,000', /can't use balance=1,000: .*comma/],
    ['--set=nodes=50', /Split-Brain Scenario can't use nodes=50: .*3, 5.* write gossip-protocol-spread\/nodes=50/],
    ['--set=account=1000', /no setting "account".*split-brain-scenario: balance, /s],
    [`--set=${GOSSIP}/balance=1000`, /no setting "gossip-protocol-spread\/balance"/],
    ['--set=paxos/adopt=true', /isn't in this copy/],
    ['--set=accent=blurple', /write a color/],
    ['--unset=deposit', /"deposit" isn't set; this copy has withdrawal=700 balance=1000/],
  ]) {
    const { status, stderr } = site.attempt('docs', option);
    assert.equal(status, 1, option);
    assert.match(stderr, cause);
    assert.equal(site.read(RECORD), record);
  }
});

test("a stored value that a sim rejects is skipped there, and doesn't stop the command", () => {
  const site = newSite();
  site.copy(`--sims=${GOSSIP}`, '--set=nodes=50');
  assert.match(site.copy(`--add=${SPLIT}`, '--set=goals=0'), /Skipped a setting.*can't use nodes=50/);
  assert.deepEqual([settingsIn(site, SPLIT), settingsIn(site, GOSSIP)], ['goals=0', 'goals=0&nodes=50']);
});

test('commands that run at once keep each other’s choices, even after one was interrupted', async () => {
  const site = newSite();
  site.copy('--sims=paxos');
  site.write('../.microsims-lock-2147483647', '');
  const command = [resolve('web/package/npm/command.mjs'), 'copy', 'docs'];
  const options = ['--add=de', '--add=cap-theorem', '--set=accent=teal'];
  await Promise.all(options.map((option) => promisify(execFile)('node', [...command, option], { cwd: site.cwd })));
  const { choices, settings } = JSON.parse(site.read(RECORD));
  assert.deepEqual([choices.sims, choices.languages, settings], [['paxos', 'cap-theorem'], ['de'], { accent: 'teal' }]);
  assert.deepEqual(readdirSync(site.at('..')), ['sims']);
});

// The server finishes the build in the background. Here, a substitute stands in for tools/build.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { emptyFolder } from '../packages/folders.mjs';

const copy = emptyFolder();
for (const path of ['languages', 'package.json', 'sims', 'tools', 'web']) cpSync(path, join(copy, path), { recursive: true, filter: (file) => !file.endsWith('pp') });
symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));

const FIRST = 'build/web-quick/preview';
const EARLY_SCRIPT = 'sims/shared/help.0123abcd.js';
const QUORUM = 'sims/quorum-calculator/main.html';
const PAXOS = 'sims/paxos/main.html';
for (const [path, content] of Object.entries({
  [`${FIRST}/${EARLY_SCRIPT}`]: 'first',
  [`${FIRST}/${QUORUM}`]: 'first',
  [`dist/${PAXOS}`]: 'from an earlier build',
  // The quick build ends when the test says so, and the optimized one never does.
  'tools/build': `#!/bin/sh
    if [ "$1" != --quick ]; then sleep 600 & wait; fi
    until [ -e go-on ]; do sleep 0.1; done
    for page in ${QUORUM} ${PAXOS}; do
      mkdir -p build/web-quick/dist/$(dirname $page) && printf quick >build/web-quick/dist/$page
    done`,
})) {
  mkdirSync(dirname(join(copy, path)), { recursive: true });
  writeFileSync(join(copy, path), content, { mode: 0o755 });
}

const startServer = () =>
  spawn(process.execPath, ['tools/serve.mjs', '--folder', FIRST, '--finish', '--port', '0'], { cwd: copy, stdio: ['ignore', 'pipe', 'inherit'] });

test("a sim that isn't built says so and then appears, and stopping the server stops the build", { timeout: 60_000 }, async (t) => {
  const server = startServer();
  t.after(() => server.kill());
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const site = /http\S+/.exec((await lines.next()).value)[0];
  const read = async (path) => (await fetch(site + path)).text();

  assert.equal(await read(QUORUM), 'first');
  assert.equal((await fetch(site + PAXOS)).status, 503);
  assert.match(await read(PAXOS), /<h1>[^<]*Paxos[^<]* is still being built/);
  assert.deepEqual((await read('')).match(/(?<=href="\/)[^"]*/g), [QUORUM]);

  writeFileSync(join(copy, 'go-on'), '');
  while (!/All sims work/.test((await lines.next()).value));
  assert.deepEqual([await read(QUORUM), await read(PAXOS)], ['quick', 'quick']);
  assert.equal(await read(EARLY_SCRIPT), 'first', 'an open page still gets the files of its own build');
  assert.equal((await fetch(site + EARLY_SCRIPT.replace('0123', '4567'))).status, 404);

  // Every process of the build holds the output open, so it closes only when all of them have ended.
  server.kill();
  await once(server, 'close');
});

test('the background build makes way for another command, and then resumes', { timeout: 60_000 }, async (t) => {
  const locked = '. tools/say.sh; . tools/lock.sh; lock web';
  writeFileSync(join(copy, 'tools/build'), `#!/usr/bin/env bash\n${locked}; [ -e copied ] || { echo Linking; sleep 600; }`);
  const server = startServer();
  t.after(() => server.kill());
  const lines = [];
  for await (const line of createInterface(server.stdout)) {
    lines.push(line);
    if (line === 'Linking') spawn('bash', ['-c', `${locked}; touch copied`], { cwd: copy, stdio: 'ignore' });
    if (/is complete|failed/.test(line)) break;
  }
  assert.match(lines.join('\n'), /Linking.*Another command needs.*The build is complete/s);
});

// The server finishes the build in the background. Here, a substitute stands in for tools/build.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { emptyFolder } from '../packages/folders.mjs';

const copy = emptyFolder();
for (const path of ['languages', 'package.json', 'sims', 'tools', 'web']) cpSync(path, join(copy, path), { recursive: true, filter: (file) => !file.endsWith('pp') });
symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));

const QUICK = 'sims/shared/help.0123abcd.js';
const UNSPLIT = 'sims/shared/help.89abcdef.js';
const TABLE = 'sims/shared/languages/de/first/paxos.json';
for (const [path, content] of Object.entries({
  [`dist/${QUICK}`]: 'quick',
  [`dist/${TABLE}`]: 'quick',
  // Its second run stops halfway, when the old files are gone and the new ones aren't there yet.
  'tools/build': `#!/bin/sh
    if [ "$1" = --unsplit ]; then rm dist/${QUICK}; printf unsplit | tee dist/${UNSPLIT} >dist/${TABLE}; exit; fi
    rm -r dist/${UNSPLIT} dist/sims/shared/languages
    sleep 600 &
    echo Replaced
    wait`,
})) {
  mkdirSync(dirname(join(copy, path)), { recursive: true });
  writeFileSync(join(copy, path), content, { mode: 0o755 });
}

test('an open page still gets the files of its own build, and stopping the server stops the build', { timeout: 60_000 }, async (t) => {
  const server = spawn(process.execPath, ['tools/serve.mjs', '--illustrate', '--port', '0'], { cwd: copy, stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => server.kill());
  let site;
  for await (const line of createInterface(server.stdout)) {
    site ??= /http\S+/.exec(line)?.[0];
    if (line === 'Replaced') break;
  }
  for (const [path, content] of [[QUICK, 'quick'], [UNSPLIT, 'unsplit'], [TABLE, 'unsplit']]) {
    assert.ok(!existsSync(join(copy, 'dist', path)), path);
    assert.equal(await (await fetch(site + path)).text(), content, path);
  }
  assert.equal((await fetch(site + QUICK.replace('0123', '4567'))).status, 404);

  // Every process of the build holds the output open, so it closes only when all of them have ended.
  server.stdout.resume();
  server.kill();
  await once(server, 'close');
});

test('the background build makes way for another command, and then resumes', { timeout: 60_000 }, async (t) => {
  const locked = '. tools/say.sh; . tools/lock.sh; lock web';
  writeFileSync(join(copy, 'tools/build'), `#!/usr/bin/env bash\n${locked}; [ -e copied ] || { echo Linking; sleep 600; }`);
  const server = spawn(process.execPath, ['tools/serve.mjs', '--illustrate', '--port', '0'], { cwd: copy, stdio: ['ignore', 'pipe', 'inherit'] });
  t.after(() => server.kill());
  const lines = [];
  for await (const line of createInterface(server.stdout)) {
    lines.push(line);
    if (line === 'Linking') spawn('bash', ['-c', `${locked}; touch copied`], { cwd: copy, stdio: 'ignore' });
    if (/is complete|failed/.test(line)) break;
  }
  assert.match(lines.join('\n'), /Linking.*Another command needs.*The build is complete/s);
});

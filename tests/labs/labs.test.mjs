// Runs the labs on real servers. A lab fails by itself if a server contradicts its sim.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

const LABS = readdirSync('labs/transcripts').map((file) => file.replace('.txt', ''));

/** A folder that is deleted after the test. @param {import('node:test').TestContext} context */
function scratchFolder(context) {
  const folder = mkdtempSync(join(tmpdir(), 'lab-test-'));
  chmodSync(folder, 0o755);
  context.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/**
 * Starts a command with a temporary folder of its own.
 * @param {import('node:test').TestContext} context
 * @param {[string, ...string[]]} command
 */
function start(context, [program, ...options], environment = {}) {
  const folder = scratchFolder(context);
  const child = spawn(program, options, { env: { ...process.env, TMPDIR: folder, ...environment } });
  const run = {
    child,
    output: '',
    status: once(child, 'close').then(([status]) => status),
    /** The lab's files, and the processes that are still working in its folder. */
    leftovers: () => [
      ...readdirSync(folder),
      ...readdirSync('/proc').filter((pid) => workingFolder(pid).startsWith(folder)),
    ],
    /** @param {RegExp} pattern */
    async printed(pattern) {
      while (!pattern.test(run.output)) {
        assert.equal(child.exitCode, null, run.output);
        await sleep(50);
      }
    },
  };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (run.output += text));
  return run;
}

/** @param {string} pid */
function workingFolder(pid) {
  try {
    return readlinkSync(`/proc/${pid}/cwd`);
  } catch {
    return ''; // not a process, or not ours
  }
}

/** The steps and explanations, without what varies between runs. @param {string} transcript */
const outline = (transcript) => transcript.match(/^(==|--) .*/gm)?.map((line) => line.replace(/\d+/g, '#'));

for (const name of LABS) {
  test(`${name}: the servers do what the sim claims, and what the lesson's transcript says`, async (context) => {
    // These would misdirect psql and etcdctl if the lab passed them on.
    const run = start(context, ['tools/lab', name], { PGUSER: 'stranger', PGSSLMODE: 'require', ETCDCTL_API: '2' });
    assert.equal(await run.status, 0, run.output);
    assert.deepEqual(outline(run.output), outline(readFileSync(`labs/transcripts/${name}.txt`, 'utf8')));
    assert.deepEqual(run.leftovers(), []);
  });
}

test('the list has every lab, and each belongs to a lesson', async (context) => {
  const run = start(context, ['tools/lab']);
  assert.equal(await run.status, 0);
  assert.deepEqual(run.output.match(/(?<=^tools\/lab )\S+/gm), LABS);
  const hasLab = (/** @type {string} */ sim) => JSON.parse(readFileSync(`sims/${sim}/about.json`, 'utf8')).lab;
  const sims = readdirSync('sims').filter((sim) => /^(?!stage$)\w+$/.test(sim));
  assert.deepEqual(
    sims.filter(hasLab).map((sim) => sim.replaceAll('_', '-')),
    LABS,
  );
});

test('an unknown lab or option is rejected with the valid names', async (context) => {
  for (const options of [['raft'], ['leader-election', '--fast']]) {
    const run = start(context, ['tools/lab', ...options]);
    assert.equal(await run.status, 2);
    assert.match(run.output, new RegExp(`'${options.at(-1)}'.*two-phase-commit.*--step`));
  }
});

for (const signal of /** @type {const} */ (['SIGINT', 'SIGKILL'])) {
  test(`--step says how to connect, and ${signal} leaves nothing behind, not even a paused client`, async (context) => {
    const run = start(context, ['tools/lab', 'coordination-service', '--step']);
    await run.printed(/Press Enter/);
    assert.doesNotMatch(run.output, /== 1\./);
    const [, psql] = /^ {2}store: (.*)/m.exec(run.output) ?? [];
    const client = start(context, ['sh', '-c', `${psql} -c 'TABLE report'`]);
    assert.equal(await client.status, 0, client.output);
    run.child.stdin.write('\n\n');
    await run.printed(/kill -STOP/);
    assert.notDeepEqual(run.leftovers(), []);
    run.child.kill(signal);
    await run.status; // the janitor holds the pipe open until it is done
    assert.deepEqual(run.leftovers(), []);
  });
}

test('a lab that is killed just as it starts a program leaves nothing behind', async (context) => {
  const run = start(context, ['tools/lab', 'coordination-service'], {
    NODE_OPTIONS: '--import ./tests/labs/kill-on-spawn.mjs',
    KILL_ON_SPAWN: '--ttl=3', // etcdctl lock, which never ends by itself
  });
  await run.status;
  assert.equal(run.child.signalCode, 'SIGKILL', run.output);
  assert.deepEqual(run.leftovers(), []);
});

test('a claim that the server contradicts fails the lab, which still cleans up', async (context) => {
  const copy = scratchFolder(context);
  cpSync('labs', `${copy}/labs`, { recursive: true });
  symlinkSync(resolve('.deps'), `${copy}/.deps`);
  const script = `${copy}/labs/two-phase-commit.mjs`;
  writeFileSync(script, readFileSync(script, 'utf8').replace("'100,200'", "'200,100'"));
  const run = start(context, [process.execPath, `${copy}/labs/lib/main.mjs`, 'two-phase-commit']);
  assert.equal(await run.status, 1);
  assert.match(run.output, /didn't behave as expected.*Both shards have committed/);
  assert.deepEqual(run.leftovers(), []);
});

test('a missing program is named, with what to install', async (context) => {
  const copy = scratchFolder(context);
  cpSync('labs', `${copy}/labs`, { recursive: true });
  const run = start(context, [process.execPath, `${copy}/labs/lib/main.mjs`, 'leader-election'], { PATH: copy });
  assert.equal(await run.status, 1);
  assert.match(run.output, /the program etcd is missing\. Install etcd/);
  assert.deepEqual(run.leftovers(), []);
});

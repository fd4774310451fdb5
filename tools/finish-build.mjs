// Replaces the quick build while tools/serve shows it. Nobody is waiting for this, so it makes way for other commands.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../web/generator/common/files.mjs';

/**
 * English pictures come first, so that the default pages are complete sooner. The quick module would draw them slowly.
 * A step writes the shared files before the pages that name them, so every page gets the files of its own build.
 */
const STEPS = ['tools/build --unsplit --pictures=english', 'tools/build'];

/** A command creates this file when it has to wait for the build folders (tools/lock.sh). */
const WANTED = join(root, 'build/locks/web.wanted');

/** @type {import('node:child_process').ChildProcess | undefined} */
let child;

/** @param {() => void} beforeStep */
export async function finishBuild(beforeStep) {
  console.log('The sims work now. Optimizing the module and drawing the pictures in the background');
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => {
      stopStep();
      process.kill(process.pid, signal);
    });
  }
  for (const step of STEPS) {
    let outcome;
    do {
      beforeStep();
      outcome = await runStep(step);
    } while (outcome === 'postponed');
    if (outcome === 'failed') return console.log(`Finishing the build failed at: ${step}`);
  }
  console.log('The build is complete; reload to see the pictures');
}

/** @type {(step: string) => Promise<'done' | 'failed' | 'postponed'>} */
async function runStep(step) {
  child = spawn('nice', ['-n', '19', ...step.split(' ')], {
    cwd: root,
    env: { ...process.env, MICROSIMS_BACKGROUND: '1' },
    stdio: ['ignore', 'inherit', 'inherit'],
    detached: true,
  });
  let isPostponed = false;
  const timer = setInterval(() => {
    if (!existsSync(WANTED)) return;
    rmSync(WANTED, { force: true });
    console.log('Another command needs the build folders. The background build will resume after it');
    isPostponed = true;
    stopStep();
  }, 500);
  const [code] = await once(child, 'exit');
  clearInterval(timer);
  if (code === 0) return 'done';
  return isPostponed ? 'postponed' : 'failed';
}

/** Stops the running step, with all its child processes. */
function stopStep() {
  if (child?.pid && child.exitCode === null && child.signalCode === null) process.kill(-child.pid);
}

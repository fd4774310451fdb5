// Builds everything else while tools/serve shows the first five sims. It makes way for other commands.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../web/generator/common/files.mjs';

/** Each step's folder is complete when it ends. English pictures come first, so that the default pages are complete sooner. */
const STEPS = [
  { command: 'tools/build --quick', folder: 'build/web-quick/dist', news: 'All sims work now. Optimizing them' },
  {
    command: 'tools/build --pictures=english',
    folder: 'dist',
    news: 'The optimized sims and the pictures are in dist/',
  },
  { command: 'tools/build', folder: 'dist', news: 'The build is complete' },
];

/** A command creates this file when it has to wait for the build folders (tools/lock.sh). */
const WANTED = join(root, 'build/locks/web.wanted');

/** @type {import('node:child_process').ChildProcess | undefined} */
let child;

/** @param {(folder: string) => void} serveFrom  called after each step */
export async function finishBuild(serveFrom) {
  console.log('The five specified sims work now. Building the others in the background');
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.once(signal, () => {
      stopStep();
      process.kill(process.pid, signal);
    });
  }
  for (const { command, folder, news } of STEPS) {
    let outcome;
    do {
      outcome = await runStep(command);
    } while (outcome === 'postponed');
    if (outcome === 'failed') return console.log(`Finishing the build failed at: ${command}`);
    serveFrom(folder);
    console.log(news);
  }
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

// Makes `copy` commands take turns on a folder. Each one reads the record and writes a new one, so of two at once, the
// second would undo the first one's choices.

import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** A process's id follows. Site generators skip a file whose name starts with a dot. */
const PREFIX = '.microsims-lock-';
const QUIET_MS = 2000;

/** @param {number} id */
function isRunning(id) {
  try {
    return process.kill(id, 0); // sends no signal
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/** The lock file of another command, if one is running. Removes those of interrupted commands. @param {string} folder */
function findRival(folder) {
  for (const name of readdirSync(folder).filter((each) => each.startsWith(PREFIX))) {
    const id = Number(name.slice(PREFIX.length));
    if (id === process.pid) continue;
    if (isRunning(id)) return join(folder, name);
    rmSync(join(folder, name), { force: true });
  }
  return undefined;
}

/**
 * Each command writes a file of its own before it looks for others. With a single file, two commands that find it left
 * behind could both take it over.
 * @type {<T>(folder: string, work: () => Promise<T>) => Promise<T>}
 */
export async function withLock(folder, work) {
  const own = join(folder, `${PREFIX}${process.pid}`);
  let noticeTime = Date.now() + QUIET_MS;
  for (;;) {
    writeFileSync(own, '');
    const rival = findRival(folder);
    if (!rival) break;
    rmSync(own);
    if (Date.now() > noticeTime) {
      console.error(`Waiting for another copy command. If none is running, delete ${rival}.`);
      noticeTime = Infinity;
    }
    await sleep(50 + 200 * Math.random()); // so that two commands don't keep making way for each other
  }
  try {
    return await work();
  } finally {
    rmSync(own, { force: true });
  }
}

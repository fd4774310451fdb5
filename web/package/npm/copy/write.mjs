// Carries out a plan. If it is interrupted at any point, the next run can finish the job.

import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { parentFolders } from './destination.mjs';
import { RECORD, recordOf } from './record.mjs';
import { projectAbove } from './site.mjs';

/** Site generators skip a folder whose name starts with a dot. */
const BACKUPS = '.microsims-backup';

/** An unused path for this run's backup, outside the folder of static files. @param {string} folder */
export function backupFolderFor(folder) {
  const project = projectAbove(folder);
  const backups = join(isWritable(project) ? project : homedir(), BACKUPS);
  const today = new Date().toISOString().slice(0, 10);
  let number = 1;
  while (existsSync(join(backups, `${today}-${number}`))) ++number;
  return join(backups, `${today}-${number}`);
}

/** @param {string} folder */
function isWritable(folder) {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** @type {(target: string, paths: string[], backup: string) => void} */
export function saveFiles(target, paths, backup) {
  if (!paths.length) return;
  try {
    writeWhole(join(backup, '../.gitignore'), '*\n'); // some hosts publish the whole repository
    for (const path of paths) writeWhole(join(backup, path), readFileSync(join(target, path)));
  } catch (error) {
    throw new Error(`your files couldn't be saved in ${backup} (${error.message}), so nothing was changed`);
  }
}

/** @type {(target: string, plan: import('./plan.mjs').Plan, record: Parameters<typeof recordOf>[0], earlier?: import('./record.mjs').Copy) => void} */
export function writeCopy(target, { writes, removals, before, hashes }, record, earlier) {
  /** @param {string} path */
  const at = (path) => join(target, path);
  const paths = [...Object.keys(hashes), ...removals];
  // Until the end, each file may be the old one or the new one, and the author hasn't seen the report.
  const eitherHash = paths.map((path) => [path, [before[path], hashes[path]].join(' ')]);
  const reported = earlier ? earlier.reported : [];
  writeWhole(at(RECORD), recordOf({ ...record, reported }, Object.fromEntries(eitherHash)));
  for (const [path, content] of writes) writeWhole(at(path), content);
  for (const path of removals) rmSync(at(path));
  for (const folder of [...new Set(removals.flatMap(parentFolders))].sort().reverse()) {
    if (lstatSync(at(folder)).isDirectory() && !readdirSync(at(folder)).length) rmdirSync(at(folder));
  }
  writeWhole(at(RECORD), recordOf(record, hashes));
}

/**
 * Replaces a file in one step, because half a file would pass for an edit.
 * @type {(file: string, content: Buffer | string) => void}
 */
function writeWhole(file, content) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.unfinished`, content);
  renameSync(`${file}.unfinished`, file);
}

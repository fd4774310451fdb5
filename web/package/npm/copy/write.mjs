// Writes a copy of the sims into a folder that may also hold an earlier copy and the author's own files.

import { chmodSync, lstatSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RECORD, recordOf } from './select.mjs';

/** The folders that lead to a path: ['a', 'a/b'] for "a/b/c". */
const parentFolders = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * Throws before it writes anything if a file would replace one of the author's.
 * @param {string} target  the sims folder
 * @param {import('./select.mjs').Choices} choices
 * @param {Map<string, Buffer | string>} files
 * @param {string[]} earlierFiles  what an earlier copy wrote. No other file is replaced or removed.
 */
export function writeCopy(target, choices, files, earlierFiles) {
  const at = (path) => join(target, path);
  const find = (path, stat = statSync) => stat(at(path), { throwIfNoEntry: false });
  const refuse = (clashes) => {
    if (!clashes.length) return;
    const others = clashes.length > 1 ? ` and ${clashes.length - 1} more` : '';
    throw new Error(
      `the copy would overwrite what it didn't write: ${at(clashes[0])}${others}. Rename what is yours, or leave that sim out with --sims`,
    );
  };
  const folders = new Set(['', ...[...files.keys()].flatMap(parentFolders)]);
  // In this order, a file is reported before the paths below it are looked up.
  for (const folder of folders) if (find(folder, lstatSync) && !find(folder)?.isDirectory()) refuse([folder]);
  const ours = new Set(earlierFiles);
  refuse([...files.keys()].filter((path) => find(path, lstatSync) && !(ours.has(path) && find(path)?.isFile())));

  // An early release copied the permissions of the installed package, which may be read-only.
  for (const path of new Set(['', ...folders, ...earlierFiles.flatMap(parentFolders), ...earlierFiles, RECORD])) {
    const mode = find(path)?.mode;
    if (mode && !(mode & 0o200)) chmodSync(at(path), mode | 0o200);
  }
  const write = (path, content) => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), content);
  };
  // If this is interrupted, the next run has to know both the old files and the new ones.
  write(RECORD, recordOf(choices, new Set([...ours, ...files.keys()])));
  for (const [path, content] of files) write(path, content);
  const outdated = earlierFiles.filter((path) => !files.has(path) && find(path)?.isFile());
  for (const path of outdated) rmSync(at(path));
  for (const folder of [...new Set(outdated.flatMap(parentFolders))].sort().reverse()) {
    if (find(folder, lstatSync).isDirectory() && !readdirSync(at(folder)).length) rmdirSync(at(folder));
  }
  write(RECORD, recordOf(choices, files.keys()));
}

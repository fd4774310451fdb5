// Finds out whose files are where a copy's would go, and refuses if the author's are in the way.

import { lstatSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { optionsFor } from './choices.mjs';
import { isPlaceholder } from './placeholders.mjs';
import { isOurs } from './record.mjs';
import { isLesson } from './select.mjs';

/** @typedef {Pick<import('./command.mjs').Request, 'folder' | 'earlier' | 'choices' | 'mayReplace'>} Request */

/** The folders that lead to a path: ['a', 'a/b'] for "a/b/c". @param {string} path */
export const parentFolders = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * Throws if writing these paths would replace something of the author's. Their lessons aren't in the way, since the
 * sims work with those too.
 * @param {string[]} paths  relative to the sims folder
 * @param {Request} request
 * @param {(path: string) => boolean} [isUpToDate]  whether an existing file already has the right content
 */
export function checkDestination(paths, request, isUpToDate = () => false) {
  const target = join(request.folder, 'sims');
  /** @param {string} path */
  const exists = (path) => lstatSync(join(target, path), { throwIfNoEntry: false });
  /** @param {string} path */
  const stat = (path) => statSync(join(target, path), { throwIfNoEntry: false });
  /** @type {string[]} */
  const notFolders = [];
  /** Looking up a path below a file would throw. @param {string} path */
  const isReachable = (path) => !['', ...parentFolders(path)].some((folder) => notFolders.includes(folder));
  for (const folder of new Set(['', ...paths.flatMap(parentFolders)]))
    if (isReachable(folder) && exists(folder) && !stat(folder)?.isDirectory()) notFolders.push(folder);
  const taken = paths.filter((path) => isReachable(path) && exists(path));
  const notFiles = taken.filter((path) => !stat(path)?.isFile());
  const authors = taken
    .filter((path) => !request.mayReplace && !notFiles.includes(path) && !isLesson(path) && !isUpToDate(path))
    .filter((path) => !isOurs(target, path, request.earlier) && !isPlaceholder(join(target, path)));
  const obstacles = [...notFolders, ...notFiles, ...authors].sort();
  if (!obstacles.length) return;

  const ways = ['move or rename them, and run the command again'];
  if (authors.length === obstacles.length) ways.push('add --replace, which saves them in .microsims-backup first');
  ways.push(...waysToLeaveOut(obstacles, paths, request));
  throw new Error(
    [
      'nothing was copied, because these files are in the way, and you may have written or edited them:',
      ...obstacles.map((path) => `  ${join(target, path)}`),
      'To go on, do one of these:',
      ...ways.map((way) => `  - ${way}`),
    ].join('\n'),
  );
}

/** @type {(obstacles: string[], paths: string[], request: Request) => string[]} */
function waysToLeaveOut(obstacles, paths, { earlier, choices }) {
  const sims = paths.filter((path) => path.endsWith('/main.html')).map(posix.dirname);
  const folders = [...new Set(obstacles.map((path) => path.split('/')[0]))];
  if (folders.length >= sims.length || !folders.every((folder) => sims.includes(folder))) return [];
  // Leaving out a sim that the copy already has would remove it.
  if (earlier && folders.some((id) => earlier.files.includes(`${id}/main.html`))) return [];
  // A first copy has nothing to remove a sim from, unless the command also says what to copy.
  const options = [...(earlier ? [] : optionsFor(choices)), `--remove=${folders}`];
  return [`leave out ${folders.join(' and ')} by adding ${options.join(' ')}`];
}

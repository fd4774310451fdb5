// Checks whether anything of the author's is where a copy's files would go.

import { lstatSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { optionsFor } from './choices.mjs';
import { isPlaceholder } from './placeholders.mjs';
import { conditionsMet, conditionsOfOwn, FRAME_SCRIPT, hasSim } from './select.mjs';

/** @typedef {Pick<import('./command.mjs').Request, 'folder' | 'earlier' | 'choices' | 'mayReplace'>} Request */

/** The folders that lead to a path: ['a', 'a/b'] for "a/b/c". @param {string} path */
export const parentFolders = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * The files of a copy whose names are known before the build. Authors are unlikely to have used one of the other names.
 * @type {(choices: Request['choices'], known: import('./arguments.mjs').Known) => string[]}
 */
export function expectedPaths(choices, known) {
  const ids = known.sims.filter((id) => hasSim(choices.sims, id));
  const tags = choices.languages.includes('all') ? known.languages : choices.languages;
  const met = conditionsMet(choices, ids, tags);
  const endings = ['.html', ...tags.filter((tag) => tag !== 'en').map((tag) => `.${tag}.html`)];
  const pages = ['index', 'students', 'sheet', 'parameters'].flatMap((page) => endings.map((end) => page + end));
  const names = ['main.html', 'offline.html', 'answers.html', 'index.md', 'metadata.json', FRAME_SCRIPT, ...pages];
  const shared = ['embed.js', 'anywidget.js', 'licences.html'];
  if (met.has('lessons')) shared.push('results.html', 'conformance.html');
  return [
    ...ids.flatMap((id) =>
      [...names, `${id}.png`, `${id}-dark.png`]
        .filter((name) => conditionsOfOwn(id, name, []).every((condition) => met.has(condition)))
        .map((name) => `${id}/${name}`),
    ),
    ...shared.map((name) => `shared/${name}`),
  ];
}

/**
 * Returns the files among `paths` that no earlier copy wrote, and that this one may replace. Throws if there are others.
 * @param {string[]} paths  what the copy writes, relative to the sims folder
 * @param {Request} request
 * @param {(path: string) => boolean} [isUpToDate]  whether an existing file already has the right content
 */
export function checkDestination(paths, request, isUpToDate = () => false) {
  const target = join(request.folder, 'sims');
  const ours = new Set(request.earlier?.files);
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
  const foreign = taken.filter((path) => stat(path)?.isFile() && !ours.has(path) && !isUpToDate(path));
  const authors = request.mayReplace ? [] : foreign.filter((path) => !isPlaceholder(join(target, path)));
  const obstacles = [...notFolders, ...notFiles, ...authors].sort();
  if (!obstacles.length) return foreign;

  const ways = ['move or rename them, and run the command again'];
  if (authors.length === obstacles.length) ways.push('add --replace, which saves them in .microsims-backup first');
  ways.push(...waysToLeaveOut(obstacles, paths, request));
  throw new Error(
    [
      'nothing was copied, because these files of yours are in the way:',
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

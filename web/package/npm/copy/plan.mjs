// Compares a new copy with what is in the folder, and decides what to write, remove, save and keep. It changes nothing.

import { lstatSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { optionsFor } from './choices.mjs';
import { isLesson, looksUnedited } from './lessons.mjs';
import { hashesOf, hashOf } from './record.mjs';

/**
 * @typedef {import('./record.mjs').Copy} Copy
 * @typedef {{ earlier?: Copy, choices: Copy['choices'] }} Request
 * @typedef {Map<string, Buffer | string>} Files
 *
 * @typedef {object} Plan  Paths are relative to the sims folder.
 * @property {Files} writes  the new and changed files
 * @property {string[]} removals
 * @property {string[]} edited  the files to be replaced or removed that the author has edited
 * @property {string[]} unverified  the ones for which there is no way to tell
 * @property {string[]} kept  the edited lessons that stay
 * @property {Record<string, string | undefined>} hashes  for the new record
 */

/** The folders that lead to a path: ['a', 'a/b'] for "a/b/c". @param {string} path */
export const parentFolders = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * Throws if the copy would overwrite a file that no earlier copy wrote.
 * @type {(target: string, files: Files, request: Request) => Plan}
 */
export function planCopy(target, files, request) {
  const { earlier, choices } = request;
  const hashes = hashesOf(files);
  const ours = new Set(earlier?.files);
  /** @param {string} path */
  const exists = (path) => lstatSync(join(target, path), { throwIfNoEntry: false });
  /** @param {string} path */
  const stat = (path) => statSync(join(target, path), { throwIfNoEntry: false });
  // In this order, a file is reported before the paths below it are looked up.
  for (const folder of new Set(['', ...[...files.keys()].flatMap(parentFolders)]))
    if (exists(folder) && !stat(folder)?.isDirectory()) throw clashError(target, [folder], files, request);
  const present = new Map(
    [...new Set([...ours, ...files.keys()])]
      .filter((path) => stat(path)?.isFile())
      .map((path) => [path, readFileSync(join(target, path))]),
  );
  const presentHashes = hashesOf(present);
  /** @param {string} path */
  const differs = (path) => presentHashes[path] !== hashes[path];
  const outdated = [...ours].filter((path) => present.has(path) && differs(path));
  const clashes = [...files.keys()].filter((path) => exists(path) && differs(path) && !outdated.includes(path));
  if (clashes.length) throw clashError(target, clashes, files, request);

  if (!earlier) {
    const writes = new Map([...files].filter(([path]) => differs(path)));
    return { writes, removals: [], edited: [], unverified: [], kept: [], hashes };
  }

  /** @param {string} path  an outdated file */
  const contentOf = (path) => /** @type {Buffer} */ (present.get(path));
  const states = Object.fromEntries(
    outdated.map((path) => [path, stateOf(path, contentOf(path), files.get(path), earlier)]),
  );
  /** @param {string} path */
  const mayBeEdited = (path) => ['edited', 'unknown'].includes(states[path]);
  const kept = outdated.filter((path) => choices.keepEdits && isLesson(path) && files.has(path) && mayBeEdited(path));
  const obsolete = outdated.filter((path) => !files.has(path));
  const staying = withTheirAssets(kept, obsolete, present);
  for (const path of staying) hashes[path] = earlier.hashes[path];
  const leaving = outdated.filter((path) => !staying.has(path));
  const writes = new Map([...files].filter(([path]) => !staying.has(path) && differs(path)));
  for (const path of kept) {
    const relinked = relinkMissingAssets(contentOf(path), files, exists);
    if (!relinked.equals(contentOf(path))) writes.set(path, relinked);
  }
  return {
    writes,
    removals: leaving.filter((path) => !files.has(path)),
    edited: leaving.filter((path) => states[path] === 'edited'),
    unverified: leaving.filter((path) => ['unknown', 'looks unedited'].includes(states[path])),
    kept,
    hashes,
  };
}

/** @type {(target: string, paths: string[], files: Files, request: Request) => Error} */
function clashError(target, paths, files, { earlier, choices }) {
  const others = paths.length > 1 ? ` and ${paths.length - 1} more` : '';
  const message = `the copy would overwrite what it didn't write: ${join(target, paths[0])}${others}. Rename what is yours`;
  const sims = [...files.keys()].filter((path) => path.endsWith('/main.html')).map(posix.dirname);
  const folders = [...new Set(paths.map((path) => path.split('/')[0]))];
  const canLeaveOut = folders.length < sims.length && folders.every((folder) => sims.includes(folder));
  if (!canLeaveOut) return new Error(message);
  // A first copy has nothing to remove a sim from, unless the command also says what to copy.
  const options = [...(earlier ? [] : optionsFor(choices)), `--remove=${folders}`];
  return new Error(`${message}, or leave out ${folders.join(' and ')} by adding ${options.join(' ')}`);
}

/**
 * @type {(path: string, content: Buffer, successor: Buffer | string | undefined, earlier: Copy) =>
 *   'original' | 'looks unedited' | 'edited' | 'unknown'}
 */
function stateOf(path, content, successor, { hashes, isInferred }) {
  if (path in hashes) return hashes[path].includes(hashOf(content)) ? 'original' : 'edited';
  if (!isLesson(path)) return 'unknown';
  if (looksUnedited(content, successor)) return 'looks unedited';
  return isInferred ? 'unknown' : 'edited';
}

/**
 * Adds the obsolete scripts, styles and pictures that the pages still load.
 * @type {(pages: string[], obsolete: string[], present: Map<string, Buffer>) => Set<string>}
 */
function withTheirAssets(pages, obsolete, present) {
  const assets = obsolete.filter((path) => /\.(js|css|png)$/.test(path));
  const needed = new Set(pages);
  for (const path of needed) {
    for (const asset of assets)
      if (present.get(path)?.includes(posix.relative(posix.dirname(path), asset))) needed.add(asset);
  }
  return needed;
}

const HASHED_ASSET = /(shared\/[\w-]+)\.[0-9a-f]{8}(\.js|\.css)\b/g;

/**
 * A page that was restored from a backup may name scripts and styles that an upgrade has removed. This points it to their
 * successors. Latin-1 preserves every other byte, whatever the page's encoding.
 * @type {(page: Buffer, files: Files, exists: (path: string) => unknown) => Buffer}
 */
function relinkMissingAssets(page, files, exists) {
  /** @param {string} path */
  const withoutHash = (path) => path.replace(HASHED_ASSET, '$1$2');
  const successors = new Map([...files.keys()].map((path) => [withoutHash(path), path]));
  const relinked = page.toString('latin1').replace(HASHED_ASSET, (path) => {
    if (exists(path)) return path;
    return successors.get(withoutHash(path)) ?? path;
  });
  return Buffer.from(relinked, 'latin1');
}

// Compares a new copy with what is in the folder, and decides what to write, remove, save and keep. It changes nothing.

import { lstatSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { hashesOf, hashOf } from './record.mjs';

/**
 * @typedef {import('./record.mjs').Copy} Copy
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

/** @param {string} path */
export const isLesson = (path) =>
  /^[^/]+\/(index\.md|metadata\.json|(index|answers|students|sheet|lab)(\.[\w-]+)?\.html)$/.test(path);

/** The folders that lead to a path: ['a', 'a/b'] for "a/b/c". @param {string} path */
export const parentFolders = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/**
 * Throws if the copy would overwrite a file that no earlier copy wrote.
 * @type {(target: string, files: Files, request: { earlier?: Copy, choices: Copy['choices'] }) => Plan}
 */
export function planCopy(target, files, { earlier, choices }) {
  const hashes = hashesOf(files);
  const ours = new Set(earlier?.files);
  /** @param {string} path */
  const exists = (path) => lstatSync(join(target, path), { throwIfNoEntry: false });
  /** @param {string} path */
  const stat = (path) => statSync(join(target, path), { throwIfNoEntry: false });
  // In this order, a file is reported before the paths below it are looked up.
  for (const folder of new Set(['', ...[...files.keys()].flatMap(parentFolders)]))
    if (exists(folder) && !stat(folder)?.isDirectory()) throw clashError(target, [folder]);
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
  if (clashes.length) throw clashError(target, clashes);

  if (!earlier) {
    const writes = new Map([...files].filter(([path]) => differs(path)));
    return { writes, removals: [], edited: [], unverified: [], kept: [], hashes };
  }

  /** @param {string} path  an outdated file */
  const contentOf = (path) => /** @type {Buffer} */ (present.get(path));
  const states = Object.fromEntries(outdated.map((path) => [path, stateOf(path, contentOf(path), earlier)]));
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
    unverified: leaving.filter((path) => ['unknown', 'original text'].includes(states[path])),
    kept,
    hashes,
  };
}

/** @type {(target: string, paths: string[]) => Error} */
function clashError(target, paths) {
  const others = paths.length > 1 ? ` and ${paths.length - 1} more` : '';
  return new Error(
    `the copy would overwrite what it didn't write: ${join(target, paths[0])}${others}. Rename what is yours, or leave that sim out with --remove`,
  );
}

/** The lessonTextHash() of each lesson in 0.8.0, whose records have no hashes. */
const LESSONS_OF_0_8 = readFileSync(new URL('lessons-0.8.0.txt', import.meta.url), 'utf8').split(/\s+/);

/** Hashes a lesson of 0.8.0 without the parts that depend on the build or the copy's choices. @param {string} lesson */
export const lessonTextHash = (lesson) =>
  hashOf(
    lesson
      .replaceAll('\r\n', '\n')
      .replace(/^(?:#.*\n\n)?.*<a href="answers\.html#.*\n\n/gm, '')
      .replace(/<head>[\s\S]*?<\/head>|<nav class="(top|neighbors)".*?<\/nav>|<a [^>]*>|<\/a>/g, '')
      .replace(/<details class="languages".*?<\/details>|<picture>[\s\S]*?<\/picture>\s*/g, '')
      .replace(/https?:\/\/\S*?\/sims\//g, ''),
  ).slice(0, 8);

/** @type {(path: string, content: Buffer, earlier: Copy) => 'original' | 'original text' | 'edited' | 'unknown'} */
function stateOf(path, content, { hashes, isInferred }) {
  if (path in hashes) return hashes[path].includes(hashOf(content)) ? 'original' : 'edited';
  if (!isLesson(path)) return 'unknown';
  if (LESSONS_OF_0_8.includes(lessonTextHash(`${content}`))) return 'original text';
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

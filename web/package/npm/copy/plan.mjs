// Compares a new copy with what is in the folder, and decides what to write, remove, save and keep. It changes nothing.

import { lstatSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { checkDestination } from './destination.mjs';
import { isLesson, looksUnedited } from './lessons.mjs';
import { isPlaceholder } from './placeholders.mjs';
import { hashesOf, hashOf } from './record.mjs';

/**
 * @typedef {import('./record.mjs').Copy} Copy
 * @typedef {import('./command.mjs').Request} Request
 * @typedef {Map<string, Buffer | string>} Files
 *
 * @typedef {object} Plan  Paths are relative to the sims folder.
 * @property {Files} writes  the new and changed files
 * @property {string[]} removals
 * @property {Record<string, string>} displaced  the hashes of the files to be replaced that no earlier copy wrote
 * @property {string[]} edited  the files to be replaced or removed that the author has edited
 * @property {string[]} unverified  the ones for which there is no way to tell
 * @property {string[]} kept  the edited lessons that stay
 * @property {Record<string, string | undefined>} hashes  for the new record
 */

/**
 * Throws if something of the author's is in the way.
 * @type {(target: string, files: Files, request: Request) => Plan}
 */
export function planCopy(target, files, request) {
  const { earlier, choices, discardsEdits } = request;
  const hashes = hashesOf(files);
  /** @param {string} path */
  const exists = (path) => lstatSync(join(target, path), { throwIfNoEntry: false });
  /** @param {string} path */
  const read = (path) => readFileSync(join(target, path));
  const foreign = checkDestination([...files.keys()], request, (path) => hashOf(read(path)) === hashes[path]);
  const ours = new Set(earlier?.files);
  const present = new Map(
    [...new Set([...ours, ...files.keys()])]
      .filter((path) => statSync(join(target, path), { throwIfNoEntry: false })?.isFile())
      .map((path) => [path, read(path)]),
  );
  const presentHashes = hashesOf(present);
  /** @param {string} path */
  const differs = (path) => presentHashes[path] !== hashes[path];
  const outdated = [...ours].filter((path) => present.has(path) && differs(path));
  const displaced = Object.fromEntries(foreign.map((path) => [path, presentHashes[path]]));

  if (!earlier) {
    const writes = new Map([...files].filter(([path]) => differs(path)));
    return { writes, removals: [], displaced, edited: [], unverified: [], kept: [], hashes };
  }

  /** @param {string} path  an outdated file */
  const contentOf = (path) => /** @type {Buffer} */ (present.get(path));
  const states = Object.fromEntries(
    outdated.map((path) => [path, stateOf(path, contentOf(path), files.get(path), earlier)]),
  );
  /** @param {string} path */
  const staysAsItIs = (path) => {
    if (discardsEdits || !isLesson(path) || !files.has(path) || isPlaceholder(join(target, path))) return false;
    // The oldest copies have the answers in index.md.
    if (!choices.extras.includes('answers') && contentOf(path).includes('<details class="answer">')) return false;
    return ['edited', 'unknown'].includes(states[path]);
  };
  const kept = outdated.filter(staysAsItIs);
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
    displaced,
    edited: leaving.filter((path) => states[path] === 'edited'),
    unverified: leaving.filter((path) => ['unknown', 'looks unedited'].includes(states[path])),
    kept,
    hashes,
  };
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

// Hashes of the sources that a sim's rendered images depend on. A quick build has other modules, and can
// still use the stories that a full one has played.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../common/files.mjs';

const SHARED_SOURCES = [
  'cmake',
  'core',
  'package-lock.json',
  'sims/colors.json',
  'sims/glossary.json',
  'sims/stage',
  'web/generator/engine',
  'web/generator/i18n/languages.mjs',
  'web/generator/images',
  'web/module',
  'web/screen/letters.ts',
];

/** Additional sources by sim. Write a Node's pictures also depend on the interpreter that runs its scenarios. */
const EXTRA_SOURCES = { 'write-a-node': ['web/node'] };

/** @param {(string | Buffer)[]} contents */
export const hashOf = (contents) =>
  contents.reduce((sum, content) => sum.update(content), createHash('sha256')).digest('hex');

/** Skips a dangling link, which is how some editors lock a file. @type {(path: string) => string[]} */
function listFiles(path) {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .sort()
    .flatMap((name) => listFiles(join(path, name)));
}

/**
 * The contents of these files, and of the files in these folders.
 * @type {(paths: string[], isWanted?: (file: string) => boolean) => Buffer[]}
 */
export const readFiles = (paths, isWanted = () => true) =>
  paths
    .flatMap((path) => listFiles(join(root, path)))
    .filter(isWanted)
    .map((file) => readFileSync(file));

/**
 * One hash for each sim, by its id.
 * @param {string[]} ids
 * @returns {Record<string, string>}
 */
export function sourceHashes(ids) {
  // The few parts of about.json that affect pictures are hashed in drawing.mjs.
  const readSources = (paths) => readFiles(paths, (file) => !/(\.md|about\.json)$/.test(file));
  const shared = hashOf(readSources(SHARED_SOURCES));
  return Object.fromEntries(
    ids.map((id) => [
      id,
      hashOf([shared, ...readSources([`sims/${id.replaceAll('-', '_')}`, ...(EXTRA_SOURCES[id] ?? [])])]),
    ]),
  );
}

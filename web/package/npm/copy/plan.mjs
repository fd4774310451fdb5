// Compares a new copy with what is in the folder, and decides what to write, remove, save and keep. It changes nothing.

import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { checkDestination } from './destination.mjs';
import { isPlaceholder } from './placeholders.mjs';
import { hashesOf, hashOf, isOurs } from './record.mjs';
import { INDEX_PAGE, isLesson } from './select.mjs';

/**
 * @typedef {Map<string, Buffer | string>} Files
 *
 * @typedef {object} Plan  Paths are relative to the sims folder.
 * @property {Files} writes  the new and changed files
 * @property {string[]} removals
 * @property {string[]} placeholders  the ones to be replaced
 * @property {string[]} displaced  the author's files to be replaced or removed, at their request
 * @property {string[]} kept  the author's lessons, which stay in place of ours
 * @property {Record<string, string>} before  the hashes of the files to be replaced or removed
 * @property {Record<string, string | undefined>} hashes  for the new record
 */

/**
 * Throws if something of the author's is in the way.
 * @type {(target: string, files: Files, request: import('./command.mjs').Request) => Plan}
 */
export function planCopy(target, files, request) {
  const { earlier, discardsEdits } = request;
  /** @type {Plan['hashes']} */
  const hashes = hashesOf(files);
  /** @param {string} path */
  const read = (path) => readFileSync(join(target, path));
  /** @param {string} path */
  const exists = (path) => statSync(join(target, path), { throwIfNoEntry: false })?.isFile();
  /** @param {string} path */
  const isUpToDate = (path) => hashOf(read(path)) === hashes[path];
  checkDestination([...files.keys()], request, isUpToDate);

  const recorded = new Set(earlier?.files);
  const outdated = [...new Set([...recorded, ...files.keys()])].filter((path) => exists(path) && !isUpToDate(path));
  const notOurs = outdated.filter((path) => !isOurs(target, path, earlier));
  const placeholders = notOurs.filter((path) => files.has(path) && isPlaceholder(join(target, path)));
  const authors = notOurs.filter((path) => !placeholders.includes(path));
  const newPaths = [...files.keys()].filter((path) => !recorded.has(path));
  if (!request.mayReplace) checkRenamed(target, authors, newPaths);
  // --no-keep-edits is about edits. It spares a lesson that the author wrote from scratch, unless --replace is there too.
  const kept = authors
    .filter((path) => isLesson(path) && files.has(path))
    .filter((path) => !discardsEdits || !(recorded.has(path) || request.mayReplace));
  const obsolete = outdated.filter((path) => !files.has(path));
  const staying = withTheirAssets(kept, obsolete, read);
  if (authors.includes(INDEX_PAGE) && !files.has(INDEX_PAGE)) staying.add(INDEX_PAGE); // it may list their own sims too
  for (const path of staying) {
    if (recorded.has(path)) hashes[path] = earlier?.hashes[path];
    else delete hashes[path]; // so that no later run removes it
  }
  const leaving = outdated.filter((path) => !staying.has(path));
  return {
    writes: new Map([...files].filter(([path]) => !exists(path) || leaving.includes(path))),
    removals: leaving.filter((path) => !files.has(path)),
    placeholders,
    displaced: authors.filter((path) => !staying.has(path)),
    kept,
    before: Object.fromEntries(leaving.map((path) => [path, hashOf(read(path))])),
    hashes,
  };
}

/**
 * Throws if the author has edited a style sheet or script that gets a new name, because our pages would stop loading it.
 * @type {(target: string, edited: string[], newPaths: string[]) => void}
 */
function checkRenamed(target, edited, newPaths) {
  /** @param {string} path */
  const withoutHash = (path) => path.replace(/\.[0-9a-f]{8}(?=\.\w+$)/, '');
  const lines = edited.flatMap((path) => {
    const successor = newPaths.find((other) => other !== path && withoutHash(other) === withoutHash(path));
    return successor ? `  ${join(target, path)} -> ${join(target, successor)}` : [];
  });
  if (!lines.length) return;
  throw new Error(`nothing was copied, because these files have new versions, so your edits would no longer apply:
${lines.join('\n')}
To go on, add --replace, which keeps yours or saves them in .microsims-backup. Then repeat your edits in the new files.`);
}

/**
 * Adds the obsolete scripts, styles, fonts and pictures that the pages still load.
 * @type {(pages: string[], obsolete: string[], read: (path: string) => Buffer) => Set<string>}
 */
function withTheirAssets(pages, obsolete, read) {
  const assets = obsolete.filter((path) => /\.(js|css|woff2|png)$/.test(path));
  const needed = new Set(pages);
  for (const path of needed) {
    const content = read(path);
    for (const asset of assets) if (content.includes(posix.relative(posix.dirname(path), asset))) needed.add(asset);
  }
  return needed;
}

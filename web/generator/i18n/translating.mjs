// Lets a translator edit a file in languages/ and see the result by reloading the page. Used by tools/serve.mjs.

import { execFile } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { put, root } from '../common/files.mjs';

/** The last build's settings, for reword.mjs. The file's modification time tells when the pages were generated. */
export const LAST_BUILD = 'build/site/site.json';

const LANGUAGES_FOLDER = join(root, 'languages');

const modifiedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

/**
 * Each language's latest regeneration, and the modification time of the edit that triggered it.
 * @type {Map<string, { modified: number, done: Promise<unknown> }>}
 */
const regenerations = new Map();

/**
 * Returns the file to serve for a path in a built site. An edited translation table is served from languages/, and a
 * translated page in dist/ is regenerated first if it is out of date. Throws if a translation is invalid.
 * @param {string} path
 */
export async function resolveFreshFile(path) {
  const [, table] = /\/sims\/shared\/languages\/(.+\.json)$/.exec(path) ?? [];
  const source = table && join(LANGUAGES_FOLDER, table);
  if (source && existsSync(source)) return modifiedAt(source) > modifiedAt(path) ? await editedTable(source) : path;
  if (!path.startsWith(join(root, 'dist/'))) return path;
  const [, tag] = /\.([\w-]+)\.html$/.exec(path) ?? [];
  const builtAt = modifiedAt(join(root, LAST_BUILD));
  if (!tag || !builtAt || !existsSync(join(LANGUAGES_FOLDER, tag))) return path;
  // Check every language, because this one may fall back on another.
  const modified = Math.max(
    ...readdirSync(LANGUAGES_FOLDER, { recursive: true }).map((file) => modifiedAt(join(LANGUAGES_FOLDER, file))),
  );
  if (modified <= builtAt) return path;
  const previous = regenerations.get(tag);
  if (previous?.modified !== modified)
    regenerations.set(tag, { modified, done: Promise.allSettled([previous?.done]).then(() => regenerate(tag)) });
  await regenerations.get(tag).done;
  return path;
}

/**
 * The file to serve for a table that a translator has edited: a copy without the outdated sentences. Mistakes stay in,
 * so that the page can report them.
 * @param {string} source
 */
async function editedTable(source) {
  const [, tag, table] = /^([^/]+)\/(.+)\.json$/.exec(relative(LANGUAGES_FOLDER, source)) ?? [];
  try {
    const { currentTranslation, readTranslation } = await import('./tables.mjs');
    if (readTranslation(table, tag).conflicts.length) return source;
    const copy = `build/site/edited/${tag}/${table}.json`;
    put(copy, JSON.stringify(currentTranslation(table, tag)));
    return join(root, copy);
  } catch {
    return source;
  }
}

/** Regenerates a language's pages. It uses a child process because the generator caches the translation tables. */
const regenerate = (tag) =>
  promisify(execFile)(process.execPath, [join(root, 'web/generator/i18n/reword.mjs'), tag]).catch(
    ({ stderr, message }) => {
      throw new Error(stderr?.trim() || message);
    },
  );

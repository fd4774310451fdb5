// File access for the generator. Paths are relative to the repository's root.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { threadId } from 'node:worker_threads';
import { decodeText } from '../../common/decode.mjs';
import { withPolicy } from './policy.mjs';

/** The repository's root. */
export const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

export const exists = (path) => existsSync(join(root, path));
export const bytesOf = (path) => readFileSync(join(root, path));
export const remove = (path) => rmSync(join(root, path), { recursive: true, force: true });

/** The paths of a folder's entries, relative to the folder. */
export const list = (folder, { recursive = false } = {}) =>
  readdirSync(join(root, folder), { recursive, encoding: 'utf8' });

/** Reads a text file. */
export const text = (path) => decodeFile(path, bytesOf(path));

/**
 * Throws unless the file is in UTF-8 or UTF-16, because garbled text would end up in a release, or be written back.
 * @type {(path: string, bytes: Uint8Array) => string}
 */
export function decodeFile(path, bytes) {
  const result = decodeText(bytes);
  if (result.problem) throw new Error(`${path} ${result.problem}; save it as UTF-8`);
  return result.text;
}

export const json = (path) => JSON.parse(text(path));

/**
 * Writes a file, adding a content security policy if it is HTML. An unchanged file isn't rewritten, so it keeps its
 * modification time. A changed one is replaced in one step, so that a server never sends half of it.
 */
export function put(path, content) {
  const bytes = Buffer.from(path.endsWith('.html') ? withPolicy(content) : content);
  if (exists(path) && bytesOf(path).equals(bytes)) return;
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  const unfinished = `${file}.unfinished-${process.pid}-${threadId}`;
  writeFileSync(unfinished, bytes);
  renameSync(unfinished, file);
}

// What a sim's page downloads, in bytes after Brotli compression.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';

/** @type {Map<string, number>} */
const sizes = new Map();

/** @param {string[]} files */
export const compressedSize = (files) => files.reduce((sum, file) => sum + sizeOf(file), 0);

function sizeOf(file) {
  if (!sizes.has(file)) {
    const bytes = readFileSync(file);
    const params = { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length };
    sizes.set(file, brotliCompressSync(bytes, { params }).length);
  }
  return sizes.get(file);
}

/**
 * The page, the files that it names and two parts of the module: all that is loaded before the first picture.
 * @param {string} dist
 * @param {string} id
 */
export function firstFiles(dist, id) {
  const page = join(dist, 'sims', id, 'main.html');
  const named = readFileSync(page, 'utf8').matchAll(/(?:src|href)="(\.\.\/shared\/[^"]+\.(?:js|css))"/g);
  const parts = ['microsims', id].map((part) => sharedFile(`${part}.wasm`, dist));
  return [page, ...[...named].map(([, file]) => join(page, '..', file)), ...parts];
}

/**
 * The path of a shared file, given its name without the hash.
 * @param {string} name
 */
export function sharedFile(name, dist = 'dist') {
  const found = readdirSync(join(dist, 'sims/shared')).find((file) => file.replace(/\.[0-9a-f]{8}\./, '.') === name);
  if (!found) throw new Error(`${dist}/sims/shared has no ${name}`);
  return join(dist, 'sims/shared', found);
}

// Limits on the files of an author that the command parses (docs/embed.md).

import { readFileSync, statSync } from 'node:fs';
import { visit } from 'jsonc-parser';

const MAX_MEGABYTES = 1;
export const MAX_DEPTH = 50;

export class LimitError extends Error {}

/** @param {string} file */
export const isWithinSizeLimit = (file, megabytes = MAX_MEGABYTES) => statSync(file).size <= megabytes * 1e6;

/** @param {string} file */
export function readLimited(file, megabytes = MAX_MEGABYTES) {
  if (!isWithinSizeLimit(file, megabytes)) throw new LimitError(`it is larger than the limit of ${megabytes} MB`);
  return readFileSync(file);
}

export const nestedTooDeeply = () => new LimitError(`it is nested more deeply than the limit of ${MAX_DEPTH} levels`);

/** @param {string} text */
export function checkJsonDepth(text) {
  let depth = 0;
  const begin = () => {
    if (++depth > MAX_DEPTH) throw nestedTooDeeply();
  };
  const end = () => {
    --depth;
  };
  visit(text, { onObjectBegin: begin, onArrayBegin: begin, onObjectEnd: end, onArrayEnd: end });
}

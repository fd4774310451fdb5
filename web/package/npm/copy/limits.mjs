// Limits on the files of an author that the command parses (docs/embed.md).

import { readFileSync, statSync } from 'node:fs';

const MAX_MEGABYTES = 1;
/** The same as for JSON (web/common/json.mjs). */
export const MAX_DEPTH = 32;

export class LimitError extends Error {}

/** @param {string} file */
export const isWithinSizeLimit = (file, megabytes = MAX_MEGABYTES) => statSync(file).size <= megabytes * 1e6;

/** @param {string} file */
export function readLimited(file, megabytes = MAX_MEGABYTES) {
  if (!isWithinSizeLimit(file, megabytes)) throw new LimitError(`it is larger than the limit of ${megabytes} MB`);
  return readFileSync(file);
}

export const nestedTooDeeply = () => new LimitError(`it is nested more than ${MAX_DEPTH} levels deep`);

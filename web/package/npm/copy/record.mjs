// A copy's record of its choices and files. With it, the next run repeats the choices and recognizes edits.

import { createHash } from 'node:crypto';
import { decodeText } from '../../../common/decode.mjs';
import { parseJson } from '../../../common/json.mjs';
import { readLimited } from './limits.mjs';
import { EXTRAS } from './select.mjs';
import { isNewer, VERSION } from './version.mjs';

/**
 * @typedef {object} Copy
 * @property {number} [format]  1 if its answer keys may be there by default, and it doesn't list `wording`
 * @property {string} [version]  the release that wrote it. A record from 0.9.0 or earlier has none.
 * @property {import('./select.mjs').Choices} choices
 * @property {string[]} files
 * @property {Record<string, string>} hashes  The hash of each file as the command wrote it. During a run, it has the old
 *   and the new one, separated by a space. A record from 0.8.0 has none.
 * @property {import('./wording-targets.mjs').Target[]} [wording]
 * @property {boolean} [isInferred]  whether the copy has no record
 */

export const RECORD = 'shared/copied.json';
const FORMAT = 2;
/** It must hold the targets of the largest wording.json. */
const MAX_MEGABYTES = 10;

/** Ignores line endings, because Git may convert them. @param {Buffer | string} content */
export const hashOf = (content) =>
  createHash('sha256')
    .update(Buffer.from(content).toString('latin1').replaceAll('\r\n', '\n'), 'latin1')
    .digest('hex')
    .slice(0, 16);

/** @param {Map<string, Buffer | string>} files */
export const hashesOf = (files) => Object.fromEntries([...files].map(([path, content]) => [path, hashOf(content)]));

/** @type {(choices: Copy['choices'], hashes: Record<string, string | undefined>, wording?: Copy['wording']) => string} */
export function recordOf(choices, hashes, wording = []) {
  const files = Object.keys(hashes).sort();
  const sorted = Object.fromEntries(files.map((path) => [path, hashes[path]]));
  return `${JSON.stringify({ format: FORMAT, version: VERSION, choices, files, hashes: sorted, wording }, null, 1)}\n`;
}

/** @type {(file: string, known: import('./arguments.mjs').Known) => Copy} */
export function readRecord(file, known) {
  try {
    const { text } = decodeText(readLimited(file, MAX_MEGABYTES));
    const { format = 1, version, choices, files, hashes = {}, wording } = Object(parseJson(text));
    if (version !== undefined && !/^\d+\.\d+\.\d+/.test(version))
      throw new Error(`${JSON.stringify(version)} can't be its version`);
    const isFromNewerRelease = version && isNewer(version, VERSION);
    const allowed = {
      sims: ['all', 'specified', ...known.sims],
      languages: ['all', ...known.languages],
      extras: EXTRAS,
    };
    for (const [kind, names] of Object.entries(allowed)) {
      /** @param {string} name */
      const isKnown = (name) => names.includes(name);
      // A newer release may have sims or languages that this one lacks.
      checkList(kind, choices?.[kind], (name) => isFromNewerRelease || isKnown(name));
      choices[kind] = choices[kind].filter(isKnown);
    }
    checkList('files', files, (path) => !path.split(/[/\\]/).some((part) => /^\.{0,2}$/.test(part)));
    checkList('hashes', hashes && Object.values(hashes), () => true);
    if (!choices.sims.length && !isFromNewerRelease) throw new Error('it lists no sims');
    for (const target of wording ?? []) {
      checkList('wording', [target?.section, target?.name], () => true);
      for (const list of [target.keys, target.texts]) checkList('wording', list, () => true);
    }
    return { format, version, choices, files, hashes, wording };
  } catch (error) {
    throw new Error(
      `${file} is damaged (${error.message}). Restore or delete it, and try again. Without it, the command goes by the sims that are there, and saves every file that it changes`,
    );
  }
}

/** @type {(name: string, list: unknown, isAllowed: (entry: string) => boolean) => void} */
function checkList(name, list, isAllowed) {
  if (!Array.isArray(list)) throw new Error(`it lists no ${name}`);
  const wrong = list.findIndex((entry) => typeof entry !== 'string' || !isAllowed(entry));
  if (wrong >= 0) throw new Error(`${JSON.stringify(list[wrong])} can't be one of its ${name}`);
}

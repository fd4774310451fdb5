// A copy's record of its choices and files. With it, the next run repeats the choices and knows which files are ours.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../../common/decode.mjs';
import { parseJson } from '../../../common/json.mjs';
import { readLimited } from './limits.mjs';
import { EXTRAS } from './select.mjs';
import { isNewer, VERSION } from './version.mjs';

/**
 * @typedef {object} Copy
 * @property {number} format  1 if its answer keys may be there by default, and it doesn't list `wording`
 * @property {string} [version]  the release that wrote it. A record from 0.9.0 or earlier has none.
 * @property {import('./select.mjs').Choices} choices
 * @property {string[]} files
 * @property {Record<string, string>} hashes  The hash of each file as the command wrote it. During a run, it has the old
 *   and the new one, separated by a space. A record from 0.8.0 has none.
 * @property {import('./wording-targets.mjs').Target[]} [wording]
 * @property {import('./defaults.mjs').Defaults} [settings]
 * @property {string[]} [leftovers]  see cached-pages.mjs
 * @property {string[]} [reported]  what the command has told the author (report.mjs), from format 3 on
 */

export const RECORD = 'shared/copied.json';
const FORMAT = 3;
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

/**
 * Whether the record proves that a copy wrote this file, and that nobody has edited it since.
 * @type {(target: string, path: string, record?: Copy) => boolean}
 */
export const isOurs = (target, path, record) =>
  Boolean(record?.hashes[path]?.includes(hashOf(readFileSync(join(target, path)))));

/** @type {(copy: Pick<Copy, 'choices' | 'settings' | 'wording' | 'leftovers' | 'reported'>, hashes: Record<string, string | undefined>) => string} */
export function recordOf({ choices, settings, wording = [], leftovers, reported }, hashes) {
  const files = Object.keys(hashes).sort();
  const sorted = Object.fromEntries(files.map((path) => [path, hashes[path]]));
  const record = {
    format: FORMAT,
    version: VERSION,
    choices,
    settings,
    files,
    hashes: sorted,
    wording,
    leftovers,
    reported,
  };
  return `${JSON.stringify(record, null, 1)}\n`;
}

/** @type {(target: string, known: import('./arguments.mjs').Known) => Copy | undefined} */
export function readRecord(target, known) {
  const file = join(target, RECORD);
  if (!existsSync(file)) return undefined;
  try {
    const { text } = decodeText(readLimited(file, MAX_MEGABYTES));
    const record = Object(parseJson(text));
    const { format = 1, version, choices, settings = {}, files, hashes = {}, wording, leftovers, reported } = record;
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
    checkList('settings', settings && Object.values(settings), () => true);
    checkList('files', leftovers ?? [], () => true);
    checkList('reports', reported ?? [], () => true);
    if (!choices.sims.length && !isFromNewerRelease) throw new Error('it lists no sims');
    for (const entry of wording ?? []) {
      checkList('wording', [entry?.section, entry?.name], () => true);
      for (const list of [entry.keys, entry.texts, entry.values ?? []]) checkList('wording', list, () => true);
    }
    return { format, version, choices, settings, files, hashes, wording, leftovers, reported };
  } catch (error) {
    throw new Error(
      `${file} is damaged (${error.message}). Restore it, and try again. If you delete it instead, name your sims again, and every file that differs from ours counts as yours`,
    );
  }
}

/** @type {(name: string, list: unknown, isAllowed: (entry: string) => boolean) => void} */
function checkList(name, list, isAllowed) {
  if (!Array.isArray(list)) throw new Error(`it lists no ${name}`);
  const wrong = list.findIndex((entry) => typeof entry !== 'string' || !isAllowed(entry));
  if (wrong >= 0) throw new Error(`${JSON.stringify(list[wrong])} can't be one of its ${name}`);
}

// Reads sims/wording.json, in which an author rewords the sims (docs/embed.md).

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { stripComments } from 'jsonc-parser';
import { decodeText } from '../../../common/decode.mjs';
import { parseJson, repeatedKeys } from '../../../common/json.mjs';
import { findName, unknownName } from './arguments.mjs';
import { readLimited } from './limits.mjs';

/**
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {{ name: string, sim: string, language: string, entries: [string, string][] }} Section  `sim` may be "all".
 */

export const WORDING = 'wording.json';

const EXAMPLE = '{"quorum-calculator": {"Simulate Write": "Save Price"}}';

/**
 * Throws if the file is malformed, so that a typo doesn't take all of the author's wording off the site.
 * @type {(folder: string, known: Known) => { sections: Section[], warnings: string[] }}
 */
export function readWording(folder, known) {
  const file = join(folder, 'sims', WORDING);
  if (!existsSync(file)) {
    const warnings = misplacedFiles(folder).map(
      (path) => `Warning: ${path} has no effect unless you move it to ${file}.`,
    );
    return { sections: [], warnings };
  }
  try {
    const { text, problem } = decodeText(readLimited(file));
    if (problem) throw new Error(`it ${problem}; save it as UTF-8`);
    return { sections: parseSections(text, known), warnings: [] };
  } catch (error) {
    throw new Error(`${file} can't be used: ${error.message}`);
  }
}

/** @param {string} folder */
const misplacedFiles = (folder) =>
  [folder, join(folder, 'sims'), join(folder, 'sims/shared')]
    .filter((each) => existsSync(each) && statSync(each).isDirectory())
    .flatMap((each) =>
      readdirSync(each)
        .filter((name) => /^wording\.json(\.txt|\.json|c)?$/i.test(name))
        .map((name) => join(each, name)),
    );

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value);

/** @type {(text: string, known: Known) => Section[]} */
function parseSections(text, known) {
  if (!stripComments(text).trim()) return [];
  const sections = parseJson(text);
  if (!isObject(sections)) throw new Error(`it must be an object, as in ${EXAMPLE}`);
  const repeated = repeatedKeys(text).find(({ values }) => new Set(values).size !== 1);
  if (repeated) throw new Error(`"${repeated.key}" appears again in line ${repeated.line}; merge the two`);
  return Object.entries(sections).map(([name, table]) => {
    if (!isObject(table)) throw new Error(`"${name}" must be a sim with its texts, as in ${EXAMPLE}`);
    const [, tag = 'en', id = ''] = /^(?:([^/]+)\/(?=.))?(.*)$/s.exec(name) ?? [];
    const sims = ['all', ...known.sims];
    const sim = findName(id, sims, known.titles);
    if (!sim) throw unknownName('sim', id, sims);
    const language = findName(tag, known.languages);
    if (!language) throw unknownName('language', tag, known.languages);
    /** @type {Section['entries']} */
    const entries = Object.entries(table).map(([key, sentence]) => {
      if (typeof sentence !== 'string') throw new Error(`"${key}" needs a text in quotation marks`);
      return [key, sentence.normalize().trim()];
    });
    return { name, sim, language, entries };
  });
}

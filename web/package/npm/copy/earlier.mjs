// Finds out what an earlier copy of the sims chose, and which files it wrote.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { EXTRAS, RECORD } from './select.mjs';

/**
 * @typedef {{ choices: import('./select.mjs').Choices, files: string[] }} Copy
 */

/** The files that releases up to 0.7.0 put into sims/shared, and into the folder of the sim with that id. */
const OLD_SHARED_FILE =
  /^(.+\.[0-9a-f]{8}\.\w+|(embed|anywidget)\.js|microsim\.d\.ts|(conformance|licences|results(\.\w+)?)\.html|languages\/(\w+|(en|de|es|zh|long)\/.+)\.json)$/;
const oldOwnFile = (id) =>
  new RegExp(
    `^((main|offline|answers|(index|students|sheet|lab)(\\.(de|es|zh))?)\\.html|metadata\\.json|(${id}(-dark)?|preview|runs/.+)\\.png)$`,
  );

const fileHas = (file, text) => existsSync(file) && statSync(file).isFile() && readFileSync(file).includes(text);

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter((path) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile())
    .map((path) => path.replaceAll(sep, '/'));

/**
 * @param {string} target  the sims folder
 * @param {string[]} ids  today's sims
 * @returns {Copy | undefined}
 */
export function findEarlierCopy(target, ids) {
  if (existsSync(join(target, RECORD))) return readRecord(join(target, RECORD));
  return fileHas(join(target, 'shared/embed.js'), 'micro-sim') ? inferCopy(target, ids) : undefined;
}

/** @type {(file: string) => Copy} */
function readRecord(file) {
  try {
    const { choices, files } = JSON.parse(readFileSync(file, 'utf8'));
    const names = [choices.sims, choices.languages, choices.extras, files].flatMap((list) => list.map(String));
    if (names.some((name) => /(^|[/\\])\.\.([/\\]|$)/.test(name))) throw new Error('a path leaves the folder');
    return { choices, files };
  } catch (error) {
    throw new Error(`${file} is damaged (${error.message}); restore or delete it, and try again`);
  }
}

/**
 * Releases up to 0.7.0 copied everything and kept no record. Their manual told authors to delete what they didn't need
 * from the sims' own folders, so what is left there counts as the choice.
 * @type {(target: string, ids: string[]) => Copy}
 */
function inferCopy(target, ids) {
  const shared = filesIn(join(target, 'shared')).filter((path) => OLD_SHARED_FILE.test(path));
  const present = ids.filter((id) => fileHas(join(target, id, 'main.html'), `<meta name="microsim" content="${id}"`));
  // Authors also write an index.md of their own.
  const hasOurLesson = (id) => fileHas(join(target, id, 'index.md'), '<nav class="neighbors"');
  const own = present.flatMap((id) =>
    filesIn(join(target, id))
      .filter((path) => (path === 'index.md' ? hasOurLesson(id) : oldOwnFile(id).test(path)))
      .map((path) => `${id}/${path}`),
  );
  const has = (pattern) => own.some((path) => pattern.test(path));
  // A sim that is newer than the copy has no code in shared/ either.
  const wasDeleted = (id) => !present.includes(id) && shared.some((path) => path.startsWith(`${id}.`));
  const kept = {
    lessons: has(/\/(index|students)\./),
    answers: has(/\/(index|answers)\.html$/),
    offline: has(/\/offline\.html$/),
  };
  return {
    choices: {
      sims: ids.some(wasDeleted) ? present : ['all'],
      languages: ['all'],
      extras: EXTRAS.filter((extra) => kept[extra]),
      markdown: has(/\/index\.md$/) && (isMkDocs(join(target, '..')) || !has(/\/index\.html$/)),
    },
    files: [...shared.map((path) => `shared/${path}`), ...own],
  };
}

/** The settings of the MkDocs book whose pages are in `folder`, or undefined if it isn't one. */
export function mkDocsSettings(folder) {
  const names = ['mkdocs.yml', 'mkdocs.yaml', 'properdocs.yml', 'zensical.toml'];
  const file = names.map((name) => join(folder, '..', name)).find(existsSync);
  return file && readFileSync(file, 'utf8');
}

/** @param {string} folder */
export const isMkDocs = (folder) => mkDocsSettings(folder) !== undefined;

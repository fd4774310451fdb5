// Finds out what an earlier copy of the sims chose, and which files it wrote.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { abbreviated } from './choices.mjs';
import { readRecord, RECORD } from './record.mjs';
import { EXTRAS } from './select.mjs';

/**
 * @typedef {import('./record.mjs').Copy} Copy
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {import('./site.mjs').Site} Site
 */

/** The files that a copy may have put into sims/shared, and into the folder of the sim with that id. */
const SHARED_FILE =
  /^(.+\.[0-9a-f]{8}\.\w+|(embed|anywidget)\.js|microsim\.d\.ts|(conformance|licences|results(\.\w+)?)\.html|languages\/(\w+|(en|de|es|zh|long)\/.+)\.json)$/;
const ownFile = (id) =>
  new RegExp(
    `^((main|offline|answers|(index|students|sheet|lab|parameters)(\\.(de|es|zh))?)\\.html|metadata\\.json|frame\\.js|${id}\\.[0-9a-f]{8}\\.wasm|(${id}(-dark)?|preview|runs/.+)\\.png)$`,
  );

const fileHas = (file, text) => existsSync(file) && statSync(file).isFile() && readFileSync(file).includes(text);

const filesIn = (folder) =>
  (existsSync(folder) ? readdirSync(folder, { recursive: true }) : [])
    .filter((path) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile())
    .map((path) => path.replaceAll(sep, '/'));

/**
 * @param {string} target  the sims folder
 * @param {Known} known
 * @param {Site} site
 * @returns {Copy | undefined}
 */
export function findEarlierCopy(target, known, site) {
  return existsSync(join(target, RECORD)) ? readRecord(join(target, RECORD), known) : inferCopy(target, known, site);
}

/**
 * For a copy whose record was deleted, or one from 0.7.0 or earlier, which kept none. What is there counts as the choice.
 * @type {(target: string, known: Known, site: Site) => Copy | undefined}
 */
function inferCopy(target, known, site) {
  const present = known.sims.filter((id) =>
    fileHas(join(target, id, 'main.html'), `<meta name="microsim" content="${id}"`),
  );
  if (!present.length && !fileHas(join(target, 'shared/embed.js'), 'micro-sim')) return undefined;
  const shared = filesIn(join(target, 'shared')).filter((path) => SHARED_FILE.test(path));
  // Authors also write an index.md of their own.
  const hasOurLesson = (id) => fileHas(join(target, id, 'index.md'), '<nav class="neighbors"');
  const own = present.flatMap((id) =>
    filesIn(join(target, id))
      .filter((path) => (path === 'index.md' ? hasOurLesson(id) : ownFile(id).test(path)))
      .map((path) => `${id}/${path}`),
  );
  const has = (pattern) => own.some((path) => pattern.test(path));
  // A sim that is newer than the copy has neither code nor scenarios in shared/.
  const wasDeleted = (id) => !present.includes(id) && shared.some((path) => basename(path).startsWith(`${id}.`));
  // Only a copy of all the sims has the types.
  const hasAllSims = shared.includes('microsim.d.ts') && !known.sims.some(wasDeleted);
  const page = present.length ? readFileSync(join(target, present[0], 'main.html'), 'utf8') : '';
  const omitted = /name="microsim-omits"\s+content="(.*?)"/.exec(page)?.[1].split(' ') ?? [];
  const languages = known.languages.filter((tag) => !omitted.includes(tag));
  const kept = {
    lessons: has(/\/(index|students)\./),
    answers: has(/\/(index|answers)\.html$/),
    offline: has(/\/offline\.html$/),
  };
  return {
    choices: {
      sims: hasAllSims ? ['all'] : abbreviated(present),
      languages: languages.length === known.languages.length ? ['all'] : languages.filter((tag) => tag !== 'en'),
      extras: EXTRAS.filter((extra) => kept[extra]),
      markdown: has(/\/index\.html$/)
        ? has(/\/index\.md$/) && site.usesMarkdown
        : has(/\/index\.md$/) || site.usesMarkdown,
    },
    files: [...shared.map((path) => `shared/${path}`), ...own],
    hashes: {},
    isInferred: true,
  };
}

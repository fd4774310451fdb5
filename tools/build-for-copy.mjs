// Builds the files that one copy of the sims needs. They go to build/copy/, because tools/serve may be showing dist/.
// tools/copy holds the build's lock meanwhile.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { exists, put, remove, root, text } from '../web/generator/common/files.mjs';
import { publicUrl } from '../web/generator/common/public-url.mjs';
import { LANGUAGES, SIM_IDS } from '../web/generator/i18n/tables.mjs';
import { hashOf, readFiles } from '../web/generator/images/source-hashes.mjs';
import { chosenSims } from '../web/package/npm/copy/select.mjs';

const DIST = 'build/copy/dist';
/** Holds the hash of the inputs, but only while DIST is complete. */
const STAMP = `${DIST}/inputs.txt`;
/** What the generator reads, apart from the modules. */
const SOURCES = [
  'LICENSE',
  'labs/transcripts',
  'languages',
  'package.json',
  'package-lock.json',
  'shell-html',
  'sims',
  'web',
];

/**
 * Returns the sims folder to copy from. Throws if the build fails.
 * @param {import('../web/package/npm/copy/select.mjs').Choices} choices
 */
export function buildForCopy(choices) {
  const ids = chosenSims({ sims: SIM_IDS.map((id) => ({ id })) }, choices).map(({ id }) => id);
  run(join(root, 'tools/build'), [`--modules=${ids}`]);

  const options = [`--dist=${DIST}`, `--copy=${JSON.stringify(copyPlan(ids, choices))}`];
  const modules = ids.map((id) => `build/web/modules/${id}`);
  const inputs = hashOf([...options, publicUrl() ?? '', ...readFiles([...SOURCES, ...modules, 'build/web/fonts'])]);
  if (!exists(STAMP) || text(STAMP) !== inputs) {
    console.log('Assembling the pages');
    remove(STAMP);
    run(process.execPath, ['web/generator/assemble.mjs', 'build/web', ...options]);
    put(STAMP, inputs);
  }
  return join(root, DIST, 'sims');
}

/** @type {(ids: string[], choices: import('../web/package/npm/copy/select.mjs').Choices) => import('../web/generator/site/pages.mjs').CopyPlan} */
export function copyPlan(ids, { languages, extras }) {
  const tags = new Set(['en', ...(languages.includes('all') ? Object.keys(LANGUAGES) : languages)]);
  for (const tag of tags) tags.add(LANGUAGES[tag].fallback ?? 'en');
  const storyboards = extras.includes('answers');
  const hasLessons = storyboards || extras.includes('lessons');
  return { ids, lessonTags: hasLessons ? [...tags] : ['en'], storyboards, offline: extras.includes('offline') };
}

/** @type {(command: string, args: string[]) => void} */
function run(command, args) {
  const { status } = spawnSync(command, args, { cwd: root, stdio: 'inherit' });
  if (status !== 0) throw new Error('the build failed, so nothing was copied');
}

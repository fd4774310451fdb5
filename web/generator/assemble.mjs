// Assembles dist/ from the module that CMake has built: the sims, their lessons, the gallery and the chapter.
//
//   node web/generator/assemble.mjs build/web [--pictures=all|english|none] [--quick] [--dist=FOLDER] [--copy=PLAN]
//
// Rendering the site's images takes most of the time. --pictures says which languages get them now, and illustrate.mjs
// adds the rest later. Next comes playing every story in every language, for the lessons' storyboards. --quick skips both,
// and whatever else only makes the pages smaller or checks their sources. --copy writes only what tools/copy needs,
// as a CopyPlan (site/pages.mjs) in JSON says.

import { parseArgs } from 'node:util';
import { removeLeftovers } from './common/leftovers.mjs';
import { publicUrl } from './common/public-url.mjs';
import { openEngine } from './engine/engine.mjs';
import { writeLanguages } from './i18n/languages.mjs';
import { LANGUAGES, SIM_IDS } from './i18n/tables.mjs';
import { readModule, writeSharedFiles } from './sim-page/shared-files.mjs';
import { describeSims, writeMainPage, writeOfflinePages } from './sim-page/sim-pages.mjs';
import { prepareSite, writeSite } from './site/pages.mjs';
import { findNeighbors } from './site/path.mjs';

const { values, positionals } = parseArgs({
  options: {
    pictures: { type: 'string', default: 'all' },
    quick: { type: 'boolean', default: false },
    dist: { type: 'string', default: 'dist' },
    copy: { type: 'string' },
  },
  allowPositionals: true,
});
const { quick, pictures, dist } = values;
/** @type {import('./site/pages.mjs').CopyPlan | undefined} */
const copy = values.copy && JSON.parse(values.copy);
const [buildFolder = 'build/web'] = positionals;
const cmakeFolder = buildFolder.replace(/\/(quick|chosen)$/, '');
const target = { buildFolder: cmakeFolder, dist, minify: !buildFolder.endsWith('-debug') };
const siteUrl = runOrExit(publicUrl);

const module = readModule(buildFolder);
const engine = await openEngine(module.script, module.wasm);
const sims = runOrExit(() => describeSims(engine, { quick }));
const leftOutIds = SIM_IDS.filter((id) => !sims.some((sim) => sim.id === id));
removeLeftovers(dist, leftOutIds);
const shared = await writeSharedFiles(target, module, Object.fromEntries(sims.map(({ id, height }) => [id, height])));
await writeLanguages(engine, module, target.dist, { quick });
for (const sim of sims) writeMainPage(target, shared, sim, findNeighbors(sims, sim.id).next);
if (!copy || copy.offline) await writeOfflinePages(target, shared, module, sims);

const site = await prepareSite(sims, {
  names: shared.names,
  minify: target.minify,
  buildFolder,
  dist,
  siteUrl,
  quick,
  copy,
});
await writeSite(site, languagesToDraw());

function languagesToDraw() {
  if (quick) return [];
  if (copy) return copy.storyboards ? copy.lessonTags : ['en'];
  return { all: Object.keys(LANGUAGES), english: ['en'], none: [] }[pictures];
}

/** Returns the result of `work`. If it throws, prints the message without a stack trace and exits. */
function runOrExit(work) {
  try {
    return work();
  } catch (error) {
    console.error(error.message);
    process.exit(1);
  }
}

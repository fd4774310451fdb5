// Assembles a site from the modules that CMake has built: the sims, their lessons, the gallery and the chapter.
//
//   node web/generator/assemble.mjs build/web [--pictures=all|english|none] [--quick] [--dist=FOLDER] [--copy=PLAN]
//
// Rendering the site's images takes most of the time. --pictures says which languages get them now, and illustrate.mjs
// adds the rest later. Next comes playing every story in every language, for the lessons' storyboards. --quick skips both,
// the offline pages, and whatever else only makes the pages smaller or checks their sources. --copy writes only what
// tools/copy needs, as a CopyPlan (site/pages.mjs) in JSON says.

import { parseArgs } from 'node:util';
import { publicUrl } from './common/public-url.mjs';
import { LANGUAGES, SIM_IDS } from './i18n/tables.mjs';
import { writeOfflinePages, writeSimPages } from './sim-page/sim-pages.mjs';
import { prepareSite, writeSite } from './site/pages.mjs';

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
const target = { buildFolder, dist, minify: !quick };

const siteUrl = await runOrExit(publicUrl);
const { sims, shared } = await runOrExit(() => writeSimPages(target, copy?.ids ?? SIM_IDS, { quick }));
if (copy?.offline ?? !quick) await writeOfflinePages(target, shared, sims);
const site = await prepareSite(sims, { ...target, names: shared.names, siteUrl, quick, copy });
await writeSite(site, languagesToDraw());

function languagesToDraw() {
  if (quick) return [];
  if (copy) return copy.storyboards ? copy.lessonTags : ['en'];
  return { all: Object.keys(LANGUAGES), english: ['en'], none: [] }[pictures];
}

/** Returns the result of `work`. If it throws, prints the message without a stack trace and exits. */
async function runOrExit(work) {
  try {
    return await work();
  } catch (error) {
    console.error(error.message);
    process.exit(1);
  }
}

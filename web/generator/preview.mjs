// Writes only the pages of some sims and the shared files, which takes seconds. tools/serve runs it.
//
//   node web/generator/preview.mjs build/watch paxos    writes build/watch/preview

import { writeSimPages } from './sim-page/sim-pages.mjs';

const [buildFolder, ...ids] = process.argv.slice(2);

try {
  await writeSimPages({ buildFolder, dist: `${buildFolder}/preview`, minify: false }, ids, { quick: true });
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}

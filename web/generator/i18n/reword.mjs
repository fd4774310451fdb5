// Regenerates the site's pages in one language, reusing the modules and images from the last build. tools/serve.mjs runs
// it after a translation changes.
//
//   node web/generator/i18n/reword.mjs de

import { json } from '../common/files.mjs';
import { LAST_BUILD } from './translating.mjs';

try {
  // This import reads translation tables, so it can throw if one is invalid.
  const { enginesOf, writePages } = await import('../site/pages.mjs');
  const site = json(LAST_BUILD);
  await writePages(await enginesOf(site), site, process.argv[2]);
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}

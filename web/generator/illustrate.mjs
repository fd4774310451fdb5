// Renders the site's images that the last build skipped or that are outdated, and updates the pages that show them.
//
//   node web/generator/illustrate.mjs

import { json } from './common/files.mjs';
import { LANGUAGES } from './i18n/tables.mjs';
import { LAST_BUILD } from './i18n/translating.mjs';
import { writeSite } from './site/pages.mjs';

await writeSite(json(LAST_BUILD), Object.keys(LANGUAGES));

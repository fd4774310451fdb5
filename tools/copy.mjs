// The `copy` command in a clone. It checks its arguments and its destination before it spends minutes on a build.
// Called by tools/copy.

import { englishTable, LANGUAGES, SIM_IDS } from '../web/generator/i18n/tables.mjs';
import { buildForCopy } from './build-for-copy.mjs';
import { checkBeforeBuilding, runCopy } from '../web/package/npm/copy/command.mjs';

try {
  const titles = Object.fromEntries(SIM_IDS.map((id) => [id, englishTable(id).title]));
  const known = { sims: SIM_IDS, languages: Object.keys(LANGUAGES), titles };
  const report = await runCopy(process.argv.slice(2), known, (request) => {
    if (!request.listsTexts) checkBeforeBuilding(request, known);
    for (const warning of request.warnings) console.error(warning);
    // The copy with the answer keys needs everything that the published one does.
    return buildForCopy((request.keys ?? request).choices);
  });
  console.log(`\n${report}`);
} catch (error) {
  console.error(`copy: ${error.message}`);
  process.exitCode = 1;
}

// The `copy` command in a clone. It checks its arguments before it spends minutes on a build. Called by tools/copy.

import { englishTable, LANGUAGES, SIM_IDS } from '../web/generator/i18n/tables.mjs';
import { buildForCopy } from './build-for-copy.mjs';
import { copy, readRequest } from '../web/package/npm/copy/command.mjs';

try {
  const titles = Object.fromEntries(SIM_IDS.map((id) => [id, englishTable(id).title]));
  const request = readRequest(process.argv.slice(2), { sims: SIM_IDS, languages: Object.keys(LANGUAGES), titles });
  for (const warning of request.warnings ?? []) console.error(warning);
  console.log(`\n${copy(buildForCopy(request.choices), request)}`);
} catch (error) {
  console.error(`copy: ${error.message}`);
  process.exitCode = 1;
}

// The `copy` command in a clone. It checks its arguments before it spends minutes on a build. Called by tools/copy.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '../generator/common/files.mjs';
import { LANGUAGES, SIM_IDS } from '../generator/i18n/tables.mjs';
import { copy, readRequest } from './npm/copy/command.mjs';

try {
  const request = readRequest(process.argv.slice(2), { sims: SIM_IDS, languages: Object.keys(LANGUAGES) });
  // Only the translated lesson plans have translated pictures.
  const { languages, extras } = request.choices;
  const pictures = languages.length && extras.includes('answers') ? 'all' : 'english';
  const { status } = spawnSync(join(root, 'tools/build'), [`--pictures=${pictures}`], { cwd: root, stdio: 'inherit' });
  if (status !== 0) throw new Error('the build failed, so nothing was copied');
  console.log(`\n${copy(join(root, 'dist/sims'), request)}`);
} catch (error) {
  console.error(`copy: ${error.message}`);
  process.exitCode = 1;
}

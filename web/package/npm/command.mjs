#!/usr/bin/env node
// The npm package's CLI. It copies the sims into a site's static files folder, and judges programs for Write a Node.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readContents } from './copy/select.mjs';
import { VERSION } from './copy/version.mjs';
import { HELP as JUDGE_HELP, judge } from './judge/command.mjs';

const packageRoot = fileURLToPath(new URL('../../../', import.meta.url));
const source = join(packageRoot, 'dist/sims');
const [command, ...args] = process.argv.slice(2);

if (!existsSync(source))
  fail('this package has no sims yet: npm did not run "prepare", which builds them from the sources');
// Such a package also lacks the bundled libraries that this imports.
const { HELP: COPY_HELP, runCopy } = await import('./copy/command.mjs');

if (command === undefined || ['--help', '-h', 'help'].includes(command)) {
  console.log(`${COPY_HELP}\n\n${JUDGE_HELP}`);
} else if (command === '--version') {
  console.log(VERSION);
} else if (command === 'judge') {
  process.exitCode = await judge(args);
} else if (command !== 'copy') {
  fail(`there is no command "${command}"; the commands are copy and judge`);
} else if (args.includes('--help') || args.includes('-h')) {
  console.log(COPY_HELP);
} else {
  try {
    const { sims, languages } = readContents(source);
    const titles = Object.fromEntries(sims.map(({ id, title }) => [id, title]));
    const known = { sims: Object.keys(titles), languages: Object.keys(languages), titles };
    console.log(await runCopy(args, known, () => source));
  } catch (error) {
    fail(error.message);
  }
}

function fail(why) {
  console.error(`distributed-data-microsims: ${why}`);
  process.exit(1);
}

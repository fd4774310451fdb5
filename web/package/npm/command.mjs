#!/usr/bin/env node
// The npm package's CLI. It copies the sims into an app's static files folder, and judges programs for Write a Node.

import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { HELP as JUDGE_HELP, judge } from './judge/command.mjs';
import { withoutGalleryLink } from './lessons.mjs';

const HELP = `distributed-data-microsims copy FOLDER

Copies the sims to FOLDER/sims, or updates them there. FOLDER has the static files of your app: "public" with
Vite, Next.js and Nuxt, "static" with SvelteKit and Docusaurus.`;

const packageRoot = fileURLToPath(new URL('../../../', import.meta.url));
const [command, folder, ...extraArguments] = process.argv.slice(2);

if (command === undefined || ['--help', '-h', 'help'].includes(command)) {
  console.log(`${HELP}\n\n${JUDGE_HELP}`);
} else if (command === '--version') {
  console.log(JSON.parse(readFileSync(join(packageRoot, 'package.json'), 'utf8')).version);
} else if (command === 'judge') {
  process.exitCode = await judge(process.argv.slice(3));
} else if (command !== 'copy') {
  fail(`there is no command "${command}"; the commands are copy and judge`);
} else if (folder === undefined || extraArguments.length) {
  fail('copy takes one folder, as in: distributed-data-microsims copy public');
} else if (!existsSync(folder) || !statSync(folder).isDirectory()) {
  fail(`there is no folder "${folder}"; if the name is right, create the folder first`);
} else {
  try {
    copy(join(folder, 'sims'));
  } catch (error) {
    fail(`could not copy the sims to "${folder}": ${error.message}`);
  }
}

function copy(target) {
  const source = join(packageRoot, 'dist/sims');
  if (!existsSync(source))
    fail('this package has no sims yet: npm did not run "prepare", which builds them from the sources');
  const shared = join(target, 'shared');
  if (existsSync(target) && !existsSync(join(shared, 'embed.js'))) fail(`"${target}" exists, but is something else`);
  copyContent(source, target);
  // Remove content-hashed files left over from an older version.
  for (const file of readdirSync(shared)) {
    if (/\.[0-9a-f]{8}\.\w+$/.test(file) && !existsSync(join(source, 'shared', file))) rmSync(join(shared, file));
  }
  console.log(`The sims are in ${target}.`);
}

/**
 * Copies a file or a folder without its permissions: the installed package may be read-only, but the copy has to stay
 * writable so that it can be updated.
 * @param {string} source
 * @param {string} target
 */
function copyContent(source, target) {
  const old = statSync(target, { throwIfNoEntry: false });
  if (old && !(old.mode & 0o200)) chmodSync(target, old.mode | 0o200); // an older version left a read-only copy
  if (statSync(source).isFile()) return writeFileSync(target, withoutGalleryLink(source, readFileSync(source)));
  mkdirSync(target, { recursive: true });
  for (const name of readdirSync(source)) copyContent(join(source, name), join(target, name));
}

function fail(why) {
  console.error(`distributed-data-microsims: ${why}`);
  process.exit(1);
}

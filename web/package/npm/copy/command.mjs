// The `copy` command, which the npm package and tools/copy share.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from './arguments.mjs';
import { choose, difference, optionsToRestore } from './choices.mjs';
import { findEarlierCopy } from './earlier.mjs';
import { planCopy } from './plan.mjs';
import { RECORD } from './record.mjs';
import { report } from './report.mjs';
import { chosenSims, readContents, selectFiles } from './select.mjs';
import { describeSite } from './site.mjs';
import { isNewer, VERSION } from './version.mjs';
import { readWording } from './wording-file.mjs';
import { applyWording } from './wording.mjs';
import { backupFolderFor, saveFiles, writeCopy } from './write.mjs';

export const HELP = `distributed-data-microsims copy FOLDER [OPTIONS]

Copies sims to FOLDER/sims, and prints an iframe for each. FOLDER has your site's static files: "docs" with MkDocs,
"public" with Vite, Next.js and Nuxt, "static" with SvelteKit and Docusaurus.

  --sims=ID,ID        only these sims, in English. "specified" means the textbook's five, and "all" means all.
  --languages=de,es   adds these languages, or "all"
  --lessons           adds the student pages and worksheets, and in MkDocs the lesson plans without their answers
  --answers           also adds the lesson plans with their answers
  --offline           adds each sim as a single file, which opens from a disk
  --add=NAME,NAME     adds sims, languages, "lessons", "answers" or "offline", and keeps the rest
  --remove=NAME,NAME  removes any of those, and keeps the rest
  --keep-edits        leaves the lessons that you edited in place, from now until --no-keep-edits
  --downgrade         replaces a copy from a newer release, which is otherwise an error
  --dry-run           says what would change, and changes nothing in FOLDER

Without options, it upgrades an earlier copy, or copies everything if there is none. --sims starts over, so it removes
the sims, languages and lessons that you don't name again. Before it replaces or removes a file that you edited, it
saves the file in .microsims-backup, outside FOLDER. It also applies your FOLDER/sims/wording.json (docs/embed.md).`;

/**
 * @typedef {object} Request
 * @property {string} folder
 * @property {import('./site.mjs').Site} site
 * @property {import('./select.mjs').Choices} choices
 * @property {import('./record.mjs').Copy} [earlier]
 * @property {string[]} added  the sims, languages and extras that the earlier copy lacks
 * @property {string[]} removed  the ones that only the earlier copy has
 * @property {string[]} undo  the options that bring those back
 * @property {import('./wording-file.mjs').Section[]} sections  the author's wording
 * @property {boolean} isDryRun
 * @property {string[]} warnings
 */

/**
 * Works out what to copy, without needing a build or writing anything. Throws if the arguments are wrong.
 * @type {(args: string[], known: import('./arguments.mjs').Known) => Request}
 */
export function readRequest(args, known) {
  const options = parseArguments(args, known);
  const { folder, isDryRun } = options;
  const site = describeSite(folder);
  const earlier = findEarlierCopy(join(folder, 'sims'), known, site);
  if (earlier?.version && isNewer(earlier.version, VERSION) && !options.mayDowngrade)
    throw new Error(
      `${join(folder, 'sims')} is from version ${earlier.version}, which is newer than this one (${VERSION}). Update your package or clone, or add --downgrade`,
    );
  const startsOver = !earlier || options.sims.length > 0;
  const choices = {
    ...choose(options, earlier?.choices, known),
    markdown: !!earlier?.choices.markdown || (startsOver && site.usesMarkdown),
    keepEdits: options.keepEdits ?? !!earlier?.choices.keepEdits,
  };
  const { sections, warnings } = readWording(folder, known);
  if (earlier?.isInferred)
    warnings.push(
      `There was no ${join(folder, 'sims', RECORD)}, so your earlier choices were inferred from the files.`,
    );
  if (existsSync(join(folder, RECORD)))
    warnings.push(
      `Warning: ${folder} is itself a copy of the sims. To change it, run the command with "${join(folder, '..')}".`,
    );
  if (site.warning) warnings.push(site.warning);
  const hasLessons = choices.extras.includes('lessons') || choices.extras.includes('answers');
  if (hasLessons && choices.markdown && site.markdownWarning) warnings.push(site.markdownWarning);
  const before = earlier?.choices ?? choices;
  const added = difference(choices, before, known);
  const removed = difference(before, choices, known);
  const undo = optionsToRestore(before, choices, known);
  return { folder, site, choices, earlier, added, removed, undo, sections, isDryRun, warnings };
}

/**
 * Copies the sims, and returns the report for the author.
 * @param {string} source  the build's sims folder, which needs to have only what was chosen
 * @param {Request} request
 */
export function copy(source, request) {
  const { folder, site, choices, sections } = request;
  const target = join(folder, 'sims');
  if (existsSync(target) && realpathSync(target) === realpathSync(source))
    throw new Error(`${target} is the folder that the sims are copied from; choose another`);
  const sims = chosenSims(readContents(source), choices);
  const files = selectFiles(source, choices, site.url);
  const wording = applyWording(files, sections, { source, ids: sims.map(({ id }) => id) });
  const plan = planCopy(target, files, request);
  const backup = backupFolderFor(folder);
  if (!request.isDryRun) {
    const toSave = [...plan.edited, ...plan.unverified];
    saveFiles(target, toSave, backup);
    try {
      writeCopy(target, plan, request);
    } catch (error) {
      const saved = toSave.length ? `. Your edits are saved in ${backup}` : '';
      throw new Error(`the copy is incomplete (${error.message}). Fix that, and run the command again${saved}`);
    }
  }
  return report(request, { target, backup, sims, files, plan, wording });
}

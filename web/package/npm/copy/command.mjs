// The `copy` command, which the npm package and tools/copy share.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from './arguments.mjs';
import { choose, difference, intendedChoices, optionsToRestore } from './choices.mjs';
import { checkDestination, expectedPaths } from './destination.mjs';
import { findEarlierCopy } from './earlier.mjs';
import { isLesson } from './lessons.mjs';
import { isPlaceholder } from './placeholders.mjs';
import { planCopy } from './plan.mjs';
import { RECORD } from './record.mjs';
import { report, reportKeys } from './report.mjs';
import { chosenSims, hasSim, readContents, selectFiles } from './select.mjs';
import { describeSite, isPublished } from './site.mjs';
import { isNewer, VERSION } from './version.mjs';
import { readWording } from './wording-file.mjs';
import { earlierTargets } from './wording-targets.mjs';
import { applyWording } from './wording.mjs';
import { backupFolderFor, saveFiles, writeCopy } from './write.mjs';

export const HELP = `distributed-data-microsims copy FOLDER [OPTIONS]

Copies sims to FOLDER/sims, and prints an iframe for each. FOLDER has your site's static files: "docs" with MkDocs,
"public" with Vite, Next.js and Nuxt, "static" with SvelteKit and Docusaurus.

  --sims=ID,ID           these sims and no others. "specified" means the textbook's five, and "all" means all.
  --languages=de,es      adds these languages, or "all"
  --lessons              adds the student pages and worksheets, and in MkDocs the lesson plans without their answers
  --offline              adds each sim as a single file, which opens from a disk
  --answer-keys=PRIVATE  also writes the lesson plans with their answers to a folder that you don't publish
  --answers              publishes those in FOLDER
  --add=NAME,NAME        adds sims, languages, "lessons", "answers" or "offline"
  --remove=NAME,NAME     removes any of those
  --no-keep-edits        replaces the lessons that you edited with ours, this once
  --replace              replaces files of yours that are in the way
  --downgrade            replaces a copy from a newer release
  --dry-run              says what would change, and changes nothing

Without options, it upgrades an earlier copy, or copies everything except the answers. It keeps your other choices,
your edited lessons and your FOLDER/sims/wording.json (docs/embed.md). Before it replaces or removes a file of yours,
such as a placeholder, it saves the file in .microsims-backup, outside FOLDER.`;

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
 * @property {boolean} losesUnaskedAnswers
 * @property {boolean} discardsEdits
 * @property {boolean} mayReplace
 * @property {boolean} isDryRun
 * @property {string[]} warnings
 * @property {Request} [keys]  the private copy with the answer keys
 *
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {import('./arguments.mjs').Options} Options
 */

/**
 * Works out what to copy, without needing a build or writing anything. Throws if the arguments are wrong.
 * @type {(args: string[], known: Known) => Request}
 */
export function readRequest(args, known) {
  const options = parseArguments(args, known);
  const { folder, discardsEdits, mayReplace, isDryRun } = options;
  const site = describeSite(folder);
  const earlier = findReplaceableCopy(folder, site, options, known);
  const choices = {
    ...choose(options, earlier && intendedChoices(earlier), known),
    markdown: usesMarkdown(site, earlier),
  };
  if (needsLessons(options, choices, earlier, known)) choices.extras = [...choices.extras, 'lessons'];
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
  if (hasLessons(choices) && choices.markdown && site.markdownWarning) warnings.push(site.markdownWarning);
  const before = earlier?.choices ?? choices;
  const removed = difference(before, choices, known);
  /** @type {Request} */
  const request = {
    folder,
    site,
    choices,
    earlier,
    added: difference(choices, before, known),
    removed,
    undo: optionsToRestore(before, choices, known),
    sections,
    losesUnaskedAnswers:
      removed.includes('answers') && !options.remove.some((name) => /^(answers|lessons)$/.test(name)),
    discardsEdits,
    mayReplace,
    isDryRun,
    warnings,
  };
  if (options.keysFolder) request.keys = requestForKeys(options.keysFolder, request, options, known);
  return request;
}

/** @param {Request['choices']} choices */
const hasLessons = ({ extras }) => extras.includes('lessons') || extras.includes('answers');

/** @type {(folder: string, site: Request['site'], options: Options, known: Known) => Request['earlier']} */
function findReplaceableCopy(folder, site, { mayDowngrade }, known) {
  const earlier = findEarlierCopy(join(folder, 'sims'), known, site);
  if (earlier?.version && isNewer(earlier.version, VERSION) && !mayDowngrade)
    throw new Error(
      `${join(folder, 'sims')} is from version ${earlier.version}, which is newer than this one (${VERSION}). Update your package or clone, or add --downgrade`,
    );
  return earlier;
}

/**
 * Lesson plans in HTML stay so, because the author may have edited them.
 * @type {(site: Request['site'], earlier: Request['earlier']) => boolean}
 */
function usesMarkdown(site, earlier) {
  if (earlier?.choices.markdown) return true;
  return site.usesMarkdown && !earlier?.choices.extras.includes('answers');
}

/**
 * Whether a placeholder would otherwise go on saying that a sim hasn't been built. If an earlier copy passed it over,
 * that was the author's choice, except in format 1.
 * @type {(options: Options, choices: Request['choices'], earlier: Request['earlier'], known: Known) => boolean}
 */
function needsLessons({ folder, remove }, choices, earlier, known) {
  if (!choices.markdown || hasLessons(choices) || remove.includes('lessons')) return false;
  const passedOver = earlier?.format === 1 ? [] : (earlier?.choices.sims ?? []);
  return known.sims
    .filter((id) => hasSim(choices.sims, id) && !hasSim(passedOver, id))
    .some((id) => isPlaceholder(join(folder, 'sims', id, 'index.md')));
}

/** @type {(folder: string, published: Request, options: Options, known: Known) => Request} */
function requestForKeys(folder, published, options, known) {
  if (isPublished(join(folder, 'sims'), published.folder) || isPublished(folder, published.folder))
    throw new Error(`the answer keys would be published in ${folder}; choose a folder outside your site`);
  const site = { usesMarkdown: false, forms: [] };
  return {
    ...published,
    folder,
    site,
    choices: { ...published.choices, extras: ['answers', 'offline'], markdown: false },
    earlier: findReplaceableCopy(folder, site, options, known),
  };
}

/**
 * Throws if something of the author's is in the way. Unlike copy(), it needs no build.
 * @type {(request: Request, known: Known) => void}
 */
export function checkBeforeBuilding(request, known) {
  checkDestination(expectedPaths(request.choices, known), request);
  if (request.keys) checkBeforeBuilding(request.keys, known);
}

/**
 * Copies the sims, and returns the report for the author.
 * @param {string} source  the build's sims folder, which needs to have only what was chosen
 * @param {Request} request
 */
export function copy(source, request) {
  const { keys } = request;
  const outcome = prepare(source, request);
  const keysOutcome = keys && prepare(source, keys, makePrivate);
  const paragraphs = [report(request, carryOut(request, outcome))];
  if (keys && keysOutcome) paragraphs.push(reportKeys(keys, carryOut(keys, keysOutcome)));
  return paragraphs.join('\n\n');
}

/** Adapts a copy to a teacher's own disk. @param {import('./plan.mjs').Files} files */
function makePrivate(files) {
  for (const [path, content] of files) {
    if (!isLesson(path)) continue;
    // Only the offline page can run without a server.
    files.set(path, `${content}`.replace(/(?<= (?:href|src)=")main\.html/g, 'offline.html'));
  }
  files.set('.gitignore', '*\n'); // a book's repository is often public
}

/** @type {(source: string, request: Request, adapt?: typeof makePrivate) => Omit<import('./report.mjs').Outcome, 'backup'>} */
function prepare(source, request, adapt) {
  const { folder, site, choices, sections, earlier } = request;
  const target = join(folder, 'sims');
  if (existsSync(target) && realpathSync(target) === realpathSync(source))
    throw new Error(`${target} is the folder that the sims are copied from; choose another`);
  const sims = chosenSims(readContents(source), choices);
  const files = selectFiles(source, choices, site.url);
  adapt?.(files);
  const ids = sims.map(({ id }) => id);
  const wording = applyWording(files, sections, { source, ids, earlier: earlierTargets(target, earlier, sections) });
  return { target, sims, files, wording, plan: planCopy(target, files, request) };
}

/** @type {(request: Request, outcome: ReturnType<typeof prepare>) => import('./report.mjs').Outcome} */
function carryOut(request, outcome) {
  const { target, plan, wording } = outcome;
  const backup = backupFolderFor(request.folder);
  if (request.isDryRun) return { ...outcome, backup };
  const toSave = [...Object.keys(plan.displaced), ...plan.edited, ...plan.unverified];
  saveFiles(target, toSave, backup);
  try {
    writeCopy(target, plan, request, wording.targets);
  } catch (error) {
    const saved = toSave.length ? `. Your files are saved in ${backup}` : '';
    throw new Error(`the copy is incomplete (${error.message}). Fix that, and run the command again${saved}`);
  }
  return { ...outcome, backup };
}

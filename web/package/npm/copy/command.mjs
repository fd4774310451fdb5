// The `copy` command, which the npm package and tools/copy share.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from './arguments.mjs';
import { choose, difference, intendedChoices, optionsToRestore } from './choices.mjs';
import { checkDestination } from './destination.mjs';
import { indexPage } from './index-page.mjs';
import { planCopy } from './plan.mjs';
import { isOurs, readRecord, RECORD } from './record.mjs';
import { report, reportKeys } from './report.mjs';
import { chosenSims, hasSim, INDEX_PAGE, isLesson, readContents, selectFiles } from './select.mjs';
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
  --lessons              adds the lessons, student pages and worksheets, without their answers. An MkDocs book gets them anyway.
  --offline              adds each sim as a single file, which opens from a disk
  --answer-keys=PRIVATE  also writes the answer keys to a folder that you don't publish
  --answers              publishes those in FOLDER
  --add=NAME,NAME        adds sims, languages, "lessons", "answers" or "offline"
  --remove=NAME,NAME     removes any of those
  --no-keep-edits        replaces the lessons that you edited with ours, this once
  --replace              replaces other files of yours that are in the way
  --downgrade            replaces a copy from a newer release
  --iframes              prints the iframes and the nav lines again
  --dry-run              says what would change, and changes nothing

Without options, it upgrades an earlier copy, or copies everything except the answers. It keeps your other choices,
and replaces nothing that you wrote or edited (docs/embed.md). If an option replaces or removes a file of yours, it
first saves the file in .microsims-backup, outside FOLDER.`;

/**
 * @typedef {Options & Findings} Request
 *
 * @typedef {object} Findings  what the options mean for their folder
 * @property {import('./site.mjs').Site} site
 * @property {import('./select.mjs').Choices} choices
 * @property {import('./record.mjs').Copy} [earlier]
 * @property {string[]} added  the sims, languages and extras that the earlier copy lacks
 * @property {string[]} removed  the ones that only the earlier copy has
 * @property {string[]} undo  the options that bring those back
 * @property {import('./wording-file.mjs').Section[]} sections  the author's wording
 * @property {boolean} losesUnaskedAnswers
 * @property {string[]} warnings
 * @property {Request} [keys]  the private copy with the answer keys
 *
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {import('./arguments.mjs').Options} Options
 * @typedef {import('./report.mjs').Outcome} Outcome
 */

/**
 * Works out what to copy, without needing a build or writing anything. Throws if the arguments are wrong.
 * @type {(args: string[], known: Known) => Request}
 */
export function readRequest(args, known) {
  const options = parseArguments(args, known);
  const { folder } = options;
  const site = describeSite(folder);
  const earlier = findReplaceableCopy(folder, options, known);
  const choices = {
    ...choose(options, earlier && intendedChoices(earlier), known),
    markdown: usesMarkdown(folder, site, earlier),
  };
  if (getsLessons(options, choices, earlier)) choices.extras = [...choices.extras, 'lessons'];
  const { sections, warnings } = readWording(folder, known);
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
    ...options,
    site,
    choices,
    earlier,
    added: difference(choices, before, known),
    removed,
    undo: optionsToRestore(before, choices, known),
    sections,
    losesUnaskedAnswers:
      removed.includes('answers') && !options.remove.some((name) => /^(answers|lessons)$/.test(name)),
    warnings,
  };
  if (options.keysFolder) request.keys = requestForKeys(options.keysFolder, request, known);
  return request;
}

/** @param {Request['choices']} choices */
const hasLessons = ({ extras }) => extras.includes('lessons') || extras.includes('answers');

/** @type {(folder: string, options: Options, known: Known) => Request['earlier']} */
function findReplaceableCopy(folder, { mayDowngrade }, known) {
  const earlier = readRecord(join(folder, 'sims'), known);
  if (earlier?.version && isNewer(earlier.version, VERSION) && !mayDowngrade)
    throw new Error(
      `${join(folder, 'sims')} is from version ${earlier.version}, which is newer than this one (${VERSION}). Update your package or clone, or add --downgrade`,
    );
  return earlier;
}

/**
 * Lessons in HTML stay so if the author has edited one.
 * @type {(folder: string, site: Request['site'], earlier: Request['earlier']) => boolean}
 */
function usesMarkdown(folder, site, earlier) {
  if (earlier?.choices.markdown) return true;
  const target = join(folder, 'sims');
  const lessons = earlier?.files.filter((path) => path.endsWith('/index.html') && existsSync(join(target, path))) ?? [];
  return site.usesMarkdown && lessons.every((path) => isOurs(target, path, earlier));
}

/**
 * A book gets the lessons without asking, but only once, so that they stay removed. Before format 3 it had to ask.
 * @type {(options: Options, choices: Request['choices'], earlier: Request['earlier']) => boolean}
 */
function getsLessons({ sims, remove }, choices, earlier) {
  if (!choices.markdown || hasLessons(choices) || remove.includes('lessons')) return false;
  return !earlier?.choices.markdown || (earlier.format < 3 && sims.length > 0);
}

/** @type {(folder: string, published: Request, known: Known) => Request} */
function requestForKeys(folder, published, known) {
  if (isPublished(join(folder, 'sims'), published.folder) || isPublished(folder, published.folder))
    throw new Error(`the answer keys would be published in ${folder}; choose a folder outside your site`);
  return {
    ...published,
    folder,
    site: { usesMarkdown: false, forms: [], url: published.site.url },
    choices: { ...published.choices, extras: ['answers', 'offline'], markdown: false },
    earlier: findReplaceableCopy(folder, published, known),
  };
}

/**
 * Throws if the author has a sim of the same name as one of ours. Unlike copy(), it needs no build.
 * @type {(request: Request, known: Known) => void}
 */
export function checkBeforeBuilding(request, known) {
  const folders = known.sims.filter((id) => hasSim(request.choices.sims, id)).map((id) => `${id}/`);
  // With the earlier copy's files, the author hears of all their edits at once.
  const recorded = request.earlier?.files.filter((path) => folders.some((folder) => path.startsWith(folder))) ?? [];
  const paths = new Set([...folders.map((folder) => `${folder}main.html`), ...recorded, 'shared/embed.js']);
  checkDestination([...paths], request);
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
  const keysOutcome = keys && prepare(source, keys, (files) => makePrivate(files, request));
  const paragraphs = carryOut(request, outcome, report);
  if (keys && keysOutcome) paragraphs.push(...carryOut(keys, keysOutcome, reportKeys));
  return paragraphs.join('\n\n');
}

/**
 * Adapts a copy to a teacher's own disk, where only the offline page can run a sim.
 * @type {(files: import('./plan.mjs').Files, published: Request) => void}
 */
function makePrivate(files, { site, choices }) {
  /** Checking a hand-in replays it, so only the site's checker works. @type {(link: string, page: string, label: string) => string} */
  const toPublishedPage = (_, page, label) =>
    site.url && hasLessons(choices)
      ? `<a href="${site.url.replaceAll('"', '%22')}sims/${page}">${label}</a>`
      : `${label} (<code>sims/${page}</code>)`;
  for (const [path, content] of files) {
    if (!isLesson(path)) continue;
    const page = `${content}`
      .replace(/(?<= (?:href|src)=")main\.html/g, 'offline.html')
      .replace(/<a href="\.\.\/(shared\/results[.\w]*#check)">(.*?)<\/a>/g, toPublishedPage);
    files.set(path, page);
  }
  files.set('.gitignore', '*\n'); // a book's repository is often public
}

/** @type {(source: string, request: Request, adapt?: (files: Outcome['files']) => void) => Outcome} */
function prepare(source, request, adapt) {
  const { folder, site, choices, sections, earlier } = request;
  const target = join(folder, 'sims');
  if (existsSync(target) && realpathSync(target) === realpathSync(source))
    throw new Error(`${target} is the folder that the sims are copied from; choose another`);
  const contents = readContents(source);
  const sims = chosenSims(contents, choices);
  const files = selectFiles(source, choices, site.url);
  if (choices.markdown && hasLessons(choices) && !site.index) files.set(INDEX_PAGE, indexPage(contents, sims));
  adapt?.(files);
  const ids = sims.map(({ id }) => id);
  const wording = applyWording(files, sections, { source, ids, earlier: earlierTargets(target, earlier, sections) });
  return { target, sims, files, wording, plan: planCopy(target, files, request), backup: backupFolderFor(folder) };
}

/** Returns the paragraphs of its report. @type {(request: Request, outcome: Outcome, describe: typeof report) => string[]} */
function carryOut(request, outcome, describe) {
  const { choices, earlier, repeatsSnippets } = request;
  const { target, plan, wording, backup } = outcome;
  /** @type {string[]} */
  const reported = [];
  const paragraphs = describe(request, outcome, (topic) => {
    reported.push(topic);
    return repeatsSnippets || !earlier?.reported?.includes(topic);
  });
  if (request.isDryRun) return paragraphs;
  const toSave = [...plan.placeholders, ...plan.displaced];
  saveFiles(target, toSave, backup);
  try {
    writeCopy(target, plan, { choices, wording: wording.targets, reported }, earlier);
  } catch (error) {
    const saved = toSave.length ? `. Your files are saved in ${backup}` : '';
    throw new Error(`the copy is incomplete (${error.message}). Fix that, and run the command again${saved}`);
  }
  return paragraphs;
}

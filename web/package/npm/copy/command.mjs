// The `copy` command, which the npm package and tools/copy share.

import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { parseArguments } from './arguments.mjs';
import { addLeftovers } from './cached-pages.mjs';
import { choose, difference, intendedChoices, optionsToRestore } from './choices.mjs';
import { addDefaults, changeDefaults, checkDefaults } from './defaults.mjs';
import { checkDestination } from './destination.mjs';
import { indexPage } from './index-page.mjs';
import { withLock } from './lock.mjs';
import { planCopy } from './plan.mjs';
import { isOurs, readRecord, RECORD } from './record.mjs';
import { report, reportKeys } from './report.mjs';
import { chosenSims, hasSim, INDEX_PAGE, isLesson, readContents, selectFiles } from './select.mjs';
import { describeSite, isPublished, requireFolder } from './site.mjs';
import { isNewer, VERSION } from './version.mjs';
import { readWording } from './wording-file.mjs';
import { earlierTargets } from './wording-targets.mjs';
import { applyWording, listTexts } from './wording.mjs';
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
  --set NAME=VALUE       sets accent, goals or a control's default in every sim that has it. SIM/NAME=VALUE is for one sim.
  --unset NAME,NAME      goes back to our default for those
  --texts                lists the texts that wording.json can change, and changes nothing
  --no-keep-edits        replaces the lessons that you edited with ours, this once
  --replace              replaces other files of yours that are in the way
  --downgrade            replaces a copy from a newer release
  --iframes              prints the iframes, your settings and what to add to mkdocs.yml again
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
 * @property {import('./defaults.mjs').Defaults} defaults  the author's settings
 * @property {boolean} changesDefaults
 * @property {boolean} losesUnaskedAnswers
 * @property {string[]} warnings
 * @property {Request} [keys]  the private copy with the answer keys
 *
 * @typedef {import('./arguments.mjs').Known} Known
 * @typedef {import('./arguments.mjs').Options} Options
 * @typedef {import('./report.mjs').Outcome} Outcome
 */

/**
 * Runs the command, and returns the report for the author. Throws if it can't be carried out.
 * @param {string[]} args
 * @param {Known} known
 * @param {(request: Request) => string} findSource  returns the build's sims folder, which needs to have only what was chosen
 */
export async function runCopy(args, known, findSource) {
  const options = parseArguments(args, known);
  requireFolder(options.folder);
  async function run() {
    const request = readRequest(options, known);
    const source = findSource(request);
    return options.listsTexts ? describeTexts(source, request) : copy(source, request);
  }
  return options.isDryRun || options.listsTexts ? run() : withLock(options.folder, run);
}

/**
 * Works out what to copy, without needing a build or writing anything. Throws if the options are wrong.
 * @type {(options: Options, known: Known) => Request}
 */
function readRequest(options, known) {
  const { folder } = options;
  const site = describeSite(folder);
  const earlier = findReplaceableCopy(folder, options, known);
  const choices = {
    ...choose(options, earlier && intendedChoices(earlier), known),
    markdown: usesMarkdown(folder, site, earlier),
    forDisk: site.book?.isForDisk || undefined,
  };
  if (getsLessons(options, choices, earlier)) choices.extras = [...choices.extras, 'lessons'];
  if (getsOfflinePages(options, choices, earlier)) choices.extras = [...choices.extras, 'offline'];
  const { sections, warnings } = readWording(folder, known);
  if (existsSync(join(folder, RECORD)))
    warnings.push(
      `Warning: ${folder} is itself a copy of the sims. To change it, run the command with "${join(folder, '..')}".`,
    );
  if (site.warning) warnings.push(site.warning);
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
    defaults: changeDefaults(earlier?.settings ?? {}, options),
    changesDefaults: Object.keys(options.set).length + options.unset.length > 0,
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

/**
 * So does a book that is read from a disk, where only the offline pages can run a sim.
 * @type {typeof getsLessons}
 */
function getsOfflinePages({ remove }, { forDisk, extras }, earlier) {
  return !!forDisk && !earlier?.choices.forDisk && !extras.includes('offline') && !remove.includes('offline');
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

/** @type {(source: string, request: Request) => string} */
function describeTexts(source, { folder, choices, sections, earlier }) {
  const contents = readContents(source);
  const ids = chosenSims(contents, choices).map(({ id }) => id);
  const languages = Object.keys(contents.languages).filter((tag) =>
    ['en', ...choices.languages].some((chosen) => chosen === tag || chosen === 'all'),
  );
  const targets = earlierTargets(join(folder, 'sims'), earlier, sections);
  return listTexts(sections, languages, { source, ids, earlier: targets });
}

/** @type {(source: string, request: Request) => Promise<string>} */
async function copy(source, request) {
  const { keys } = request;
  const outcome = await prepare(source, request);
  await refuseNewProblems(source, request, outcome);
  const keysOutcome = keys && (await prepare(source, keys, (files) => makePrivate(files, request)));
  const paragraphs = carryOut(request, outcome, report);
  if (keys && keysOutcome) paragraphs.push(...carryOut(keys, keysOutcome, reportKeys));
  return paragraphs.join('\n\n');
}

/**
 * A mistake in --set changes nothing. A stored setting that a release or a new sim rejects must not stop an upgrade.
 * @type {(source: string, request: Request, outcome: Outcome) => Promise<void>}
 */
async function refuseNewProblems(source, { set, earlier, changesDefaults }, { sims, files, settings }) {
  const elsewhere = Object.keys(set).find((key) => key.includes('/') && !files.has(key.replace(/[^/]*$/, 'main.html')));
  if (elsewhere) throw new Error(`${elsewhere} is for a sim that isn't in this copy; add that sim with --add`);
  if (!changesDefaults || !settings.problems.length) return;
  const unchanged = Object.entries(earlier?.settings ?? {}).filter(([key]) => !Object.hasOwn(set, key));
  const before = await checkDefaults(Object.fromEntries(unchanged), sims, files, source);
  const problems = settings.problems.filter((problem) => !before.problems.includes(problem));
  if (problems.length) throw new Error(['nothing was changed.', ...problems].join('\n  '));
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

/** @type {(source: string, request: Request, adapt?: (files: Outcome['files']) => void) => Promise<Outcome>} */
async function prepare(source, request, adapt) {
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
  const settings = await checkDefaults(request.defaults, sims, files, source);
  addDefaults(files, request.defaults, settings);
  const leftovers = addLeftovers(files, target, earlier);
  const plan = planCopy(target, files, request);
  return { target, sims, files, wording, settings, leftovers, plan, backup: backupFolderFor(folder) };
}

/** Returns the paragraphs of its report. @type {(request: Request, outcome: Outcome, describe: typeof report) => string[]} */
function carryOut(request, outcome, describe) {
  const { choices, defaults, earlier, repeatsSnippets } = request;
  const { target, plan, wording, leftovers, backup } = outcome;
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
    writeCopy(target, plan, { choices, settings: defaults, wording: wording.targets, leftovers, reported }, earlier);
  } catch (error) {
    const saved = toSave.length ? `. Your files are saved in ${backup}` : '';
    throw new Error(`the copy is incomplete (${error.message}). Fix that, and run the command again${saved}`);
  }
  return paragraphs;
}

// Decides what the `judge` command is to judge. Each file or subfolder of a folder is one student's submission, and gets
// exactly one result, for their latest attempt, even if there is no program in it.

import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path';
import { attempt } from '../../../common/attempt.mjs';
import { parseName } from './names.mjs';
import { problemWithName, readText } from './programs.mjs';

/**
 * @typedef {object} Submission
 * @property {string} submission  the name of the file or folder that was handed in
 * @property {string} file  the path of its program, or else of whatever it has instead
 * @property {string} [problem]  why it can't be judged, and what to do
 * @property {string[]} warnings
 * @property {boolean} [isAmbiguous]  the problem is that it has several programs
 */

/** The limits on one student's submission. */
const MAX_ENTRIES = 5_000;
const MAX_DEPTH = 30;

const byName = new Intl.Collator('en', { numeric: true }).compare;

const HIDDEN = /^(\.|~\$|node_modules$|__MACOSX$|thumbs\.db$|desktop\.ini$)/i;
/** Files that lie next to submissions or programs without being either. */
const PAPERWORK =
  /^((readme|notes|license)(\.(md|txt|pdf))?|index\.html?|(package(-lock)?|[jt]sconfig)\.json|.*\.csv)$/i;
const DOCUMENT = /\.(md|pdf|docx?)$/i;
const SCRIPT = /\.[cm]?js$/i;
const TOOLING = /(^|[\\/._-])(tests?|spec|__tests__|config)[\\/.]/i;

/** @param {string} path */
const isFolder = (path) => attempt(() => statSync(path).isDirectory()) ?? false;

/** The paths in a folder, sorted by name. A folder that can't be read has none. @param {string} folder */
const entriesOf = (folder) =>
  (attempt(() => readdirSync(folder)) ?? [])
    .filter((name) => !HIDDEN.test(name))
    .sort(byName)
    .map((name) => join(folder, name));

/** Throws a RangeError that names the limit if the paths hold too much. @param {string[]} paths */
function filesIn(paths) {
  const files = [];
  const visited = new Set();
  const visit = (path, depth) => {
    if (files.length + visited.size >= MAX_ENTRIES)
      throw new RangeError(`more than ${MAX_ENTRIES.toLocaleString('en-US')} files and folders`);
    if (!isFolder(path)) {
      files.push(path);
      return;
    }
    if (depth > MAX_DEPTH) throw new RangeError(`more than ${MAX_DEPTH} levels of folders`);
    // A symbolic link may lead back up.
    if (visited.has(realpathSync(path))) return;
    visited.add(realpathSync(path));
    for (const entry of entriesOf(path)) visit(entry, depth + 1);
  };
  for (const path of paths) visit(path, 1);
  return files;
}

/** Empty if it can't be read, which judging it will report. @param {string} file */
const textOf = (file) => attempt(() => readText(file)) ?? '';

const withoutExtension = (path) => path.replace(/(\.[cm]?[jt]s)?(\.\w+)?$/i, '');
const ownName = (file) => parseName(file).own;

/** Notepad adds .txt to a name, and a program for Maelstrom often has no extension at all. @param {string} file */
const isRenamedScript = (file) =>
  /\.[cm]?js\.txt$/i.test(file) ||
  (/^(\.txt)?$/i.test(extname(file)) &&
    !PAPERWORK.test(ownName(file)) &&
    /\bnode\.on\(|\bprocess\.stdin\b/.test(textOf(file)));

/** Those of the files that another one requires or imports. @param {string[]} files */
function librariesAmong(files) {
  const imported = files
    .filter((file) => SCRIPT.test(file) && !TOOLING.test(basename(file)))
    .flatMap((file) =>
      [...textOf(file).matchAll(/\b(?:require\s*\(|from|import)\s*['"](\.\.?\/[^'"]+)['"]/g)]
        .map(([, path]) => withoutExtension(resolve(dirname(file), path)))
        .filter((path) => path !== withoutExtension(resolve(file))),
    );
  const names = new Set(imported);
  return new Set(
    files.filter((file) => SCRIPT.test(file) && names.has(withoutExtension(resolve(dirname(file), ownName(file))))),
  );
}

/** Drops each file that has a later copy in its folder, as "echo.js" has in "echo (1).js". @param {string[]} files */
function newestCopies(files) {
  const original = (file) => join(dirname(file), ownName(file));
  const newest = new Map();
  for (const file of files) newest.set(original(file), Math.max(parseName(file).copy, newest.get(original(file)) ?? 0));
  return files.filter((file) => parseName(file).copy === newest.get(original(file)));
}

/**
 * Picks the program among the files of one attempt, which are in `paths`.
 * @type {(paths: string[], submission: string, files: string[], challenge: string) => Submission}
 */
function choose(paths, submission, files, challenge) {
  const [path] = paths;
  const nameOf = (file) => relative(paths.find((each) => file.startsWith(each + sep)) ?? dirname(file), file);
  const narrowed = (list, test) => (list.some(test) ? list.filter(test) : list);
  const libraries = librariesAmong(files);
  let programs = files.filter((file) => SCRIPT.test(file) || isRenamedScript(file));
  programs = narrowed(programs, (file) => !TOOLING.test(nameOf(file)));
  programs = narrowed(programs, (file) => !libraries.has(file));
  // A library alone is no program, if what uses it is in another language.
  const foreign = files.filter((file) => problemWithName(file));
  if (foreign.length && programs.every((file) => /^node\.c?js$/.test(ownName(file)))) programs = [];

  if (!programs.length) {
    const [file = path] = foreign.length ? foreign : files;
    const names = files.slice(0, 5).map(nameOf).join(', ') + (files.length > 5 ? ', …' : '');
    const found = files.length
      ? `There is no JavaScript file here, only ${names}.`
      : 'This folder is empty or unreadable.';
    const problem = problemWithName(file) ?? `${found} Ask for the program as a .js file.`;
    return { submission, file: files.length === 1 || foreign.length ? file : path, problem, warnings: [] };
  }
  const isNamed = (file, pattern) => pattern.test(withoutExtension(ownName(file)));
  let best = narrowed(programs, (file) => nameOf(file).toLowerCase().split(/[\\/]/).slice(0, -1).includes(challenge));
  best = narrowed(best, (file) => isNamed(file, new RegExp(`^${challenge.replace('-', '[-_]?')}$`, 'i')));
  best = narrowed(best, (file) => isNamed(file, /^(main|index)$/i));
  best = newestCopies(best);
  if (best.length > 1) {
    const names = best.map(nameOf).join(', ');
    const problem = `There are several programs here: ${names}. Name the right one on the command line, or this folder if it holds several students' work.`;
    return { submission, file: path, problem, warnings: [], isAmbiguous: true };
  }
  const [file] = best;
  const others = [...programs, ...foreign].filter((other) => other !== file).map(nameOf);
  const warnings = others.length ? [`Also handed in, but not judged: ${others.join(', ')}.`] : [];
  return { submission, file, warnings };
}

/**
 * Picks the program in a student's latest attempt.
 * @type {(paths: string[], challenge: string) => Submission}
 */
function chooseLatest(paths, challenge) {
  const last = Math.max(...paths.map((path) => parseName(path).attempt));
  const latest = paths.filter((path) => parseName(path).attempt === last);
  const isWork = (path) => !parseName(path).isReceipt;
  const { submission } = parseName(latest[0]);
  let files;
  try {
    files = filesIn(latest.filter(isWork));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const problem = `This submission is too large: it has ${error.message}. Name its program on the command line.`;
    return { submission, file: latest[0], problem, warnings: [] };
  }
  const found = choose(latest, submission, files, challenge);
  if (!latest.some(isWork)) found.problem = 'The latest attempt has a receipt but no file. Ask for the program again.';
  const earlier = paths.filter((path) => !latest.includes(path) && isWork(path)).map((path) => basename(path));
  if (earlier.length) found.warnings.push(`Earlier attempts, not judged: ${earlier.join(', ')}.`);
  return found;
}

/**
 * @param {string} path  a file, which is judged whatever its name, or a folder of submissions
 * @param {string} challenge
 * @param {(file: string) => void} onSkipped  called for each file of the folder that is nobody's submission
 * @param {number} [depth]
 * @returns {Submission[]} at least one
 */
export function findSubmissions(path, challenge, onSkipped, depth = 0) {
  if (!isFolder(path)) return [{ submission: basename(path), file: path, warnings: [] }];
  const entries = entriesOf(path);
  const libraries = librariesAmong(entries);
  const stems = new Set(entries.filter((entry) => !DOCUMENT.test(entry)).map(withoutExtension));
  const accompanies = (file) => DOCUMENT.test(file) && stems.has(withoutExtension(file));
  /** @type {Map<string, string[]>} */
  const students = new Map();
  for (const entry of entries) {
    const { student, isExported } = parseName(entry);
    const isExtra = PAPERWORK.test(ownName(entry)) || libraries.has(entry) || accompanies(entry);
    if (!isExported && !isFolder(entry) && isExtra) onSkipped(entry);
    else students.set(student, [...(students.get(student) ?? []), entry]);
  }
  if (!students.size) return [choose([path], basename(path), entries, challenge)];
  const found = [...students.values()].map((paths) => chooseLatest(paths, challenge));
  // These aren't students: the one folder that unzipping an export creates, and sections that each have many programs.
  const paths = [...students.values()].flat();
  const areGroups =
    paths.every((each) => isFolder(each) && !parseName(each).isExported) &&
    (paths.length === 1 || found.every(({ isAmbiguous }) => isAmbiguous));
  return areGroups && depth < 3
    ? paths.flatMap((each) => findSubmissions(each, challenge, onSkipped, depth + 1))
    : found;
}

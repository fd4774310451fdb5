// Decides what the `judge` command is to judge. Each file or subfolder of a folder is one student's submission, and gets
// exactly one result, even if there is no program in it.

import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { problemWithName, readText } from './programs.mjs';

/**
 * @typedef {object} Submission
 * @property {string} submission  the name of the file or folder that was handed in
 * @property {string} file  the path of its program, or else of whatever it has instead
 * @property {string} [problem]  why it can't be judged, and what to do
 * @property {string[]} warnings
 * @property {boolean} [isAmbiguous]  the problem is that it has several programs
 */

const HIDDEN = /^(\.|~\$|node_modules$|__MACOSX$|thumbs\.db$|desktop\.ini$)/i;
/** Files that lie next to submissions or programs without being either. */
const PAPERWORK =
  /^((readme|notes|license)(\.(md|txt|pdf))?|index\.html?|(package(-lock)?|[jt]sconfig)\.json|.*\.csv)$/i;
const DOCUMENT = /\.(md|pdf|docx?)$/i;
const SCRIPT = /\.[cm]?js$/i;
const TOOLING = /(^|[\\/._-])(tests?|spec|__tests__|config)[\\/.]/i;
/** Canvas puts every file of a class in one folder, each named STUDENT_ID_FILEID_NAME. */
const CANVAS_PREFIX = /^[^_]+(?:_late)?_\d+(?=_\d+_.)/i;

/** @param {string} path */
function isFolder(path) {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** The paths in a folder, sorted by name. A folder that can't be read has none. @param {string} folder */
function entriesOf(folder) {
  try {
    return readdirSync(folder)
      .filter((name) => !HIDDEN.test(name))
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      .map((name) => join(folder, name));
  } catch {
    return [];
  }
}

/** @type {(path: string, visited?: Set<string>) => string[]} */
function filesIn(path, visited = new Set()) {
  if (!isFolder(path)) return [path];
  // A symbolic link may lead back up.
  if (visited.has(realpathSync(path))) return [];
  visited.add(realpathSync(path));
  return entriesOf(path).flatMap((entry) => filesIn(entry, visited));
}

/** Empty if it can't be read, which judging it will report. @param {string} file */
function textOf(file) {
  try {
    return readText(file);
  } catch {
    return '';
  }
}

const withoutExtension = (path) => path.replace(/(\.[cm]?[jt]s)?(\.\w+)?$/i, '');
const ownName = (file) =>
  basename(file)
    .replace(CANVAS_PREFIX, '')
    .replace(/^_\d+_/, '');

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
  return files.filter(
    (file) => SCRIPT.test(file) && imported.includes(withoutExtension(resolve(dirname(file), ownName(file)))),
  );
}

/**
 * Picks the program among one student's files.
 * @type {(path: string, submission: string, files: string[], challenge: string) => Submission}
 */
function choose(path, submission, files, challenge) {
  const nameOf = (file) => (file === path || !isFolder(path) ? ownName(file) : relative(path, file));
  const narrowed = (list, test) => (list.some(test) ? list.filter(test) : list);
  const libraries = librariesAmong(files);
  let programs = files.filter((file) => SCRIPT.test(file) || isRenamedScript(file));
  programs = narrowed(programs, (file) => !TOOLING.test(nameOf(file)));
  programs = narrowed(programs, (file) => !libraries.includes(file));
  // A library alone is no program, if what uses it is in another language.
  const foreign = files.filter((file) => !programs.includes(file) && problemWithName(file));
  if (foreign.length && programs.every((file) => /^node\.c?js$/.test(ownName(file)))) programs = [];

  if (!programs.length) {
    const [file = path] = narrowed(files, (each) => foreign.includes(each));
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
  const accompanies = (file) =>
    DOCUMENT.test(file) &&
    entries.some((other) => !DOCUMENT.test(other) && withoutExtension(other) === withoutExtension(file));
  /** @type {Map<string, string[]>} */
  const students = new Map();
  for (const entry of entries) {
    const canvasName = CANVAS_PREFIX.exec(basename(entry))?.[0];
    const isExtra = PAPERWORK.test(basename(entry)) || libraries.includes(entry) || accompanies(entry);
    if (!canvasName && !isFolder(entry) && isExtra) onSkipped(entry);
    else students.set(canvasName ?? basename(entry), [...(students.get(canvasName) ?? []), entry]);
  }
  if (!students.size) return [choose(path, basename(path), entries, challenge)];
  const found = [...students].map(([name, paths]) =>
    choose(
      paths[0],
      name,
      paths.flatMap((each) => filesIn(each)),
      challenge,
    ),
  );
  // These aren't students: the one folder that unzipping an export creates, and sections that each have many programs.
  const paths = [...students.values()].flat();
  const areGroups = paths.every(isFolder) && (paths.length === 1 || found.every(({ isAmbiguous }) => isAmbiguous));
  return areGroups && depth < 3
    ? paths.flatMap((each) => findSubmissions(each, challenge, onSkipped, depth + 1))
    : found;
}

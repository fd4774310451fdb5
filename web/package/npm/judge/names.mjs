// Reads what learning platforms and browsers add to a file's name: whose work it is, and from which attempt.

import { basename } from 'node:path';

/** How the names in an export begin. Canvas comes last, because its pattern also fits some of the others' names. */
const EXPORTS = [
  // Moodle: "Ann Lee_12_assignsubmission_file_echo.js", or a folder. Online text is "…_assignsubmission_onlinetext".
  /^(?<student>.+?_\d+)_assignsubmission_[a-z]+_?/,
  // Blackboard: "Homework_alee_attempt_2026-03-01-17-05-59_echo.js". The attempt's receipt is "…-59.txt".
  /^(?<student>.+?)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_|(?<receipt>\.txt$))/,
  // Canvas: "leeann_LATE_12_301_echo.js", where 301 counts the uploads. A text entry is "leeann_12_text.html".
  /^(?<student>[^_]+(?<late>_late)?_\d+)_(?:(?<upload>\d+)_(?=.)|(?=(?:text|link)\.html$))/i,
];

/** A browser saves a second "echo.js" as "echo (1).js". Canvas renames a second upload to "echo-1.js". */
const BROWSER_COPY = / ?\((\d+)\)(?=(\.\w+)*$)/;
const CANVAS_COPY = /-\d+(?=(\.\w+)+$)/;

/**
 * @typedef {object} Name
 * @property {string} student  the same for all of a student's files and folders
 * @property {string} submission  what to call them in the results
 * @property {boolean} isExported  whether a learning platform chose the name
 * @property {boolean} isReceipt
 * @property {number} attempt  higher for a later attempt
 * @property {string} own  the name that the student chose
 * @property {number} copy  higher for a later file with the same `own` name
 */

/** @type {(path: string) => Name} */
export function parseName(path) {
  const name = basename(path);
  const prefix = EXPORTS.map((pattern) => pattern.exec(name)).find(Boolean);
  const { student, time, receipt, late, upload } = prefix?.groups ?? {};
  const rest = name.slice(prefix?.[0].length);
  const own = (upload ? rest.replace(CANVAS_COPY, '') : rest).replace(BROWSER_COPY, '');
  const copy = Number(upload ?? BROWSER_COPY.exec(rest)?.[1] ?? 0);
  return {
    student: late ? student.replace(late, '') : (student ?? own),
    submission: student ?? name,
    isExported: !!prefix,
    isReceipt: !!receipt,
    attempt: prefix ? Number(time?.replaceAll('-', '') ?? !!late) : copy,
    own,
    copy,
  };
}

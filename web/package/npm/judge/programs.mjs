// Reads a program from a file, however it was saved. Each error says what to do about it.

import { readFileSync, statSync } from 'node:fs';
import { extname } from 'node:path';
import { decodeText } from '../../../common/decode.mjs';

const READ_ERRORS = {
  ENOENT: 'There is no such file. Check its name.',
  EACCES: 'Permission to read this file was denied. Make it readable, and judge it again.',
};
const MAX_FILE_BYTES = 2_000_000;
const ASK_FOR_TEXT = 'Ask for the program as a plain .js file.';
const NOT_TEXT = `This is not a text file, or it is not in UTF-8. ${ASK_FOR_TEXT}`;

const ARCHIVE = 'This is an archive. Unpack it into a folder of its own, delete it, and judge again.';
export const TYPESCRIPT =
  'This is TypeScript. Compile it, and judge the result: npx esbuild FILE --bundle --platform=node --outfile=program.js';
const LANGUAGES = {
  py: 'Python',
  go: 'Go',
  rs: 'Rust',
  rb: 'Ruby',
  java: 'Java',
  kt: 'Kotlin',
  c: 'C',
  cpp: 'C++',
  cs: 'C#',
};

/** How the files begin that people save or rename as .js by mistake. @type {[RegExp, string][]} */
const OTHER_FORMATS = [
  [/^%PDF-/, `This is a PDF. ${ASK_FOR_TEXT}`],
  [/^\{\\rtf/, `This is rich text (RTF). ${ASK_FOR_TEXT}`],
  [/^\s*<(!doctype|html|head|script|\?xml)\b/i, `This is a web page. ${ASK_FOR_TEXT}`],
  [/^\s*```/, 'This is Markdown. Delete the lines with ```, and judge it again.'],
  [/^version https:\/\/git-lfs/, 'This is a Git LFS pointer. Run git lfs pull, and judge it again.'],
  [/^\s*(https?|file):\/\/\S+\s*$/, 'This is a link. Open it, press Download, and judge that file.'],
];

/** What to do with a file whose extension shows that it's a program in some other form. @param {string} file */
export function problemWithName(file) {
  const extension = extname(file).slice(1).toLowerCase();
  if (/^(zip|gz|tgz|tar|7z|rar|bz2|xz)$/.test(extension)) return ARCHIVE;
  if (/^([cm]?ts|tsx)$/.test(extension)) return TYPESCRIPT;
  if (!Object.hasOwn(LANGUAGES, extension)) return undefined;
  return `This is ${LANGUAGES[extension]}, but the judge runs only JavaScript. ${ASK_FOR_TEXT}`;
}

/** Throws unless it's a text file. @param {string} file */
export function readText(file) {
  let bytes;
  try {
    const stats = statSync(file);
    if (stats.size > MAX_FILE_BYTES)
      throw new Error(
        `This file is over the limit of ${MAX_FILE_BYTES.toLocaleString('en-US')} bytes. ${ASK_FOR_TEXT}`,
      );
    bytes = readFileSync(file);
  } catch (error) {
    throw new Error(READ_ERRORS[error.code] ?? error.message);
  }
  if (/^(504b0304|1f8b)/.test(bytes.toString('hex', 0, 4)))
    throw new Error(`This is an archive or a Word file under another name. Unpack it, or ask for a plain .js file.`);
  const decoded = decodeText(bytes);
  // DOS ends a file with Ctrl+Z.
  // biome-ignore lint/suspicious/noControlCharactersInRegex: see above
  const text = decoded.text.replace(/^\ufeff+|\x1a\s*$/g, '');
  const problem = OTHER_FORMATS.find(([start]) => start.test(text))?.[1];
  if (problem) throw new Error(problem);
  if (text.includes('\0')) throw new Error(NOT_TEXT);
  if (decoded.problem) throw new Error(`This file ${decoded.problem}. Save it as UTF-8, and judge it again.`);
  return text.replace(/\r\r\n|\r\n?/g, '\n');
}

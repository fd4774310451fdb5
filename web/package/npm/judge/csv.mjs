// The `judge` command's results as a table for a spreadsheet.

import { printable } from './report.mjs';

// Type checks run without a build too, so they mustn't resolve this path.
const LIBRARY = new URL('../../../../build/judge/csv-stringify.mjs', import.meta.url);
/** @type {typeof import('csv-stringify/sync')} */
const { stringify } = await import(LIBRARY.href);

/** @typedef {import('./command.mjs').Result} Result */

/** Excel spills a cell of over 32,767 characters into the next row. */
const MAX_CELL_LENGTH = 32_000;

/** @type {Record<string, (result: Result) => unknown>} */
const COLUMNS = {
  file: ({ file }) => file,
  status: ({ status }) => status,
  inconclusive: ({ inconclusive }) => inconclusive,
  message: ({ message }) => message,
  runs: ({ search }) => search?.runs,
  cutShort: ({ search }) => search?.cutShort,
  meetsGoals: ({ solved }) => solved?.meetsGoals,
  challenge: ({ challenge }) => challenge,
  seed: ({ seed }) => seed,
  version: ({ version }) => version,
  link: ({ link }) => link,
  trace: ({ trace }) => trace,
  warnings: ({ warnings }) => warnings.join(' '),
  submission: ({ submission }) => submission,
  seeds: ({ seeds }) => seeds,
};

/**
 * Students choose their file names and error messages, and a spreadsheet would run a cell that looks like a formula.
 * Where its separator is a semicolon, it ignores our quotes and starts a cell at every semicolon and line break. A quote
 * in that place would swallow the rows that follow.
 * @param {string} text
 */
const withoutFormulas = (text) => text.replace(/(?<=^|[;\n])(?=[\s"]*[=+@＝＋＠－-])|(?<=[;\n])(?= *("|$))/g, "'");

/** @type {(column: string, result: Result) => string} */
function cellOf(column, result) {
  const whole = String(COLUMNS[column](result) ?? '');
  const text = column === 'trace' ? whole.split('\n').map(printable).join('\n') : printable(whole);
  return withoutFormulas(text.length > MAX_CELL_LENGTH ? `…${text.slice(-MAX_CELL_LENGTH)}` : text);
}

const OPTIONS = { eof: false, quoted_match: ';' };

/** @type {import('./report.mjs').Format} */
export const CSV = {
  // Without a byte order mark, Excel reads UTF-8 in the system's old encoding.
  start: stringify([Object.keys(COLUMNS)], { ...OPTIONS, bom: true }),
  row: (result) => stringify([Object.keys(COLUMNS).map((column) => cellOf(column, result))], OPTIONS),
};

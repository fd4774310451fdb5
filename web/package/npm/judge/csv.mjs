// The `judge` command's results as a table for a spreadsheet.

import { printable } from './report.mjs';

// Type checks run without a build too, so they mustn't resolve this path.
const WRITER = new URL('../../../../build/judge/csv.mjs', import.meta.url);
/** @type {typeof import('../../../common/csv.mjs')} */
const { csvHeader, csvRow } = await import(WRITER.href);

/** @typedef {import('./command.mjs').Result} Result */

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

/** @type {(column: string, result: Result) => string} */
function cellOf(column, result) {
  const text = String(COLUMNS[column](result) ?? '');
  return column === 'trace' ? text : printable(text);
}

/** @type {import('./report.mjs').Format} */
export const CSV = {
  start: csvHeader(Object.keys(COLUMNS)),
  row: (result) => csvRow(Object.keys(COLUMNS).map((column) => cellOf(column, result))),
};

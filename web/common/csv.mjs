// Writes CSV that spreadsheets open correctly, and in which a student's text stays text. The checker and the `judge`
// command both use it.

// This build needs nothing from Node.js.
import { stringify } from 'csv-stringify/browser/esm/sync';

/** Excel spills a cell of over 32,767 characters into the next row. */
const MAX_CELL_LENGTH = 32_000;

/** A spreadsheet would run a cell that looks like a formula. */
const FORMULA = /^(?=[\s"]*[=+@＝＋＠－-])/;

/**
 * Where its separator is a semicolon, a spreadsheet ignores our quotes and starts a cell at every semicolon and line
 * break. A quote in that place would swallow the rows that follow.
 */
const RISKY_BREAK = /(?<=[;\n])(?=[^\S\n]*[=+@＝＋＠－"-]| *$)/g;

/** Any first character makes a cell text. Within an answer, a no-break space does that and leaves a list readable. @param {string} text */
const withoutFormulas = (text) => text.replace(RISKY_BREAK, '\u00a0').replace(FORMULA, "'");

/** @param {string} whole */
function cellOf(whole) {
  const text = whole.replace(/[^\P{Cc}\n]|[\p{Zl}\p{Zp}]/gu, ' ');
  return withoutFormulas(text.length > MAX_CELL_LENGTH ? `…${text.slice(-MAX_CELL_LENGTH)}` : text);
}

/** A row, without a line break at its end. @param {string[]} cells */
export const csvRow = (cells) => stringify([cells.map(cellOf)], { eof: false, quoted_match: ';' });

/** Without a byte order mark, Excel reads UTF-8 in the system's old encoding. @param {string[]} cells */
export const csvHeader = (cells) => `\ufeff${csvRow(cells)}`;

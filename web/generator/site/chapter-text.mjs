// Parses the chapter (examples/book/docs/index.md) into blocks whose strings have translation keys.

import { text } from '../common/files.mjs';
import { EXPLICIT_ID, headingId } from '../common/template.mjs';

/**
 * @typedef {{ key: string, english: string }} Piece
 *   One line of Markdown
 * @typedef {{ id: string, name: string, task?: string, tag: string, title: Piece }} Frame
 *   An embedded sim. `tag` is the HTML of the <micro-sim> element, and `task` is the step or puzzle that it shows.
 * @typedef {{ kind: 'heading', level: number, id: string, words: Piece }
 *   | { kind: 'paragraph', words: Piece }
 *   | { kind: 'list', items: Piece[] }
 *   | { kind: 'table', rows: Piece[][] }
 *   | { kind: 'sim' | 'puzzle', sim: Frame }
 *   | { kind: 'answer', blocks: Block[] }} Block
 */

const FILE = 'examples/book/docs/index.md';

/** @returns {Block[]} */
export const chapterBlocks = () =>
  parseBlocks(
    text(FILE)
      .trim()
      .split(/\n\s*\n/),
    '',
  );

/**
 * Consumes blocks from the front of `remaining`, stopping at the end of an answer. `keyPrefix` comes from the preceding
 * heading.
 * @param {string[]} remaining
 * @param {string} keyPrefix
 * @returns {Block[]}
 */
function parseBlocks(remaining, keyPrefix) {
  const blocks = [];
  let count = 0;
  const withNextKey = (words) => piece(`${keyPrefix}.${++count}`, words);
  for (let block = remaining.shift(); block && block !== '</details>'; block = remaining.shift()) {
    const [, hashes, heading] = /^(#+) (.*)/.exec(block) ?? [];
    if (heading) {
      const id = headingId(heading);
      [keyPrefix, count] = [id.replace(/-$/, ''), 0];
      blocks.push({
        kind: 'heading',
        level: hashes.length,
        id,
        words: piece(`${keyPrefix}.heading`, heading.replace(EXPLICIT_ID, '')),
      });
    } else if (block.startsWith('<details class="puzzle"')) {
      blocks.push({ kind: 'puzzle', sim: parseFrame(/^<micro-sim.*/m.exec(block)?.[0] ?? block) });
    } else if (block.startsWith('<details class="answer"')) {
      blocks.push({ kind: 'answer', blocks: parseBlocks(remaining, `${keyPrefix}.answer`) });
    } else if (block.startsWith('<micro-sim')) {
      blocks.push({ kind: 'sim', sim: parseFrame(block) });
    } else if (block.startsWith('- ')) {
      blocks.push({ kind: 'list', items: block.split(/^- /m).slice(1).map(withNextKey) });
    } else if (block.startsWith('|')) {
      const lines = block.split('\n').filter((line) => !line.startsWith('| ---'));
      const row = (line, i) =>
        line
          .split('|')
          .slice(1, -1)
          .map((cell, j) => piece(`${keyPrefix}.table.${i}.${j + 1}`, cell));
      blocks.push({ kind: 'table', rows: lines.map(row) });
    } else if (/^(```|>|\d+\. |<)/.test(block)) {
      throw new Error(
        `${FILE} has “${block.slice(0, 40)}”; the chapter supports only headings, paragraphs, lists with “-”, tables, sims, puzzles and answers`,
      );
    } else {
      blocks.push({ kind: 'paragraph', words: withNextKey(block) });
    }
  }
  return blocks;
}

/** @type {(tag: string) => Frame} */
function parseFrame(tag) {
  const [id, name, title, task] = ['id', 'name', 'title', 'task'].map(
    (attribute) => new RegExp(` ${attribute}="(.+?)"`).exec(tag)?.[1],
  );
  if (!id || !name || !title)
    throw new Error(`${FILE} has “${tag.slice(0, 40)}” where a <micro-sim> with id, name and title belongs`);
  return { id, name, task, tag, title: piece(`${id}.sim_title`, title) };
}

/** @type {(key: string, markdown: string) => Piece} */
const piece = (key, markdown) => ({ key, english: markdown.trim().replace(/\s*\n\s*/g, ' ') });

/**
 * Collects all pieces nested in a value, in reading order.
 * @returns {Piece[]}
 */
export function collectPieces(value) {
  if (typeof value !== 'object') return [];
  return 'english' in value ? [value] : Object.values(value).flatMap(collectPieces);
}

// Writes the characters that the sims print as a C++ array, in a format that compresses well.
//
//   node cmake/font/pack.mjs REGULAR SEMIBOLD U+0020-007E,U+00D7 NAME.cpp
//
// Points are rounded to 352 units to the em, an eighth of Inter's own grid. At the sims' sizes, that moves them by at
// most 0.04 pixels.
//
// sims/stage/font/typeface.cpp reads the array. It starts with seven little-endian 16-bit numbers: units to the em, the
// ascender, the depth of the descender, the number of glyphs, and the offsets of the last three lists below. A number in
// a list is one signed byte, or -128 followed by a big-endian 16-bit number.
//
//   code points    each minus the one before
//   advances       of the regular weight, in half units
//   advances       of the semibold, minus those of the regular
//   operators      one byte each
//   values         the operands of the regular weight
//   differences    the semibold's operands, minus those of the regular
//
// An operator's lower six bits say which of x1 y1 x2 y2 x3 y3 are stored, each relative to the point before. The others
// are 0. Its upper two bits are one of KINDS. A glyph ends with END. If its weights have different kinds of steps, it is
// stored as SEPARATE, the regular outline, END, the semibold outline and END, and has no differences.

import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { openSync } from 'fontkit';
import { outlineOf } from './outline.mjs';

/**
 * @typedef {import('fontkit').Font} Font
 * @typedef {{ kind: number, deltas: number[] }} Step
 */

const UNITS = 352;
/** A move closes the contour before it with a line. A closing curve ends where its contour began. */
const KINDS = { line: 0, curve: 64, move: 128, closingCurve: 192 };
const END = 0;
const SEPARATE = 64;
const HEADER_BYTES = 14;

/** @type {(font: Font, value: number) => number} */
const toUnits = (font, value) => Math.round((value * UNITS) / font.unitsPerEm);

/** @type {(font: Font, character: number) => Step[]} */
function stepsOf(font, character) {
  /** @type {Step[]} */
  const steps = [];
  let position = [0, 0];
  let start = position;
  for (const { kind, points } of outlineOf(font.glyphForCodePoint(character))) {
    if (kind === 'close') {
      if (position[0] === start[0] && position[1] === start[1]) dropLastPoint(steps);
      position = start;
      continue;
    }
    const deltas = Array(6 - 2 * points.length).fill(0);
    for (const point of points) {
      const [x, y] = point.map((value) => toUnits(font, value));
      deltas.push(x - position[0], y - position[1]);
      position = [x, y];
    }
    if (kind === 'move') start = position;
    if (kind === 'move' || deltas.some(Boolean)) steps.push({ kind: KINDS[kind], deltas });
  }
  return steps;
}

/** The reader closes each contour itself. @param {Step[]} steps */
function dropLastPoint(steps) {
  const last = steps[steps.length - 1];
  if (last.kind === KINDS.line) steps.pop();
  if (last.kind === KINDS.curve) {
    last.kind = KINDS.closingCurve;
    last.deltas.fill(0, 4);
  }
}

class OutlineLists {
  /** @type {number[]} */ operators = [];
  /** @type {number[]} */ values = [];
  /** @type {number[]} */ differences = [];

  /** @param {Step[]} regular @param {Step[]} semibold */
  addGlyph(regular, semibold) {
    if (regular.length === semibold.length && regular.every(({ kind }, i) => kind === semibold[i].kind)) {
      this.addOutline(regular, semibold);
      return;
    }
    this.operators.push(SEPARATE);
    this.addOutline(regular);
    this.addOutline(semibold);
  }

  /** @param {Step[]} steps @param {Step[]} [semibold] */
  addOutline(steps, semibold) {
    for (const [i, { kind, deltas }] of steps.entries()) {
      let operator = kind;
      for (const [place, delta] of deltas.entries()) {
        if (!delta && !semibold?.[i].deltas[place]) continue;
        operator |= 1 << place;
        this.values.push(delta);
        if (semibold) this.differences.push(semibold[i].deltas[place] - delta);
      }
      this.operators.push(operator);
    }
    this.operators.push(END);
  }
}

/** @param {number[]} numbers */
const bytesOf = (numbers) => numbers.flatMap((n) => (Math.abs(n) < 128 ? [n & 255] : [128, (n >> 8) & 255, n & 255]));

/** @param {string} range  such as U+00D7 or U+0020-007E */
function codePointsOf(range) {
  const [first, last = first] = range
    .replace('U+', '')
    .split('-')
    .map((hex) => Number.parseInt(hex, 16));
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** @type {(regular: Font, semibold: Font, characters: number[]) => number[]} */
function pack(regular, semibold, characters) {
  /** @type {(font: Font, character: number) => number} */
  const advance = (font, character) => toUnits(font, 2 * font.glyphForCodePoint(character).advanceWidth);
  const metrics = bytesOf([
    ...characters.map((character, i) => character - (characters[i - 1] ?? 0)),
    ...characters.map((character) => advance(regular, character)),
    ...characters.map((character) => advance(semibold, character) - advance(regular, character)),
  ]);
  const outlines = new OutlineLists();
  for (const character of characters) outlines.addGlyph(stepsOf(regular, character), stepsOf(semibold, character));
  const lists = [metrics, outlines.operators, bytesOf(outlines.values), bytesOf(outlines.differences)];
  const offsets = [1, 2, 3].map((count) => HEADER_BYTES + lists.slice(0, count).flat().length);
  const heights = [toUnits(regular, regular.ascent), toUnits(regular, -regular.descent)];
  const header = [UNITS, ...heights, characters.length, ...offsets].flatMap((n) => [n & 255, n >> 8]);
  return [...header, ...lists.flat()];
}

const [regularFile, semiboldFile, ranges, target] = process.argv.slice(2);
const [regular, semibold] = [regularFile, semiboldFile].map((file) => /** @type {Font} */ (openSync(file)));
const characters = ranges
  .split(',')
  .flatMap(codePointsOf)
  .filter((character) => regular.hasGlyphForCodePoint(character))
  .sort((a, b) => a - b);
writeFileSync(
  target,
  `#include "stage/font/font_data.hpp"

const std::uint8_t microsims::${basename(target, '.cpp')}[] = {${pack(regular, semibold, characters)}};
`,
);

// Cuts text that has no codes into hand-ins and the text between them. Joined again, the pieces are that text.

import type { Patterns } from './phrases';
import { quoteDepth } from './quoting';
import { lettersOf, Sifted } from './sift';

export interface Piece {
  text: string;
  isHandIn: boolean;
}

/** A hand-in's heading, or its closing sentences. */
interface Mark {
  start: number;
  end: number;
  depth: number;
  isHeading: boolean;
}

/** The most characters that a name and a date take, with an export's markup around them. */
const MAX_HEADING = 500;

/** Text without a heading is usually a greeting, but a student may have sent only part of their results. */
export const hasResults = (text: string, { letters }: Patterns): boolean =>
  /\/(main|offline)(\.html)?#|link-version/.test(text) || letters.counts.test(lettersOf(text));

export function* cutText(text: string, patterns: Patterns): Generator<Piece> {
  const marks = findMarks(text, patterns);
  let position = 0;
  const cutAt = (end: number, hasHeading: boolean): Piece[] => {
    const piece = text.slice(position, end);
    const isHandIn = hasHeading || hasResults(piece, patterns);
    const length = isHandIn ? lengthOfWork(piece, patterns) : piece.length;
    position = end;
    return [
      { text: piece.slice(0, length), isHandIn },
      { text: piece.slice(length), isHandIn: false },
    ];
  };
  for (const [i, mark] of marks.entries()) {
    if (mark.start < position) continue;
    yield* cutAt(mark.isHeading ? mark.start : mark.end, false);
    if (mark.isHeading) yield* cutAt(endOfHandIn(marks, i) ?? text.length, true);
  }
  yield* cutAt(text.length, false);
}

/** A hand-in without its end may run into the headings of others, which were cut off before their totals. */
function lengthOfWork(text: string, patterns: Patterns): number {
  let length = text.length;
  for (const { index } of [...text.matchAll(patterns.bareHeading)].reverse()) {
    const rest = text.slice(index, length);
    if (hasResults(rest, patterns) || lettersOf(rest).search(patterns.letters.marks) >= 0) break;
    length = index;
  }
  return length;
}

function findMarks(text: string, patterns: Patterns): Mark[] {
  const sifted = new Sifted(text);
  let searched = 0;
  let depth = quoteDepth(text);
  return [...sifted.kept.matchAll(patterns.letters.marks)].map(({ 0: match, 1: total, index }) => {
    const start = sifted.startOf(index);
    const last = sifted.endOf(index + match.length);
    const end = last + /^\\?[.。]?/.exec(text.slice(last, last + 2))![0].length;
    // A match of the totals may begin with the year on the line above, so the depth is that of its end.
    const lines = text.slice(searched, total ? end : start).split('\n');
    if (lines.length > 1) depth = quoteDepth(lines.at(-1)!);
    const earliest = Math.max(searched, start - MAX_HEADING);
    searched = end;
    if (!total) return { start, end, depth, isHeading: false };
    return { start: earliest + startOfHeading(text.slice(earliest, start), patterns), end, depth, isHeading: true };
  });
}

/** A mail's subject may repeat the title, so the last one counts. The student may also have reworded it. */
function startOfHeading(beforeTotals: string, { letters }: Patterns): number {
  const sifted = new Sifted(beforeTotals);
  const title = [...sifted.kept.matchAll(letters.title)].at(-1);
  if (title) return sifted.startOf(title.index);
  const dot = /·.*(?:\n.*){0,4}$/.exec(beforeTotals)?.index;
  return beforeTotals.lastIndexOf('\n', dot) + 1;
}

/** Anything that is quoted more deeply than the heading is part of an answer, if the hand-in goes on after it. */
function endOfHandIn(marks: Mark[], heading: number): number | undefined {
  for (let i = heading + 1; i < marks.length; i++) {
    const { depth, isHeading, end } = marks[i]!;
    if (depth > marks[heading]!.depth) continue;
    if (isHeading) break;
    return end;
  }
  const next = marks[heading + 1];
  return next?.isHeading ? next.start : next?.end;
}

// The code at the end of a hand-in, which web/site/check/codes.ts reads:
//
//   MSHANDIN 02 D6FQQAAAAAAAEA… 0MSEND      the start, the version, base32(gzip(JSON)) and the end, without spaces
//
// It has only capitals and digits, which mean nothing to Markdown, CSV, HTML or a mail filter. The checksum is gzip's
// CRC-32. Base32 has no 0, so the data can't be mistaken for either end.

import { base32nopad } from '@scure/base';
import { gzipSync } from 'fflate';

export const START = 'MSHANDIN';
/** Readers ignore fields that they don't know. Any other change needs a new version, and the old ones must still open. */
export const VERSION = '02';
export const END = '0MSEND';

/** A puzzle's `id` is "sim/puzzle", a step's is "sim/step" and a story's is "sim/". A question's `title` is its text. */
export type TaskResult = { id: string; title: string; isOptional: boolean } & (
  | { kind: 'puzzle'; isSolved: boolean; replay: string; wasShown: boolean }
  | { kind: 'steps'; finished: number; count: number }
  | { kind: 'question'; answer: string }
);

/** An assignment with what was done of it, in its page's order. */
export interface Submission {
  id: string;
  title: string;
  tasks: TaskResult[];
}

/** The answers on an author's page. An unanswered question has an empty answer, and each puzzle is "sim/puzzle". */
export interface Homework {
  title: string;
  answers: { question: string; answer: string }[];
  puzzles: string[];
}

/** A hand-in has an `assignment`, which version 01 lacks, or else `pages` and `sims`. */
export interface Contents {
  name: string;
  date: string;
  /** When it was copied, in milliseconds since 1970. Releases up to 0.12.0 wrote neither this nor `pages`. */
  time?: number;
  /** A random id of the student's browser, which tells two students of one name apart. Version 01 lacks it. */
  sender?: string;
  assignment?: Submission;
  pages?: Homework[];
  sims: {
    id: string;
    title: string;
    summary: string;
    /** The solved puzzles. `replay` is a link's query, or empty if none was saved. */
    puzzles: { id: string; title: string; replay: string; wasShown: boolean }[];
    answers: { question: string; answer: string }[];
  }[];
  /** The readable text between its links and question numbers, by which the checker finds it and notices edits. */
  passages: string[];
}

export function writeCode(contents: Contents): string {
  // CompressionStream is asynchronous, and Safari only lets a page copy while it handles the press.
  const packed = gzipSync(new TextEncoder().encode(JSON.stringify(contents)), { level: 9, mtime: 0 });
  return `${START}${VERSION}${base32nopad.encode(packed)}`.replace(/.{64}(?=.)/g, '$&\n') + END;
}

// What the checker lists for one hand-in.

import type { TextProblem } from './audit';
import type { CodeProblem } from './codes';
import type { Work } from './compare';
import type { Sheet } from './sheets';
import type { MailProblem } from './mail';
import type { Source } from './outcome';
import type { Pair } from './pair';
import { lettersOf } from './sift';

/** Something that came with a hand-in, and is shown but not graded. */
export interface OtherText {
  place: 'above' | 'below' | 'links' | 'copy' | 'attachment';
  text: string;
}

export interface HandIn {
  name: string;
  /** The name in its code, if the text's heading has been given another. */
  formerName: string;
  date: string;
  /** When it was copied, by the student's clock, or 0 if its code doesn't say. */
  time: number;
  /** The id of the browser that it came from, or empty if its code doesn't say. */
  sender: string;
  text: string;
  source: Source;
  problem: CodeProblem | TextProblem | NonNullable<Pair['doubt']> | MailProblem | 'lost_code' | undefined;
  hasDamagedCode: boolean;
  works: Work[];
  /** The id of the one assignment that its code is for. It is empty if the hand-in has all of a student's work. */
  assignment: string;
  /** The same work, by assignment. */
  sheets: Sheet[];
  others: OtherText[];
  /** The sender and subject of each email that it came in. */
  envelopes: string[];
  /** How often it was pasted. */
  copies: number;
  /** How it compares with the others of the same name, sender and assignment, if all of them have a time. */
  age?: 'newest' | 'older';
  /** Whether a hand-in above it has the same name, or has no name either and the same work. */
  hasTwin: boolean;
}

/** A hand-in can only replace one of the same name and series. */
export const seriesOf = ({ assignment, sender }: HandIn): string => JSON.stringify([assignment, sender]);

export const newHandIn = (fields: Partial<HandIn>): HandIn => ({
  name: '',
  formerName: '',
  date: '',
  time: 0,
  sender: '',
  text: '',
  source: 'fragments',
  problem: undefined,
  hasDamagedCode: false,
  works: [],
  assignment: '',
  sheets: [],
  others: [],
  envelopes: [],
  copies: 1,
  hasTwin: false,
  ...fields,
});

export function addOther(handIn: HandIn | undefined, place: OtherText['place'], text = ''): void {
  if (!/[\p{L}\p{N}]/u.test(lettersOf(text))) return;
  // The quoting or the bullet at its end belongs to the next line.
  handIn?.others.push({
    place,
    text: text
      .trimEnd()
      .replace(/\n[\s>]{0,20}[->]$/, '')
      .trim(),
  });
}

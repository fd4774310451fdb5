// Finds a code's readable text, so that it isn't taken for another hand-in. No verdict depends on this.

import type { Contents } from '../../page/results/code';
import { sift } from './sift';

const LETTERS = /[\p{L}\p{N}]+/gu;
const lettersOf = (text: string): string => sift(text, LETTERS).kept;

/** `before` is the text that leads up to the code. If it doesn't have the code's heading, `start` is its length. */
export function findOwnText(before: string, { passages }: Contents): { start: number; isEdited: boolean } {
  const { kept, offsets } = sift(before, LETTERS);
  const heading = lettersOf(passages[0]?.split('\n')[0] ?? '');
  const start = heading ? kept.lastIndexOf(heading) : -1;
  if (start < 0) return { start: before.length, isEdited: false };
  return { start: offsets[start]!, isEdited: !consistsOf(kept.slice(start), passages.map(lettersOf)) };
}

function consistsOf(letters: string, passages: string[]): boolean {
  let position = 0;
  for (const passage of passages) {
    const found = letters.indexOf(passage, position);
    if (found < 0 || !isLinkOrNumber(letters.slice(position, found))) return false;
    position = found + passage.length;
  }
  return position === letters.length;
}

/** A link ends with "play=1" and a language, unless a mail filter has put it inside another link. */
const isLinkOrNumber = (letters: string): boolean => /(?:^|play1(?:lang\w{2,6})?)\d{0,2}$|^http.*http/.test(letters);

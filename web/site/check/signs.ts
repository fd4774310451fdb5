// Compares what lies between the letters of an answer, such as the "-" of "-4" or the "." of "2.0". Mail and exports
// change spaces, quotation marks, emphasis and the marks at the edges of a line, so those don't count.

import { Sifted } from './sift';

const DECORATION = /["'‘’‚“”„«»*_`]/g;
/** Quoting, and the separators of a table with a cell for each line. */
const LINE_EDGES = /[>,;]/g;
const BULLETS = /[-•·#]+(?=\s)/g;

const plain = (gap: string): string =>
  gap
    .normalize('NFKC')
    .replaceAll('\\', '')
    .replace(/[\p{Pd}−]+/gu, '-')
    .replace(DECORATION, ' ');

/** `written` and `arrived` are what was between the same two letters, before and after the way to the teacher. */
function isSameGap(written: string, arrived: string): boolean {
  const signsOf = (gap: string) => {
    let signs = plain(gap);
    if (`${written}${arrived}`.includes('\n')) signs = signs.replace(LINE_EDGES, ' ');
    if (written.includes('\n')) signs = signs.replace(BULLETS, '');
    return signs.replace(/\s/g, '');
  };
  return written === arrived || signsOf(written) === signsOf(arrived);
}

/** The same, where even a space or a "*" counts if it parts two digits. */
export function hasSameSigns(written: string, arrived: string, lettersAround: string): boolean {
  const partsDigits = (gap: string) => gap !== '' && /^\d\d$/.test(lettersAround);
  const isRewrapped = `${written}${arrived}`.includes('\n');
  return isSameGap(written, arrived) && (isRewrapped || partsDigits(written) === partsDigits(arrived));
}

/** Whether two copies of an answer say the same, whatever mail has done to either. */
export function isSameAnswer(first: string, second: string): boolean {
  if (first === second) return true;
  const [a, b] = [new Sifted(first.normalize()), new Sifted(second.normalize())];
  if (a.kept !== b.kept) return false;
  for (let i = 0; i <= a.kept.length; i++) {
    const [one, other] = [a.gapBefore(i), b.gapBefore(i)];
    const around = a.kept.slice(i - 1, i + 1);
    if (!hasSameSigns(one, other, around) && !hasSameSigns(other, one, around)) return false;
  }
  return true;
}

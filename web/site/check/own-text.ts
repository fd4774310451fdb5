// Compares a code with the readable text that it was written with.

import type { Contents } from '../../page/results/code';
import { MAX_LINK_NOTE, splitAtUrls, withoutRedirects } from './links';
import { lettersOf, Sifted } from './sift';
import { hasSameSigns } from './signs';

export interface OwnText {
  start: number;
  end: number;
  /** What was added next to its links, such as Canvas's "Links to an external site." in any language. */
  linkNotes: string[];
}

/** Letters that have to arrive unchanged, and what comes before them. */
interface Passage {
  letters: string;
  /** What the student's answers have before each letter. Outside an answer, there is no entry. */
  gaps: Map<number, string>;
  followsReplay: boolean;
  /** The letters of the links that the student wrote just before it. */
  url: string;
}

function passagesOf(written: string[]): Passage[] {
  const passages: Passage[] = [];
  let before = { followsReplay: false, url: '' };
  let gap = '';
  let isInAnswer = false;
  for (const text of written) {
    for (const [i, part] of text.split(/(https?:\/\/[!-~]+)/).entries()) {
      const sifted = new Sifted(part.normalize());
      const letters = sifted.kept;
      if (i % 2) {
        before.url += letters;
        continue;
      }
      const gaps = new Map<number, string>();
      for (let index = 0; index < letters.length; index++) {
        gap += sifted.gapBefore(index);
        if (isInAnswer || gap.includes('\n>')) gaps.set(index, gap);
        if (gap.includes('\n')) isInAnswer = gap[gap.lastIndexOf('\n') + 1] === '>';
        gap = '';
      }
      gap += sifted.gapBefore(letters.length);
      if (!letters) continue;
      passages.push({ letters, gaps, ...before });
      before = { followsReplay: false, url: '' };
    }
    // The writer splits its text at a replay, which follows a space, and at the number that starts a line.
    before.followsReplay ||= text.endsWith(' ');
  }
  return passages;
}

/** Whether the answers in a passage, whose letters start at `found`, have kept their signs. `gap` came before it. */
function keepsSigns({ letters, gaps, followsReplay, url }: Passage, sifted: Sifted, found: number, gap: string) {
  return [...gaps].every(([index, written]) => {
    if (!index) return followsReplay || !!url || hasSameSigns(written, gap, '');
    return hasSameSigns(written, sifted.gapBefore(found + index), letters.slice(index - 1, index + 1));
  });
}

/** Finds the code's text, unless it is missing or was changed. `hasNewHeading` accepts any first line. */
export function findOwnText(text: string, contents: Contents, hasNewHeading = false): OwnText | undefined {
  const [opening = '', ...others] = contents.passages;
  const [first, ...passages] = passagesOf([hasNewHeading ? opening.replace(/.*/, '') : opening, ...others]);
  const sifted = new Sifted(text);
  const start = first ? sifted.kept.lastIndexOf(first.letters) : -1;
  if (start < 0 || !keepsSigns(first!, sifted, start, '')) return undefined;
  const notes = { atReplays: [] as string[], inAnswers: [] as string[] };
  let position = start + first!.letters.length;
  for (const passage of passages) {
    const { letters, followsReplay, url } = passage;
    const found = sifted.kept.indexOf(letters, position + url.length);
    if (found < 0) return undefined;
    const gap = withoutLayout(sifted.slice(sifted.endOf(position), sifted.startOf(found)));
    if (!keepsSigns(passage, sifted, found, gap)) return undefined;
    if (url) notes.inAnswers.push(besideUrl(gap, url));
    else if (followsReplay) notes.atReplays.push(...besideReplay(gap));
    else if (lettersOf(gap)) return undefined;
    position = found + letters.length;
  }
  const replayCount = passages.filter(({ followsReplay }) => followsReplay).length;
  if (!arePlatformNotes(notes.atReplays, notes.inAnswers, replayCount)) return undefined;
  const linkNotes = notes.atReplays.length ? notes.atReplays : notes.inAnswers.filter(Boolean);
  return { start: sifted.startOf(start), end: sifted.endOf(position), linkNotes };
}

/** Drops the quoting, and the number of the question that follows. */
const withoutLayout = (gap: string): string =>
  gap
    .slice(0, -20)
    .concat(gap.slice(-20).replace(/\d{1,2}\\?\.[\s>]*$/, ''))
    .replace(/\n[ \t>]+/g, '\n');

const besideReplay = (gap: string): string[] =>
  splitAtUrls(gap)
    .map(({ before }) => before)
    .filter((text) => /[\p{L}\p{N}]/u.test(text));

/** The letters that are left of a gap without the student's own link, however often mail has repeated or wrapped it. */
function besideUrl(gap: string, url: string): string {
  const unlabeled = gap.replace(/\[(?:\d+|[\w.-]+\.\w+)\]/g, ''); // a footnote's number, or the link's domain
  const pieces = splitAtUrls(unlabeled).map((piece) => piece.before + withoutRedirects(piece.url).join(' '));
  return lettersOf(pieces.join(' ').replaceAll('<', ' ')).replaceAll(url, '');
}

/** A platform's note is short. On a line of its own or in an answer, it also has to be at the other links. */
function arePlatformNotes(atReplays: string[], inAnswers: string[], replayCount: number): boolean {
  if ([...atReplays, ...inAnswers].some((note) => lettersOf(note).length > MAX_LINK_NOTE)) return false;
  // A note's first word may have run into the link, so only its end counts.
  const endOf = (note: string) => lettersOf(note).slice(-8);
  const ends = atReplays.map(endOf);
  const isUsual = (note: string) => ends.indexOf(endOf(note)) !== ends.lastIndexOf(endOf(note));
  // With only one link there is nothing to compare with, so only a new paragraph counts as the student's.
  const breaks = replayCount > 1 ? '\n' : '\n\n';
  const standsApart = (note: string) => /^[^\p{L}\p{N}]*/u.exec(note)![0].includes(breaks);
  if (atReplays.some((note) => standsApart(note) && !isUsual(note))) return false;
  const known = lettersOf(atReplays.join(' '));
  return !replayCount || inAnswers.every((note) => known.includes(note));
}

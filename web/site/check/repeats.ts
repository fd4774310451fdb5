// Gives a hand-in one row however often it was pasted, as when a reply quotes it.

import { pause } from './pause';
import { type HandIn, seriesOf } from './row';
import { lettersOf } from './sift';
import { isSameAnswer } from './signs';

const replaysOf = ({ works }: HandIn): string[] =>
  works.flatMap(({ puzzles }) => puzzles.flatMap(({ replay }) => replay?.link.query ?? []));

/** A hand-in with what identifies it, whatever mail has done to it. */
function describe(handIn: HandIn) {
  const { date, text, works, source, name } = handIn;
  const letters = lettersOf(text);
  const written = works.flatMap(({ summary, answers }) => [summary, ...answers.map(({ answer }) => answer)]);
  const work = source === 'fragments' ? letters : lettersOf([date, ...written, ...replaysOf(handIn)].join(' '));
  const answers = works.flatMap((each) => each.answers.map(({ answer }) => answer)).filter(Boolean);
  const isQuoted = /\n[ \t]*>.*\n[ \t]*>.*$/.test(text.slice(-400));
  return { handIn, name: lettersOf(name), letters, work, answers, isQuoted };
}
type Row = ReturnType<typeof describe>;

const hasSameWork = (a: Row, b: Row): boolean =>
  a.work === b.work &&
  a.handIn.assignment === b.handIn.assignment &&
  a.answers.every((answer, i) => isSameAnswer(answer, b.answers[i] ?? ''));

function isCopy(a: Row, b: Row): boolean {
  if (a.handIn.sender && b.handIn.sender && a.handIn.sender !== b.handIn.sender) return false;
  // Students who leave out their names may hand in the same work.
  if (!a.name && !a.isQuoted && !b.isQuoted) return false;
  return hasSameWork(a, b) || isPartOf(a, b) || isPartOf(b, a);
}

/** A cut may leave a few letters of a tag or an escape at the end. */
function isPartOf(part: Row, whole: Row): boolean {
  const beginning = part.letters.slice(0, -8);
  return part.handIn.source === 'fragments' && beginning !== '' && whole.letters.includes(beginning);
}

/** The copy that gets the row: one that was edited, so that the edit shows, or else the most reliable one. */
function rankOf({ handIn: { problem, source, text } }: Row): number {
  if (problem === 'edited') return 4;
  if (source === 'code' && text) return 3;
  return { code: 2, text: 1, fragments: 0 }[source];
}

function merge(row: Row, copy: Row): void {
  const [kept, dropped] = rankOf(copy) > rankOf(row) ? [copy, row] : [row, copy];
  const isOtherEdit = dropped.handIn.problem === 'edited' && dropped.handIn.text !== kept.handIn.text;
  const differs = isOtherEdit || (!!dropped.handIn.problem && !kept.letters.includes(dropped.letters));
  const handIn: HandIn = {
    ...kept.handIn,
    time: Math.max(row.handIn.time, copy.handIn.time),
    copies: row.handIn.copies + 1,
    hasTwin: row.handIn.hasTwin,
    envelopes: [...row.handIn.envelopes, ...copy.handIn.envelopes],
    others: [...row.handIn.others, ...copy.handIn.others],
  };
  if (differs) handIn.others.push({ place: 'copy', text: dropped.handIn.text });
  Object.assign(row, kept, { handIn });
}

function markNewest(namesakes: HandIn[]): void {
  const bySeries = new Map<string, HandIn[]>();
  for (const handIn of namesakes) {
    const versions = bySeries.get(seriesOf(handIn)) ?? [];
    versions.push(handIn);
    bySeries.set(seriesOf(handIn), versions);
  }
  for (const versions of bySeries.values()) {
    const times = versions.map(({ time }) => time);
    if (times.length < 2 || times.includes(0)) continue;
    const newest = Math.max(...times);
    for (const handIn of versions) handIn.age = handIn.time === newest ? 'newest' : 'older';
  }
}

export async function mergeRepeats(handIns: HandIn[]): Promise<HandIn[]> {
  const rows: Row[] = [];
  const byName = new Map<string, Row[]>();
  for (const handIn of handIns) {
    await pause();
    const next = describe(handIn);
    if (next.handIn.problem === 'unreadable_mail' || next.handIn.problem === 'large_mail') {
      rows.push(next);
      continue;
    }
    const namesakes = byName.get(next.name) ?? [];
    // A reply may quote a hand-in without its heading.
    const quoted = !next.name && next.isQuoted ? rows.find((row) => isPartOf(next, row)) : undefined;
    const original = quoted ?? namesakes.find((row) => isCopy(row, next));
    if (original) {
      merge(original, next);
      continue;
    }
    next.handIn.hasTwin = namesakes.some((row) =>
      next.name ? row.handIn.assignment === handIn.assignment : hasSameWork(row, next),
    );
    namesakes.push(next);
    byName.set(next.name, namesakes);
    rows.push(next);
  }
  for (const [name, namesakes] of byName) if (name) markNewest(namesakes.map(({ handIn }) => handIn));
  return rows.map(({ handIn }) => handIn);
}

/** Whether a text only lists the links of the hand-in above it again, as the footnotes of a plain-text email do. */
export function repeatsLinks(links: HandIn, above: HandIn): boolean {
  const [replays, known] = [replaysOf(links), replaysOf(above)];
  return replays.length > 0 && replays.every((replay) => known.includes(replay));
}

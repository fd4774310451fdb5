// Finds the hand-ins in a message, and pairs each text with its code. Every character ends up in a hand-in or beside one.

import type { Contents } from '../../page/results/code';
import { type Code, findCodes } from './codes';
import { cutText, hasResults } from './cut';
import { findOwnText } from './own-text';
import { readFrame } from './parse';
import { pause } from './pause';
import type { Patterns } from './phrases';
import { lettersOf } from './sift';

/** A hand-in's text, its code, or both. */
export interface Pair {
  text: string;
  code?: Code;
  /** `edited`: the text differs from its code. `other_code`: it announces a code, but the one after it doesn't fit. */
  doubt?: 'edited' | 'other_code';
  /** Text between the hand-in and its code. */
  inside?: string;
  linkNotes?: string[];
}

/** A string is text that belongs to no hand-in. */
export type Item = Pair | string;

export async function pairUp(text: string, patterns: Patterns, budget: { bytes: number }): Promise<Item[]> {
  const groups: Item[][] = [];
  let position = 0;
  let previous: Code | undefined;
  for (const code of await findCodes(text, budget)) {
    await pause();
    const before = text.slice(position, code.start);
    const isSameCode = code.lacks === 'start' && previous?.lacks === 'end';
    const rest = isSameCode ? await withoutCodes(before, patterns) : [];
    if (isSameCode && rest.every((item) => typeof item === 'string')) groups.push(rest);
    else groups.push(await upToCode(before, code, patterns));
    position = code.end;
    previous = code;
  }
  return [...groups.flat(), ...(await withoutCodes(text.slice(position), patterns))];
}

async function withoutCodes(text: string, patterns: Patterns): Promise<Item[]> {
  const items: Item[] = [];
  await pause();
  for (const piece of cutText(text, patterns)) {
    items.push(piece.isHandIn ? { text: piece.text } : piece.text);
    await pause();
  }
  return items;
}

async function upToCode(before: string, code: Code, patterns: Patterns): Promise<Item[]> {
  const { contents } = code;
  // An unchanged text is found by its own words, so it may be in any language and from any release.
  const own = typeof contents !== 'string' && findOwnText(before, contents);
  if (own && !hasResults(before.slice(own.end), patterns)) {
    const end = own.end + /^\\?[.。]?/.exec(before.slice(own.end))![0].length;
    const pair = { text: before.slice(own.start, end), code, inside: before.slice(end), linkNotes: own.linkNotes };
    return [...(await withoutCodes(before.slice(0, own.start), patterns)), pair];
  }

  const items = await withoutCodes(before, patterns);
  const index = items.map((item) => typeof item).lastIndexOf('object');
  const last = items[index] as Pair | undefined;
  const alone = { text: '', code };
  if (!last) return [...items, alone];
  const earlier = items.slice(0, index);
  const inside = items.slice(index + 1).join('');
  const announcesCode = patterns.letters.codeNote.test(lettersOf(last.text + inside));
  if (typeof contents === 'string') return announcesCode ? [...earlier, { ...last, code, inside }] : [...items, alone];
  if (isEditOf(last.text, contents, announcesCode, patterns))
    return [...earlier, { ...last, code, inside, doubt: 'edited' }];
  return [...earlier, announcesCode ? { ...last, doubt: 'other_code' } : last, inside, alone];
}

/** Whether a text is a changed version of the code's own, rather than that of a student whose code is missing. */
function isEditOf(text: string, contents: Contents, announcesCode: boolean, patterns: Patterns): boolean {
  const letters = lettersOf(text);
  const { name, hasFooter } = readFrame(text, patterns);
  const [typedName, codedName] = [lettersOf(name), lettersOf(contents.name)];
  if (codedName && typedName === codedName) return true;
  if (findOwnText(text, contents, true)) return true;
  const isOtherName = !typedName.includes(codedName) && !codedName.includes(typedName);
  if (isOtherName && !announcesCode) return false;

  // Two students may well make the same moves, but they don't write the same sentences.
  const tasks = contents.assignment?.tasks ?? [];
  const answers = [
    ...[...(contents.pages ?? []), ...contents.sims].flatMap((each) => each.answers),
    ...tasks.filter((task) => task.kind === 'question'),
  ];
  const phrases = answers.flatMap(({ answer }) => lettersOf(answer).match(/.{12}/gu) ?? []);
  if (phrases.filter((phrase) => letters.includes(phrase)).length > phrases.length / 2) return true;

  const isOlderRelease = hasFooter && !announcesCode;
  if (isOtherName || isOlderRelease) return false;
  const work = contents.sims.flatMap(({ summary, puzzles }) => [summary, ...puzzles.map(({ replay }) => replay)]);
  const totals = contents.passages[0]?.split('\n\n')[1] ?? '';
  return [totals, ...work].map(lettersOf).some((each) => each && letters.includes(each));
}

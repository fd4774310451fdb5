// Turns pasted text into hand-ins. One with an intact code is read from that code alone. One without is read from its
// text if that passes the audit. Anything else is left to the teacher, with the replays that it contains.

import { type Contents, START } from '../../page/results/code';
import { audit } from './audit';
import { claimIn, compareWithLesson, type Lesson, looseReplays, numberOf, pageWork, type Work } from './compare';
import { cutText } from './cut';
import type { MailContext } from './email';
import { LIMITS, LimitError } from './limits';
import { type Message, readMessages } from './mail';
import { type Item, type Pair, pairUp } from './pair';
import { parseText, readFrame } from './parse';
import { pause } from './pause';
import { type Patterns, type Phrases, patternsFor } from './phrases';
import { mergeRepeats, repeatsLinks } from './repeats';
import { addOther, type HandIn, newHandIn } from './row';
import { readSubmission, sheetsOf } from './sheets';
import { lettersOf } from './sift';

/** Throws a LimitError if the paste as a whole is too much. */
export async function readHandIns(
  pasted: string,
  languages: Phrases[],
  lessons: Lesson[],
  loadParser: MailContext['loadParser'],
): Promise<HandIn[]> {
  if (pasted.length > LIMITS.characters) throw new LimitError('characters');
  const patterns = patternsFor(languages);
  const hasWork = (text: string) =>
    text.includes(START) || [...cutText(text, patterns)].some(({ isHandIn }) => isHandIn);
  const budget = { bytes: LIMITS.bytesInAllCodes };
  const messages = await readMessages(pasted, { loadParser, hasWork });
  const paired: Item[][] = [];
  for (const { text } of messages) paired.push(await pairUp(text, patterns, budget));
  const itemsByMessage = await withBareHeadings(paired, patterns);
  if (itemsByMessage.flat().filter(isPair).length > LIMITS.handIns) throw new LimitError('handIns');

  const handIns: HandIn[] = [];
  let preface = '';
  for (const [i, message] of messages.entries()) {
    const found = await readItems(itemsByMessage[i]!, patterns, lessons);
    if (message.ifEmpty) addEnvelope(found, message);
    handIns.push(...found);
    if (found.length) continue;
    if (handIns.length) addOther(handIns.at(-1), 'below', message.text);
    else preface = message.text;
  }
  addOther(handIns[0], 'above', preface);
  const rows = await mergeRepeats(handIns);
  if (countEntries(rows) > LIMITS.entries) throw new LimitError('entries');
  return rows;
}

const isPair = (item: Item): item is Pair => typeof item !== 'string';

const countEntries = (handIns: HandIn[]): number =>
  handIns
    .flatMap(({ works }) => works)
    .reduce((sum, { puzzles, answers }) => sum + 1 + puzzles.length + answers.length, handIns.length);

/** A heading by itself is a hand-in that was cut off, unless it repeats another's, as the subject of a mail may. */
async function withBareHeadings(itemsByMessage: Item[][], patterns: Patterns): Promise<Item[][]> {
  // In a heading without a name, the date comes first.
  const signaturesOf = ({ text, code }: Pair) =>
    [readFrame(text, patterns), ...(typeof code?.contents === 'object' ? [code.contents] : [])].map(({ name, date }) =>
      lettersOf(name || date),
    );
  const known = new Set<string>();
  for (const pair of itemsByMessage.flat().filter(isPair)) {
    await pause();
    for (const signature of signaturesOf(pair)) known.add(signature);
  }
  const split = (text: string): Item[] => {
    const items: Item[] = [];
    let position = 0;
    for (const { 0: heading, index } of text.matchAll(patterns.bareHeading)) {
      if (known.has(lettersOf(readFrame(heading, patterns).name))) continue;
      items.push(text.slice(position, index), { text: heading });
      position = index + heading.length;
    }
    return [...items, text.slice(position)];
  };
  return itemsByMessage.map((items) => items.flatMap((item) => (isPair(item) ? item : split(item))));
}

/** An email in which nothing was found gets a row too, because it may be all that a student sent. */
function addEnvelope(found: HandIn[], { envelope, text, unread, ifEmpty }: Message): void {
  if (!found.length) found.push(newHandIn({ text: text.trim(), problem: ifEmpty }));
  if (envelope) found[0]!.envelopes.push(envelope);
  addOther(found[0], 'attachment', unread.join('\n'));
}

/** Text between two hand-ins may be either student's, so both get it. */
async function readItems(items: Item[], patterns: Patterns, lessons: Lesson[]): Promise<HandIn[]> {
  const handIns: HandIn[] = [];
  let between = '';
  for (const item of items) {
    if (typeof item === 'string') {
      between += item;
      continue;
    }
    await pause();
    const handIn = readPair(item, patterns, lessons);
    const previous = handIns.at(-1);
    const hasOnlyLinks = !item.code && !handIn.date && !patterns.letters.counts.test(lettersOf(item.text));
    if (previous && hasOnlyLinks && repeatsLinks(handIn, previous)) {
      between += item.text;
      continue;
    }
    addOther(previous, 'below', between);
    addOther(handIn, 'above', between);
    for (const note of item.linkNotes ?? []) addOther(handIn, 'links', note);
    for (const text of [item.inside, item.code?.foreignText]) addOther(handIn, 'below', text);
    handIns.push(handIn);
    between = '';
  }
  addOther(handIns.at(-1), 'below', between);
  return handIns;
}

function readPair({ text: untrimmed, code, doubt }: Pair, patterns: Patterns, lessons: Lesson[]): HandIn {
  const text = untrimmed.trim();
  const contents = code?.contents;
  if (typeof contents === 'object') {
    const typedName = doubt ? readFrame(text, patterns).name : '';
    const { name, date, time = 0, sender = '' } = contents;
    const isRenamed = typedName !== '' && lettersOf(typedName) !== lettersOf(name);
    const names = isRenamed ? { name: typedName, formerName: name } : { name };
    const common = { ...names, date, time, sender, text, source: 'code', problem: doubt } as const;
    if (contents.assignment) return newHandIn({ ...common, ...readSubmission(contents.assignment, lessons) });
    const works = worksIn(contents, lessons);
    return newHandIn({ ...common, works, sheets: sheetsOf(works, contents.pages) });
  }
  if (!text) return newHandIn({ text: code!.text, problem: contents });

  const parsed = parseText(text, patterns);
  const hasDamagedCode = contents === 'damaged_code';
  const common = { name: parsed.name, date: parsed.date, text, hasDamagedCode };
  const otherProblem = hasDamagedCode ? undefined : (contents ?? doubt);
  // An author's question can be any text, so only the code can tell an assignment's parts from each other.
  const assignmentTitle = patterns.assignment.exec(parsed.body)?.slice(1).find(Boolean)?.trim();
  const problem = assignmentTitle ? 'lost_code' : audit(parsed, patterns, lessons);
  if (problem) {
    const works = looseReplays(text, lessons);
    const sheets = sheetsOf(works).map((sheet) => ({ ...sheet, title: assignmentTitle ?? '' }));
    return newHandIn({ ...common, problem: otherProblem ?? problem, works, sheets });
  }
  const works = parsed.sections.map((section) => compareWithLesson(section, lessons));
  const handIn = newHandIn({ ...common, source: 'text', problem: otherProblem, works, sheets: sheetsOf(works) });
  addOther(handIn, 'above', parsed.preface);
  for (const note of parsed.linkNotes) addOther(handIn, 'links', note);
  return handIn;
}

/** A page that assigns puzzles of a sim takes the place of its lesson, unless the student has answered the lesson too. */
function asAssigned(lesson: Lesson, { sims, pages = [] }: Contents): Lesson {
  const isAssigned = (id: string) => pages.some(({ puzzles }) => puzzles.includes(`${lesson.id}/${id}`));
  const work = sims.find(({ id }) => id === lesson.id);
  const isInLesson = work?.answers.some((answer) => Number.isFinite(numberOf(answer)));
  if (isInLesson || !lesson.puzzles.some(({ id }) => isAssigned(id))) return lesson;
  const puzzles = lesson.puzzles.filter(({ id }) => isAssigned(id) || work?.puzzles.some((each) => each.id === id));
  return { ...lesson, puzzles, questions: [] };
}

function worksIn(contents: Contents, wholeLessons: Lesson[]): Work[] {
  const { sims, pages = [] } = contents;
  const lessons = wholeLessons.map((lesson) => asAssigned(lesson, contents));
  const notStarted = lessons
    .filter((lesson) => !wholeLessons.includes(lesson) && !sims.some(({ id }) => id === lesson.id))
    .map(({ id, title }) => ({ id, title, summary: '', puzzles: [], answers: [] }));
  const works = [...sims, ...notStarted].map(({ id: sim, title, summary, puzzles, answers }) => {
    const claims = puzzles.map((puzzle) => claimIn(sim, puzzle));
    return compareWithLesson({ id: sim, title, summary, claimedCount: claims.length, claims, answers }, lessons);
  });
  return [...pages.map(pageWork), ...works];
}

// Turns pasted text into hand-ins. One with an intact code is read from that code alone. One without a code is read from
// its text if that passes the audit. Anything else is left to the teacher, with the replays that it contains.

import type { Contents } from '../../page/results/code';
import { audit, type TextProblem } from './audit';
import { type CodeProblem, findCodes } from './codes';
import { compareWithLesson, type Lesson, looseReplays, type Work } from './compare';
import { decodeMail } from './mail';
import type { Source } from './outcome';
import { findOwnText } from './own-text';
import { parseTexts } from './parse';
import { type Patterns, type Phrases, patternsFor } from './phrases';

export interface HandIn {
  name: string;
  date: string;
  text: string;
  source: Source;
  problem: CodeProblem | TextProblem | 'edited' | undefined;
  works: Work[];
}

export async function readHandIns(pasted: string, languages: Phrases[], lessons: Lesson[]): Promise<HandIn[]> {
  const patterns = patternsFor(languages);
  const text = decodeMail(pasted);
  const groups: HandIn[][] = [];
  let position = 0;
  for (const { start, end, contents } of await findCodes(text)) {
    const before = text.slice(position, start);
    if (typeof contents === 'string') {
      const others = fromText(before, patterns, lessons);
      const owner = patterns.codeNote.test(before) ? others.pop() : undefined;
      const { name, date, text: ownText } = owner ?? { name: '', date: '', text: '' };
      const shown = `${ownText}\n\n${text.slice(start, end)}`.trim();
      groups.push(others, [ungraded({ name, date, text: shown }, contents, lessons)]);
    } else {
      const own = findOwnText(before, contents);
      const problem = own.isEdited ? 'edited' : undefined;
      groups.push(fromText(before.slice(0, own.start), patterns, lessons));
      groups.push([{ ...fromCode(contents, lessons), text: before.slice(own.start).trim(), source: 'code', problem }]);
    }
    position = end;
  }
  return [...groups.flat(), ...fromText(text.slice(position), patterns, lessons)];
}

function fromCode({ name, date, sims }: Contents, lessons: Lesson[]): Pick<HandIn, 'name' | 'date' | 'works'> {
  const works = sims.map(({ id: sim, title, summary, puzzles, answers }) => {
    const claims = puzzles.map(({ id, title, wasShown, replay }) => {
      const link = {
        folder: sim,
        task: new URLSearchParams(replay).get('task') ?? '',
        query: replay,
        isCutShort: false,
      };
      return { id, title, wasShown, link: replay ? link : undefined };
    });
    return compareWithLesson({ id: sim, title, summary, claimedCount: claims.length, claims, answers }, lessons);
  });
  return { name, date, works };
}

function fromText(pasted: string, patterns: Patterns, lessons: Lesson[]): HandIn[] {
  return parseTexts(pasted, patterns).map((parsed) => {
    const { name, date, text, sections } = parsed;
    const problem = audit(parsed, patterns, lessons);
    if (problem) return ungraded({ name, date, text }, problem, lessons);
    const works = sections.map((section) => compareWithLesson(section, lessons));
    return { name, date, text, source: 'text', problem, works };
  });
}

const ungraded = (
  found: Pick<HandIn, 'name' | 'date' | 'text'>,
  problem: CodeProblem | TextProblem,
  lessons: Lesson[],
): HandIn => ({ ...found, source: 'fragments', problem, works: looseReplays(found.text, lessons) });

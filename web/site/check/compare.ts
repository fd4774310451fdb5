// Compares a hand-in with the lesson: which puzzles need a replay, and which puzzles and questions it leaves out.

import { withoutBonus } from '../../common/bonus';
import { type Link, readLink, splitAtUrls } from './links';
import type { Outcome } from './outcome';
import type { Answer, Claim, Section } from './parse';

/** `titles` has the title in every language, even those that this copy of the sims lacks. */
interface Titled {
  id: string;
  title: string;
  titles: string[];
}

/** One of this copy's sims, as the generator embeds it in the results page. */
export interface Lesson extends Titled {
  puzzles: (Titled & { isBonus?: true })[];
  /** The tasks that ask for a written answer. */
  questions: { number: number; title: string }[];
  /** Relative to the page. */
  module: { scriptUrl: string; moduleUrl: string };
}

export interface Replay {
  sim: string;
  link: Link;
}

/** A puzzle with a replay has no outcome until that has been played. */
export interface Puzzle {
  /** "sim/puzzle", if both are known. */
  id?: string;
  title: string;
  wasShown: boolean;
  replay?: Replay;
  outcome?: Outcome;
}

export interface Work {
  title: string;
  /** It has the answers on an author's page, rather than the work in a sim. */
  isPage?: boolean;
  /** The student's own count of steps and puzzles. */
  summary: string;
  claimedCount: number;
  lesson: Lesson | undefined;
  puzzles: Puzzle[];
  /** An unanswered question has an empty answer. */
  answers: Answer[];
}

/** Mail changes spaces and quotation marks, so only letters and digits count. */
const lettersOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

function findByTitle<Item extends Titled>(items: Item[], title: string): Item | undefined {
  const wanted = lettersOf(title);
  return items.find(({ titles }) => titles.some((each) => lettersOf(each) === wanted));
}

function findLesson({ id, title, claims }: Section, lessons: Lesson[]): Lesson | undefined {
  if (id) return lessons.find((lesson) => lesson.id === id);
  const folder = claims.find(({ link }) => link)?.link?.folder;
  // A title may have been reworded since the student saw it, so the link's ids are the fallback, here and for puzzles.
  return findByTitle(lessons, title) ?? lessons.find((lesson) => lesson.id === folder);
}

export const pageWork = ({ title, answers }: Pick<Section, 'title' | 'answers'>): Work => ({
  title,
  isPage: true,
  summary: '',
  claimedCount: 0,
  lesson: undefined,
  puzzles: [],
  answers,
});

export function compareWithLesson(section: Section, lessons: Lesson[]): Work {
  if (section.isPage) return pageWork(section);
  const { title, summary, claimedCount, claims, answers } = section;
  const lesson = findLesson(section, lessons);
  const common = { summary, claimedCount, lesson };
  if (!lesson) {
    const puzzles = claims.map(({ title, wasShown }): Puzzle => ({ title, wasShown, outcome: 'no_sim' }));
    return { ...common, title, puzzles, answers };
  }
  const listed = claims.map((claim) => puzzleOf(claim, lesson, lessons));
  const unlisted = withoutBonus(lesson.puzzles)
    .filter((puzzle) => !listed.some((each) => each.title === puzzle.title))
    .map(
      (puzzle): Puzzle => ({
        id: `${lesson.id}/${puzzle.id}`,
        title: puzzle.title,
        wasShown: false,
        outcome: 'not_listed',
      }),
    );
  return {
    ...common,
    title: lesson.title,
    puzzles: [...listed, ...unlisted],
    answers: withUnanswered(answers, lesson),
  };
}

/** The replays in a text whose structure is lost, by sim. It says nothing about what is missing. */
export function looseReplays(text: string, lessons: Lesson[]): Work[] {
  const links = splitAtUrls(text.replace(/^[ \t>]+/gm, '')).map(({ url }) => readLink(url));
  return lessons.flatMap((lesson) => {
    const puzzles = links
      .filter(({ folder, task }) => task && folder === lesson.id)
      .map((link) => puzzleOf({ title: '', wasShown: false, link }, lesson, lessons));
    return puzzles.length ? { title: lesson.title, summary: '', claimedCount: 0, lesson, puzzles, answers: [] } : [];
  });
}

/** A solved puzzle, as a code lists it. */
export function claimIn(sim: string, solved: Omit<Claim, 'link'> & { replay: string }): Claim {
  const { replay, ...claim } = solved;
  const link = { folder: sim, task: new URLSearchParams(replay).get('task') ?? '', query: replay, isCutShort: false };
  return { ...claim, link: replay ? link : undefined };
}

export function puzzleOf({ id: claimedId, title, wasShown, link }: Claim, lesson: Lesson, lessons: Lesson[]): Puzzle {
  const linked = lesson.puzzles.find(({ id }) => id === link?.task);
  const claimed = claimedId
    ? lesson.puzzles.find(({ id }) => id === claimedId)
    : (findByTitle(lesson.puzzles, title) ?? linked);
  const puzzle = { ...(claimed && { id: `${lesson.id}/${claimed.id}` }), title: claimed?.title ?? title, wasShown };
  if (claimedId && !claimed) return { ...puzzle, outcome: 'no_puzzle' };
  if (!link) return { ...puzzle, outcome: 'no_replay' };
  const isOtherSim = link.folder !== lesson.id && lessons.some(({ id }) => id === link.folder);
  if (isOtherSim || (linked && linked !== claimed)) return { ...puzzle, outcome: 'other_puzzle' };
  return { ...puzzle, replay: { sim: lesson.id, link } };
}

/** A task's question starts with its number in every language. */
export const numberOf = ({ question }: Answer): number =>
  Number(/^(\d+)\.\s/.exec(question)?.[1] ?? Number.POSITIVE_INFINITY);

function withUnanswered(given: Answer[], { questions }: Lesson): Answer[] {
  const answers = [...given];
  for (const { number, title } of questions) {
    if (given.some((answer) => numberOf(answer) === number)) continue;
    const next = answers.findIndex((answer) => numberOf(answer) > number);
    answers.splice(next < 0 ? answers.length : next, 0, { question: `${number}. ${title}`, answer: '' });
  }
  return answers;
}

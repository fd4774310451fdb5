// Compares a hand-in with the lesson: which puzzles need a replay, and which puzzles and questions it leaves out.

import type { Link } from './links';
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
  puzzles: Titled[];
  /** The tasks that ask for a written answer. */
  questions: { number: number; title: string }[];
}

export interface Replay {
  sim: string;
  link: Link;
}

/** A puzzle with a replay has no outcome until that has been played. */
export interface Puzzle {
  title: string;
  wasShown: boolean;
  replay?: Replay;
  outcome?: Outcome;
}

export interface Work {
  title: string;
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

export function compareWithLesson({ title, summary, claimedCount, claims, answers }: Section, lessons: Lesson[]): Work {
  const folder = claims.find(({ link }) => link)?.link?.folder ?? '';
  // A title may have been reworded since the student saw it, so the link's ids are the fallback, here and for puzzles.
  const lesson = findByTitle(lessons, title) ?? lessons.find(({ id }) => id === folder);
  const common = { summary, claimedCount, lesson };
  if (!lesson) {
    const puzzles = claims.map(({ title, wasShown }): Puzzle => ({ title, wasShown, outcome: 'no_sim' }));
    return { ...common, title: title || folder, puzzles, answers };
  }
  const listed = claims.map((claim) => puzzleOf(claim, lesson, lessons));
  const unlisted = lesson.puzzles
    .filter((puzzle) => !listed.some((each) => each.title === puzzle.title))
    .map((puzzle): Puzzle => ({ title: puzzle.title, wasShown: false, outcome: 'not_listed' }));
  return {
    ...common,
    title: lesson.title,
    puzzles: [...listed, ...unlisted],
    answers: withUnanswered(answers, lesson),
  };
}

function puzzleOf({ title, wasShown, link }: Claim, lesson: Lesson, lessons: Lesson[]): Puzzle {
  const linked = lesson.puzzles.find(({ id }) => id === link?.task);
  const claimed = findByTitle(lesson.puzzles, title) ?? linked;
  const puzzle = { title: claimed?.title ?? title, wasShown };
  if (!link) return { ...puzzle, outcome: 'no_replay' };
  const isOtherSim = link.folder !== lesson.id && lessons.some(({ id }) => id === link.folder);
  if (isOtherSim || (linked && linked !== claimed)) return { ...puzzle, outcome: 'other_puzzle' };
  return { ...puzzle, replay: { sim: lesson.id, link } };
}

/** A task's question starts with its number in every language. If mail has removed the ">", it is part of the answer. */
const numberOf = ({ question, answer }: Answer): number =>
  Number(/^(\d+)\.\s/.exec(question || answer)?.[1] ?? Number.POSITIVE_INFINITY);

function withUnanswered(given: Answer[], { questions }: Lesson): Answer[] {
  const answers = [...given];
  for (const { number, title } of questions) {
    if (given.some((answer) => numberOf(answer) === number)) continue;
    const next = answers.findIndex((answer) => answer.question && numberOf(answer) > number);
    answers.splice(next < 0 ? answers.length : next, 0, { question: `${number}. ${title}`, answer: '' });
  }
  return answers;
}

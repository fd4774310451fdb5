// Decides whether a hand-in without a code can be graded. Its text has no checksum, so it has to agree with its own
// totals and have exactly the structure that we write.

import { compareWithLesson, type Lesson, numberOf } from './compare';
import type { Answer, ParsedText, Section } from './parse';
import type { Patterns } from './phrases';

export type TextProblem = 'incomplete' | 'wrong_totals' | 'wrong_structure';

export function audit(handIn: ParsedText, patterns: Patterns, lessons: Lesson[]): TextProblem | undefined {
  const { date, body, sections, hasFooter } = handIn;
  if (!hasFooter || !date) return 'incomplete';
  const isWellFormed =
    /^.{0,25}\d{4}.{0,10}$/.test(date) &&
    new Set(sections.map(({ title, isPage }) => `${isPage} ${title}`)).size === sections.length &&
    patterns.footnote.test(body) === sections.some(({ claims }) => claims.some(({ wasShown }) => wasShown)) &&
    sections.every((section) => hasClearAnswers(section, body, patterns) && fitsItsLesson(section, lessons));
  if (!isWellFormed) return 'wrong_structure';
  return addsUp(handIn) ? undefined : 'wrong_totals';
}

const numbersIn = (sentence: string): number[] => (sentence.match(/\d+/g) ?? []).map(Number);
const sum = (numbers: number[]): number => numbers.reduce((a, b) => a + b, 0);

function addsUp({ total, sections }: ParsedText): boolean {
  const [steps, puzzles] = numbersIn(total);
  return (
    steps === sum(sections.map(({ summary, isPage }) => (isPage ? 0 : (numbersIn(summary).at(-4) ?? 0)))) &&
    puzzles === sum(sections.map(({ claims }) => claims.length)) &&
    sections.every(({ claims, claimedCount }) => claims.length === claimedCount)
  );
}

/** A task's question starts like "3. Explain a solution: ". The first two tasks ask none. */
const TASK_IN_THE_MIDDLE = /[^\d–][3-9]\\?\.\s+[^.:]{1,60}:\s/;
const TASK_WITHOUT_NUMBER = /^(?!\d+\.\s)[^:]{1,60}:\s/;
const ANSWER_IN_THE_QUESTION = /[.?。？]\s*>/;

const textOf = ({ question, answer }: Answer): string => `${question}\n${answer}`;
const mayHideTask = (each: Answer): boolean =>
  TASK_WITHOUT_NUMBER.test(each.question) || TASK_IN_THE_MIDDLE.test(textOf(each));

/** Whether each answer has its question, and neither has run together with something else. */
function hasClearAnswers({ summary, answers }: Section, body: string, { counts }: Patterns): boolean {
  if (!summary) return false;
  // Without blank lines, the rest of a wrapped answer looks like a question that has no number.
  const hasParagraphs = body.trim().includes('\n\n');
  return answers.every((each) => {
    if (!each.question || ANSWER_IN_THE_QUESTION.test(each.question)) return false;
    if (counts.test(textOf(each))) return false;
    return Number.isFinite(numberOf(each)) || hasParagraphs;
  });
}

function fitsItsLesson(section: Section, lessons: Lesson[]): boolean {
  const { lesson, puzzles, answers } = compareWithLesson(section, lessons);
  if (!lesson) return true; // it gets no grade anyway
  // An unrecognized puzzle may be one that would then count as not handed in.
  const expected = lesson.puzzles.filter(
    ({ title, isBonus }) => !isBonus || puzzles.some((each) => each.title === title),
  );
  if (puzzles.length !== expected.length) return false;
  const hasUnanswered = answers.some(({ answer }) => !answer);
  if (hasUnanswered && answers.some(mayHideTask)) return false;
  // Rendered Markdown may renumber the questions. Those without a number come last.
  const { questions } = lesson;
  return section.answers.map(numberOf).every((number, i, numbers) => {
    if (!Number.isFinite(number)) return true;
    return number > (numbers[i - 1] ?? 0) && questions.some((each) => each.number === number);
  });
}

// Remembers what the learner hands in: their name, their written answers and how they solved each puzzle.

import { attempt } from './attempt.mjs';
import { keysStartingWith, read, save } from './storage';

const PREFIX = 'microsims-result-';

/**
 * 'replay' is the query of a link to the learner's solution. 'shown' is set if they saw ours before they had one.
 * An 'answer' is stored with its 'question', so that the two still match after a lesson is reworded.
 */
type Kind = 'replay' | 'shown' | 'question' | 'answer';

/** `owner` is a sim's id, or the key of an author's page. */
export const readResult = (kind: Kind, owner: string, id: string): string => read(`${PREFIX}${kind}-${owner}/${id}`);

export const saveResult = (kind: Kind, owner: string, id: string, value: string): void =>
  save(`${PREFIX}${kind}-${owner}/${id}`, value);

/** The ends of the keys that start like this, in order. */
const namesAfter = (start: string): string[] =>
  keysStartingWith(start)
    .map((key) => key.slice(start.length))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** The written answers of a sim or a page, in the order of their ids. */
export const readAnswers = (owner: string) =>
  namesAfter(`${PREFIX}answer-${owner}/`)
    .map((id) => ({ id, question: readResult('question', owner, id), answer: readResult('answer', owner, id).trim() }))
    .filter(({ answer }) => answer);

/** What an author's page asked for when the learner last wrote on it. Each puzzle is "sim/puzzle". */
interface Assignment {
  title: string;
  questions: { id: string; question: string }[];
  puzzles: string[];
}

/** The work on such a page. An unanswered question has an empty answer. */
export interface Homework {
  title: string;
  answers: { question: string; answer: string }[];
  puzzles: string[];
}

export const saveHomework = (page: string, assignment: Assignment): void =>
  save(`${PREFIX}homework-${page}`, JSON.stringify(assignment));

function readAssignment(page: string): Assignment {
  // If the record is damaged, the page's answers still count.
  return { title: page, questions: [], puzzles: [], ...attempt(() => JSON.parse(read(`${PREFIX}homework-${page}`))) };
}

/** The pages with at least one answer. An answer whose question has since been removed comes last. */
export const readHomework = (): Homework[] =>
  namesAfter(`${PREFIX}homework-`).flatMap((page) => {
    const given = readAnswers(page);
    if (!given.length) return [];
    const { title, questions, puzzles } = readAssignment(page);
    const byId = new Map(
      [...questions.map((each) => ({ ...each, answer: '' })), ...given].map((each) => [each.id, each]),
    );
    return { title, answers: [...byId.values()].map(({ question, answer }) => ({ question, answer })), puzzles };
  });

export const readName = (): string => read(`${PREFIX}name`);

export const saveName = (name: string): void => save(`${PREFIX}name`, name);

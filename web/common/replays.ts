// Remembers what the learner hands in: their name, their written answers and how they solved each puzzle.

import { keysStartingWith, read, save } from './storage';

const PREFIX = 'microsims-result-';

/**
 * 'replay' is the query of a link to the learner's solution. 'shown' is set if they saw ours before they had one.
 * An 'answer' is stored with its 'question', so that the two still match after a lesson is reworded.
 */
type Kind = 'replay' | 'shown' | 'question' | 'answer';

export const readResult = (kind: Kind, sim: string, id: string): string => read(`${PREFIX}${kind}-${sim}/${id}`);

export const saveResult = (kind: Kind, sim: string, id: string, value: string): void =>
  save(`${PREFIX}${kind}-${sim}/${id}`, value);

/** A sim's written answers, in the order of their ids. */
export const readAnswers = (sim: string) =>
  keysStartingWith(`${PREFIX}answer-${sim}/`)
    .map((key) => key.split('/')[1]!)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    .map((id) => ({ id, question: readResult('question', sim, id), answer: readResult('answer', sim, id).trim() }))
    .filter(({ answer }) => answer);

export const readName = (): string => read(`${PREFIX}name`);

export const saveName = (name: string): void => save(`${PREFIX}name`, name);

// Remembers what the learner hands in: their name, their written answers and how they solved each puzzle.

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
export const namesAfter = (start: string): string[] =>
  keysStartingWith(start)
    .map((key) => key.slice(start.length))
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** The written answers of a sim or a page, in the order of their ids. */
export const readAnswers = (owner: string) =>
  namesAfter(`${PREFIX}answer-${owner}/`)
    .map((id) => ({ id, question: readResult('question', owner, id), answer: readResult('answer', owner, id).trim() }))
    .filter(({ answer }) => answer);

export const readName = (): string => read(`${PREFIX}name`);

export const saveName = (name: string): void => save(`${PREFIX}name`, name);

/** Tells this browser's hand-ins from those of another student with the same name. Erasing removes it. */
export function senderId(): string {
  if (!read(`${PREFIX}sender`)) save(`${PREFIX}sender`, crypto.getRandomValues(new Uint32Array(1))[0]!.toString(36));
  return read(`${PREFIX}sender`);
}

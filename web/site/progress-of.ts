// What this browser's learner has done in one sim, for the front page, the student page and their results.

import { finishedSteps, solvedPuzzles } from '../common/played';
import { readAnswers, readResult } from '../common/replays';

/** The tasks of a sim's story, as the generator embeds them in a page. */
export interface Outline {
  id: string;
  title: string;
  steps: string[];
  puzzles: { id: string; title: string }[];
}

export const readOutlines = (): Outline[] => JSON.parse(document.getElementById('outlines')!.textContent!);

/**
 * Only tasks in the outline count, because storage may still name one that a later release removed. A puzzle has no
 * `replay` if it was solved before replays were saved.
 */
export function progressOf({ id: sim, steps, puzzles }: Outline) {
  const [finished, solved] = [finishedSteps(sim), solvedPuzzles(sim)];
  return {
    answers: readAnswers(sim),
    finished: steps.filter((id) => finished.includes(id)),
    solved: puzzles
      .map(({ id, title }) => ({
        id,
        title,
        replay: readResult('replay', sim, id),
        wasShown: !!readResult('shown', sim, id),
      }))
      .filter(({ id, replay }) => replay || solved.includes(id)),
  };
}

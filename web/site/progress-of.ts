// What this browser's learner has done in one sim, for the front page, the student page and their results.

import { finishedSteps, solvedPuzzles } from '../common/played';
import { readAnswers, readResult } from '../common/replays';
import type { TaskState } from '../module/engine';

/** The tasks of a sim's story, as the generator embeds them in a page. */
export interface Outline {
  id: string;
  title: string;
  steps: string[];
  puzzles: { id: string; title: string; isBonus?: true }[];
  /** A figure's three. */
  goals?: { id: string; title: string }[];
}

export const readOutlines = (): Outline[] => JSON.parse(document.getElementById('outlines')!.textContent!);

/**
 * Only tasks in the outline count, because storage may still name one that a later release removed. A puzzle has no
 * `replay` if it was solved before replays were saved, or in another browser. `restored` has the tasks of a page
 * whose progress comes from a learning platform.
 */
export function progressOf({ id: sim, steps, puzzles, goals = [] }: Outline, restored: TaskState[] = []) {
  const finished = [...finishedSteps(sim), ...restored.filter((task) => task.done).map(({ id }) => id)];
  const solved = [...solvedPuzzles(sim), ...restored.filter((task) => task.solved).map(({ id }) => id)];
  return {
    answers: readAnswers(sim),
    finished: steps.filter((id) => finished.includes(id)),
    goals: goals.map(({ id, title }) => ({ title, isMet: finished.includes(id) || solved.includes(id) })),
    solved: puzzles
      .map(({ id, title, isBonus }) => ({
        id,
        title,
        isBonus,
        replay: readResult('replay', sim, id),
        wasShown:
          !!readResult('shown', sim, id) || restored.some((task) => task.id === id && task.shown && !task.scored),
      }))
      .filter(({ id, replay }) => replay || solved.includes(id)),
  };
}

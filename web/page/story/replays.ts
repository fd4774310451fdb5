// Saves a link to each puzzle's solution at the moment when the learner solves it.

import { attempt } from '../../common/attempt.mjs';
import { readResult, saveResult } from '../../common/replays';
import type { Engine, StoryState } from '../../module/engine';

/** Returns the function to call whenever the story may have changed. `encode` prepares a query for use in a URL. */
export function createReplaySaver(sim: string, engine: Engine, encode: (query: string) => string) {
  let lastEvent: string | undefined;
  return ({ current, steps, puzzles, isSolved, hasPlayedOn }: StoryState): void => {
    const task = [...steps, ...puzzles][current];
    // Only a change is saved, so that an open tab doesn't bring back progress that was cleared.
    const event = [current, isSolved, task?.shown].join();
    if (!task || hasPlayedOn || event === lastEvent) return;
    lastEvent = event;
    if (isSolved) {
      const query = attempt(() => engine.linkQuery('moment')); // a run can be too long for a link
      if (query) saveResult('replay', sim, task.id, encode(query));
    } else if (task.shown && !task.solved && !readResult('replay', sim, task.id)) {
      saveResult('shown', sim, task.id, '1');
    }
  };
}

// Reports a story's score to the host page: its predictions with `guide=1`, or its puzzles with `score=puzzles`.

import { withoutBonus } from '../../common/bonus';
import { puzzlesOf } from '../../common/read-engine';
import type { Engine, StoryState } from '../../module/engine';
import { reportProgress, reportScore } from '../guide/progress';

/** Returns the function to call whenever the story may have changed. */
export function createScorer(id: string, engine: Engine, scoresPuzzles: boolean): (story: StoryState) => void {
  let lastProgress: string | undefined;
  let lastAchievements: string | undefined;
  return (story) => {
    const { steps } = story;
    const finished = steps.filter(({ done }) => done);
    const state = {
      step: finished.length,
      steps: steps.length,
      right: finished.filter(({ correct }) => correct).length,
      predictions: steps.filter(({ asks }) => asks).length,
    };
    const scorable = withoutBonus(puzzlesOf(story));
    const solved = scorable.filter(({ scored }) => scored).length;
    const progress = scoresPuzzles ? engine.progress() : `${state.step}`;
    const achievements = [
      state.step,
      ...(scoresPuzzles ? [solved, scorable.filter(({ done }) => done).length] : []),
    ].join();
    const [hasMoved, hasAchieved] = [
      progress !== (lastProgress ?? progress),
      achievements !== (lastAchievements ?? achievements),
    ];
    [lastProgress, lastAchievements] = [progress, achievements];
    const message = scoresPuzzles ? { ...state, solved, puzzles: scorable.length, progress } : state;
    if (hasAchieved) reportScore(id, message);
    else if (hasMoved) reportProgress(id, message);
  };
}

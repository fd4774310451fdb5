// What several parts of a page read from the engine.

import type { Entry } from '../microsim';
import type { Engine, StoryState, TaskState } from '../module/engine';

export const commandsOf = (engine: Engine): Entry[] => engine.history().filter(({ kind }) => kind === 'command');

/** In a story without puzzles, the challenge in the last step counts as one. */
export const puzzlesOf = ({ steps, puzzles }: StoryState): TaskState[] => (puzzles.length ? puzzles : steps.slice(-1));

/** The task on screen, if it is one of puzzlesOf(). */
export function currentPuzzle(story: StoryState): TaskState | undefined {
  const task = [...story.steps, ...story.puzzles][story.current];
  return puzzlesOf(story).find((puzzle) => puzzle === task);
}

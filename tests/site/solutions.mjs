// The stored solution of every step and puzzle, played on the shipped module.

import { openLink } from '../../web/generator/engine/engine.mjs';

/** Longer than any solution or attack, in simulated seconds. */
export const LONG_ENOUGH = 200;

export const storyOf = (engine) => engine.story();
export const commandsOf = (engine) => engine.history().filter(({ kind }) => kind === 'command');

/** Opens a task afresh, and answers its prediction. Returns whether it has one. */
export function beginTask(engine, sim, task) {
  openLink(engine, sim, `seed=1&task=${task}`);
  const asks = Boolean(storyOf(engine).answers);
  if (asks) engine.advanceStory(0);
  return asks;
}

/**
 * `moves` are the learner's, without those of an attack, and each has the seconds to `wait` before it. `link` is the query
 * of the result.
 */
export function solutionsOf(engine, sim) {
  openLink(engine, sim, 'story=1');
  const { steps, puzzles } = storyOf(engine);
  return [...steps, ...puzzles].map(({ id: task }, i) => {
    const asks = beginTask(engine, sim, task);
    const [{ screen, canAttack }, { locked }] = [storyOf(engine), engine.page()];
    const [before, start] = [commandsOf(engine).length, engine.now()];
    engine.actInTask('solution');
    for (let time = 0; time < LONG_ENOUGH && storyOf(engine).screen !== 'result'; ++time) engine.advance(1);
    const commands = screen === 'challenge' ? commandsOf(engine).slice(before) : [];
    const moves = commands
      .slice(0, canAttack ? commands.findIndex(({ id }) => id in locked) : undefined)
      .map(({ id, value, at }, j) => ({ id, value, wait: at - (commands[j - 1]?.at ?? start) }));
    // In a story without puzzles, the challenge in the last step counts as one.
    const isPuzzle = i >= steps.length - (puzzles.length ? 0 : 1);
    return { task, asks, isPuzzle, canAttack, moves, link: engine.linkQuery('moment') };
  });
}

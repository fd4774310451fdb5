// Plays a sim's story as a reader would, so that lessons and glossary pages always match what the sim shows.

import { openLink } from './engine.mjs';

const TICK_SECONDS = 0.25;
const MAX_PRESSES = 4;
const MAX_TICKS = 2400; // ten minutes, far longer than any step

/**
 * @typedef {import('../../module/engine').Engine} Engine
 * @typedef {import('../../module/engine').StoryState} StoryState
 * @typedef {{ id: string, title: string, setup: string, question?: string, task?: string, isPuzzle: boolean, isBonus?: true, result: string, terms: string[], resultTerms: string[], link: string }} Step
 *   Its sentences can contain **bold** text and [[terms]]. `terms` lists those of the whole step, and `resultTerms` those
 *   of its result. `link` is the query that opens the sim at the result.
 * @typedef {{ steps: Step[], recap: StoryState['recap'], goals?: Goal[] }} Story
 * @typedef {{ id: string, title: string }} Goal
 */

/**
 * Yields each step and puzzle of the story while the engine shows its result. Yields nothing if the sim has no story.
 * @type {(engine: Engine, id: string) => Generator<Step>}
 */
export function* playStory(engine, id) {
  for (const { id: stepId, title, terms, isPuzzle, isBonus } of openStory(engine, id)) {
    const name = `Step "${stepId}" of the story of ${id}`;
    let state = waitForPause(engine, name);
    const [setup, question] = [state.sentence, state.answers && state.question];
    let task;
    // The story's button answers the question, gives each hint and plays the solution.
    for (let press = 0; state.screen !== 'result'; ++press) {
      if (press === MAX_PRESSES) throw new Error(`${name} ends on the screen "${state.screen}", without a result`);
      if (state.screen === 'challenge') task ??= state.question;
      engine.advanceStory(-1);
      state = waitForPause(engine, name);
    }
    const query = engine.linkQuery('moment');
    const result = state.sentence;
    const resultTerms = terms.filter((term) => result.includes(`[[${term}]]`));
    yield {
      id: stepId,
      title,
      setup,
      question,
      task,
      isPuzzle,
      isBonus,
      result,
      terms,
      resultTerms,
      link: `?${query}`,
    };
    engine.advanceStory(-1);
  }
}

/** @type {(engine: Engine, id: string) => Story | undefined} */
export function readStory(engine, id) {
  const steps = [...playStory(engine, id)];
  return steps.length ? { steps, recap: engine.story().recap, goals: goalsOf(engine, id) } : undefined;
}

/** Only a figure has any. @type {(engine: Engine, id: string) => Goal[] | undefined} */
function goalsOf(engine, id) {
  openLink(engine, id, '');
  return engine.page().goals?.all.map((/** @type {Goal} */ { id, title }) => ({ id, title }));
}

/** @type {(engine: Engine, id: string) => Pick<Step, 'id' | 'title' | 'terms' | 'isPuzzle' | 'isBonus'>[]} */
function openStory(engine, id) {
  openLink(engine, id, 'story=1');
  const { steps = [], puzzles = [] } = engine.story() ?? {};
  return [...steps, ...puzzles].map((task, i) => ({ ...task, isPuzzle: i >= steps.length }));
}

/**
 * Lists what is known of a story's steps and puzzles without playing them.
 * @type {(engine: Engine, id: string) => { steps: Omit<Step, 'result' | 'resultTerms' | 'link'>[], goals?: Goal[] } | undefined}
 */
export function listStory(engine, id) {
  const steps = openStory(engine, id).map((step) => {
    engine.goToTask(step.id);
    const { sentence, screen, question } = engine.story();
    return { ...step, setup: sentence, task: screen === 'challenge' ? question : undefined };
  });
  return steps.length ? { steps, goals: goalsOf(engine, id) } : undefined;
}

/** Lets wall-clock time pass until the story waits for the reader. */
function waitForPause(engine, stepName) {
  for (let tick = 0; tick < MAX_TICKS; ++tick) {
    const state = engine.story();
    if (state.screen !== 'playing') return state;
    while (engine.continueWork()); // a page does this between frames
    engine.passTime(TICK_SECONDS);
  }
  throw new Error(`${stepName} never ends`);
}

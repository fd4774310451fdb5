// The tasks of a lesson, which the lesson plan, the student page and the worksheet all list: play the story, solve the
// puzzles, explain one solution, and do the activities.

import { bullets } from '../common/markdown.mjs';
import { jsonScript } from '../common/template.mjs';
import { ENGLISH, joinSentences } from '../i18n/locale.mjs';

/**
 * @typedef {import('./path.mjs').Sim} Sim
 * @typedef {{ title: string, minutes: number, text: string, answer?: string, answerId?: string, begin?: string, ownRun?: boolean, isStory?: boolean }} Task
 *   Its sentences are Markdown. `begin` is the query that sets up the sim for it.
 */

/** Estimates for a student who is new to the topic. A challenge is a program to write. */
const MINUTES = { step: 2, puzzle: 5, challenge: 15, explanation: 5 };

/** Where the results page is, for a page in a sim's folder. */
export const RESULTS_URL = '../shared/results.html';

/** In a story without puzzles, the challenge in the last step counts as one. @param {Sim} sim */
export function puzzlesOf({ story: { steps } = { steps: [] } }) {
  const puzzles = steps.filter(({ isPuzzle }) => isPuzzle);
  return puzzles.length ? puzzles : steps.slice(-1);
}

/** The key of a puzzle's title in its sim's table. @param {{ id: string }} puzzle */
export const titleKey = ({ id }) => `${id.replaceAll('-', '_')}_title`;

/** @param {{ isPuzzle?: boolean }} puzzle */
export const puzzleMinutes = ({ isPuzzle }) => (isPuzzle ? MINUTES.puzzle : MINUTES.challenge);

/** @param {Sim} sim */
const stepsOf = ({ story }) => story?.steps.filter(({ isPuzzle }) => !isPuzzle) ?? [];

/**
 * @param {Sim} sim  without a `story`, it only has its activities
 * @param {import('../i18n/locale.mjs').Locale} locale
 * @param {(id: string, title: string) => string} puzzleItem  renders a puzzle in the list, given its title in Markdown
 * @returns {Task[]}
 */
export function homework(sim, about, locale, puzzleItem = (_, title) => title) {
  const { explanation, activities: plainActivities } = locale.aboutAsMarkdown(about);
  const activities = plainActivities.map((activity) => ({ begin: '', ...activity }));
  if (!sim.story) return activities;
  const say = (name, values) => locale.markdown(`homework.${name}`, values);
  const [steps, puzzles] = [stepsOf(sim).length, puzzlesOf(sim).filter(({ isBonus }) => !isBonus)];
  const story = {
    title: say('story'),
    minutes: steps * MINUTES.step,
    text: say('story_text', { steps }),
    begin: '?story=1',
    isStory: true,
  };
  const solving = {
    title: say('puzzles', { puzzles: puzzles.length }),
    minutes: puzzles.length * puzzleMinutes(puzzles[0]),
    text: bullets(puzzles.map(({ id, title }) => puzzleItem(id, locale.prose(title)))),
  };
  if (!explanation) return [story, solving, ...activities];
  const puzzle = puzzles.find(({ id }) => id === explanation.puzzle);
  if (!puzzle) {
    const allowed = puzzles.map(({ id }) => id).join(', ');
    throw new Error(
      `The about.json of ${sim.id} explains the puzzle "${explanation.puzzle}"; expected one of ${allowed}`,
    );
  }
  const explaining = {
    title: say('explain'),
    minutes: MINUTES.explanation,
    text: joinSentences([say('explain_text', { puzzle: locale.prose(puzzle.title) }), explanation.question]),
    answer: explanation.answer,
    answerId: about.explanation.answerId,
  };
  return [story, solving, explaining, ...activities];
}

/**
 * Marks a question of a sim's lesson. Its number is its key in storage, so the review questions continue from the tasks.
 * A question that has replaced another has an `answerId` instead.
 * @type {(sim: Sim, key: number | string, content: string) => string}
 */
export const questionElement = ({ id }, key, content) =>
  `<micro-question sim="${id}" id="${key}">${content}</micro-question>`;

/** How long the whole lesson takes. @param {Sim} sim */
export const lessonMinutes = (sim, about = sim.about) =>
  homework(sim, about, ENGLISH).reduce((sum, { minutes }) => sum + minutes, 0);

/** A sim's steps and puzzles, for web/site/progress-of.ts. @param {Sim} sim */
export const outlineOf = (sim) => ({
  id: sim.id,
  title: sim.title,
  steps: stepsOf(sim).map(({ id }) => id),
  puzzles: puzzlesOf(sim).map(({ id, title, isBonus }) => ({ id, title, ...(isBonus && { isBonus }) })),
  ...(sim.story?.goals && { goals: sim.story.goals }),
});

/** @param {Sim[]} sims */
export const outlinesScript = (sims) => jsonScript('outlines', sims.map(outlineOf));

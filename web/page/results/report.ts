// What a student hands in. The results page has it for every sim, and a sim's own dialog for that sim.

import { withoutBonus } from '../../common/bonus';
import { attempt } from '../../common/attempt.mjs';
import { element, newTabLink } from '../../common/element';
import { createTranslator, language, locale } from '../../common/words';
import { type Outline, progressOf } from '../../site/progress-of';
import type { Homework, TaskResult } from './code';
import type { FieldWords } from './fields';
import { latestPrograms } from './programs';
import english from './results.texts.json';

export const say = createTranslator('page', english);

export type Result = ReturnType<typeof resultOf>;
type Solution = Result['solved'][number];

/**
 * The run goes into the fragment, because a server may reject a long query or drop it in a redirect. It has `play=1` at
 * both ends, so that the sim can tell when it has been cut short.
 */
export function replayUrl(pageUrl: string, query: string): string {
  const lang = language() === 'en' ? '' : `&lang=${language()}`;
  return `${pageUrl}#play=1&${query}&play=1${lang}`;
}

/** `simsUrl` is the folder of the sims. */
export const taskReplayUrl = ({ id, replay }: { id: string; replay: string }, simsUrl: string): string =>
  replayUrl(`${simsUrl}${id.split('/')[0]}/main.html`, replay);

export const programsAsAnswers = (replays: string[]) =>
  latestPrograms(replays).map(({ challenge, text }) => ({
    id: `program-${challenge}`,
    question: say('results_program', { challenge }),
    answer: text.trim(),
  }));

/** `pageUrl` is the sim's page, which plays the replays. */
export function resultOf(outline: Outline, pageUrl: string, progress = progressOf(outline)) {
  const { finished, solved, goals } = progress;
  const programs = outline.id === 'write-a-node' ? programsAsAnswers(solved.map(({ replay }) => replay)) : [];
  const answers = [...progress.answers, ...programs];
  return {
    id: outline.id,
    title: outline.title,
    isStarted: finished.length + solved.length + answers.length > 0 || goals.some(({ isMet }) => isMet),
    steps: say('results_share', { part: finished.length, whole: outline.steps.length }),
    puzzles: say('results_share', { part: withoutBonus(solved).length, whole: withoutBonus(outline.puzzles).length }),
    finished,
    goals,
    solved: solved.map(({ id, title, replay, wasShown }) => ({
      id,
      replay,
      wasShown,
      title: wasShown ? `${title}*` : title,
      url: replay && replayUrl(pageUrl, replay),
    })),
    answers,
  };
}

export const today = (): string => new Date().toLocaleDateString(locale(), { dateStyle: 'long' });

export const fieldWords = (): FieldWords => ({
  tooLong: (most) => say('results_too_long', { most: most.toLocaleString(locale()) }),
  unsaved: say('results_unsaved'),
});

export const total = (results: Result[]): string =>
  say('results_total', {
    steps: results.flatMap(({ finished }) => finished).length,
    puzzles: results.flatMap(({ solved }) => solved).length,
  });

export const summary = ({ title, steps, puzzles }: Result): string => say('results_sim', { title, steps, puzzles });

/** Names the goals of a figure that are met, if any. */
export function goalLine(goals: Result['goals']): HTMLElement | '' {
  const met = goals.flatMap(({ title, isMet }) => (isMet ? title : []));
  if (!met.length) return '';
  const titles = new Intl.ListFormat(locale(), { type: 'unit' }).format(
    met.map((title) => say('results_goal', { title })),
  );
  const values = { met: met.length, count: goals.length, titles };
  return element('p', { className: 'goals-met' }, say('results_goals', values));
}

export const footnote = (solutions: { wasShown: boolean }[]): string =>
  solutions.some(({ wasShown }) => wasShown) ? `* ${say('results_shown')}` : '';

/** A puzzle or a story, with whatever is missing from it. */
export function taskLabel(task: Exclude<TaskResult, { kind: 'question' }>): string {
  if (task.kind === 'steps')
    return say('results_steps', { title: task.title, finished: task.finished, count: task.count });
  if (!task.isSolved) return say('results_unsolved', { title: task.title });
  const title = task.wasShown ? `${task.title}*` : task.title;
  return task.replay ? title : say('results_no_replay', { title });
}

/** The link opens a new tab, so that a frame keeps its place and its score. */
export const solutionLink = ({ title, url }: Solution): HTMLElement =>
  url ? newTabLink(url, title) : element('span', {}, say('results_no_replay', { title }));

export const answerList = (answers: Homework['answers'], ifUnanswered = say('results_unanswered')): HTMLElement =>
  element(
    'dl',
    { className: 'answers' },
    ...answers.flatMap(({ question, answer }) => [
      element('dt', {}, question),
      answer
        ? element('dd', { translate: false, dir: 'auto' }, answer)
        : element('dd', { className: 'unanswered' }, ifUnanswered),
    ]),
  );

/** Safari keeps the storage of a frame on another site only until it quits, and a page can't test for that. */
export const isInForeignFrame = (): boolean => attempt(() => top!.origin) !== origin;

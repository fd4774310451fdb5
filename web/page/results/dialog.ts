// A sim's own results. On an assignment's page, they lead to that assignment's. Otherwise the work is handed in from here,
// because browsers give a frame on another site separate storage, which the results page can't see.

import { fragmentFor, readAssignments } from '../../common/assignments';
import { contentChanged, element, newTabLink } from '../../common/element';
import { LIVE } from '../../common/live';
import { localizedPage } from '../../common/language';
import { watchProgress } from '../../common/played';
import { puzzlesOf } from '../../common/read-engine';
import { hasUnsavedWork } from '../../common/storage';
import type { TaskState } from '../../module/engine';
import { type Outline, progressOf } from '../../site/progress-of';
import type { HelpContent } from '../help/content';
import { createEraser } from './eraser';
import { keepAnswer, keepName } from './fields';
import {
  answerList,
  fieldWords,
  footnote,
  goalLine,
  isInForeignFrame,
  type Result,
  resultOf,
  say,
  solutionLink,
  summary,
} from './report';

/** The id of the dialog's own answer box. The student page's boxes have numbers. */
const WRITTEN = 'written';

function outlineOf({ sim, engine, title }: HelpContent): Outline {
  engine.beginScratchSession(1); // the page's own story may be hidden
  const story = engine.story()!;
  engine.setView('simulation');
  const { goals } = engine.page();
  engine.endScratchSession();
  return {
    id: sim.id,
    title,
    steps: story.steps.map(({ id }) => id),
    puzzles: puzzlesOf(story),
    goals: goals?.all ?? [],
  };
}

/** A scored page may have been given progress that this browser has never seen. */
function scoredTasks({ engine, parameters }: HelpContent): TaskState[] {
  const story = engine.story();
  return story && parameters.isScored ? [...story.steps, ...story.puzzles] : [];
}

/** The dialog's title and content. */
export async function resultsContent(content: HelpContent): Promise<[string, HTMLElement]> {
  const assignment = frameElement ? parent.microsimAssignment?.() : undefined;
  const body = assignment ? assignmentParts(assignment) : await ownParts(content);
  return [say('results'), element('div', { className: 'report' }, ...body, createEraser())];
}

function assignmentParts({ title, handIn }: { title: string; handIn: () => void }): HTMLElement[] {
  const button = element('button', { type: 'button', className: 'primary', onclick: handIn }, say('results_open'));
  return [element('p', {}, say('results_part_of', { title })), element('p', { className: 'copy' }, button)];
}

/** A student may have followed an assignment's link to this sim. */
function assignmentLinks(sim: string): HTMLElement[] {
  if (isInForeignFrame()) return [];
  return readAssignments()
    .filter(({ tasks }) => tasks.some((task) => (task.kind === 'task' || task.kind === 'story') && task.sim === sim))
    .map(({ id, title }) => {
      const url = localizedPage('../shared/results.html') + fragmentFor(id);
      return element('p', {}, newTabLink(url, say('results_hand_in', { title })));
    });
}

function progressParts(outline: Outline, result: Result): (HTMLElement | string)[] {
  const puzzles = outline.puzzles.map(({ id, title }) => {
    const solution = result.solved.find((each) => each.id === id);
    return element(
      'li',
      { className: solution ? 'earned' : '' },
      solution ? solutionLink(solution) : say('results_unsolved', { title }),
    );
  });
  return [
    element('p', {}, element('b', {}, summary(result))),
    goalLine(result.goals),
    element('ul', {}, ...puzzles),
    element('p', { className: 'quiet' }, footnote(result.solved)),
  ];
}

async function ownParts(content: HelpContent): Promise<(HTMLElement | string)[]> {
  const { copyAsText, writeHandIn } = await import('./hand-in');
  await content.sim.ready.catch(() => {}); // it also rejects in a browser that can only run the text view
  const outline = outlineOf(content);
  const read = () => resultOf(outline, location.href.split(/[?#]/)[0]!, progressOf(outline, scoredTasks(content)));
  const progress = element('div', { className: 'achieved' });
  const showProgress = () => {
    const result = read();
    if (contentChanged(progress, JSON.stringify(result))) progress.replaceChildren(...progressParts(outline, result));
  };
  showProgress();
  watchProgress(showProgress);

  const name = element('input', { autocomplete: 'name' });
  const written = element('textarea', { rows: 3, placeholder: say('results_written_hint') });
  const { warning } = keepName(name, fieldWords());
  keepAnswer(written, { owner: outline.id, id: WRITTEN, question: () => say('results_written') }, fieldWords());
  const lessonAnswers = element('div');
  const showAnswers = () =>
    lessonAnswers.replaceChildren(answerList(read().answers.filter(({ id }) => id !== WRITTEN)));
  showAnswers();
  watchProgress(showAnswers);
  const boxLabel = say(lessonAnswers.textContent ? 'results_other' : 'results_written');

  const [text, status] = [element('pre', { hidden: true }), element('span', { ...LIVE })];
  const onclick = () => copyAsText((signature) => writeHandIn([read()], [], signature), text, status);
  const mayBeErased = isInForeignFrame() && !hasUnsavedWork();
  return [
    warning,
    ...assignmentLinks(outline.id),
    progress,
    lessonAnswers,
    element('label', {}, say('results_name'), name),
    element('label', {}, boxLabel, written),
    element('p', { className: 'quiet' }, say('results_finish'), ' ', mayBeErased ? say('results_embedded') : ''),
    element(
      'p',
      { className: 'copy' },
      element('button', { type: 'button', className: 'primary', onclick }, say('results_copy')),
      status,
    ),
    text,
  ];
}

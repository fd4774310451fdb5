// The two forms of the results page: an assignment's list of tasks, and the table of all the learner's work.

import { element, newTabLink, requireElement, setHidden } from '../common/element';
import type { Homework, Submission, TaskResult } from '../page/results/code';
import {
  answerList,
  footnote,
  goalLine,
  type Result,
  taskReplayUrl,
  say,
  solutionLink,
  taskLabel,
  total,
} from '../page/results/report';
import { isDone } from '../page/results/tasks';

function taskContent(task: TaskResult): HTMLElement | string {
  if (task.kind === 'question') return answerList([{ question: task.title, answer: task.answer }]);
  if (task.kind === 'steps' || !task.replay) return taskLabel(task);
  return newTabLink(taskReplayUrl(task, new URL('..', location.href).href), taskLabel(task));
}

const taskItem = (task: TaskResult): HTMLElement =>
  element('li', { className: isDone(task) ? 'done' : 'open' }, taskContent(task));

/** `path` leads back to the assignment's page. */
export function showSubmission({ title, tasks }: Submission, path: string): void {
  const required = tasks.filter(({ isOptional }) => !isOptional);
  const done = required.filter(isDone).length;
  const back =
    path && done < required.length ? element('a', { href: path, className: 'back' }, say('results_back')) : '';
  requireElement('#total').replaceChildren(say('results_tasks', { done, count: required.length }), ' ', back);
  requireElement('#tasks').replaceChildren(element('h2', {}, title), element('ol', {}, ...tasks.map(taskItem)));
  requireElement('#footnote').textContent = footnote(tasks.filter((task) => task.kind === 'puzzle'));
  setHidden(requireElement('.fine'), false);
}

const row = ({ title, steps, puzzles, solved, goals }: Result, index: number): HTMLElement =>
  element(
    'tr',
    {},
    element('th', { scope: 'row' }, element('i', {}, `${index + 1}`), title),
    element('td', {}, steps),
    element('td', {}, puzzles),
    element('td', {}, element('div', { className: 'replays' }, ...solved.map(solutionLink)), goalLine(goals)),
  );

/** `everySim` includes those that weren't started, since a row has its sim's number. */
export function showAllWork(everySim: Result[], pages: Homework[]): void {
  const results = everySim.filter(({ isStarted }) => isStarted);
  requireElement('#total').textContent = results.length + pages.length ? total(results) : say('results_nothing');
  for (const part of ['#all table', '.fine']) setHidden(requireElement(part), !results.length);
  requireElement('#all tbody').replaceChildren(...results.map((result) => row(result, everySim.indexOf(result))));
  requireElement('#answers').replaceChildren(
    ...[...pages, ...results].flatMap(({ title, answers }) =>
      answers.length ? [element('h2', {}, title), answerList(answers)] : [],
    ),
  );
  requireElement('#footnote').textContent = footnote(results.flatMap(({ solved }) => solved));
}

// What the learner has done of an assignment, task by task.

import type { Assignment, Task } from '../../common/assignments';
import { readAnswers } from '../../common/replays';
import { type Outline, progressOf } from '../../site/progress-of';
import type { Homework, Submission, TaskResult } from './code';
import { programsAsAnswers, say } from './report';

function puzzleResult(outline: Outline, id: string, isOptional: boolean): TaskResult {
  const title = outline.puzzles.find((puzzle) => puzzle.id === id)?.title ?? id;
  const solution = progressOf(outline).solved.find((puzzle) => puzzle.id === id);
  return {
    kind: 'puzzle',
    id: `${outline.id}/${id}`,
    title: say('results_task', { sim: outline.title, task: title }),
    isOptional,
    isSolved: !!solution,
    replay: solution?.replay ?? '',
    wasShown: !!solution?.wasShown,
  };
}

/** One step, or without `step`, the whole story. */
function stepsResult(outline: Outline, step: string, isOptional: boolean): TaskResult {
  const steps = step ? [step] : outline.steps;
  const task = step ? say('results_step', { number: outline.steps.indexOf(step) + 1 }) : say('results_story');
  return {
    kind: 'steps',
    id: `${outline.id}/${step}`,
    title: say('results_task', { sim: outline.title, task }),
    isOptional,
    finished: progressOf(outline).finished.filter((id) => steps.includes(id)).length,
    count: steps.length,
  };
}

type Answer = ReturnType<typeof readAnswers>[number];

const questionResult = ({ id, question, answer }: Answer, isOptional: boolean): TaskResult => ({
  kind: 'question',
  id,
  title: question,
  isOptional,
  answer,
});

function resultsOf(task: Task, { id: assignmentId, tasks }: Assignment, outlines: Outline[]): TaskResult[] {
  if (task.kind === 'question') {
    // An answer comes with the wording that was answered.
    const given = readAnswers(task.owner).find(({ id }) => id === task.id);
    const id = task.owner === assignmentId ? task.id : `${task.owner}/${task.id}`;
    const answer = { id, question: given?.question || task.question, answer: given?.answer ?? '' };
    return [questionResult(answer, !!task.isOptional)];
  }
  const outline = outlines.find(({ id }) => id === task.sim);
  if (task.kind === 'task') {
    // A task that this copy lacks stays on the list, so that its author notices.
    const known = outline ?? { id: task.sim, title: task.sim, steps: [], puzzles: [] };
    const isStep = known.steps.includes(task.id) && !known.puzzles.some(({ id }) => id === task.id);
    return [isStep ? stepsResult(known, task.id, false) : puzzleResult(known, task.id, false)];
  }
  if (!outline) return [];
  if (task.kind === 'story') return [stepsResult(outline, '', false)];
  const hasOwnTasks = tasks.some((each) => each.kind === 'task' && each.sim === task.sim);
  if (hasOwnTasks) return [];
  const hasStory = tasks.some((each) => each.kind === 'story' && each.sim === task.sim);
  const puzzles = outline.puzzles.map(({ id }) => puzzleResult(outline, id, true));
  return hasStory ? puzzles : [stepsResult(outline, '', true), ...puzzles];
}

export function isDone(result: TaskResult): boolean {
  if (result.kind === 'steps') return result.finished === result.count;
  return result.kind === 'puzzle' ? result.isSolved : !!result.answer;
}

const isStarted = (result: TaskResult): boolean => (result.kind === 'steps' ? result.finished > 0 : isDone(result));

/** What was written for the assignment, but has no question on its page: programs, and answers to removed questions. */
function extraAnswers({ id, tasks }: Assignment, listed: TaskResult[]): TaskResult[] {
  const hasEditor = tasks.some((task) => task.kind !== 'question' && task.sim === 'write-a-node');
  const replays = listed.flatMap((result) => (result.kind === 'puzzle' ? result.replay : []));
  return [...readAnswers(id), ...(hasEditor ? programsAsAnswers(replays) : [])].map((each) =>
    questionResult(each, true),
  );
}

/** Lists each task once, where the page first has it. */
export function submissionOf(assignment: Assignment, outlines: Outline[]): Submission {
  const listed = assignment.tasks.flatMap((task) => resultsOf(task, assignment, outlines));
  const tasks = [...listed, ...extraAnswers(assignment, listed)]
    .filter((result, i, all) => all.findIndex(({ kind, id }) => kind === result.kind && id === result.id) === i)
    .filter((result) => !result.isOptional || isStarted(result));
  return { id: assignment.id, title: assignment.title, tasks };
}

/** The answers on authors' pages, for a hand-in of all the learner's work. A lesson's answers are listed with its sim. */
export const homeworkOf = (assignments: Assignment[], outlines: Outline[]): Homework[] =>
  assignments
    .filter(({ id }) => readAnswers(id).length && !outlines.some((outline) => outline.id === id))
    .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
    .map((page) => {
      const own = page.tasks.filter((task) => task.kind !== 'question' || task.owner === page.id);
      const { title, tasks } = submissionOf({ ...page, tasks: own }, outlines);
      return {
        title,
        answers: tasks.flatMap((task) =>
          task.kind === 'question' ? { question: task.title, answer: task.answer } : [],
        ),
        puzzles: tasks.flatMap((task) => (task.kind === 'puzzle' && !task.isOptional ? task.id : [])),
      };
    });

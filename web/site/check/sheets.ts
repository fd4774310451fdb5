// Sorts a hand-in's work by assignment. A hand-in of an assignment has one sheet. One of all a student's work, as every
// release up to 0.13.0 wrote, has a sheet for each page with answers, and one for the rest.

import type { Homework, Submission, TaskResult } from '../../page/results/code';
import { claimIn, type Lesson, numberOf, type Puzzle, pageWork, puzzleOf, type Work } from './compare';
import type { Answer } from './parse';

/** One student's work on one task. `id` is empty for a question that is known only by its text. */
export type Entry = { id: string; title: string; isOptional: boolean } & (
  | { kind: 'puzzle'; work: Puzzle }
  | { kind: 'steps'; work: { finished: number; count: number } }
  | { kind: 'question'; work: Answer }
);

export interface Sheet {
  /** Empty if the assignment is known only by its title. That is empty too for work outside any assignment. */
  id: string;
  title: string;
  entries: Entry[];
}

function puzzleIn(task: Extract<TaskResult, { kind: 'puzzle' }>, lessons: Lesson[]): Puzzle {
  const [sim = '', id = ''] = task.id.split('/');
  const lesson = lessons.find((each) => each.id === sim);
  const { title, wasShown, replay } = task;
  const known = lesson?.puzzles.find((puzzle) => puzzle.id === id);
  // The teacher reads this copy's titles, whatever language the student worked in.
  const named = { title: known ? `${lesson!.title}: ${known.title}` : title, wasShown };
  if (!lesson) return { ...named, outcome: 'no_sim' };
  if (known && !task.isSolved) return { ...named, outcome: 'not_listed' };
  return { ...puzzleOf(claimIn(sim, { id, title, wasShown, replay }), lesson, lessons), ...named };
}

function entryOf(task: TaskResult, lessons: Lesson[]): Entry {
  const { id, title, isOptional } = task;
  if (task.kind === 'steps') return { id, title, isOptional, kind: 'steps', work: task };
  if (task.kind === 'question')
    return { id, title, isOptional, kind: 'question', work: { question: title, answer: task.answer } };
  const work = puzzleIn(task, lessons);
  return { id, title: work.title, isOptional, kind: 'puzzle', work };
}

export function readSubmission({ id, title, tasks }: Submission, lessons: Lesson[]) {
  const entries = tasks.map((task) => entryOf(task, lessons));
  const answers = entries.flatMap((entry) => (entry.kind === 'question' ? entry.work : []));
  const work: Work = {
    ...pageWork({ title, answers }),
    puzzles: entries.flatMap((entry) => (entry.kind === 'puzzle' ? entry.work : [])),
    summary: tasks
      .flatMap((task) => (task.kind === 'steps' ? `${task.title} ${task.finished}/${task.count}` : []))
      .join(', '),
  };
  return { assignment: id, works: [work], sheets: [{ id, title, entries }] };
}

function entriesOf({ lesson, title: sim, isPage, puzzles, answers }: Work): Entry[] {
  const puzzleEntry = (work: Puzzle): Entry => {
    const title = `${sim}: ${work.title}`;
    return { id: work.id ?? title, title, isOptional: false, kind: 'puzzle', work };
  };
  const answerEntry = (work: Answer): Entry => {
    const id = lesson && Number.isFinite(numberOf(work)) ? `${lesson.id}/${numberOf(work)}` : '';
    return {
      id,
      title: isPage ? work.question : `${sim}: ${work.question}`,
      isOptional: false,
      kind: 'question',
      work,
    };
  };
  return [...puzzles.map(puzzleEntry), ...answers.map(answerEntry)];
}

function wasHandedIn(entry: Entry): boolean {
  return entry.kind === 'puzzle' ? entry.work.outcome !== 'not_listed' : entry.kind === 'steps' || !!entry.work.answer;
}

/** Only an answer to one of a lesson's tasks shows that the lesson was assigned. */
const isLessonWork = ({ answers }: Work): boolean =>
  answers.some((each) => each.answer && Number.isFinite(numberOf(each)));

/** `pages` has the puzzles that each page assigned, which only a code knows. */
export function sheetsOf(works: Work[], pages: Homework[] = []): Sheet[] {
  const simWorks = works.filter(({ isPage }) => !isPage);
  const puzzles = simWorks.flatMap(entriesOf).filter(({ kind }) => kind === 'puzzle');
  const sheets = works
    .filter(({ isPage }) => isPage)
    .map((work, i) => {
      const assigned = (pages[i]?.puzzles ?? []).flatMap((id) => puzzles.find((entry) => entry.id === id) ?? []);
      return { id: '', title: work.title, entries: [...assigned, ...entriesOf(work)] };
    });
  const onPages = new Set(sheets.flatMap(({ entries }) => entries.map(({ work }) => work)));
  const rest = simWorks.flatMap((work) =>
    entriesOf(work).filter((entry) => isLessonWork(work) || (wasHandedIn(entry) && !onPages.has(entry.work))),
  );
  return rest.length || !sheets.length ? [...sheets, { id: '', title: '', entries: rest }] : sheets;
}

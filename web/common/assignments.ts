// Remembers what each page assigned when the learner last worked on it, so that My results can list it.

import { attempt } from './attempt.mjs';
import { namesAfter } from './replays';
import { read, save } from './storage';

const PREFIX = 'microsims-result-homework-';

export type Task =
  /** A step or a puzzle. */
  | { kind: 'task'; sim: string; id: string }
  /** All the steps of a story. */
  | { kind: 'story'; sim: string }
  /** A sim that is there to explore. Whatever was finished in it is handed in, and nothing is required. */
  | { kind: 'sim'; sim: string }
  /** `owner` is what its answer is stored under. */
  | { kind: 'question'; owner: string; id: string; question: string; isOptional?: boolean };

export interface Assignment {
  /** The key of its page. All the pages of one of our lessons share their sim's id. */
  id: string;
  title: string;
  /** The page's path, if it is known. */
  path: string;
  /** When the learner last worked on it, in milliseconds since 1970. */
  time: number;
  tasks: Task[];
}

export const saveAssignment = ({ id, ...record }: Assignment): void => save(`${PREFIX}${id}`, JSON.stringify(record));

/** What releases up to 0.13.0 stored in place of `tasks`. Each puzzle is "sim/puzzle". */
interface EarlierRecord {
  questions?: { id: string; question: string }[];
  puzzles?: string[];
}

function earlierTasks(owner: string, { questions = [], puzzles = [] }: EarlierRecord): Task[] {
  const asTask = (puzzle: string): Task => {
    const [sim = '', id = ''] = puzzle.split('/');
    return { kind: 'task', sim, id };
  };
  return [...puzzles.map(asTask), ...questions.map((each): Task => ({ kind: 'question', owner, ...each }))];
}

function readAssignment(id: string): Assignment {
  // If the record is damaged, the page's answers still count.
  const record = attempt(() => JSON.parse(read(`${PREFIX}${id}`))) ?? {};
  return { title: id, path: '', time: 0, tasks: earlierTasks(id, record), ...record, id };
}

/** The one that was last worked on comes first. */
export const readAssignments = (): Assignment[] =>
  namesAfter(PREFIX)
    .map(readAssignment)
    .sort((a, b) => b.time - a.time);

/** The fragment that opens the results page on an assignment. */
export const fragmentFor = (id: string): string => `#for=${id}`;

export const assignmentIdIn = (fragment: string): string | undefined => /^#for=([^&]+)/.exec(fragment)?.[1];

declare global {
  interface Window {
    /** For the sims on a page that may be an assignment. `handIn` goes to its results. */
    microsimAssignment?: () => { title: string; handIn: () => void } | undefined;
  }
}

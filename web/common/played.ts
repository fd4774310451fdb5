// Records which steps were finished and which puzzles were solved in this browser. The lists never leave the device.

import { keysStartingWith, read, remove, save, WORK_EVENT } from './storage';
import { type LocalKey, PROGRESS } from './stored';

/** The sims that were touched at all. Only releases up to 0.6.1 wrote it. */
const PLAYED_KEY = 'microsims-played';
/** Its entries are "sim/puzzle". */
const SOLVED_KEY = 'microsims-solved';
/** Its entries are "sim/step". */
const FINISHED_KEY = 'microsims-finished';
/** When the progress was last cleared. */
const CLEARED_KEY = 'microsims-cleared';

const readList = (key: LocalKey): string[] => read(key).split(' ').filter(Boolean);

export const playedSims = (): string[] => readList(PLAYED_KEY);

/** What was done, as "sim/step", "sim/puzzle" or "sim". Finished steps come first, beginning with the latest. */
export const recentWork = (): string[] => ([PLAYED_KEY, SOLVED_KEY, FINISHED_KEY] as const).flatMap(readList).reverse();

/** Changes whenever the progress is cleared, and is empty until then. */
export const clearedStamp = (): string => read(CLEARED_KEY);

const readTasks = (key: LocalKey, sim: string): string[] =>
  readList(key).flatMap((entry) => (entry.startsWith(`${sim}/`) ? [entry.slice(sim.length + 1)] : []));

function addTasks(key: LocalKey, sim: string, ids: string[]): void {
  const known = readTasks(key, sim);
  const entries = ids.filter((id) => !known.includes(id)).map((id) => `${sim}/${id}`);
  if (entries.length) save(key, [...readList(key), ...entries].join(' '));
}

/** The ids of a sim's solved puzzles. */
export const solvedPuzzles = (sim: string): string[] => readTasks(SOLVED_KEY, sim);

export const markSolved = (sim: string, puzzles: string[]): void => addTasks(SOLVED_KEY, sim, puzzles);

/** The ids of a sim's finished steps. */
export const finishedSteps = (sim: string): string[] => readTasks(FINISHED_KEY, sim);

export const markFinished = (sim: string, steps: string[]): void => addTasks(FINISHED_KEY, sim, steps);

/** Calls `listener` when another page may have changed the learner's work, including while this one was in Back's cache. */
export function watchProgress(listener: () => void): void {
  for (const type of ['storage', WORK_EVENT]) addEventListener(type, listener);
  addEventListener('pageshow', ({ persisted }) => persisted && listener());
}

/** Keeps whatever the learner wrote. */
export function clearPlayed(): void {
  for (const key of PROGRESS.flatMap(keysStartingWith)) remove(key);
  save(CLEARED_KEY, `${Date.now()}`);
}

// Records which sims were played, which steps were finished and which puzzles were solved in this browser. The lists
// never leave the device.

const PLAYED_KEY = 'microsims-played';
/** Its entries are "sim/puzzle". */
const SOLVED_KEY = 'microsims-solved';
/** Its entries are "sim/step". */
const FINISHED_KEY = 'microsims-finished';

/** Empty if storage is blocked. */
function readList(key: string): string[] {
  try {
    return (localStorage.getItem(key) ?? '').split(' ').filter(Boolean);
  } catch {
    return [];
  }
}

function addToList(key: string, entries: string[]): void {
  try {
    localStorage.setItem(key, [...new Set([...readList(key), ...entries])].join(' '));
  } catch {
    // Without storage, nothing is remembered.
  }
}

export const playedSims = (): string[] => readList(PLAYED_KEY);

export const markPlayed = (id: string): void => addToList(PLAYED_KEY, [id]);

const readTasks = (key: string, sim: string): string[] =>
  readList(key).flatMap((entry) => (entry.startsWith(`${sim}/`) ? [entry.slice(sim.length + 1)] : []));

function addTasks(key: string, sim: string, ids: string[]): void {
  const known = readTasks(key, sim);
  const entries = ids.filter((id) => !known.includes(id)).map((id) => `${sim}/${id}`);
  if (entries.length) addToList(key, entries);
}

/** The ids of a sim's solved puzzles. */
export const solvedPuzzles = (sim: string): string[] => readTasks(SOLVED_KEY, sim);

export const markSolved = (sim: string, puzzles: string[]): void => addTasks(SOLVED_KEY, sim, puzzles);

/** The ids of a sim's finished steps. */
export const finishedSteps = (sim: string): string[] => readTasks(FINISHED_KEY, sim);

export const markFinished = (sim: string, steps: string[]): void => addTasks(FINISHED_KEY, sim, steps);

export function clearPlayed(): void {
  for (const key of [PLAYED_KEY, SOLVED_KEY, FINISHED_KEY]) localStorage.removeItem(key);
}

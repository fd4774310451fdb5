// Finds the replays that are sure to get the same outcome, so that each is judged once. Students hand in the same work
// again along with newer work, and those who build a program from the ready-made pieces all get the same one.

import type { Replay } from './compare';
import { hasProgram } from './replayer';

/** All that judge.ts reads from a link to a program. The rest describes the run that the student had on the screen. */
const PROGRAM_PARAMETERS = ['task', 'seed', 'link-version', 'program'];

function withoutShownRun(replay: Replay): Replay {
  if (!hasProgram(replay)) return replay;
  const kept = [...new URLSearchParams(replay.link.query)].filter(([name]) => PROGRAM_PARAMETERS.includes(name));
  return { ...replay, link: { ...replay.link, query: String(new URLSearchParams(kept)) } };
}

export interface Group<Job> {
  /** Its outcome is that of every job in the group. */
  replay: Replay;
  jobs: Job[];
}

/** The groups are in the order of their first jobs. */
export function groupByReplay<Job extends { replay: Replay }>(jobs: Job[]): Group<Job>[] {
  const groups = new Map<string, Group<Job>>();
  for (const job of jobs) {
    const replay = withoutShownRun(job.replay);
    const key = JSON.stringify(replay);
    const group = groups.get(key) ?? { replay, jobs: [] };
    group.jobs.push(job);
    groups.set(key, group);
  }
  return [...groups.values()];
}

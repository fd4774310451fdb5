// Gives replays to a worker, one at a time, and replaces the worker if it fails or takes too long.

import { meta } from '../../module/meta';
import type { Lesson, Replay } from './compare';
import type { Outcome } from './outcome';
import type { Job, Report } from './worker';

const TIMEOUT_MS = { download: 60_000, moves: 20_000, program: 120_000 };

export const hasProgram = ({ sim }: Replay): boolean => sim === 'write-a-node';

export class Replayer {
  private worker: Worker | undefined;
  private timer = 0;

  constructor(private readonly lessons: Lesson[]) {}

  async check(replay: Replay): Promise<Outcome> {
    // A page that was opened from a disk can't start a worker.
    const outcome = await this.send(replay).catch((): Outcome => 'cannot_run');
    clearTimeout(this.timer);
    if (outcome === 'too_slow' || outcome === 'cannot_run') this.stop();
    return outcome;
  }

  /** A check that is in progress never resolves. */
  stop(): void {
    clearTimeout(this.timer);
    this.worker?.terminate();
    this.worker = undefined;
  }

  private send(replay: Replay): Promise<Outcome> {
    return new Promise((resolve, reject) => {
      const giveUpAfter = (ms: number, outcome: Outcome) => {
        clearTimeout(this.timer);
        this.timer = window.setTimeout(() => resolve(outcome), ms);
      };
      this.worker ??= new Worker(meta('microsim-worker'));
      this.worker.onerror = reject;
      this.worker.onmessage = ({ data }: MessageEvent<Report>) => {
        if (data === 'started') giveUpAfter(hasProgram(replay) ? TIMEOUT_MS.program : TIMEOUT_MS.moves, 'too_slow');
        else resolve(data);
      };
      const job: Job = {
        replay,
        ...this.lessons.find(({ id }) => id === replay.sim)!.module,
        interpreterUrl: hasProgram(replay) ? meta('microsim-interpreter') : '',
      };
      this.worker.postMessage(job);
      giveUpAfter(TIMEOUT_MS.download, 'cannot_run');
    });
  }
}

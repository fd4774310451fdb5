// Plays a link's attempt at a puzzle, one move at a time. The engine's own playback won't do, because it makes all the
// moves at once when no simulated time passes between them, as in a design.

import { commandsOf, currentPuzzle } from '../../common/read-engine';
import type { Entry } from '../../microsim';
import type { Engine } from '../../module/engine';

/** In wall-clock seconds: how long a move stays on screen at least and at most, and what all the pauses may add up to. */
const [PAUSE, LONGEST_MOVE, ALL_PAUSES] = [1.2, 4, 25];

/** Identifies the run, wherever in it the sim is. It changes when the user makes a move. */
export const runOf = (engine: Engine): string =>
  commandsOf(engine)
    .map(({ id, at }) => id + at)
    .join();

export class ReplayPlayer {
  /** The attempt's moves, including those of the attack on a design. */
  readonly moves: Entry[];
  /** How many of them have been made. */
  made = 0;
  isOver = false;
  /** The wall-clock seconds since the last move. */
  private elapsed = 0;
  private readonly start: { at: number; commands: number };
  private readonly end: number;

  /** Returns undefined unless a puzzle is on screen. It must have been opened at the end of the link's run. */
  static open(engine: Engine, seed: number): ReplayPlayer | undefined {
    const story = engine.story();
    const task = story && story.screen !== 'away' && currentPuzzle(story);
    return task && engine.now() + commandsOf(engine).length > 0 ? new ReplayPlayer(engine, seed, task) : undefined;
  }

  private constructor(
    private readonly engine: Engine,
    seed: number,
    readonly task: { id: string; title: string },
  ) {
    this.end = engine.now();
    engine.beginScratchSession(seed);
    engine.loadTask(task.id);
    this.start = { at: engine.now(), commands: commandsOf(engine).length };
    engine.endScratchSession();
    this.moves = commandsOf(engine).slice(this.start.commands);
  }

  /** Goes to just after that many moves. One more than there are is the end. */
  goTo(made: number): void {
    this.isOver = made > this.moves.length;
    this.made = Math.min(made, this.moves.length);
    this.elapsed = 0;
    this.show(this.isOver ? this.end : this.lastMoveAt);
    // Rewinding makes the puzzle forget its attack, and opening it at the end of the run finds that again.
    if (this.isOver) this.engine.loadTask(this.task.id);
  }

  /** Lets wall-clock time pass. Returns true if that made a move or reached the end. */
  tick(seconds: number): boolean {
    const length = (this.moves[this.made]?.at ?? this.end) - this.lastMoveAt;
    const pause = Math.min(PAUSE, ALL_PAUSES / this.moves.length);
    this.elapsed += seconds;
    const isDue = this.elapsed >= Math.max(pause, Math.min(length, LONGEST_MOVE));
    if (isDue) this.goTo(this.made + 1);
    else this.show(this.lastMoveAt + Math.min(length, this.elapsed * Math.max(1, length / LONGEST_MOVE)));
    return isDue;
  }

  private get lastMoveAt(): number {
    return this.moves[this.made - 1]?.at ?? this.start.at;
  }

  private show(at: number): void {
    this.engine.goToMark(at, this.start.commands + this.made);
  }
}

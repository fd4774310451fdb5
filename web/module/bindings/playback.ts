// Moves through the run, and reports its times and events.

import type { Entry } from '../../microsim';

export interface Playback {
  /** The current position in the run and how far it has been played, in simulated seconds. */
  now(): number;
  end(): number;
  advance(seconds: unknown): void;
  seek(seconds: unknown): void;
  /** Jumps to a TimelineMark. */
  goToMark(at: number, commands: number): void;
  pause(): void;
  resume(): void;
  /** Keeps frames from advancing the run past this time, without pausing it. A negative time lifts the hold. */
  holdAt(seconds: number): void;
  /** Advances by wall-clock seconds, for callers that have no canvas to drive the clock. */
  passTime(seconds: number): void;
  /** Makes the replay that `play=1` has started wait for this caption to be read. Add them in order. */
  addCaption(seconds: number, sentence: string): void;
  timeline(): TimelineState;
  history(): Entry[];
}

/** A named moment of the run. */
export interface TimelineMark {
  /** Its run time in seconds, and the number of commands before it. */
  at: number;
  commands: number;
  label: string;
  /** Its time on the sim's clock. */
  time: string;
}

export interface TimelineState {
  time: string;
  /** A label for the playback speed, such as "slow motion", and its explanation. */
  pace?: string;
  paceMeans?: string;
  marks: TimelineMark[];
}

// One step of a guide, as an author's file describes it.

import type { Value } from '../../microsim';
import type { Condition, Selector } from './conditions';

export type Command = ['press', string] | ['set', string, Value] | ['advance', number];

/** In `text`, `do` and `then`, control names are marked as `**bold**`. */
export interface Step {
  /** Introduces the step. */
  text: string;
  predict?: Prediction;
  /** Tells the learner what to do. */
  do: string;
  /** The commands that "Do it for me" runs. */
  play: Command[];
  /** The step ends when all of these conditions hold. */
  until: Condition[];
  /** Explains the outcome once the step has ended. */
  then: string;
  /** Whether the step relies on something that is gone, so that it may never end. Only migrate.ts sets this. */
  isOutdated?: boolean;
}

export interface Prediction {
  question: string;
  /**
   * The choices. The correct one is the one whose `is` equals the outcome. Without choices, the learner types a number.
   */
  answers?: { label: string; is: Value }[];
  /** Where to find the actual outcome in the sim's state when the step ends. */
  outcome: Selector;
}

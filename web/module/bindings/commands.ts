// Gives commands to the sim.

export interface Commands {
  press(id: string): void;
  set(id: string, value: unknown): void;
  /** Like set(), but also replays the run or starts over, as Page.settings says. */
  changeSetting(id: string, value: unknown): void;
  /** Cuts short the animation that a disabled control is waiting for, if any. Returns whether it can now be used. */
  skipUntilEnabled(id: string): boolean;
  /** Begins or ends the drag of a slider, all of whose values are one Undo. Beginning one ends the one before. */
  setDragging(isDragging: boolean): void;
  /** Takes back the Simulation view's last gesture. */
  undo(): void;
  /** Clears the Simulation view's run, and keeps the learner's settings. */
  clearRun(): void;
  /** Returns to the state after loading. */
  reset(): void;
  /** Limits the visible controls: "add-node,reset", "first", or '' for all. */
  offerOnly(ids: string): void;
  /** Gives this control a widget if it has none and isn't in the scene. */
  askFor(id: string): void;
}

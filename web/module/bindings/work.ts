// Does long work in steps (sims/stage/session/work.hpp).

export interface Work {
  /** While this is on, a call may return before its replay, jump or run is finished. Otherwise only a search does. */
  letWorkWait(mayWait: boolean): void;
  hasWork(): boolean;
  /** From 0 to 1. */
  workProgress(): number;
  /** Takes one short step. Returns whether more is left. */
  continueWork(): boolean;
  /** A link's run ends where it has got to. Any other work leaves no trace. */
  stopWork(): void;
}

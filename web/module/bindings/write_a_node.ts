// The calls that only Write a Node's module has.

export interface WriteANode {
  /** The source that the Run button would execute. */
  program(): string;
  /** Replaces it, which restarts the run if it differs. Pass '' for the starter program or 'solution' for the solution. */
  setProgram(text: string): void;
  /** Null before there is a run. */
  trace(): Trace | null;

  /**
   * Set by the page. Runs one call and returns its effects, in the format of core/workload/program.hpp. The `begin`
   * call includes the program.
   */
  interpreter?: (call: string, program?: string) => string;
  /** Set by the page. Returns the source of a challenge's starter program or solution. */
  example?: (challenge: string, which: 'start' | 'solution') => string;
}

/** A variant of the run that the learner can switch to. */
export interface Variant {
  label: string;
  schedule: string;
}

/** sims/write_a_node/narrator/trace.cpp writes this. */
export interface Trace {
  nodes: number;
  /** Where the run starts on the timeline. */
  originMs: number;
  /** Null in the story, which explains its own runs. */
  report: { passed: boolean; title: string; words: string; notes: string[]; variants: Variant[] } | null;
  events: TraceEvent[];
  /** How many messages were left out of a very long run. */
  omitted: number;
}

export interface TraceEvent {
  atMs: number;
  kind: 'message' | 'request' | 'reply' | 'fault' | 'recovery' | 'state' | 'output' | 'verdict';
  /** The index of the node where it happened. For a message, that is the receiver. A service has none. */
  node?: number;
  /** A message's sender. */
  from?: number;
  /** Who is involved: "n1 → n2". */
  who: string;
  /** A message's type, and the name of its color. */
  type?: string;
  color?: string;
  /** JSON for a message or a state, and otherwise words. */
  text: string;
  /** What became of a message, unless it simply arrived, or else what its error code means. */
  note?: string;
  lost?: boolean;
  /** The place of an output line in the run's log. */
  line?: number;
  /** The message had no bearing on the failure. */
  unrelated?: boolean;
  /** The verdict rests on this event. */
  blamed?: boolean;
}

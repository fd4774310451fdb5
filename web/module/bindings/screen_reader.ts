// Puts the sim into words.

export interface ScreenReader {
  /** A cheap way to find out whether the history or the announcement needs reading again. */
  historyStatus(): HistoryStatus;
  /** What to announce about the events since the last call, or ''. */
  speak(showsGoals: boolean): string;
  /** The scene as a list, and as a table if it has any rows. */
  sceneSummary(): Table & { items: string[] };
  describe(): string;
  /** The metrics under Experiments as text, or '' while that panel is closed. */
  experimentResults(): string;
  /** Those of this run and, after a fork, of the other run. */
  metrics(): { now: MetricText[]; other?: MetricText[] };
}

export interface HistoryStatus {
  /** The number of entries up to the current time. After rewinding, the others lie in the future. */
  past: number;
  /** Changes whenever the history or the position does. */
  version: string;
  /** Increases whenever speak() may have something new to say. */
  announcements: number;
}

export interface Table {
  caption: string;
  headings: string[];
  /** The first cell of each is its heading. */
  rows: string[][];
}

/** A formatted metric. `law` is the value that theory predicts. */
export interface MetricText {
  id: string;
  label: string;
  text: string;
  law?: string;
  tone: 'plain' | 'good' | 'bad';
}

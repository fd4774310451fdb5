// Opens and writes links.

export interface Links {
  /**
   * Starts the sim anew and opens a query in it: its seed, settings, `do`, `at`, `task` and `story`. A "+" isn't a space.
   * Returns a warning for each invalid part or move, and those of migrate().
   */
  openLink(query: string): string[];
  /**
   * Begins what openLink() does, with the parameters that arrange a page (UrlOptions in session_builder.hpp). If it
   * `mayWait`, the query's run is left to continueWork().
   */
  beginOpening(query: string, book: string, isTrusted: boolean, mayWait: boolean): void;
  /** If some of the run is left, it ends where it has got to. */
  finishOpening(): OpenedUrl;
  /** Rewrites a query that an earlier release may have stored. */
  migrate(query: string): MigratedLink;
  /** Plays only a link's `do` and `at` parameters, where '' means absent. */
  playMoves(moves: string, at: string): void;
  /** Such as "n=5&seed=1". Throws if the run is too long for a link. */
  linkQuery(what: 'settings' | 'moment'): string;
}

/** See session_builder.hpp. */
export interface OpenedUrl {
  query: string;
  settings: string[];
  /** The author's amounts and names, as in "balance=1000&". */
  example: string;
  unmadeMoves: string[];
  /** Each kind but 'general' is the key of a sentence in page/api/warnings.texts.json. */
  warnings: { kind: 'general' | 'ignored' | 'bad_comma' | 'bad_progress'; parameter: string; reason: string }[];
}

export interface MigratedLink {
  query: string;
  /** Says so if the result may differ from the one that was stored. */
  warnings: string[];
  /** The ids of the moves whose controls are gone. They are still in the query. */
  retiredMoves: string[];
}

// Prepares the module, and starts sessions.

export interface Setup {
  version(): string;
  /** Takes the font file that all scenes share. Call it before anything is drawn or measured. */
  setFont(bytes: Uint8Array): void;
  /**
   * Sets the string table for the next session. `table` alternates keys and sentences, each NUL-terminated. An invalid
   * sentence stays in English. Returns what is wrong with the first such, or ''.
   */
  useTexts(table: string): string;
  /** Starts the sim anew, with the given seed. */
  start(seed: number): void;
  /** Directs all calls to a second, offscreen session, so that printing or looking ahead leaves the reader's run alone. */
  beginScratchSession(seed: number): void;
  endScratchSession(): void;
}

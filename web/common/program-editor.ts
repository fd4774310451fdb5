// What the page and Write a Node's editor know of each other.

/** The code editor in Write a Node (web/node/editor/workbench.ts). */
export interface ProgramEditor {
  /** Implements microsim.program(), which gets or sets the source code. */
  program(text?: string): string;
  /**
   * Sends the editor's text to the sim, and throws if the sim rejects it. If a `button` is about to be
   * pressed, the editor also reveals the scene and clears its status line.
   */
  submit(button?: 'run' | 'find'): void;
  /**
   * Continues a search in proportion to the seconds of microsim.advance(), and returns whether it is still running.
   * The engine's own advance() would finish it, which can block the page for minutes.
   */
  advanceSearch(seconds: number): boolean;
  /** Encodes the program in a link's query, so that it survives email and chat. */
  encode(query: string): string;
}

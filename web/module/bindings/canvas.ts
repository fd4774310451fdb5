// Draws the sim on the page's canvases.

export interface Canvas {
  /** Starts drawing on the Surface (loading.ts). */
  openCanvas(): void;
  /** The number of frames drawn so far. */
  frames(): number;
  /** Call this when the size of a pane has changed. */
  resized(): void;
  /** While it is hidden, nothing is drawn and no time passes. */
  setVisible(isVisible: boolean): void;
  /** Tells the scene that the reader has it in view for the first time. */
  markSeen(): void;
  setDark(isDark: boolean): void;
  setMoreContrast(isMore: boolean): void;
  setReducedMotion(isReduced: boolean): void;
}

/**
 * The canvases of a page. The questions under Experiments get consecutive numbers, starting at `firstQuestion`
 * (sims/stage/scene/scene.hpp).
 */
export enum Pane {
  scene,
  messages,
  firstQuestion,
}

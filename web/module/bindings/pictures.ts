// Renders still pictures, which need no canvas.

export interface Pictures {
  /**
   * Renders the current state with its title, status line and settings, `width` CSS pixels wide. Use
   * `new ImageData(data, width, height)` to put it on a canvas. `onPaper` omits the cues that invite a click.
   */
  picture(width: number, pixelRatio: number, dark: boolean, onPaper: boolean): Picture;
  /**
   * Renders only the scene of a step or puzzle once it is solved, without touching the learner's runs. The size is in
   * CSS pixels. A scene needs at least 296 × 220, and a `pixelRatio` below 1 drops thin lines, so scale a thumbnail
   * down afterward.
   * Returns null if there is no such task, or if a side would exceed 4,096 pixels.
   */
  taskPicture(id: string, width: number, height: number, pixelRatio: number, dark: boolean): Picture | null;
  /** Like picture(), for printing or saving. A figure is as tall as its frame in a book. */
  printout(width: number, pixelRatio: number, dark: boolean): Picture;
  /** The height of printout(), in CSS pixels. */
  printedHeight(width: number, pixelRatio: number): number;
}

/** Opaque RGBA pixels, row by row from the top. */
export interface Picture {
  width: number;
  height: number;
  data: Uint8ClampedArray<ArrayBuffer>;
}

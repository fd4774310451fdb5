// The canvases that show the module's pixels, one for each pane (the scene or a chart).

import { embedded } from '../common/host-page';
import { forwardPointerEvents, watchPixelRatio } from './canvas';
import { element, requireElement } from '../common/element';
import { Pane, type Engine } from '../module/engine';
import type { DrawGlyph, Surface } from '../module/loading';
import { glyphRenderer } from './letters';
import { applyScale, scaleThatHoldsBoard } from './scale';
import { AdaptiveResolution } from './adaptive-resolution';

/** The smallest height that every scene can be laid out in. In a shorter canvas, the scene is scaled down. */
const MIN_SCENE_HEIGHT = 220;
const OUTER_SIZE_DELAY_MS = 250;

// Keep the canvas in main memory. The module renders in software, so uploading each frame to the GPU only costs time.
const contextOf = (canvas: HTMLCanvasElement) => canvas.getContext('2d', { alpha: false, willReadFrequently: true });

/** Whether a swipe may have something to scroll. A frame can't tell about the page around it. */
function canScroll(): boolean {
  if (embedded && !document.fullscreenElement) return true;
  return [requireElement('.page'), document.documentElement].some((each) => each.scrollHeight > each.clientHeight);
}

interface PaneCanvas {
  canvas: HTMLCanvasElement;
  context?: CanvasRenderingContext2D;
  /** In CSS pixels, or 0 while the canvas is hidden. */
  width: number;
  height: number;
  /** The canvas's CSS `zoom`. Reading it forces a layout, so it is stored along with the size. */
  zoom: number;
  /** The size and scale of its last frame. */
  drawnAs?: string;
}

/** Dispatched on a canvas after its first frame at a new size or scale, when the engine knows where things now are. */
export const RESIZED = 'pane-resized';

export class Screen implements Surface {
  /** Why the scene can't be drawn, or '' if it can. */
  readonly unavailable: string;
  /** Called when the object under the pointer changes. */
  pointed = () => {};
  /** Whether another tab of the stage is open, so that the scene needn't be drawn. */
  isSceneCovered = false;
  private readonly panes: PaneCanvas[] = [];
  private readonly resolution = new AdaptiveResolution();
  private engine!: Engine;
  /** Null if the browser doesn't let us read the glyphs that it draws. */
  private drawGlyph?: DrawGlyph | null;
  private scale = 1;
  private isLowRes = false;

  /** `urlScale` is 0 if the URL sets no scale. */
  constructor(
    isTextOnly: boolean,
    private readonly urlScale: number,
  ) {
    this.unavailable =
      !isTextOnly && contextOf(requireElement('#canvas')) ? '' : 'This browser can’t draw on a canvas.';
  }

  /** Starts drawing the scene, and keeps its size in sync with the window. */
  open(engine: Engine): void {
    this.engine = engine;
    engine.openCanvas();
    const resized = () => {
      this.scale = applyScale(this.urlScale);
      engine.resized();
    };
    resized();
    addEventListener('resize', resized);
    // The window's outer size, which gives away the zoom, can change a moment after its inner size.
    let recheck = 0;
    addEventListener('resize', () => {
      clearTimeout(recheck);
      recheck = window.setTimeout(() => applyScale(this.urlScale) === this.scale || resized(), OUTER_SIZE_DELAY_MS);
    });
    watchPixelRatio(resized);
    this.resolution.redraw = () => engine.resized();
    this.add(Pane.scene, requireElement('#canvas'));
  }

  /** Draws a pane on this canvas whenever the canvas is visible. */
  add(pane: number, canvas: HTMLCanvasElement): void {
    const target = (this.panes[pane] = { canvas, width: 0, height: 0, zoom: 1 });
    const measure = () => {
      // Older browsers don't report the zoom.
      const zoom = (canvas as { currentCSSZoom?: number }).currentCSSZoom ?? 1;
      Object.assign(target, { width: canvas.clientWidth, height: canvas.clientHeight, zoom });
      // A vertical swipe can slice a link only if there is nothing for it to scroll.
      if (pane === Pane.scene) canvas.parentElement!.classList.toggle('unscrolled', !canScroll());
      this.engine.resized();
    };
    measure();
    new ResizeObserver(measure).observe(canvas);
    canvas.addEventListener('pointerover', measure); // a change of zoom alone doesn't count as a resize
    forwardPointerEvents(canvas, (action, x, y) =>
      this.engine.queuePointerEvent(pane, action, x / this.viewportScaleOf(pane), y / this.viewportScaleOf(pane)),
    );
  }

  sizeOf(pane: number): readonly number[] {
    // The module asks for the scene's size first, so this marks the start of a frame.
    if (pane === Pane.scene) this.isLowRes = this.resolution.begin();
    const target = this.panes[pane];
    if (!target?.width || !target.height || (pane === Pane.scene && this.isSceneCovered)) return [0, 0, 1];
    const scale = this.scaleOf(pane);
    const drawnAs = `${target.width} ${target.height} ${scale}`;
    // A microtask runs as soon as the module has finished this frame.
    if (drawnAs !== target.drawnAs) queueMicrotask(() => target.canvas.dispatchEvent(new Event(RESIZED)));
    target.drawnAs = drawnAs;
    const ratio = devicePixelRatio * scale * target.zoom;
    return [target.width / scale, target.height / scale, this.isLowRes ? Math.max(1, ratio / 2) : ratio];
  }

  paint(pane: number, picture: ImageData, dirtyRects: Int32Array): void {
    const target = this.panes[pane]!;
    const { canvas } = target;
    const context = (target.context ??= contextOf(canvas)!);
    const { width, height } = picture;
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    for (let i = 0; i < dirtyRects.length; i += 4) {
      const [left, top] = [dirtyRects[i]!, dirtyRects[i + 1]!];
      context.putImageData(picture, 0, 0, left, top, dirtyRects[i + 2]! - left, dirtyRects[i + 3]! - top);
    }
    if (pane === Pane.scene) this.resolution.end(width * height);
  }

  /** Whether the scene is showing, and its canvas has been resized since the last frame. */
  awaitsFrame(): boolean {
    const target = this.panes[Pane.scene];
    if (!target || this.isSceneCovered) return false;
    const { clientWidth, clientHeight } = target.canvas;
    return clientWidth > 0 && clientHeight > 0 && !target.drawnAs?.startsWith(`${clientWidth} ${clientHeight} `);
  }

  /** Draws a glyph that the module's font lacks. See DrawGlyph. */
  letter(...args: Parameters<DrawGlyph>): number {
    return this.glyphs()?.(...args) ?? -1;
  }

  /** Whether the scene can be labeled in a language. The module's font has only Latin letters. */
  canSpell(language: string): boolean {
    return language === 'en' || new Intl.Locale(language).maximize().script === 'Latn' || !!this.glyphs();
  }

  private glyphs(): DrawGlyph | null {
    if (this.drawGlyph !== undefined) return this.drawGlyph;
    // Attach the canvas to the document so that it inherits the language, which selects the Chinese glyph variants.
    const canvas = document.body.appendChild(element('canvas', { hidden: true }));
    const context = canvas.getContext('2d', { willReadFrequently: true })!;
    // Firefox's resistFingerprinting returns random pixels, even from a blank canvas. Other browsers only add faint noise.
    const isReadable = context.getImageData(0, 0, 4, 4).data.every((byte) => byte < 32);
    return (this.drawGlyph = isReadable ? glyphRenderer(context) : null);
  }

  /** Shows the hand cursor over this pane only. */
  showHandCursor(pane: number | undefined): void {
    this.panes.forEach(({ canvas }, i) => canvas.classList.toggle('hand', i === pane));
  }

  /** Converts [left, top, width, height] in a pane to viewport coordinates. */
  toViewport(pane: number, rect: number[]): DOMRect {
    const { left, top } = this.panes[pane]!.canvas.getBoundingClientRect();
    const [x, y, width, height] = rect.map((length) => length * this.viewportScaleOf(pane));
    return new DOMRect(left + x!, top + y!, width, height);
  }

  /** Positions a sibling of the canvas over a rectangle in its pane. */
  positionOver({ style }: HTMLElement, pane: number, rect: number[]): void {
    const [left, top, width, height] = rect.map((length) => `${length * this.scaleOf(pane)}px`);
    Object.assign(style, { left, top, width, height });
  }

  /** CSS pixels per unit of the coordinates that the sim draws in. */
  private scaleOf(pane: number): number {
    if (pane !== Pane.scene) return this.scale;
    const { canvas, width, height } = this.panes[pane]!;
    // With large text, a figure's scene gives way to its controls (figure.css).
    const limit = canvas.closest('.as-figure') ? scaleThatHoldsBoard(width, height) : Infinity;
    return Math.min(this.scale, limit, height / MIN_SCENE_HEIGHT || 1);
  }

  /** Like scaleOf(), but also includes any CSS `zoom`. */
  private viewportScaleOf(pane: number): number {
    return this.scaleOf(pane) * this.panes[pane]!.zoom;
  }
}

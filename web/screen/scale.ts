// Scales the page and its canvases. A top-level page grows to fill the window, so that it is readable from the back of
// a lecture hall. So does an iframe in full screen. In any other, the scale comes from the URL.

import { embedded } from '../common/host-page';
import { browserZoom } from './zoom';

export const MAX_SCALE = 2;
const BASE_WINDOW = { width: 1360, height: 680 }; // a larger window scales the page up
const MIN_WIDTH = 320; // the minimum page width, before scaling
const WIDE_LAYOUT = { width: 960, height: 560 }; // the smallest window that has the words beside the scene (layout.css)
// Round the scale down to a multiple of 1/8, because each new scale has to rasterize the glyphs again.
const STEPS_PER_UNIT = 8;
/** The wide board and the narrow one, with their smallest text at 12 px. */
const SMALLEST_BOARDS = [
  { width: 600, height: 336 },
  { width: 335, height: 352 },
];

export function parseScale(text: string): number | undefined {
  const scale = /^\d([.,]\d{1,3})?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  return scale >= 1 && scale <= MAX_SCALE ? scale : undefined;
}

/** Zooming makes the window seem smaller. Scaling down to fit that would undo the zoom. */
function scaleToFill(zoom: number): number {
  const [width, height] = [Math.round(innerWidth * zoom), Math.round(innerHeight * zoom)];
  // On a 4:3 projector, the story column would leave too little for the scene. This scale gives it a frame's layout.
  if (width === 1024 && height > 700 && height < 800) return 1.25;
  return Math.min(width / BASE_WINDOW.width, height / BASE_WINDOW.height);
}

/**
 * A browser's minimum font size enlarges text but not the rem, so lines would overlap. This raises the rem to that
 * minimum, as if the reader had chosen it as their text size.
 */
export function followMinimumFontSize(): void {
  const probe = document.body.appendChild(document.createElement('div'));
  probe.style.cssText = 'font:1px/1 serif';
  probe.append('x');
  const rem = probe.offsetHeight;
  probe.remove();
  if (rem > 16) document.documentElement.style.setProperty('--least-rem', `${rem}px`);
}

/** The largest scale at which a canvas still holds one of the two boards at its smallest size, but at least 1. */
export function scaleThatHoldsBoard(width: number, height: number): number {
  const scale = Math.max(1, ...SMALLEST_BOARDS.map((board) => Math.min(width / board.width, height / board.height)));
  return Math.floor(scale * STEPS_PER_UNIT) / STEPS_PER_UNIT;
}

/** The scale that applyScale() last set. */
export const currentScale = (): number => Number(document.documentElement.style.getPropertyValue('--scale')) || 1;

/** Scales the page's text and returns the scale for its canvases. `urlScale` is 0 if the URL sets no scale. */
export function applyScale(urlScale: number): number {
  const root = document.documentElement;
  // The browser's text size setting, without our own zoom. The font size is rounded, so the quotient has to be too.
  const zoom = Number(root.style.getPropertyValue('--zoom')) || 1;
  const textScale = Math.round((parseFloat(getComputedStyle(root).fontSize) / zoom) * 100) / 1600;
  const fillsWindow = !embedded || !!document.fullscreenElement;
  const windowZoom = fillsWindow ? browserZoom() : 1;
  const windowScale = fillsWindow ? scaleToFill(windowZoom) : 1;
  const fittingScale = Math.min(Math.max(windowScale, textScale), innerWidth / MIN_WIDTH, MAX_SCALE);
  const scale = urlScale || Math.max(1, Math.floor(fittingScale * STEPS_PER_UNIT) / STEPS_PER_UNIT);
  // Once zooming has pushed the words under the scene, they would take its room. So the page keeps its height, and scrolls.
  const isWide = innerWidth >= WIDE_LAYOUT.width * scale && innerHeight >= WIDE_LAYOUT.height * scale;
  const factors = {
    '--scale': scale,
    '--zoom': Math.max(1, scale / textScale),
    '--windows-high': isWide ? 1 : Math.max(1, windowZoom),
  };
  // Changing a custom property of the root restyles the whole page, so leave it unset at 1.
  for (const [name, value] of Object.entries(factors)) root.style.setProperty(name, value === 1 ? '' : `${value}`);
  return scale;
}

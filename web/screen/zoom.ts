// Estimates the browser's zoom, which no browser reports. To a page, zooming in looks like a smaller window.

import { readFromTab, removeFromTab, writeToTab } from '../common/browser-storage';

const KEY = 'microsims-zoom';
const BORDERS = 0.08; // a window's borders account for less than this share of its size
const LEAST_ZOOM = 0.2;
const ROUNDING_ERROR = 8; // in device pixels, when a size is converted from whole CSS pixels

/** The screen's width in CSS pixels, and the pixel ratio, when this tab first showed one of our pages on that screen. */
let unzoomed = readFromTab(KEY) as { width: number; ratio: number } | null | undefined;

/** Except in Firefox, the window's outer size ignores the zoom. Toolbars add to only one of its sides. */
function zoomOfWindow(): number {
  const zoom = Math.min(outerWidth / innerWidth, outerHeight / innerHeight);
  return zoom > LEAST_ZOOM && Math.abs(zoom - 1) > BORDERS ? zoom : 1;
}

/** Firefox zooms the screen's size too, so only a change shows. The tab remembers it for the next page, or a reload. */
function zoomOfScreen(): number {
  const now = { width: screen.width, ratio: devicePixelRatio };
  const isSameScreen = unzoomed && Math.abs(unzoomed.width * unzoomed.ratio - now.width * now.ratio) <= ROUNDING_ERROR;
  if (!unzoomed || !isSameScreen) unzoomed = now;
  const zoom = now.ratio / unzoomed.ratio;
  if (zoom === 1) removeFromTab(KEY);
  else writeToTab(KEY, unzoomed);
  return zoom;
}

/** It is 1 on a touch screen, where people pinch instead, and where a notch would pass for zoom. */
export const browserZoom = (): number =>
  matchMedia('(pointer: coarse)').matches ? 1 : zoomOfWindow() * zoomOfScreen();

// Sizes a sim's iframe to the height that the sim requests. If an ancestor such as a slide would clip it, the iframe is
// made shorter and the sim scrolls inside it.

import { frameOf, postToSim, sims } from './frames';
import type { Room } from '../microsim';

/**
 * The minimum height that an iframe is shrunk to, in pixels. A container with less space is assumed to be collapsed or
 * off screen, and is ignored.
 */
const MIN_HEIGHT = 200;
/** The maximum height of the content above a sim on a slide, in pixels. It allows for a heading and some text. */
const MAX_HEIGHT_ABOVE = 300;

const resizeObserver = globalThis.ResizeObserver && new ResizeObserver(() => fitAll());

/** The author's `data-height` on the iframe or its <micro-sim>, as a CSS length. It is empty if there is none. */
export function fixedHeight(frame: HTMLIFrameElement): string {
  const given = ((frame.getRootNode() as ShadowRoot).host ?? frame).getAttribute('data-height');
  if (given === null) return '';
  const height = given.trim().replace(/\d$/, '$&px');
  if (/\d/.test(height) && CSS.supports('height', height)) return height;
  console.error(`data-height="${given}" must be a length, such as 500 or 80vh.`);
  return '';
}

export function resizeFrame(frame: HTMLIFrameElement, { height, paper }: Room): void {
  const style = getComputedStyle(frame);
  if (style.borderTopStyle === 'inset') frame.style.border = '0'; // the browser's default, not the author's choice
  const borderAndPadding =
    frame.offsetHeight - frame.clientHeight + parseFloat(style.paddingTop) + parseFloat(style.paddingBottom);
  const wantedHeight = fixedHeight(frame) || `${height + (style.boxSizing === 'border-box' ? borderAndPadding : 0)}px`;
  const isUnchanged = frame.style.height === wantedHeight && frame.style.getPropertyValue('--paper');
  frame.style.setProperty('--paper', `700/${paper}`); // the aspect ratio in print
  if (isUnchanged) return;
  frame.style.height = wantedHeight;
  if (style.position === 'absolute') frame.style.maxHeight = '100%';
  else limitToVisibleSpace(frame);
}

/** Lets a figure ask for a height that fits the window. A page that is itself in a frame may grow with its content. */
export function sendWindowHeight(frame: HTMLIFrameElement): void {
  if (window === window.top) postToSim(frame, { type: 'microsim-window', height: innerHeight });
}

/** Limits every sim's iframe to the space that its ancestors leave visible. Call this when the layout has changed. */
export const fitAll = (): void => sims().map(frameOf).forEach(limitToVisibleSpace);

function limitToVisibleSpace(frame: HTMLIFrameElement): void {
  const ancestors = clippingAncestors(frame);
  if (!ancestors.length) return;
  const { style } = frame;
  style.maxHeight = ''; // measure at full height, since a container may grow with the iframe
  const { top, height } = frame.getBoundingClientRect();
  const scale = height / frame.offsetHeight; // a slide may be scaled
  const ancestorRects = ancestors.map((box) => box.getBoundingClientRect());
  const availableHeight = Math.min(...ancestorRects.map(({ bottom }) => (bottom - top) / scale));
  const isClipped = availableHeight > MIN_HEIGHT && availableHeight < frame.offsetHeight - 1;
  style.maxHeight = isClipped ? `${availableHeight}px` : '';
  style.setProperty('--room', style.maxHeight);
  // A slide prints as one page, so the print styles (print.ts) subtract the height of the content above the iframe.
  // If that content is very tall, the ancestor isn't a slide and nothing is subtracted.
  const heightAbove = (top - ancestorRects[0]!.top) / scale;
  style.setProperty('--above', heightAbove > 0 && heightAbove < MAX_HEIGHT_ABOVE ? `${heightAbove}px` : '');
}

/** The ancestors that clip their overflow, up to the nearest scrollable one. */
function clippingAncestors(frame: Element): Element[] {
  const found: Element[] = [];
  for (let box = parentOf(frame); box; box = parentOf(box)) {
    const { overflowY } = getComputedStyle(box);
    if (/auto|scroll/.test(overflowY)) break;
    if (overflowY === 'visible') continue;
    resizeObserver.observe(box);
    found.push(box);
  }
  return found;
}

/** The parent element, or the shadow host at the top of a shadow tree. */
export const parentOf = (node: Element): Element | null =>
  node.parentElement ?? (node.getRootNode() as ShadowRoot).host ?? null;

// Asks the host page for the iframe height that the sim needs. The page fills whatever height it gets: the stage takes
// up the difference, and once the stage is at its minimum, the page scrolls.

import { requireElement } from '../../common/element';
import { postToHost } from '../../common/host-page';
import type { MicroSim, Room } from '../../microsim';

/** How much of a phone's screen its browser leaves to the page: 664 of 844 px on an iPhone 14. */
const PAGE_SHARE_OF_SCREEN = 0.78;
/** The height of a header that stays at the top of the host page, such as that of Material for MkDocs. */
const HOST_HEADER = 48;
/** The height of a figure at its tightest (figure.css), in rem. */
const LOWEST_FIGURE = 31.25;
/** Below this height, a figure switches to its tight layout (figure.css), in rem. */
const TIGHT_FIGURE = 35;

const root = document.documentElement;
let lastNeededSize: Room = { height: 0, paper: 0 };
let hostWindowHeight = Infinity;
let onHostResized = () => {};
/** The least height that each of a figure's layouts needed at this width. It's 0 for one that hasn't been shown. */
let figureNeeds = { width: 0, roomy: 0, tight: 0 };

// embed.js sends this, because a frame on another origin can't see its host's window.
addEventListener('message', ({ source, data }) => {
  if (source !== parent || data?.type !== 'microsim-window' || !(data.height > 0)) return;
  hostWindowHeight = data.height;
  onHostResized();
});

/** A frame that is any taller would never show its scene and its controls together. */
function roomOnScreen(rem: number): number {
  // A phone's window changes its height as the reader scrolls, so go by its screen.
  if (matchMedia('(pointer: coarse)').matches) return PAGE_SHARE_OF_SCREEN * screen.height - HOST_HEADER;
  const isFigure = document.querySelector(':root:not(.bare, .guided) .specified');
  return isFigure ? Math.max(hostWindowHeight - HOST_HEADER, LOWEST_FIGURE * rem) : Infinity;
}

/** The size that the page needs. While the page is hidden, this is the last known size. */
export const neededSize = (): Room => lastNeededSize;

/** The height that the layout is designed for (--tall in layout.css), or more if its content needs more. */
function wantedHeight(layout: HTMLElement, stage: HTMLElement): number {
  const numberIn = (element: Element, property: string) =>
    parseFloat(getComputedStyle(element).getPropertyValue(property)) || 0;
  const { height } = layout.getBoundingClientRect();
  const rem = numberIn(root, 'font-size');
  const designed = numberIn(layout, '--tall') * rem;
  if (!designed || !height) return height;
  const slack = stage.getBoundingClientRect().height - numberIn(stage, 'min-height');
  const [needed, room] = [height - slack, roomOnScreen(rem)];
  const wanted = Math.max(Math.min(designed, room), needed);
  if (!layout.closest('.as-figure')) return wanted;

  // A figure that is too tall for the screen may fit once its frame is low enough for the tight layout.
  const tallestTight = TIGHT_FIGURE * rem - 1;
  if (figureNeeds.width !== innerWidth) figureNeeds = { width: innerWidth, roomy: 0, tight: 0 };
  figureNeeds[height > tallestTight ? 'roomy' : 'tight'] = needed;
  if (figureNeeds.roomy <= room || figureNeeds.tight > tallestTight) return wanted;
  return Math.max(Math.min(room, tallestTight), figureNeeds.tight || LOWEST_FIGURE * rem);
}

/** Sends the host page the height on screen and in print, now and whenever it changes. */
export function reportHeight(sim: MicroSim, getPrintHeight: () => number): void {
  const [layout, stage] = [requireElement('.layout'), requireElement('.stage')];
  const measure = () => {
    const height = Math.ceil(wantedHeight(layout, stage) - 0.05); // 0.05 absorbs rounding errors
    // Settings takes a share of whatever height the frame has, so it mustn't ask for more.
    if (height <= 0 || document.fullscreenElement || layout.matches('.settings-open')) return;
    const paper = root.classList.contains('in-words') ? height : getPrintHeight(); // a text-only page prints as it is
    if (height === lastNeededSize.height && paper === lastNeededSize.paper) return;
    if (height !== lastNeededSize.height) postToHost({ subject: 'lti.frameResize', height });
    lastNeededSize = { height, paper };
    postToHost({ type: 'microsim-resize', id: sim.id, ...lastNeededSize });
  };
  onHostResized = measure;
  const observer = new ResizeObserver(measure);
  for (const each of [layout, stage]) observer.observe(each);
  // Another tab leaves the height alone, but changes the printed picture.
  new MutationObserver(measure).observe(stage, { attributeFilter: ['data-tab'] });
}

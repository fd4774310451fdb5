// Makes each sim print as a complete image with the right aspect ratio.

import { attempt } from '../common/attempt.mjs';
import { element } from '../common/element';
import type { PrintRequest } from '../common/print-request';
import { frameUrl, frameOf, connectedFrames, imageUrl, settingsFromUrl, sims } from './frames';

/**
 * Makes an iframe fill its container. A shrink-to-fit container, such as a flex item, float or table cell, would make
 * an iframe 300 px wide. With this style the iframe asks for the full viewport width, and `width: 100%` lets the
 * container give it less.
 */
export const FULL_WIDTH_CSS = 'contain:size;contain-intrinsic-size:100vw 150px';

/**
 * Styles for the host page and for each element's shadow tree. `vertical-align` removes the inline gap below an iframe.
 * The color transition fires an event whenever the page changes its theme, however it does so. In print, an iframe
 * takes the aspect ratio of its sim's image and is no taller than the page or its slide allows.
 */
export const HOST_CSS = `
:where(iframe.microsim:not([width])){width:100%}
:where(iframe.microsim){${FULL_WIDTH_CSS}}
iframe.microsim,micro-sim{vertical-align:top;transition:color 1ms}
.sim-on-paper{display:none;margin:0}
.sim-on-paper>:first-child{width:100%}
@media print{
iframe[style*="--paper"]{height:auto!important;max-height:min(100vh - var(--above,0px),var(--room,100vh))!important;aspect-ratio:var(--paper)}
iframe.microsim,micro-sim,.sim-on-paper{break-inside:avoid}
body:has(micro-sim,iframe.microsim) :is(h1,h2,h3,h4,h5,h6){break-after:avoid}
iframe:has(+.sim-on-paper){display:none!important}
.sim-on-paper{display:block}
}`;

/** Parameters that aren't controls: display options and the commands of a run. */
const NON_CONTROL_PARAMS =
  /^(defaults|only|link-version|seed|do|at|play|guide|figure|fuzz|paused|timeline|goals|accent|theme|scale|renderer|lang)$/;

const insertedFigures: HTMLElement[] = [];

/**
 * Renders the sim at `url`, which hasn't loaded yet, by asking a loaded sim on the page to draw it. This only works for
 * same-origin iframes.
 */
function renderWithLoadedSim(url: string, show: PrintRequest['show']): void {
  const detail: PrintRequest = { address: url, show };
  for (const frame of sims().map(frameOf)) {
    if (detail.isAnswered || !connectedFrames.has(frame)) continue;
    // If the iframe is cross-origin, try the next one.
    attempt(() => frame.contentWindow!.dispatchEvent(new CustomEvent('microsim-paper', { detail })));
  }
}

/** The sim's static image, with a caption saying that it doesn't reflect this page's settings. */
function createStaticImage(frame: HTMLIFrameElement): HTMLElement[] {
  const controlParams = [...settingsFromUrl(frameUrl(frame))].filter(([name]) => !NON_CONTROL_PARAMS.test(name));
  const settings = controlParams.map((pair) => pair.join('=')).join(', ');
  return [
    element('img', { src: imageUrl(frameUrl(frame)), alt: frame.title }),
    element(
      'figcaption',
      {},
      `One of its runs${settings && `, not with the settings of this page (${settings})`}: the sim had not loaded yet.`,
    ),
  ];
}

/** Before printing, puts an image in place of each sim that hasn't loaded yet. Afterward, removes the images. */
export function togglePrintImages({ type }: Event): void {
  for (const figure of insertedFigures.splice(0)) figure.remove();
  for (const frame of sims().map(frameOf)) {
    const url = frameUrl(frame);
    if (type === 'afterprint' || !url || frame.hidden || connectedFrames.has(frame)) continue;
    const figure = element('figure', { className: 'sim-on-paper' }, ...createStaticImage(frame));
    renderWithLoadedSim(url, (picture) => figure.replaceChildren(picture));
    frame.after(figure);
    insertedFigures.push(figure);
  }
}

// Renders the sim for printing or saving, at twice the resolution and without controls.

import { repairedQuery } from '../common/url';
import { element, requireElement } from '../common/element';
import type { PrintRequest } from '../common/print-request';
import type { Engine } from '../module/engine';
import { meta } from '../module/meta';
import { language } from '../common/language';
import type { Parameters } from './api/parameters';
import { currentScale } from '../screen/scale';

const PAPER_WIDTH = 700; // fits between the margins of A4 and Letter
const PIXEL_RATIO = 2;

function render(engine: Engine, width: number, dark: boolean): HTMLCanvasElement {
  const picture = engine.picture(width, PIXEL_RATIO, dark, true);
  const canvas = element('canvas', { width: picture.width, height: picture.height });
  canvas.getContext('2d')!.putImageData(new ImageData(picture.data, picture.width, picture.height), 0, 0);
  return canvas;
}

// Lines break differently at another pixel ratio, so measure at the one that is printed.
export const measurePrintedHeight = (engine: Engine): number => engine.printedHeight(PAPER_WIDTH, PIXEL_RATIO);

/** Replaces the sim with a picture while the page is being printed (see page.css). */
export function printAsPicture(engine: Engine, main: HTMLElement): void {
  let printout: HTMLElement | undefined;
  addEventListener('beforeprint', () => {
    printout?.remove();
    printout = render(engine, PAPER_WIDTH, false);
    printout.className = 'paper';
    main.append(printout);
  });
  addEventListener('afterprint', () => printout?.remove());
}

/** Answers PrintRequests. They are synchronous DOM events, because a page that is printing can't wait for messages. */
export function answerPrintRequests(
  engine: Engine,
  loadSim: (sim: string) => void,
  parseParameters: (search: string) => Parameters,
): void {
  addEventListener('microsim-paper', ({ detail }: CustomEventInit<PrintRequest>) => {
    const url = new URL(detail!.address);
    const parameters = parseParameters(repairedQuery(url));
    const sim = url.pathname.split('/').at(-2)!;
    // An offline page has only its own sim, and no URL from which to load another.
    const ids = meta('microsim-module') ? JSON.parse(engine.simIds()) : [meta('microsim')];
    if (!ids.includes(sim)) return;
    // Render only if both sims are in English, because the other sim's translation isn't loaded.
    if (language() !== 'en' || /&lang=(?!en$)/.test(parameters.displayQuery)) return;
    loadSim(sim);
    engine.visit(sim, parameters.seed);
    if (!parameters.timeline) engine.leaveTimelineOut();
    parameters.beginWith(engine);
    parameters.play(engine);
    parameters.openStory(engine);
    detail!.picture = render(engine, PAPER_WIDTH, false);
    engine.comeBack();
  });
}

/**
 * Downloads a PNG of the sim at its current width. Also returns the picture for the caller to show, because a sandboxed
 * iframe may not be allowed to download files.
 */
export async function savePicture(engine: Engine, name: string, dark: boolean): Promise<HTMLElement> {
  const { clientWidth } = requireElement('.stage');
  const picture = render(engine, Math.round(clientWidth / currentScale()) || PAPER_WIDTH, dark);
  const file = await new Promise<Blob | null>((done) => picture.toBlob(done));
  const href = URL.createObjectURL(file!);
  element('a', { href, download: `${name}.png` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
  return picture;
}

// Renders the sim for printing or saving, at twice the resolution and without controls.

import { attempt } from '../common/attempt.mjs';
import { repairedQuery } from '../common/url';
import { element, requireElement } from '../common/element';
import type { PrintRequest } from '../common/print-request';
import type { Engine } from '../module/engine';
import { loadOtherEngine } from '../module/loading';
import { meta } from '../module/meta';
import { language } from '../common/language';
import { Parameters } from './api/parameters';
import { bookSettings } from './boot/book';
import { asWorksheet } from './results/worksheet';
import { currentScale } from '../screen/scale';

const PAPER_WIDTH = 700; // fits between the margins of A4 and Letter
const PIXEL_RATIO = 2;

/** Nobody can press a button on paper, so an untouched figure is printed with the result of these. */
const TELLING_PRESSES: Record<string, string[]> = {
  'consistent-hash-ring': ['add-node'],
  'gossip-protocol-spread': ['start'],
  'quorum-calculator': ['simulate-write', 'simulate-read'],
  'replication-topology-comparison': ['test-conflicts'],
  'split-brain-scenario': ['partition'],
};
const SECONDS_PER_PRESS = 120; // the sim stops sooner, once it is idle

function render(engine: Engine, width: number, dark: boolean): HTMLCanvasElement {
  const picture = engine.printout(width, PIXEL_RATIO, dark);
  const canvas = element('canvas', { width: picture.width, height: picture.height });
  canvas.getContext('2d')!.putImageData(new ImageData(picture.data, picture.width, picture.height), 0, 0);
  return canvas;
}

const renderForPaper = (engine: Engine): HTMLElement =>
  asWorksheet(engine, render(engine, PAPER_WIDTH, false), PIXEL_RATIO);

function isUntouchedFigure(engine: Engine): boolean {
  const { isSpecified, view, touched } = engine.page();
  return isSpecified && view === 'simulation' && !touched;
}

/** Renders a sim for paper in a session of its own, which leaves the reader's run alone. */
function renderAside(engine: Engine, sim: string, parameters: Parameters): HTMLElement {
  engine.beginScratchSession(parameters.seed);
  parameters.openIn(engine);
  if (isUntouchedFigure(engine)) {
    for (const id of TELLING_PRESSES[sim] ?? []) {
      attempt(() => engine.press(id)); // the author's settings may disable the button
      engine.advance(SECONDS_PER_PRESS);
    }
  }
  const picture = renderForPaper(engine);
  engine.endScratchSession();
  return picture;
}

function renderOwnSim(engine: Engine): HTMLElement {
  if (!isUntouchedFigure(engine)) return renderForPaper(engine);
  const query = engine.linkQuery('settings');
  return renderAside(engine, meta('microsim'), new Parameters(query));
}

// Lines break differently at another pixel ratio, so measure at the one that is printed.
export const measurePrintedHeight = (engine: Engine): number => engine.printedHeight(PAPER_WIDTH, PIXEL_RATIO);

/** Replaces the sim with a picture while the page is being printed (see page.css). */
export function printAsPicture(engine: Engine, main: HTMLElement): void {
  let printout: HTMLElement | undefined;
  addEventListener('beforeprint', () => {
    printout?.remove();
    printout = renderOwnSim(engine);
    printout.className = 'paper';
    main.append(printout);
  });
  addEventListener('afterprint', () => printout?.remove());
}

/** Answers PrintRequests. They are synchronous DOM events, because a page that is printing can't wait for messages. */
export function answerPrintRequests(engine: Engine): void {
  addEventListener('microsim-paper', ({ detail }: CustomEventInit<PrintRequest>) => {
    const request = detail!;
    const url = new URL(request.address);
    const parameters = new Parameters(repairedQuery(url));
    const sim = url.pathname.split('/').at(-2)!;
    // Render only if both sims are in English, because the other sim's translation isn't loaded.
    if (language() !== 'en' || /&lang=(?!en$)/.test(parameters.displayQuery)) return;
    const answerWith = (simEngine: Engine, page = document) =>
      request.show(renderAside(simEngine, sim, new Parameters(parameters.query, bookSettings(page))));
    if (sim === meta('microsim')) {
      answerWith(engine);
      request.isAnswered = true;
    } else if (meta('microsim-module') && url.origin === location.origin) {
      // An offline page has no module URL, and its policy lets it load nothing.
      request.isAnswered = loadOtherEngine(url, answerWith);
    }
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

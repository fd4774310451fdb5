// A sim's page starts in the system's font, so that downloading Inter delays neither its first frame nor its first move.

import { requireElement } from '../common/element';

const MAX_WAIT_MS = 1000;
const POLL_MS = 100;

const wait = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

function isPointerOnControl(): boolean {
  // On a touch screen, whatever was tapped last stays hovered.
  const state = matchMedia('(hover: none)').matches ? ':active' : ':hover';
  return !!document.querySelector(`:is(a, button, label, summary)${state}`);
}

async function switchToInter(): Promise<void> {
  const text = requireElement('.page').textContent;
  await Promise.allSettled([400, 600].map((weight) => document.fonts.load(`${weight} 1em Inter`, text)));
  while (isPointerOnControl()) await wait(POLL_MS);
  document.body.classList.remove('system-font');
  dispatchEvent(new Event('resize')); // whatever has measured text does so again
}

/** Resolves once the page has its final font, or after a second if the font is slow or would move a control in use. */
export const loadTypeface = (): Promise<void> => Promise.race([switchToInter(), wait(MAX_WAIT_MS)]);

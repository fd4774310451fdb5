// Starts a page over after an erasure, since the learner's work is also in its memory and perhaps in its URL.

import { catchUpWithErasure, predatesErasure, stopStoring } from './browser-storage';
import { reloadAs } from './hand-over';
import { embedded } from './host-page';
import { WORK_EVENT } from './storage';
import { PARAMETERS } from './stored';
import { navigationOf, repairedQuery } from './url';

/** A link from Share may be the erased work. A frame's URL has only what its host asked for. */
function urlWithoutWork(): string {
  const parameters = repairedQuery(location).split('&');
  const kept = parameters.filter((parameter) => !PARAMETERS.includes(parameter.split('=')[0]!));
  return embedded || kept.length === parameters.length ? location.href : `${location.pathname}#${kept.join('&')}`;
}

export function restartPage(): void {
  stopStoring();
  window.onbeforeunload = null; // the editor would offer to keep a program that it couldn't save
  reloadAs(urlWithoutWork());
}

/** Every page that shows or stores a learner's work calls this once, before it reads any. */
export function restartOnErasure(): void {
  const check = () => predatesErasure() && restartPage();
  check();
  for (const type of ['storage', 'pageshow', WORK_EVENT]) addEventListener(type, check);
  // A tab that was closed or on another site comes back with its old URL.
  if (catchUpWithErasure() && navigationOf(window)?.type !== 'navigate') restartPage();
}

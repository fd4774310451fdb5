// Starts a page over after an erasure, since the learner's work is also in its memory and perhaps in its URL.

import { catchUpWithErasure, predatesErasure, stopStoring } from './browser-storage';
import { embedded } from './host-page';
import { PARAMETERS } from './stored';
import { hostQuery, isReopened, navigationOf, repairedQuery } from './url';

/** A frame keeps what its host asked for, such as a run to start from. A change of language replaces that URL. */
function queryWithoutWork(): string {
  const cameFromItself = document.referrer.split('?')[0] === location.origin + location.pathname;
  if (embedded && (isReopened() || !cameFromItself)) return hostQuery();
  return hostQuery()
    .split('&')
    .filter((parameter) => !PARAMETERS.includes(parameter.split('=')[0]!))
    .join('&');
}

export function restartPage(): void {
  stopStoring();
  const query = queryWithoutWork();
  if (query !== repairedQuery(location)) history.replaceState(null, '', `${location.pathname}#${query}`);
  window.onbeforeunload = null; // the editor would offer to keep a program that it couldn't save
  location.reload();
}

/** Every page that shows or stores a learner's work calls this once, before it reads any. */
export function restartOnErasure(): void {
  const check = () => predatesErasure() && restartPage();
  check();
  for (const type of ['storage', 'pageshow']) addEventListener(type, check);
  // A tab that was closed or on another site comes back with its old URL.
  if (catchUpWithErasure() && navigationOf(window)?.type !== 'navigate') restartPage();
}

// Carries work that the browser won't store from one of our pages to the next, such as to the worksheet and back. The
// window's name is the only thing that outlasts a page when all storage is blocked.

import { attempt } from './attempt.mjs';
import { predatesErasure } from './browser-storage';
import { hasUnsavedWork, holder, OWN_WORK_EVENT, unsavedWork, WORK_EVENT } from './storage';

declare global {
  interface Window {
    microsimCarriesWork?: boolean;
  }
}

const PREFIX = 'microsims-unsaved:';

/** The pages that unpack the name again. */
const OUR_PAGE = /\/(students|sheet|results)(\.[\w-]+)*$/;

/** Call this before reading any work. */
export function carryUnsavedWork(): void {
  // The page around this one may have the work, and another of this page's scripts may be carrying it already.
  if (holder !== window || window.microsimCarriesWork) return;
  window.microsimCarriesWork = true;
  // A tab may go on to any site, which could read the name. A frame goes only where its links or its host send it.
  let mayCarry = parent !== window;
  addEventListener('click', ({ target, defaultPrevented, ctrlKey, metaKey, shiftKey }) => {
    const link = (target as Element).closest('a');
    const opensElsewhere = defaultPrevented || ctrlKey || metaKey || shiftKey || link?.target;
    if (!link || opensElsewhere || link.pathname === location.pathname) mayCarry = parent !== window;
    else mayCarry = link.origin === location.origin && (parent !== window || OUR_PAGE.test(link.pathname));
  });
  // Safari on iOS has no beforeunload, and by pagehide, another browser may have copied the name to the next page.
  for (const type of ['beforeunload', 'pagehide']) addEventListener(type, () => mayCarry && pack());
  addEventListener('pageshow', () => {
    mayCarry = parent !== window;
    unpack();
  });
  unpack();
}

/** For a page that students leave with Back. In a frame, Chromium then reads the name before it tells the page. */
export function carryUnsavedWorkBack(): void {
  carryUnsavedWork();
  if (holder !== window || parent === window) return;
  for (const type of ['pageshow', OWN_WORK_EVENT]) addEventListener(type, pack);
  pack();
}

function pack(): void {
  const name = readPacked()?.name ?? window.name;
  const hasWork = hasUnsavedWork() && !predatesErasure();
  window.name = hasWork ? PREFIX + JSON.stringify({ name, work: unsavedWork() }) : name;
}

/** Also restores the name, which may be the target of the host page's links. */
function unpack(): void {
  const packed = readPacked();
  if (!packed) return;
  Object.assign(unsavedWork(), packed.work);
  window.name = packed.name;
  dispatchEvent(new Event(WORK_EVENT));
}

/** Another page may have chosen the name. */
const readPacked = (): { name: string; work: Record<string, string> } | undefined =>
  window.name.startsWith(PREFIX) ? attempt(() => JSON.parse(window.name.slice(PREFIX.length))) : undefined;

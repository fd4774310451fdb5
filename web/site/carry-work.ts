// Carries work that the browser won't store from one of our pages to the next, such as to the worksheet and back. The
// window's name is the only thing that outlasts a page when all storage is blocked.

import { attempt } from '../common/attempt.mjs';

const PREFIX = 'microsims-unsaved:';

/** Call this before reading any work. */
export function carryUnsavedWork(): void {
  // A tab may go on to any site, which could read the name. A frame goes only where our links or its host send it.
  const isFramed = parent !== window;
  let isFollowingLink = false;
  addEventListener('click', ({ target, defaultPrevented, ctrlKey, metaKey, shiftKey }) => {
    const link = (target as Element).closest('a');
    const staysHere = defaultPrevented || ctrlKey || metaKey || shiftKey || link?.target || link?.hash;
    isFollowingLink = link?.origin === location.origin && !staysHere;
  });
  // Safari on iOS has no beforeunload, and by pagehide, another browser may have copied the name to the next page.
  for (const type of ['beforeunload', 'pagehide'])
    addEventListener(type, () => (isFramed || isFollowingLink) && pack());
  addEventListener('pageshow', () => {
    isFollowingLink = false;
    unpack();
  });
  unpack();
}

function pack(): void {
  if (!window.microsimUnsaved) return;
  const name = readPacked()?.name ?? window.name;
  window.name = PREFIX + JSON.stringify({ name, work: window.microsimUnsaved });
}

/** Also restores the name, which may be the target of the host page's links. */
function unpack(): void {
  const packed = readPacked();
  if (!packed) return;
  window.microsimUnsaved = packed.work;
  window.name = packed.name;
}

/** Another page may have chosen the name. */
const readPacked = (): { name: string; work: Record<string, string> } | undefined =>
  window.name.startsWith(PREFIX) ? attempt(() => JSON.parse(window.name.slice(PREFIX.length))) : undefined;

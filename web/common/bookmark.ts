// Saves the progress in a story or a guide in this tab, so that it survives a reload. Without storage, the guide starts over.

import { isReopened } from './url';

interface Bookmark {
  /** When it was saved, in milliseconds since the epoch, so that it can be compared with a later page's load time. */
  when: number;
  /** The progress that was passed to saveBookmark(). */
  what: unknown;
}

/** How long a host page may take to bring its frame back during a reload. */
const MAX_RELOAD_MS = 30_000;

const storageKey = (sim: string): string => `microsims-guide-${sim}`;

export function saveBookmark(sim: string, progress: unknown): void {
  const bookmark = { when: performance.timeOrigin + performance.now(), what: progress };
  try {
    sessionStorage.setItem(storageKey(sim), JSON.stringify(bookmark));
  } catch {
    // Without storage, the guide starts over.
  }
}

/** Whether this tab has saved any progress in the sim, under any of its URLs. */
export function hasBookmark(sim: string): boolean {
  try {
    return Object.keys(sessionStorage).some((key) => key.startsWith(storageKey(sim)));
  } catch {
    return false; // storage is blocked
  }
}

/** The saved progress, unless this is a new visit, which may be another learner's. */
export function loadBookmark(sim: string, isScored = true): unknown {
  try {
    const bookmark = JSON.parse(sessionStorage.getItem(storageKey(sim))!) as Bookmark | null;
    return bookmark && continuesVisit(bookmark, isScored) ? bookmark.what : undefined;
  } catch {
    return undefined; // storage is blocked
  }
}

const navigationOf = ({ performance }: Window) =>
  performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming;

/** Whether this page or its host was reloaded or reached with Back, or this page has reopened itself. */
function continuesVisit({ when }: Bookmark, isScored: boolean): boolean {
  if (navigationOf(window).type !== 'navigate') return true;
  const wasJustLeft = performance.timeOrigin - when < MAX_RELOAD_MS;
  if (isReopened()) return wasJustLeft;
  let outermost: Window = window;
  while (outermost.frameElement) outermost = outermost.parent;
  // A frame can't tell whether a host on another origin was reloaded or opened again. A wrong guess would give one
  // learner another's score.
  if (outermost === window && parent !== window) return wasJustLeft && !isScored;
  const { type, domInteractive } = navigationOf(outermost);
  return type !== 'navigate' && when < outermost.performance.timeOrigin + domInteractive;
}

export function clearBookmark(sim: string): void {
  try {
    sessionStorage.removeItem(storageKey(sim));
  } catch {
    // Without storage, nothing was saved.
  }
}

/** Forgets the progress in every guide that an author has written for this sim. */
export function clearGuideBookmarks(sim: string): void {
  try {
    for (const key of Object.keys(sessionStorage))
      if (key.startsWith(storageKey(`${sim} `))) sessionStorage.removeItem(key);
  } catch {
    // Without storage, nothing was saved.
  }
}

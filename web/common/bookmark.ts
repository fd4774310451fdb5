// Saves the progress in a story or a guide in this tab, so that it survives a reload. Without storage, the guide starts over.

import { readFromTab, removeFromTab, tabKeys, writeToTab } from './browser-storage';
import type { TabKey } from './stored';
import { isReopened, navigationOf } from './url';

interface Bookmark {
  /** When it was saved, in milliseconds since the epoch, so that it can be compared with a later page's load time. */
  when: number;
  /** The progress that was passed to saveBookmark(). */
  what: unknown;
}

/** How long a host page may take to bring its frame back during a reload. */
const MAX_RELOAD_MS = 30_000;

const storageKey = (sim: string): TabKey => `microsims-guide-${sim}`;

export function saveBookmark(sim: string, progress: unknown): void {
  writeToTab(storageKey(sim), { when: performance.timeOrigin + performance.now(), what: progress });
}

/** The saved progress, unless this is a new visit, which may be another learner's. */
export function loadBookmark(sim: string, isScored = true): unknown {
  const bookmark = readFromTab(storageKey(sim)) as Bookmark | undefined;
  return bookmark && continuesVisit(bookmark, isScored) ? bookmark.what : undefined;
}

/** Whether this page or its host was reloaded or reached with Back, or this page has reopened itself. */
function continuesVisit({ when }: Bookmark, isScored: boolean): boolean {
  const visit = navigationOf(window);
  if (visit?.type !== 'navigate') return !!visit;
  const wasJustLeft = performance.timeOrigin - when < MAX_RELOAD_MS;
  if (isReopened()) return wasJustLeft;
  let outermost: Window = window;
  while (outermost.frameElement) outermost = outermost.parent;
  // A frame can't tell whether a host on another origin was reloaded or opened again. A wrong guess would give one
  // learner another's score.
  if (outermost === window && parent !== window) return wasJustLeft && !isScored;
  const { type, domInteractive } = navigationOf(outermost) ?? visit;
  return type !== 'navigate' && when < outermost.performance.timeOrigin + domInteractive;
}

export const clearBookmark = (sim: string): void => removeFromTab(storageKey(sim));

/** Forgets the progress in every guide that an author has written for this sim. */
export const clearGuideBookmarks = (sim: string): void => tabKeys(storageKey(`${sim} `)).forEach(removeFromTab);

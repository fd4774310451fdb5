// All access to localStorage and sessionStorage. A browser may block either, and neither takes anything from a page
// that was open when the learner's work was erased.

import { attempt } from './attempt.mjs';
import { ERASED_KEY, type LocalKey, TAB, type TabKey } from './stored';

declare global {
  /** The latest erasure when this page opened. It is global because separately bundled scripts share it. */
  var microsimErasure: string | undefined;
  var microsimMissedErasure: boolean | undefined;
}

export const readLocal = (key: string): string | undefined => attempt(() => localStorage.getItem(key)) ?? undefined;

export const removeLocal = (key: string): void => attempt(() => localStorage.removeItem(key));

export const localKeys = (): string[] =>
  attempt(() => Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i)!)) ?? [];

const lastErasure = (): string => readLocal(ERASED_KEY) ?? '';

/** Whether this page may still hold work that has been erased. */
export const predatesErasure = (): boolean => (globalThis.microsimErasure ??= lastErasure()) !== lastErasure();

/** Returns whether the key now has that value. */
export function writeLocal(key: LocalKey, value: string): boolean {
  if (!predatesErasure()) attempt(() => localStorage.setItem(key, value));
  return readLocal(key) === value;
}

export const tabKeys = (prefix: string): string[] =>
  (attempt(() => Object.keys(sessionStorage)) ?? []).filter((key) => key.startsWith(prefix));

export const removeFromTab = (key: string): void => attempt(() => sessionStorage.removeItem(key));

const emptyTab = (): void => TAB.flatMap(tabKeys).forEach(removeFromTab);

/**
 * Only a tab itself can reach its storage, and it may have been closed or on another site during an erasure. Returns
 * whether it missed one, even if an earlier call has already caught up.
 */
export function catchUpWithErasure(): boolean {
  attempt(() => {
    if ((sessionStorage.getItem(ERASED_KEY) ?? '') === lastErasure()) return;
    emptyTab();
    sessionStorage.setItem(ERASED_KEY, lastErasure());
    globalThis.microsimMissedErasure = true;
  });
  return !!globalThis.microsimMissedErasure;
}

/** The value that writeToTab() stored, if any. Callers must validate it, because another release may have written it. */
export function readFromTab(key: TabKey): unknown {
  catchUpWithErasure();
  return attempt(() => JSON.parse(sessionStorage.getItem(key)!));
}

export function writeToTab(key: TabKey, value: object): void {
  catchUpWithErasure();
  if (!predatesErasure()) attempt(() => sessionStorage.setItem(key, JSON.stringify(value)));
}

/** Keeps this page from storing anything more, as it would on its way out. */
export function stopStoring(): void {
  globalThis.microsimErasure = 'outdated';
}

/** For a page that hears of an erasure which storage couldn't record. */
export function noteErasure(): void {
  emptyTab();
  stopStoring();
}

/** Tells every page of this origin that the work has been erased. Returns false if storage is full or blocked. */
export function announceErasure(): boolean {
  emptyTab();
  const time = `${Date.now()}`;
  attempt(() => localStorage.setItem(ERASED_KEY, time));
  return lastErasure() === time;
}

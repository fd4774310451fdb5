// The learner's work in localStorage. A browser may refuse to store it, as some do in a frame on another site. It then
// lasts as long as the page, so that it can still be handed in.

import { localKeys, predatesErasure, readLocal, removeLocal, writeLocal } from './browser-storage';
import type { LocalKey } from './stored';

declare global {
  interface Window {
    /** What the browser refused. It is global because separately bundled scripts share it. */
    microsimUnsaved?: Record<string, string>;
  }
}

/** The outermost page of this origin, so that the student page and its sim hand in the same work. */
let holder: Window = window;
while (holder.frameElement) holder = holder.parent;

/** Tells the page around a frame about a change that wasn't stored, since there is no "storage" event for it. */
export const UNSAVED_EVENT = 'microsims-unsaved';

export const read = (key: LocalKey): string => holder.microsimUnsaved?.[key] ?? readLocal(key) ?? '';

export function save(key: LocalKey, value: string): void {
  if (predatesErasure()) return;
  delete holder.microsimUnsaved?.[key];
  writeLocal(key, value);
  if (read(key) === value) return;
  (holder.microsimUnsaved ??= {})[key] = value;
  frameElement?.dispatchEvent(new Event(UNSAVED_EVENT, { bubbles: true, composed: true }));
}

export function remove(key: string): void {
  delete holder.microsimUnsaved?.[key];
  removeLocal(key);
  frameElement?.dispatchEvent(new Event(UNSAVED_EVENT, { bubbles: true, composed: true }));
}

export const keysStartingWith = (prefix: string): string[] =>
  [...new Set([...localKeys(), ...Object.keys(holder.microsimUnsaved ?? {})])].filter((key) => key.startsWith(prefix));

/** Whether some work will be gone once the page is closed. */
export const hasUnsavedWork = (): boolean => Object.keys(holder.microsimUnsaved ?? {}).length > 0;

// The learner's work in localStorage. A browser may refuse to store it, because it is full or in a frame on another site.
// The work then lasts as long as the page, so that it can still be handed in.

import { localKeys, predatesErasure, readLocal, removeLocal, writeLocal } from './browser-storage';
import type { LocalKey } from './stored';

declare global {
  interface Window {
    /** What the browser refused. It is global because separately bundled scripts share it. */
    microsimUnsaved?: Record<string, string>;
  }
}

/** The outermost page of this origin, so that a page and its sims hand in the same work. */
export let holder: Window = window;
while (holder.frameElement) holder = holder.parent;

/** Reports a change from elsewhere that has no "storage" event: one in a frame of this page, or one that wasn't stored. */
export const WORK_EVENT = 'microsims-work';

/** Reports each change that this page makes. `detail` is its key. */
export const OWN_WORK_EVENT = 'microsims-own-work';

export const unsavedWork = (): Record<string, string> => (holder.microsimUnsaved ??= {});

export const read = (key: LocalKey): string => unsavedWork()[key] ?? readLocal(key) ?? '';

function announce(key: string): void {
  dispatchEvent(new CustomEvent(OWN_WORK_EVENT, { detail: key }));
  frameElement?.dispatchEvent(new Event(WORK_EVENT, { bubbles: true, composed: true }));
}

export function save(key: LocalKey, value: string): void {
  if (predatesErasure()) return;
  delete unsavedWork()[key];
  writeLocal(key, value);
  if (read(key) !== value) unsavedWork()[key] = value;
  announce(key);
}

export function remove(key: string): void {
  delete unsavedWork()[key];
  removeLocal(key);
  announce(key);
}

export const keysStartingWith = (prefix: string): string[] =>
  [...new Set([...localKeys(), ...Object.keys(unsavedWork())])].filter((key) => key.startsWith(prefix));

/** Whether some work will be gone once the page is closed. */
export const hasUnsavedWork = (): boolean => Object.keys(unsavedWork()).length > 0;

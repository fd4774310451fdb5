// localStorage with a fallback. A value that the browser refuses to store stays in memory, and every later write retries it.

import { attempt } from '../../common/attempt.mjs';
import { localKeys, readLocal, removeLocal, writeLocal } from '../../common/browser-storage';
import type { LocalKey } from '../../common/stored';

const unsaved = new Map<LocalKey, string>();

/** Whether anything would be lost if the page closed now. */
export const hasUnsavedData = (): boolean => unsaved.size > 0;

/**
 * Reads a stored object, or returns undefined if the key is missing or doesn't hold JSON. Callers must validate the
 * fields, because another release may have written them.
 */
export const load = (key: LocalKey): Record<string, unknown> | undefined =>
  attempt(() => JSON.parse(unsaved.get(key) ?? readLocal(key)!)) ?? undefined;

export function store(key: LocalKey, value: object): void {
  unsaved.set(key, JSON.stringify(value));
  flush();
}

export function remove(key: LocalKey): void {
  unsaved.delete(key);
  removeLocal(key);
  flush(); // There may be room now.
}

export const keysStartingWith = (prefix: LocalKey): LocalKey[] =>
  [...new Set([...unsaved.keys(), ...localKeys()])].filter((key): key is LocalKey => key.startsWith(prefix));

function flush(): void {
  for (const [key, json] of unsaved) if (writeLocal(key, json)) unsaved.delete(key);
}

// The learner's work in localStorage. A browser may refuse to store it, as some do in a frame on another site. It then
// lasts as long as the page, so that it can still be handed in.

declare global {
  interface Window {
    /** What the browser refused. It is global because separately bundled scripts share it. */
    microsimUnsaved?: Record<string, string>;
  }
}

function attempt<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined; // storage is blocked or full
  }
}

export const read = (key: string): string =>
  window.microsimUnsaved?.[key] ?? attempt((storage) => storage.getItem(key)) ?? '';

export function save(key: string, value: string): void {
  delete window.microsimUnsaved?.[key];
  attempt((storage) => storage.setItem(key, value));
  if (read(key) !== value) (window.microsimUnsaved ??= {})[key] = value;
}

export function remove(key: string): void {
  delete window.microsimUnsaved?.[key];
  attempt((storage) => storage.removeItem(key));
}

export const keysStartingWith = (prefix: string): string[] =>
  [...new Set([...(attempt(Object.keys) ?? []), ...Object.keys(window.microsimUnsaved ?? {})])].filter((key) =>
    key.startsWith(prefix),
  );

/** Whether some work will be gone once the page is closed. */
export const hasUnsavedWork = (): boolean => Object.keys(window.microsimUnsaved ?? {}).length > 0;

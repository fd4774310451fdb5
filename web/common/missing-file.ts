// How any of a page's scripts says that a file didn't load. page/failure.ts finds the cause and tells the reader.

/** The `detail` of this event on `window` is the file's URL. */
export const MISSING_FILE = 'microsim-missing-file';

/** Reports the file, and returns an error for the caller to throw. */
export function missingFile(url: string, message = url): Error & { url: string } {
  dispatchEvent(new CustomEvent(MISSING_FILE, { detail: url }));
  return Object.assign(new Error(message), { url });
}

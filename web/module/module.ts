// Fetches the files ("parts") that the WebAssembly module is split into. web/generator/splitter/split.mjs lists them.

import { meta } from './meta';

declare global {
  interface Window {
    microsimModule?: Record<string, Promise<WebAssembly.Module>>;
  }
}

/** The part that every sim needs for its first frame. Each sim also has a part named after it. */
export const FIRST_PART = 'microsims';

/** The extra part that a sim needs for its first frame in a language other than English. */
export const languagePartOf = (sim: string): string => `${sim}-language`;

/** The URL of a part. All parts are in the same folder as the first one. */
export const partUrl = (part: string): string => meta('microsim-module').replace(/microsims(?=\.[^/]*$)/, part);

/** Fetches and compiles a part. The cache is on `window` so that all of the page's scripts share it. */
export const fetchAndCompilePart = (part: string): Promise<WebAssembly.Module> =>
  ((window.microsimModule ??= {})[part] ??= WebAssembly.compileStreaming(fetch(partUrl(part))));

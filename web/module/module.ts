// Fetches the files ("parts") that the WebAssembly module is split into. web/generator/splitter/split.mjs lists them.

import { meta } from './meta';

declare global {
  interface Window {
    microsimModule?: Record<string, Promise<WebAssembly.Module>>;
  }
}

/** The part that every sim needs for its first frame. Each sim also has a part named after it. */
export const FIRST_PART = 'microsims';

/** The parts that a sim needs for its first moves. */
export const movesPartsOf = (sim: string): string[] => ['moves', `${sim}-moves`];

/** The remaining parts that a sim needs in English. */
export const laterPartsOf = (sim: string): string[] => ['more', `${sim}-more`];

/** The extra part that a sim needs for its first frame in a language other than English. */
export const languagePartOf = (sim: string): string => `${sim}-language`;

/** The URL of a part. All parts are in the same folder as the first one. */
export const partUrl = (part: string): string => meta('microsim-module').replace(/microsims(?=\.[^/]*$)/, part);

/** Fetches and compiles a part. The cache is on `window` so that all of the page's scripts share it. */
export const fetchAndCompilePart = (part: string): Promise<WebAssembly.Module> =>
  ((window.microsimModule ??= {})[part] ??= WebAssembly.compileStreaming(fetch(partUrl(part))));

/** The longest that the page itself may have taken to arrive for its server to count as nearby. */
const NEARBY_MS = 30;

/**
 * Whether the page came from the cache, this computer or the local network. The parts then arrive faster than the browser
 * can use them, so there is no reason to request them in stages.
 */
export function isServerNearby(): boolean {
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return !!page?.responseEnd && page.responseEnd - page.requestStart < NEARBY_MS;
}

// Fetches the files ("parts") that the WebAssembly module is split into. web/generator/splitter/split.mjs lists them.

import { usesTables } from '../common/language';
import { meta } from './meta';

declare global {
  interface Window {
    microsimModule?: Record<string, Promise<WebAssembly.Module>>;
  }
}

/** The part that every sim needs for its first frame. Each sim also has a part named after it. */
export const FIRST_PART = 'microsims';

/**
 * The parts that a sim needs, by stage: for its first frame, for its first moves, and for everything else. A translated
 * page needs two more than an English one.
 */
export const stagesOf = (sim: string, isTranslated = usesTables()): [string[], string[], string[]] => [
  [FIRST_PART, sim, ...(isTranslated ? [`${sim}-language`] : [])],
  ['moves', `${sim}-moves`],
  ['more', `${sim}-more`, ...(isTranslated ? [`${sim}-language-more`] : [])],
];

/** The URL of a part. All parts are in the same folder as the first one. */
export const partUrl = (part: string, firstUrl = meta('microsim-module')): string =>
  firstUrl.replace(/microsims(?=\.[^/]*$)/, part);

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

/** Stored in history.state during a retry, to prevent a reload loop. */
const RETRY_STATE = 'microsim-again';

/** Reloads the page and its scripts, in case they came from a cache. Returns false if that has already been tried. */
export function retryLoad(): boolean {
  if (history.state === RETRY_STATE) return false;
  history.replaceState(RETRY_STATE, '');
  Promise.allSettled([...document.scripts].map(({ src }) => src && fetch(src, { cache: 'reload' }))).then(() =>
    location.reload(),
  );
  return true;
}

/**
 * Allows retryLoad() to reload the page again. Call this only after every file has loaded, or a missing file would
 * cause an endless reload loop.
 */
export function clearRetryState(): void {
  if (history.state === RETRY_STATE) history.replaceState(null, '');
}

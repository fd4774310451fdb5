// Fetches the sim's WebAssembly module and its font, and reloads a page whose files may have come from a cache.

import { meta } from './meta';

/** The scenes' font, relative to the page. Dear ImGui trusts a font file, so the browser checks its `integrity` first. */
declare const SCENE_FONT: { url: string; integrity: string };

declare global {
  /** The downloads are on `window`, because begin.ts starts them and page.ts uses them. */
  interface Window {
    microsimModule?: Promise<WebAssembly.Module>;
    microsimFont?: Promise<ArrayBuffer>;
  }
}

export const fontUrl = (): string => SCENE_FONT.url;

export const fetchModule = (): Promise<WebAssembly.Module> =>
  (window.microsimModule ??= WebAssembly.compileStreaming(fetch(meta('microsim-module'))));

export const fetchFont = (): Promise<ArrayBuffer> =>
  (window.microsimFont ??= fetch(SCENE_FONT.url, { integrity: SCENE_FONT.integrity }).then((file) =>
    file.arrayBuffer(),
  ));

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

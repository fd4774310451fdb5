// Fetches the sim's WebAssembly module and its font, and reloads a page whose files may have come from a cache.

import { meta } from './meta';

/** The scenes' font, relative to the page. Dear ImGui trusts a font file, so the browser checks its `integrity` first. */
declare const SCENE_FONT: { url: string; integrity: string };

declare global {
  /** The downloads are on `window`, because begin.ts starts them and page.ts uses them. */
  interface Window {
    microsimModule?: Promise<WebAssembly.Module>;
    microsimFont?: Promise<ArrayBuffer>;
    /** Likewise, any of the page's scripts may start a retry. */
    microsimRetry?: Promise<void>;
  }
}

export const fontUrl = (): string => SCENE_FONT.url;

export async function downloadModule(cache: RequestCache = 'default'): Promise<WebAssembly.Module> {
  const response = await fetch(meta('microsim-module'), { cache });
  // Streaming compilation needs the right MIME type, which not every server sends.
  if (response.headers.get('content-type') === 'application/wasm') return WebAssembly.compileStreaming(response);
  return WebAssembly.compile(await response.arrayBuffer());
}

export const downloadFont = async (cache: RequestCache = 'default'): Promise<ArrayBuffer> =>
  (await fetch(SCENE_FONT.url, { integrity: SCENE_FONT.integrity, cache })).arrayBuffer();

export const fetchModule = (): Promise<WebAssembly.Module> => (window.microsimModule ??= downloadModule());

export const fetchFont = (): Promise<ArrayBuffer> => (window.microsimFont ??= downloadFont());

function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    // The @media rules that addStyles() inserts get into a style sheet that failed, too.
    return [...(sheet?.cssRules ?? [])].some((rule) => rule instanceof CSSStyleRule);
  } catch {
    // A browser may throw for a style sheet that failed, but also throws for every one in a sandboxed frame.
    return origin === 'null';
  }
}

/** Whether our style sheets have arrived. */
export const hasStyles = (): boolean =>
  [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet][href^="../shared/"]')].every(hasRules);

/** Stored in history.state during a retry, to prevent a reload loop. */
const RETRY_STATE = 'microsim-again';

/**
 * Replaces the cached page, and the scripts and styles that it still names. The others are gone from the server, so
 * asking for them would take them from the other sims of a book, whose cached pages still use them.
 */
async function refreshCache(): Promise<void> {
  const fetchAgain = async (url: string) => (await fetch(url, { cache: 'reload' })).text();
  const html = await fetchAgain(location.href);
  const urls = [...document.querySelectorAll('script[src], link[rel=stylesheet]')].map(
    (file) => file.getAttribute('src') ?? file.getAttribute('href')!,
  );
  await Promise.allSettled(urls.filter((url) => html.includes(url)).map(fetchAgain));
}

/** Reloads the page and its files, in case they came from a cache. Returns false if that has already failed. */
export function retryLoad(): boolean {
  if (history.state !== RETRY_STATE) {
    history.replaceState(RETRY_STATE, '');
    const reload = () => location.reload();
    window.microsimRetry = refreshCache().then(reload, reload);
  }
  return !!window.microsimRetry;
}

/**
 * Allows retryLoad() to reload the page again. Call this only once the sim runs, or a missing file would cause an
 * endless reload loop.
 */
export function clearRetryState(): void {
  if (history.state === RETRY_STATE && hasStyles()) history.replaceState(null, '');
}

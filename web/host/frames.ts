// Helpers for the sims on a host page, both plain iframes and <micro-sim> elements.

import { simIdIn } from '../common/borrowing';
import { element } from '../common/element';

/** The iframes whose sim has sent at least one message. */
export const connectedFrames = new WeakSet<HTMLIFrameElement>();

/** Every <micro-sim> on the page, including those in shadow trees. */
export const elements = new Set<HTMLElement>();

/** All sims on the page: iframes with the class "microsim", and <micro-sim> elements. */
export const sims = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('iframe.microsim'), ...elements];

/** Makes a plain iframe a sim if it is the source of one of our messages. */
export function adoptFrame(source: unknown): HTMLIFrameElement | undefined {
  const frame = [...document.querySelectorAll('iframe')].find((each) => each.contentWindow === source);
  frame?.classList.add('microsim');
  return frame;
}

/** Asks the plain iframes that may hold a sim for a reply, in case they sent their messages before this script ran. */
export function probeFrames(): void {
  for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe:not(.microsim)'))
    if (/\/(main|offline)\.html/.test(frame.src)) postToSim(frame, { op: 'size' });
}

export const frameOf = (sim: HTMLElement): HTMLIFrameElement =>
  sim.shadowRoot?.querySelector('iframe') ?? (sim as HTMLIFrameElement);

const requestedUrls = new WeakMap<HTMLIFrameElement, string>();

/** The URL that the iframe was last told to load. */
export const frameUrl = (frame: HTMLIFrameElement): string => requestedUrls.get(frame) ?? frame.src;

export function postToSim(frame: HTMLIFrameElement, message: object): void {
  frame.contentWindow?.postMessage({ type: 'microsim', id: simIdIn(frameUrl(frame)), ...message }, '*');
}

/** The URL of a sim's static image, which sits next to its page. */
export const imageUrl = (url: string): string => `${new URL(`${simIdIn(url)}.png`, url)}`;

/** Parses a query string such as "n=5&Seed=7", lowercasing the names. */
export const parseSettings = (text: string): URLSearchParams =>
  new URLSearchParams([...new URLSearchParams(text)].map(([name, value]) => [name.toLowerCase(), value]));

/** The parameters in a URL's query and fragment. */
export const settingsFromUrl = (href: string): URLSearchParams =>
  parseSettings(href.replace(/^[^?#]*/, '').replace('#', '&'));

let reloadCount = 0;

/** What a link needs in order to borrow a frame with these parameters, which include the sim's `name`. */
export const borrowing = (frame: URLSearchParams | string): string => `&defaults=${encodeURIComponent(`${frame}`)}`;

/** Plays a link in a plain iframe. An earlier link may have replaced its `src`. */
export function borrowFrame(frame: HTMLIFrameElement, link: string): void {
  const own = settingsFromUrl(frame.src);
  navigate(frame, link, borrowing(own.get('defaults') ?? `name=${simIdIn(frame.src)}&${own}`));
}

/**
 * Navigates an iframe without adding a history entry, so the Back button still leaves the host page. `extraParams`
 * is appended, as in "&theme=dark".
 */
export function navigate(frame: HTMLIFrameElement, link: string, extraParams = ''): void {
  const url = new URL(link, document.baseURI);
  if (url.pathname.endsWith('/main.html')) {
    // Move the parameters to the fragment, because some servers drop the query when they redirect.
    if (!url.hash && url.search.includes('=')) [url.hash, url.search] = [url.search.slice(1), ''];
    // main.html can't fetch its WebAssembly module from a file: URL.
    if (url.protocol === 'file:' && origin === 'null')
      url.pathname = url.pathname.replace(/main\.html$/, 'offline.html');
  }
  url.hash += extraParams;
  if (!url.hash && frame.src.includes('?')) url.hash = '&'; // so the sim doesn't fall back to the query in `src`
  const href = url.href;
  requestedUrls.set(frame, href);
  if (connectedFrames.has(frame)) {
    // Changing only the fragment doesn't reload the page, and is lost if the iframe is still loading. Force a reload
    // with a counter in the query, which the sim ignores.
    if (url.hash) url.search += `${url.search && '&'}${++reloadCount}`;
    return frame.contentWindow!.location.replace(url);
  }
  // No sim is running in the iframe yet. Reinserting it loads the new URL and still honors loading="lazy".
  const { parentNode, nextSibling } = frame;
  frame.remove();
  frame.src = href;
  parentNode!.insertBefore(frame, nextSibling);
}

/** Adds CSS in a way that works even if the CSP forbids <style>. Older browsers fall back to <style>. */
export function addStyles(tree: Document | ShadowRoot, rules: string): void {
  if (!('adoptedStyleSheets' in tree)) {
    ((tree as Document).head ?? tree).append(element('style', {}, rules));
    return;
  }
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  tree.adoptedStyleSheets = [...tree.adoptedStyleSheets, sheet];
}

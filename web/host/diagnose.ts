// Diagnoses why an iframe shows no sim. This code can't be lazy-loaded, because the sims folder may be what's missing.

import { element } from '../common/element';
import { imageUrl } from './frames';

export const DATA_SIMS_ADVICE = 'Name the folder “sims” in an attribute data-sims, here or on <html>.';

/**
 * How long to wait for a sim's first message before reporting that no sim answered. A sim sends it before the iframe's
 * load event, but a busy browser may deliver it late.
 */
const MESSAGE_TIMEOUT_MS = 4000;

/** Explains what went wrong and how to fix it. `frameDocument` is the document in the iframe, if it is accessible. */
export async function diagnoseMissingSim(
  url: string,
  frameDocument: Document | null,
  isMissing: () => boolean,
): Promise<(string | Node)[]> {
  const href = url.split('#')[0]!;
  const link = element('a', { href: url }, href);
  // Scripts can't read the headers of a cross-origin response.
  const response = href.startsWith(`${origin}/`) ? await fetch(href).catch(() => {}) : undefined;
  const header = (name: string) => response?.headers.get(name) ?? '';
  const isSimPage = /name="?microsim\b/.test((await response?.text().catch(() => '')) ?? '');
  const status = response && !response.ok && `status ${response.status}`;
  const missing = (remedy = '') => [
    'There is no sim at ',
    link,
    `: the answer is ${status || 'another page'}. ${DATA_SIMS_ADVICE}${remedy}`,
  ];
  const foundBut = (problem: string) => ['The sim is at ', link, `, but ${problem}`];

  if (frameDocument) {
    const worker = frameDocument.defaultView?.navigator.serviceWorker?.controller?.scriptURL;
    const remedy = worker
      ? ` The service worker ${worker} controls the frame: exclude the folder “sims” from its fallback page (navigateFallbackDenylist in Workbox).`
      : '';
    if (isSimPage)
      return foundBut(
        `the frame got ${frameDocument.contentType === 'text/html' ? 'another page' : `${frameDocument.contentType}, not text/html`}.${remedy}`,
      );
    return missing(remedy);
  }
  if (status) return missing();
  // Browsers ignore X-Frame-Options when frame-ancestors is present.
  const ancestors = /frame-ancestors[^;,]*/.exec(header('Content-Security-Policy'))?.[0];
  if (isSimPage && (ancestors ? !/'self'| \*( |$)/.test(ancestors) : /deny/i.test(header('X-Frame-Options')))) {
    const problem = ancestors ? `Content-Security-Policy: ${ancestors}` : 'X-Frame-Options: DENY';
    return foundBut(
      `its server forbids frames with the header “${problem}”. For the folder “sims” it must say ${ancestors ? "'self'" : 'SAMEORIGIN'}.`,
    );
  }
  await new Promise((resolve) => setTimeout(resolve, MESSAGE_TIMEOUT_MS));
  if (!isMissing()) return []; // creating the picture would download it
  const causes = href.startsWith('file:')
    ? 'A page on a disk needs that file, so copy with --offline.'
    : 'If the link works, look for X-Frame-Options or frame-ancestors in its headers, and for frame-src in the policy of this page.';
  const picture: HTMLElement = element('img', { alt: '', src: imageUrl(url), onerror: () => picture.remove() });
  return [picture, 'No sim answered at ', link, `. ${causes}`];
}

// Finds out why a frame shows no sim. This cannot be loaded later: the folder of the sims may be what is missing.

import { element, withElement } from '../common/element';
import { say } from './say';

export const advice = (): string => say('advice', { tag: '<html>' });

/** A sim announces itself before its frame has loaded, but a busy browser may deliver the message later. */
const PATIENCE_MS = 4000;

/** Says what was checked and what may help. `page` is what the frame shows instead, if scripts can see it. */
export async function whyAbsent(address: string, page: Document | null): Promise<(string | Node)[]> {
  const href = address.split('#')[0]!;
  const link = element('a', { href: address }, href);
  // Another site does not show its headers to scripts.
  const answer = href.startsWith(`${origin}/`) ? await fetch(href).catch(() => {}) : undefined;
  const header = (name: string) => answer?.headers.get(name) ?? '';
  const isThere = /name="?microsim\b/.test((await answer?.text().catch(() => '')) ?? '');
  const about = (key: Parameters<typeof say>[0], values = {}) => withElement(link, (place) => say(key, { ...values, link: place }));
  const missing = () => [...(answer && !answer.ok ? about('bad_status', { status: answer.status }) : about('other_page')), ' ', advice()];

  if (page) {
    const worker = page.defaultView?.navigator.serviceWorker?.controller?.scriptURL;
    const type = page.contentType;
    return [...(isThere ? about(type === 'text/html' ? 'got_page' : 'got_type', { type }) : missing()), ...(worker ? [' ', say('worker', { worker })] : [])];
  }
  if (answer && !answer.ok) return missing();
  // Browsers ignore X-Frame-Options if there is a frame-ancestors.
  const ancestors = /frame-ancestors[^;,]*/.exec(header('Content-Security-Policy'))?.[0];
  if (isThere && (ancestors ? !/'self'| \*( |$)/.test(ancestors) : /deny/i.test(header('X-Frame-Options')))) {
    const [sent, needed] = ancestors ? [`Content-Security-Policy: ${ancestors}`, "'self'"] : ['X-Frame-Options: DENY', 'SAMEORIGIN'];
    return about('forbidden', { sent, needed });
  }
  await new Promise((later) => setTimeout(later, PATIENCE_MS));
  return about(href.startsWith('file:') ? 'no_file' : 'no_answer');
}

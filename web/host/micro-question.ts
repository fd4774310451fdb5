// The <micro-question> custom element: a question with a saved answer box.
//
//   <micro-question id="why-overlap">Why must the two quorums overlap?</micro-question>
//
// Most pages assign nothing, so this only loads questions.js (questions.ts), which does the work.

import { element } from '../common/element';
import { simsFolderUrl } from './micro-sim';
import { findResultsLink } from './results-link';

declare global {
  /** Gives a question its box, or an error that says why it can't have one. `script` is the URL of questions.js. */
  var microsimAddBox: ((question: HTMLElement, script: string) => void) | undefined;
}

let loading: Promise<unknown> | undefined;

/** Unlike a module, a plain script also loads in a page that was opened from a disk. */
const load = (src: string): Promise<unknown> =>
  (loading ??= new Promise((onload) => document.head.append(element('script', { src, onload, onerror: onload }))));

/** A page without questions is an assignment if it links to My results. With instant navigation, it may come later. */
export function watchForResultsLink(): void {
  const check = () => {
    const link = loading ? undefined : findResultsLink();
    if (link) void load(new URL('questions.js', link.href).href);
    if (loading) observer.disconnect();
  };
  const observer = new MutationObserver(check);
  observer.observe(document.body, { childList: true, subtree: true });
  check();
}

// HTMLElement doesn't exist during server-side rendering.
export class QuestionElement extends (globalThis.HTMLElement ?? Object) {
  async connectedCallback(): Promise<void> {
    const src = `${simsFolderUrl(this)}shared/questions.js`;
    await load(src);
    if (globalThis.microsimAddBox) microsimAddBox!(this, src);
    else this.append(element('p', {}, `${src} didn't load, so this question has no answer box.`));
  }
}

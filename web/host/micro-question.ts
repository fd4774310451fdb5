// The <micro-question> custom element: a question with a saved answer box.
//
//   <micro-question id="why-overlap">Why must the two quorums overlap?</micro-question>
//
// Most pages assign nothing, so this only loads questions.js (questions.ts), which does the work.

import { element } from '../common/element';
import { simsFolderUrl } from './micro-sim';

declare global {
  /** Gives a question its box, or an error that says why it can't have one. `script` is the URL of questions.js. */
  var microsimAddBox: ((question: HTMLElement, script: string) => void) | undefined;
}

let loading: Promise<unknown> | undefined;

const scriptFor = (user: Element) => `${simsFolderUrl(user)}shared/questions.js`;

/** Unlike a module, a plain script also loads in a page that was opened from a disk. */
const load = (src: string): Promise<unknown> =>
  (loading ??= new Promise((onload) => document.head.append(element('script', { src, onload, onerror: onload }))));

/** A page without questions is an assignment if it links to My results. With instant navigation, it may come later. */
export function loadIfAssignment(): void {
  const link = !loading && document.querySelector('a[href*="shared/results"]');
  if (link) void load(scriptFor(link));
}

// HTMLElement doesn't exist during server-side rendering.
export class QuestionElement extends (globalThis.HTMLElement ?? Object) {
  async connectedCallback(): Promise<void> {
    const src = scriptFor(this);
    await load(src);
    if (globalThis.microsimAddBox) microsimAddBox!(this, src);
    else this.append(element('p', {}, `${src} didn't load, so this question has no answer box.`));
  }
}

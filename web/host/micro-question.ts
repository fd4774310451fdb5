// The <micro-question> custom element: a question with a saved answer box.
//
//   <micro-question id="why-overlap">Why must the two quorums overlap?</micro-question>
//
// Most pages have none, so this only loads questions.js (questions.ts), which does the work.

import { element } from '../common/element';
import { simsFolderUrl } from './micro-sim';

declare global {
  /** Gives a question its box, or throws an Error that tells the author why it can't have one. */
  var microsimAddBox: ((question: HTMLElement) => void) | undefined;
}

let script: Promise<unknown> | undefined;

/** Unlike a module, a plain script also loads in a page that was opened from a disk. */
const loadScript = (src: string) =>
  new Promise((settled) => document.head.append(element('script', { src, onload: settled, onerror: settled })));

async function addBox(question: HTMLElement): Promise<void> {
  const url = new URL('shared/questions.js', simsFolderUrl(question));
  // The results page can only read what was stored on its own site.
  if (url.origin !== location.origin) throw new Error('The sims have to be on the same site as this page.');
  await (script ??= loadScript(url.href));
  if (document.readyState === 'loading') await new Promise((parsed) => addEventListener('DOMContentLoaded', parsed));
  if (!globalThis.microsimAddBox) {
    script = undefined;
    throw new Error(`${url} didn't load. Reload the page, and check that the sims were copied with their lessons.`);
  }
  if (question.isConnected) microsimAddBox!(question);
}

// HTMLElement doesn't exist during server-side rendering.
export class QuestionElement extends (globalThis.HTMLElement ?? Object) {
  readonly #tree = this.attachShadow({ mode: 'open' });

  connectedCallback(): void {
    this.#tree.replaceChildren(element('slot'));
    addBox(this).catch(({ message }) => {
      const error = element('p', { lang: 'en' }, element('b', {}, 'This question has no answer box. '), message);
      this.#tree.replaceChildren(element('slot'), error);
    });
  }
}

// A notice over the scene's upper edge, for instance about a parameter that was ignored, or a picture that cannot be drawn.

import { element } from '../common/element';
import english from './notice.texts.json';
import { wordsOf } from '../common/words';

const say = wordsOf('page', english);

/** Screen readers announce new text in an element only if the element has been in the page for a moment. */
export const SOON_MS = 100;

/** Shows the sentences until they are dismissed. */
export function showNotice(sentences: (string | Node)[]): void {
  const dismiss = element('button', { type: 'button', className: 'round', textContent: '×' });
  dismiss.setAttribute('aria-label', say('dismiss'));
  const notice = element(
    'div',
    { className: 'notice' },
    element('div', {}, ...sentences.map((sentence) => element('p', {}, sentence))),
    dismiss,
  );
  dismiss.addEventListener('click', () => leave(notice));
  setTimeout(() => document.querySelector('.notices')!.prepend(notice), SOON_MS);
}

/** Removes an element. If it had the focus, the help button gets it. */
export function leave(element: HTMLElement): void {
  element.remove();
  document.querySelector<HTMLElement>('.help')?.focus({ preventScroll: true });
}

// Dismissible notices over the top of the scene, such as a warning about an invalid URL parameter.

import { element } from '../common/element';
import english from './notice.texts.json';
import { createTranslator } from '../common/words';

const say = createTranslator('page', english);

/**
 * How long to wait before filling a new live region. Screen readers announce changes to a live region only after it has
 * been in the page for a moment.
 */
export const LIVE_REGION_DELAY_MS = 100;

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
  dismiss.addEventListener('click', () => removeAndRefocus(notice));
  setTimeout(() => document.querySelector('.notices')!.prepend(notice), LIVE_REGION_DELAY_MS);
}

/** Removes an element and moves focus to the menu's button, so that keyboard users don't lose their place. */
export function removeAndRefocus(element: HTMLElement): void {
  element.remove();
  document.querySelector<HTMLElement>('.dots')?.focus({ preventScroll: true });
}

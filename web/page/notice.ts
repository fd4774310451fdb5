// Dismissible notices over the top of the scene, such as a warning about an invalid URL parameter.

import { closeButton, element } from '../common/element';
import english from './notice.texts.json';
import { createTranslator } from '../common/words';

const say = createTranslator('page', english);

/**
 * How long to wait before filling a new live region. Screen readers announce changes to a live region only after it has
 * been in the page for a moment.
 */
const LIVE_REGION_DELAY_MS = 100;

/** Like showNotice(), but the reader's first move also dismisses it, so that it doesn't cover the run. */
export function showUntilFirstMove(sentences: string[]): void {
  const notice = showNotice(sentences);
  const dismiss = ({ target }: Event) => {
    if ((target as Element).closest?.('.scene, .controls, .goals, .story')) notice.remove();
  };
  for (const type of ['pointerup', 'click', 'input']) addEventListener(type, dismiss, true);
}

/** Shows the sentences and any buttons until they are dismissed, in place of an identical notice. */
export function showNotice(sentences: (string | Node)[], ...buttons: Node[]): HTMLElement {
  const dismiss = closeButton(say('dismiss'), () => {
    notice.remove();
    document.querySelector<HTMLElement>('.dots')?.focus({ preventScroll: true }); // keyboard users keep their place
  });
  const notice = element(
    'div',
    { className: 'notice' },
    element('div', {}, ...sentences.map((sentence) => element('p', {}, sentence))),
    ...buttons,
    dismiss,
  );
  setTimeout(() => {
    const notices = document.querySelector('.notices')!;
    for (const earlier of notices.children) if (earlier.textContent === notice.textContent) earlier.remove();
    notices.prepend(notice);
  }, LIVE_REGION_DELAY_MS);
  return notice;
}

// Keeps large pastes out of the text box, where laying out a class's hand-ins would block the page for seconds.

import { say } from '../say';
import { formatted } from './view';

/** In characters. The box gets a line that stands for anything longer, and can be deleted like any other. */
const MAX_SHOWN = 20_000;

/** Returns a function that gives the box's text with those pastes in their places. */
export function holdLargePastes(box: HTMLTextAreaElement): () => string {
  const pastes = new Map<string, string>();
  box.addEventListener('beforeinput', (event) => {
    const text = event.data ?? event.dataTransfer?.getData('text/plain') ?? '';
    if (text.length <= MAX_SHOWN) return;
    event.preventDefault();
    const label = `[${say('check.script.large_paste', { number: pastes.size + 1, count: formatted(text.length) })}]`;
    pastes.set(label, text);
    box.setRangeText(`${label}\n`, box.selectionStart, box.selectionEnd, 'end');
  });
  return () => box.value.replace(/\[[^[\]\n]*\]/g, (label) => pastes.get(label) ?? label);
}

// The input that Undo depends on: its shortcut, and where the drag of a slider begins and ends.

import type { Engine } from '../../module/engine';

/** Elements that have an undo of their own, or that cover the sim. */
const EXEMPT = 'textarea, [contenteditable], dialog, [type=text], [type=number]';

/** Latin letters and punctuation come before this in Unicode. */
const FIRST_GREEK_LETTER = '\u0370';

/** Ctrl+Z, or Command+Z on a Mac. */
export function onUndoKey(canUndo: () => boolean, undo: () => void): void {
  addEventListener('keydown', (event) => {
    const { key, code, ctrlKey, metaKey, shiftKey, altKey, target } = event;
    // A layout without Latin letters uses the key where a US keyboard has its Z.
    const isZ = key >= FIRST_GREEK_LETTER ? code === 'KeyZ' : /^z$/i.test(key);
    const isShortcut = (ctrlKey || metaKey) && !shiftKey && !altKey && isZ;
    if (!isShortcut || (target as Element).closest?.(EXEMPT) || !canUndo()) return;
    event.preventDefault();
    undo();
  });
}

/** A drag lasts for as long as a pointer or a key is held down on a slider. */
export function trackDrags(engine: Engine): void {
  let isDragging = false;
  const track = (event: Event) => {
    if ((event as KeyboardEvent).repeat) return;
    const begins = event.type.endsWith('down') && (event.target as HTMLInputElement).type === 'range';
    if (begins || isDragging) engine.setDragging(begins);
    isDragging = begins;
  };
  // A finger can still move a slider after `pointercancel`, until it lifts.
  for (const type of ['pointerdown', 'pointerup', 'touchend', 'touchcancel', 'keydown', 'keyup'])
    addEventListener(type, track, true);
}

// Ctrl+Z, or Command+Z on a Mac.

/** Elements that have an undo of their own, or that cover the sim. */
const EXEMPT = 'textarea, [contenteditable], dialog, [type=text], [type=number]';

export function onUndoKey(canUndo: () => boolean, undo: () => void): void {
  addEventListener('keydown', (event) => {
    const { key, ctrlKey, metaKey, shiftKey, altKey, target } = event;
    const isShortcut = (ctrlKey || metaKey) && !shiftKey && !altKey && key.toLowerCase() === 'z';
    if (!isShortcut || (target as Element).closest?.(EXEMPT) || !canUndo()) return;
    event.preventDefault();
    undo();
  });
}

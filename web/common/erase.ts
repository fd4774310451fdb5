// Erases everything that we have stored, for the next person at a shared computer.

import { announceErasure } from './browser-storage';
import { restartPage } from './restart';
import { shareErasure } from './share-work';
import { keysStartingWith, remove } from './storage';
import { PROGRESS, SETTINGS, WRITING } from './stored';

/** It may hold a copied hand-in. Unlike the Clipboard API, this finishes before the page reloads, and works over HTTP. */
function overwriteClipboard(): void {
  const overwrite = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', ' ');
    event.preventDefault();
  };
  // Without a selection, Safari only copies if this event is canceled.
  addEventListener('beforecopy', (event) => event.preventDefault());
  addEventListener('copy', overwrite, { once: true });
  document.execCommand('copy');
}

export function eraseEverything(): void {
  overwriteClipboard();
  for (const key of [...PROGRESS, ...WRITING, ...SETTINGS].flatMap(keysStartingWith)) remove(key);
  if (!announceErasure()) shareErasure();
  restartPage();
}

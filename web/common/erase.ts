// Erases everything that we have stored, for the next person at a shared computer. The first move doesn't need it.

import { announceErasure } from './browser-storage';
import { restartPage } from './restart';
import { keysStartingWith, remove } from './storage';
import { PROGRESS, SETTINGS, WRITING } from './stored';

export function eraseEverything(): void {
  for (const key of [...PROGRESS, ...WRITING, ...SETTINGS].flatMap(keysStartingWith)) remove(key);
  announceErasure();
  restartPage();
}

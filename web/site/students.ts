// The student page's script. It checks off finished work and keeps the sim's place. embed.js adds the answer boxes.

import { progressOf, readOutlines } from './progress-of';
import { loadBookmark, saveBookmark } from '../common/bookmark';
import { watchProgress } from '../common/played';
import { requireElement } from '../common/element';
import { restartOnErasure } from '../common/restart';
import { repairedQuery } from '../common/url';
import { isInForeignFrame } from '../page/results/report';
import { carryUnsavedWork } from '../common/carry-work';
import { say } from './say';

restartOnErasure();
carryUnsavedWork();
requireElement('#embedded').hidden = !isInForeignFrame();

// In a narrow window, the sim is above the tasks.
for (const link of document.querySelectorAll('a[target=sim]')) {
  link.addEventListener('click', () => document.querySelector('.sim')!.scrollIntoView({ block: 'nearest' }));
}

const outline = readOutlines()[0]!;

// A reload puts the frame back at its `src`. The sim knows its place only under the URL that a link last gave it.
const frame = requireElement<HTMLIFrameElement>('iframe');
const bookmarkKey = `students/${outline.id}`;
const lastQuery = loadBookmark(bookmarkKey);
if (typeof lastQuery === 'string' && lastQuery && lastQuery !== repairedQuery(new URL(frame.src)))
  frame.contentWindow!.location.replace(`${frame.src.split(/[?#]/)[0]}#${lastQuery}`);
addEventListener('pagehide', () => {
  const simLocation = frame.contentDocument?.location;
  if (simLocation) saveBookmark(bookmarkKey, repairedQuery(simLocation));
});

const storyLink = document.querySelector<HTMLAnchorElement>('a[target=sim][href*="?story=1"]');
function show(): void {
  const { finished, solved } = progressOf(outline);
  // A student who comes back continues with the first step that is left.
  const next = outline.steps.find((id) => !finished.includes(id));
  const start = finished.length && next ? `?task=${next}` : '?story=1';
  if (storyLink) storyLink.search = storyLink.search.replace(/^[^&]*/, start); // the rest may name a language
  const counts = { finished: finished.length, steps: outline.steps.length };
  for (const status of document.querySelectorAll<HTMLElement>('.status')) {
    const { puzzle } = status.dataset;
    const isSolved = solved.some(({ id }) => id === puzzle);
    if (puzzle) status.textContent = isSolved ? say('lesson.script.solved') : '';
    else status.textContent = finished.length ? say('lesson.script.steps', counts) : '';
  }
}
show();
watchProgress(show);

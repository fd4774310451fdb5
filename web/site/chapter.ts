// The chapter page's script. It shows reading progress and solved puzzles, and restores the reader's last position.

import { attempt } from '../common/attempt.mjs';
import { readLocal, writeLocal } from '../common/browser-storage';
import { requireElement, setHidden } from '../common/element';
import { solvedPuzzles, watchProgress } from '../common/played';
import { restartOnErasure } from '../common/restart';

/** Its `place` is a heading's id, and how many pixels past it the reader has scrolled. */
const STORAGE_KEY = 'microsims-chapter';
const RESUME_NOTICE_MS = 5000;

const headings = [...document.querySelectorAll('main :is(h1, h2)')];
const tableOfContents = requireElement<HTMLDetailsElement>('#parts');
const progressBar = requireElement<HTMLProgressElement>('progress');
const resumeNotice = requireElement('.resumed');
/** How far the reader has scrolled since resuming. Avoids scrollY, which jumps when a sim further up is resized. */
let scrolledSinceResume = () => 0;

const topOf = (target: Element): number => target.getBoundingClientRect().top;

/** The index of the section at viewport position `y`. */
const sectionAt = (y: number): number => Math.max(0, headings.filter((heading) => topOf(heading) <= y).length - 1);

function showProgress(): void {
  progressBar.value = scrollY / Math.max(1, document.documentElement.scrollHeight - innerHeight);
  const { id } = headings[sectionAt(innerHeight / 3)]!;
  for (const link of tableOfContents.querySelectorAll('a'))
    link.ariaCurrent = link.hash === `#${id}` ? 'location' : null;
  if (Math.abs(scrolledSinceResume()) > innerHeight / 4) setHidden(resumeNotice, true);
}

function savePosition(): void {
  const i = sectionAt(0);
  writeLocal(STORAGE_KEY, JSON.stringify({ place: [headings[i]!.id, -topOf(headings[i]!)] }));
}

/** Restores the saved position, unless the URL has a fragment or the browser restores it (after Back or a reload). */
function resumeReading(): void {
  const [navigationEntry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const place: [string, number] | undefined = attempt(() => JSON.parse(readLocal(STORAGE_KEY)!).place);
  const i = headings.findIndex(({ id }) => id === place?.[0]);
  if (location.hash || navigationEntry?.type !== 'navigate' || i < 1) return;
  // Don't overshoot the section, which is shorter if the window is wider than last time.
  scrollBy(0, Math.min(topOf(headings[i]!) + place![1], topOf(headings[i + 1] ?? requireElement('.end'))));
  const top = topOf(headings[i]!);
  scrolledSinceResume = () => top - topOf(headings[i]!);
  setHidden(resumeNotice, false);
  // Hide the notice after a while, since it may cover a button.
  setTimeout(() => resumeNotice.matches(':hover, :focus-within') || setHidden(resumeNotice, true), RESUME_NOTICE_MS);
}

function showSolvedPuzzles(): void {
  for (const puzzle of document.querySelectorAll<HTMLElement>('.puzzle')) {
    const { sim, task } = puzzle.dataset;
    setHidden(puzzle.querySelector<HTMLElement>('.solved')!, !solvedPuzzles(sim!).includes(task!));
  }
}

resumeNotice.querySelector('button')!.addEventListener('click', () => {
  scrollTo(0, 0);
  tableOfContents.querySelector('summary')!.focus();
});

const wideScreen = matchMedia('(min-width: 68rem)'); // where chapter.css puts the contents beside the text
const syncContents = () => (tableOfContents.open = wideScreen.matches);
wideScreen.addEventListener('change', syncContents);
syncContents();
for (const link of document.querySelectorAll('.place'))
  link.addEventListener('click', () => (tableOfContents.open = true));

// A puzzle is nearly as tall as the window, so it would open mostly out of sight.
const behavior = matchMedia('(prefers-reduced-motion)').matches ? 'instant' : 'smooth';
for (const puzzle of document.querySelectorAll<HTMLDetailsElement>('.puzzle'))
  puzzle.addEventListener('toggle', () => puzzle.open && puzzle.scrollIntoView({ behavior }));

restartOnErasure();
showSolvedPuzzles();
// A figure is a frame, so what it saves arrives here as it would from another tab.
watchProgress(showSolvedPuzzles);
resumeReading();
setHidden(progressBar, false);
showProgress();
addEventListener('scroll', () => {
  showProgress();
  savePosition();
});

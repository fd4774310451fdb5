// The script of the chapter: it shows how far one has read, and opens the page where one left it.

import { part } from '../common/element';
import { showGuesses, takeGuesses } from './guesses';
import { keep, kept } from './reading';
import { fitViews } from './views';

const RESUMED_MS = 5000;

const headings = [...document.querySelectorAll('main :is(h1, h2)')];
const list = part<HTMLDetailsElement>('#parts');
const progress = part<HTMLProgressElement>('progress');
const resumed = part('.resumed');
/** How far the reader has scrolled since. Not by scrollY: that changes when a sim further up gets its height. */
let sinceResumed = () => 0;

const topOf = (place: Element): number => place.getBoundingClientRect().top;

/** The part at that height of the window. */
const partAt = (y: number): number => Math.max(0, headings.filter((heading) => topOf(heading) <= y).length - 1);

function showPlace(): void {
  progress.value = scrollY / Math.max(1, document.documentElement.scrollHeight - innerHeight);
  const { id } = headings[partAt(innerHeight / 3)]!;
  for (const link of list.querySelectorAll('a')) link.ariaCurrent = link.hash === `#${id}` ? 'location' : null;
  if (Math.abs(sinceResumed()) > innerHeight / 4) resumed.hidden = true;
}

function keepPlace(): void {
  const i = partAt(0);
  keep({ place: [headings[i]!.id, -topOf(headings[i]!)] });
}

/** An address with a place leads there, and after Back or a reload the browser knows the place itself. */
function resume(): void {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const { place } = kept();
  const i = headings.findIndex(({ id }) => id === place?.[0]);
  if (location.hash || visit?.type !== 'navigate' || i < 1) return;
  // In a wider window than last time the part is shorter.
  scrollBy(0, Math.min(topOf(headings[i]!) + place![1], topOf(headings[i + 1] ?? part('.end'))));
  const top = topOf(headings[i]!);
  sinceResumed = () => top - topOf(headings[i]!);
  resumed.hidden = false;
  // It may lie over a button.
  setTimeout(() => (resumed.hidden ||= !resumed.matches(':hover, :focus-within')), RESUMED_MS);
}

resumed.querySelector('button')!.addEventListener('click', () => {
  keep({ guesses: {} });
  showGuesses();
  scrollTo(0, 0);
  list.querySelector('summary')!.focus();
});

const wide = matchMedia('(min-width: 68rem)'); // chapter.css then has the list beside the text
const fold = () => (list.open = wide.matches);
wide.addEventListener('change', fold);
fold();
for (const link of document.querySelectorAll('.place')) link.addEventListener('click', () => (list.open = true));

fitViews();
takeGuesses();
showGuesses();
resume();
progress.hidden = false;
showPlace();
addEventListener('scroll', () => {
  showPlace();
  keepPlace();
});

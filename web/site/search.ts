// The front page's search box. Its index is a hidden list in the page (web/generator/site/search-index.mjs).

import { requireElement, setHidden } from '../common/element';
import { language } from '../common/language';
import { Matcher, type Searchable } from './matching';
import { say } from './say';

const MAX_RESULTS = 8;
const MAX_SUGGESTIONS = 3;

interface Entry extends Searchable {
  item: HTMLElement;
}

const box = requireElement('#search');
const input = requireElement<HTMLInputElement>('#search input');
const status = requireElement('#search [role=status]');
const popup = requireElement('.found');
const results = requireElement('#results');

const index: Entry[] = [...document.querySelectorAll<HTMLElement>('#search-index li')].map((item) => ({
  item,
  names: [item.querySelector('b')?.textContent ?? '', ...item.dataset.aliases!.split('|')].filter(Boolean),
  text: item.querySelector('p')?.textContent ?? '',
}));
const isCovered = ({ item }: Entry) => item.dataset.kind !== 'uncovered';
/** Built on the first search, so that it doesn't delay the page. */
let matcher: Matcher<Entry> | undefined;

function search(query: string): { message: string; entries: Entry[] } {
  if (!query) return { message: '', entries: [] };
  matcher ??= new Matcher(index, language());
  const { matches, isGuess } = matcher.search(query);
  const covered = matches.filter(({ entry }) => isCovered(entry));
  // "Three-phase commit" is a topic of its own, although "two-phase commit" has most of its words.
  const topic = matches.find(
    ({ entry, isNamed, inName }) => !isCovered(entry) && isNamed && covered.every((other) => other.inName < inName),
  );
  if (topic) {
    const nearest = index.filter(({ item }) => item.dataset.id === topic.entry.item.dataset.nearest);
    return { message: say('gallery.script.uncovered', { query }), entries: nearest };
  }
  const entries = covered.slice(0, isGuess ? MAX_SUGGESTIONS : MAX_RESULTS).map(({ entry }) => entry);
  if (!entries.length) return { message: say('gallery.script.nothing', { query }), entries };
  // If the best match is a term, also offer the sim that teaches it.
  const sim = index.find(
    ({ item }) => item.dataset.kind === 'sim' && item.dataset.taughtIn === entries[0]!.item.dataset.taughtIn,
  );
  if (sim && !isGuess && !entries.includes(sim)) entries.splice(MAX_SUGGESTIONS, 0, sim);
  const message = isGuess
    ? say('gallery.script.nearest', { query })
    : say('gallery.script.results', { count: entries.length });
  return { message, entries };
}

function showResults(): void {
  const { message, entries } = search(input.value.trim());
  setHidden(popup, false);
  status.textContent = message;
  results.replaceChildren(...entries.map(({ item }) => item.cloneNode(true)));
}

const scrollBehavior = (): ScrollBehavior => (matchMedia('(prefers-reduced-motion)').matches ? 'instant' : 'smooth');

function handleKey(event: KeyboardEvent): void {
  if (event.isComposing) return;
  const stops = [input, ...results.querySelectorAll('a')];
  const current = stops.indexOf(event.target as HTMLInputElement);
  if (event.key === 'ArrowDown') stops[current + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[current - 1]?.focus();
  else if (event.key === 'Enter' && current === 0) stops[1]?.click();
  else if (event.key === 'Escape') {
    input.value = '';
    input.focus();
    showResults();
  } else return;
  event.preventDefault();
}

export function startSearch(): void {
  input.addEventListener('input', () => {
    showResults();
    if (popup.getBoundingClientRect().bottom > innerHeight) box.scrollIntoView({ behavior: scrollBehavior() });
  });
  // The results cover part of the page, so hide them while the user is elsewhere.
  for (const type of ['pointerdown', 'focusin'])
    addEventListener(type, ({ target }) => setHidden(popup, !(target instanceof Node && box.contains(target))));
  box.addEventListener('keydown', handleKey);
  // The browser restores the query when the user comes back from a result.
  addEventListener('pageshow', () => {
    showResults();
    if (location.hash === '#search') input.focus();
  });
}

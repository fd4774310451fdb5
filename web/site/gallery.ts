// The front page's script. It runs the search, and shows this browser's progress along the path.

import { withoutBonus } from '../common/bonus';
import { element, requireElement, setHidden } from '../common/element';
import { clearPlayed, playedSims, recentWork, watchProgress } from '../common/played';
import { restartOnErasure } from '../common/restart';
import { shareWithOtherTabs } from '../common/share-work';
import { type Outline, progressOf, readOutlines } from './progress-of';
import { say } from './say';
import { startSearch } from './search';

restartOnErasure();
shareWithOtherTabs(); // so that Clear progress also reaches what storage has refused

const frame = requireElement<HTMLIFrameElement>('.hero iframe');
const continueLink = requireElement<HTMLAnchorElement>('#continue');
const resume = requireElement('#resume');
const startLabel = continueLink.textContent;
const outlines = readOutlines();

function readStation(outline: Outline) {
  const { finished, solved } = progressOf(outline);
  return {
    id: outline.id,
    item: requireElement(`[data-sim="${outline.id}"]`),
    step: outline.steps.map((id) => ({ id, isDone: finished.includes(id) })),
    puzzle: withoutBonus(outline.puzzles).map(({ id }) => ({ id, isDone: solved.some((puzzle) => puzzle.id === id) })),
  };
}

type Station = ReturnType<typeof readStation>;

const countDone = (tasks: Station['step']) => tasks.filter(({ isDone }) => isDone).length;
const star = (isFull: boolean) => element('span', { className: isFull ? 'star full' : 'star' });
const score = (puzzles: Station['puzzle']) => ({ solved: countDone(puzzles), count: puzzles.length });

function showMarks({ id, item, step, puzzle }: Station): void {
  const done = countDone(step);
  const wasPlayed = playedSims().includes(id);
  const text = done
    ? say('gallery.script.steps', { done, count: step.length })
    : wasPlayed
      ? say('gallery.script.played')
      : '';
  const stars = element('span', {
    className: 'stars',
    role: 'img',
    ariaLabel: say('gallery.script.solved', score(puzzle)),
  });
  stars.append(...puzzle.map(({ isDone }) => star(isDone)));
  item.querySelector('.marks')!.replaceChildren(puzzle.length ? stars : '', text);
  item.classList.toggle('played', !!text || countDone(puzzle) > 0);
}

/** The sim that the learner last worked in. Trying the live cluster doesn't count, because it opens no sim. */
const latestSim = () =>
  recentWork()
    .find((entry) => entry !== frame.dataset.step)
    ?.split('/')[0];

/** The first unfinished step from where the learner left off or, once there is none, the first unsolved puzzle. */
function findNextTask(stations: Station[]) {
  const latest = latestSim();
  const start = Math.max(
    0,
    stations.findIndex(({ id }) => id === latest),
  );
  for (const kind of ['step', 'puzzle'] as const) {
    for (const station of [...stations.slice(start), ...stations.slice(0, start)]) {
      // A challenge that is also a step has already had its turn.
      const skipped = kind === 'puzzle' ? station.step.map(({ id }) => id) : [];
      const index = station[kind].findIndex(({ id, isDone }) => !isDone && !skipped.includes(id));
      if (index >= 0) return { station, kind, index };
    }
  }
  return undefined;
}

function showContinue(next: ReturnType<typeof findNextTask>): void {
  if (!next) {
    continueLink.href = requireElement<HTMLAnchorElement>('nav a[href^="sims/shared/results"]').href;
    return resume.replaceChildren(say('gallery.script.all_done'));
  }
  const { station, kind, index } = next;
  const link = station.item.querySelector('a')!;
  const [number, title] = ['i', 'b'].map((part) => link.querySelector(part)!.textContent);
  continueLink.href = link.href.replace('?story=1', `?task=${station[kind][index]!.id}`);
  const place = say(`gallery.script.${kind}`, { number: index + 1, count: station[kind].length });
  resume.replaceChildren(element('b', {}, `${number}. ${title}`), ' ', place);
}

function showProgress(): void {
  const stations = outlines.map(readStation);
  const next = findNextTask(stations);
  for (const station of stations) {
    showMarks(station);
    station.item.ariaCurrent = station === next?.station ? 'step' : null;
  }
  const hasProgress = !!document.querySelector('.played');
  setHidden(requireElement('#played'), !hasProgress);
  const tally = score(stations.flatMap(({ puzzle }) => puzzle));
  if (tally.count) requireElement('#tally').replaceChildren(star(true), say('gallery.script.tally', tally));
  const hasStarted = hasProgress && !!latestSim();
  continueLink.textContent = hasStarted ? say('gallery.script.continue') : startLabel;
  setHidden(resume, !hasStarted);
  // A quick build lists no tasks, and keeps the link to the first sim.
  if (next || hasStarted) showContinue(next);
}

requireElement('#played button').addEventListener('click', () => {
  if (!confirm(say('gallery.script.confirm_clear'))) return;
  clearPlayed();
  showProgress();
  continueLink.focus(); // the button has just disappeared
});
showProgress();
watchProgress(showProgress);
// By then web/site/language.ts has added the URL's language to the stations' links.
addEventListener('DOMContentLoaded', showProgress);

// A page opened from disk can't fetch the module, but the offline page contains it.
if (location.protocol === 'file:') frame.src = frame.src.replace('/main.html', '/offline.html');

startSearch();

// Shows a checked hand-in. Everything that a student wrote goes into text nodes.

import { element } from '../../common/element';
import { replayUrl, say as sayResult } from '../../page/results/report';
import { say } from '../say';
import type { Puzzle, Work } from './compare';
import { STATUS_OF } from './outcome';
import type { Answer, HandIn } from './parse';

const warning = (text: string) => element('p', { className: 'unsaved' }, text);

export function handInView({ name, date, isCutShort }: HandIn, works: WorkView[]): HTMLElement {
  return element(
    'article',
    {},
    element(
      'h2',
      {},
      element('bdi', { translate: false }, name || say('check.script.no_name')),
      ' ',
      element('small', {}, date),
    ),
    isCutShort ? warning(say('check.script.incomplete')) : '',
    works.length ? '' : element('p', {}, say('check.script.no_work')),
    ...works.map((work) => work.element),
  );
}

/** A student's work in one sim, with the puzzles beside the answers. */
export class WorkView {
  readonly element: HTMLElement;
  private readonly tally = element('div', { className: 'tally' });
  private readonly rows: Map<Puzzle, HTMLElement>;
  private unchecked: number;

  constructor(readonly work: Work) {
    const { title, summary, lesson, puzzles, answers } = work;
    this.rows = new Map(puzzles.map((puzzle) => [puzzle, puzzleRow(puzzle)]));
    this.unchecked = puzzles.filter(({ outcome }) => !outcome).length;
    this.element = element(
      'div',
      { className: 'work' },
      element(
        'div',
        {},
        title && element('h3', {}, title),
        title && !lesson ? warning(say('check.script.missing_sim', { title })) : this.tally,
        element('ul', {}, ...this.rows.values()),
        summary && element('small', {}, say('check.script.summary', { summary })),
      ),
      element('dl', { className: 'answers' }, ...answers.flatMap(answerItem)),
    );
    this.showTally();
  }

  /** Call this once for each puzzle that had no outcome, as soon as it has one. */
  showOutcome(puzzle: Puzzle): void {
    this.rows.get(puzzle)!.replaceWith(puzzleRow(puzzle));
    this.unchecked--;
    this.showTally();
  }

  private showTally(): void {
    const { lesson, puzzles, claimedCount } = this.work;
    if (!lesson?.puzzles.length || this.unchecked) return;
    // A puzzle that is listed twice counts once.
    const solved = new Set(puzzles.filter(({ outcome }) => outcome === 'solved').map(({ title }) => title)).size;
    const counts = { solved, puzzles: lesson.puzzles.length, claimed: claimedCount };
    if (claimedCount > solved) this.tally.append(warning(say('check.script.claims_more', counts)));
    else this.tally.append(say('check.script.tally', counts));
  }
}

function puzzleRow({ title, wasShown, replay, outcome }: Puzzle): HTMLElement {
  const status = outcome ? STATUS_OF[outcome] : 'waiting';
  const label = title || say('check.script.no_title');
  const href = replay && status !== 'damaged' && replayUrl(`../${replay.sim}/main.html`, replay.link.query);
  let note = '';
  if (outcome && outcome !== 'solved') note = say(`check.script.${outcome}`);
  else if (outcome && wasShown) note = sayResult('results_shown');
  return element(
    'li',
    { className: status },
    element('b', {}, say(`check.script.${status}`)),
    element(
      'div',
      {},
      href ? element('a', { href, target: '_blank', rel: 'noopener' }, label) : label,
      element('small', {}, note),
    ),
  );
}

const answerItem = ({ question, answer }: Answer): HTMLElement[] => [
  element('dt', {}, question || say('check.script.other_text')),
  answer
    ? element('dd', { translate: false, dir: 'auto' }, answer)
    : element('dd', { className: 'unanswered' }, say('check.script.unanswered')),
];

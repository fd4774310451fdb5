// Shows a checked hand-in. Everything that a student wrote goes into text nodes.

import { element } from '../../common/element';
import { locale } from '../../common/language';
import { replayUrl, say as sayResult } from '../../page/results/report';
import { say } from '../say';
import type { Puzzle, Work } from './compare';
import { LIMITS } from './limits';
import { type Source, statusOf } from './outcome';
import type { Answer } from './parse';
import type { HandIn, OtherText } from './row';

const warning = (...content: (string | HTMLElement)[]) => element('p', { className: 'unsaved' }, ...content);

export const formatted = (count: number): string => count.toLocaleString(locale());

const formattedLimits = () => Object.fromEntries(Object.entries(LIMITS).map(([name, most]) => [name, formatted(most)]));

function problemView(problem: NonNullable<HandIn['problem']>): HTMLElement {
  const verdict = say(problem === 'damaged_code' ? 'check.script.damaged' : 'check.script.by_hand');
  return warning(element('strong', {}, verdict), element('br', {}), say(`check.script.${problem}`, formattedLimits()));
}

const foldedText = (label: string, text: string, open: boolean): HTMLElement =>
  element(
    'details',
    { open },
    element('summary', {}, label),
    element('pre', { translate: false, dir: 'auto', tabIndex: 0 }, text),
  );

function textLabel({ source, hasDamagedCode }: HandIn): string {
  if (source !== 'text') return say('check.script.pasted');
  return say(hasDamagedCode ? 'check.script.bad_code' : 'check.script.no_code');
}

const PLACES: OtherText['place'][] = ['above', 'links', 'below', 'copy', 'attachment'];

/** Each text shows once, although it may be at every link, or between two copies of the hand-in. */
function otherViews(others: OtherText[]): HTMLElement[] {
  const distinct = [...new Map(others.map((other) => [other.text, other])).values()];
  return PLACES.flatMap((place) => {
    const texts = distinct.filter((other) => other.place === place).map(({ text }) => text);
    return texts.length ? foldedText(say(`check.script.other_${place}`), texts.join('\n\n'), true) : [];
  });
}

const remark = (text: string): HTMLElement => element('p', { className: 'remark' }, element('bdi', {}, text));

function dateOf({ date, time }: HandIn): string {
  const copied = new Date(time);
  if (!time || Number.isNaN(copied.getTime())) return date;
  return copied.toLocaleString(locale(), { dateStyle: 'long', timeStyle: 'short' });
}

function twinView({ name, age, hasTwin }: HandIn): HTMLElement | string {
  if (age === 'older') return warning(say('check.script.older'));
  if (age === 'newest') return remark(say('check.script.newest'));
  if (!hasTwin) return '';
  return remark(say(name ? 'check.script.same_name' : 'check.script.same_work'));
}

export function handInView(handIn: HandIn, works: WorkView[]): HTMLElement {
  const { name, formerName, text, problem, others, envelopes, copies } = handIn;
  return element(
    'article',
    {},
    element(
      'h2',
      {},
      element('bdi', { translate: false }, name || say('check.script.no_name')),
      ' ',
      element('small', {}, dateOf(handIn)),
    ),
    ...[...new Set(envelopes)].map(remark),
    formerName && warning(say('check.script.renamed', { name: formerName })),
    copies > 1 ? remark(say('check.script.copies', { count: copies })) : '',
    twinView(handIn),
    problem ? problemView(problem) : '',
    text && foldedText(textLabel(handIn), text, !!problem),
    ...otherViews(others),
    works.length || problem ? '' : element('p', {}, say('check.script.no_work')),
    ...works.map((work) => work.element),
  );
}

/** A student's work in one sim, with the puzzles beside the answers. */
export class WorkView {
  readonly element: HTMLElement;
  private readonly tally = element('div', { className: 'tally' });
  private readonly rows: Map<Puzzle, HTMLElement>;
  private readonly source: Source;
  private unchecked: number;

  constructor(
    readonly work: Work,
    handIn: HandIn,
  ) {
    const { source } = handIn;
    this.source = source;
    const { title, isPage, summary, lesson, puzzles, answers } = work;
    this.rows = new Map(puzzles.map((puzzle) => [puzzle, puzzleRow(puzzle, source)]));
    this.unchecked = puzzles.filter(({ outcome }) => !outcome).length;
    this.element = element(
      'div',
      { className: 'work' },
      element(
        'div',
        {},
        title && element('h3', {}, title),
        title && !lesson && !isPage ? warning(say('check.script.missing_sim', { title })) : this.tally,
        element('ul', {}, ...this.rows.values()),
        summary && element('small', {}, say('check.script.summary', { summary })),
      ),
      element('dl', { className: 'answers' }, ...answers.flatMap((answer) => answerItem(answer, handIn))),
    );
    this.showTally();
  }

  /** Call this once for each puzzle that had no outcome, as soon as it has one. */
  showOutcome(puzzle: Puzzle): void {
    this.rows.get(puzzle)!.replaceWith(puzzleRow(puzzle, this.source));
    this.unchecked--;
    this.showTally();
  }

  private showTally(): void {
    const { lesson, puzzles, claimedCount } = this.work;
    if (!lesson?.puzzles.length || this.unchecked || this.source === 'fragments') return;
    // A puzzle that is listed twice counts once.
    const solved = new Set(puzzles.filter(({ outcome }) => outcome === 'solved').map(({ title }) => title)).size;
    const counts = { solved, puzzles: lesson.puzzles.length, claimed: claimedCount };
    if (claimedCount > solved) this.tally.append(warning(say('check.script.claims_more', counts)));
    else this.tally.append(say('check.script.tally', counts));
  }
}

function puzzleRow({ title, wasShown, replay, outcome }: Puzzle, source: Source): HTMLElement {
  const status = outcome ? statusOf(outcome, source) : 'waiting';
  const label = title || say('check.script.no_title');
  const href = replay && status !== 'damaged' && replayUrl(`../${replay.sim}/main.html`, replay.link.query);
  let note = '';
  if (outcome && outcome !== 'solved') note = say(`check.script.${outcome}`);
  else if (status === 'by_hand') note = say('check.script.replay_solves');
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

/** Only a code with no other text around it shows that there never was an answer. */
function missingAnswer({ source, problem, others }: HandIn): string {
  if (problem || others.length) return say('check.script.answer_elsewhere');
  return source === 'code' ? sayResult('results_unanswered') : say('check.script.no_answer_found');
}

function answerItem({ question, answer }: Answer, handIn: HandIn): HTMLElement[] {
  return [
    element('dt', {}, question),
    answer
      ? element('dd', { translate: false, dir: 'auto' }, answer)
      : element('dd', { className: 'unanswered' }, missingAnswer(handIn)),
  ];
}

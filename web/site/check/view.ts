// Shows one checked hand-in in full. Everything that a student wrote goes into text nodes.

import { element, newTabLink } from '../../common/element';
import { locale } from '../../common/language';
import { answerList, replayUrl, say as sayResult } from '../../page/results/report';
import { say } from '../say';
import type { Puzzle, Work } from './compare';
import { LIMITS } from './limits';
import { type Source, statusOf } from './outcome';
import type { HandIn, OtherText } from './row';

const warning = (...content: (string | HTMLElement)[]) => element('p', { className: 'unsaved' }, ...content);

export const formatted = (count: number): string => count.toLocaleString(locale());

const formattedLimits = () => Object.fromEntries(Object.entries(LIMITS).map(([name, most]) => [name, formatted(most)]));

export const problemText = (problem: NonNullable<HandIn['problem']>): string =>
  say(`check.script.${problem}`, formattedLimits());

function problemView(problem: NonNullable<HandIn['problem']>): HTMLElement {
  const verdict = say(problem === 'damaged_code' ? 'check.script.damaged' : 'check.script.by_hand');
  return warning(element('strong', {}, verdict), element('br', {}), problemText(problem));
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

export function handInView(handIn: HandIn): HTMLElement {
  const { name, formerName, text, problem, works, others, envelopes, copies } = handIn;
  return element(
    'article',
    {},
    element(
      'h3',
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
    ...works.map(withoutUnassigned(handIn)).map((work) => workView(work, handIn)),
  );
}

/** Leaves out what a lesson would have asked for, unless the hand-in shows that it was assigned. */
const withoutUnassigned =
  ({ sheets }: HandIn) =>
  (work: Work): Work => {
    const listed = sheets.flatMap(({ entries }) => entries.map((entry) => entry.work));
    const puzzles = work.puzzles.filter((puzzle) => listed.includes(puzzle));
    return { ...work, puzzles, answers: work.answers.filter((answer) => listed.includes(answer)) };
  };

/** A student's work in one sim, with the puzzles beside the answers. */
function workView(work: Work, handIn: HandIn): HTMLElement {
  const { title, isPage, summary, lesson, puzzles, answers } = work;
  const tally = element('div', { className: 'tally' }, tallyOf(work, handIn.source));
  const rows = puzzles.map((puzzle) => puzzleRow(puzzle, handIn.source));
  return element(
    'div',
    { className: 'work' },
    element(
      'div',
      {},
      title && element('h4', {}, title),
      title && !lesson && !isPage ? warning(say('check.script.missing_sim', { title })) : tally,
      element('ul', {}, ...rows),
      summary && element('small', {}, say('check.script.summary', { summary })),
    ),
    answerList(answers, missingAnswer(handIn)),
  );
}

/** Empty until every puzzle has its outcome. */
function tallyOf({ lesson, puzzles, claimedCount }: Work, source: Source): HTMLElement | string {
  if (!lesson || !puzzles.length || source === 'fragments' || puzzles.some(({ outcome }) => !outcome)) return '';
  // A puzzle that is listed twice counts once.
  const solved = new Set(puzzles.filter(({ outcome }) => outcome === 'solved').map(({ title }) => title)).size;
  const counts = { solved, puzzles: puzzles.length, claimed: claimedCount };
  return claimedCount > solved ? warning(say('check.script.claims_more', counts)) : say('check.script.tally', counts);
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
    element('div', {}, href ? newTabLink(href, label) : label, element('small', {}, note)),
  );
}

/** Only a code with no other text around it shows that there never was an answer. */
export function missingAnswer({ source, problem, others }: HandIn): string {
  if (problem || others.length) return say('check.script.answer_elsewhere');
  return source === 'code' ? sayResult('results_unanswered') : say('check.script.no_answer_found');
}

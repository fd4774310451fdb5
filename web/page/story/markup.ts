// The HTML for the parts of the story column that the generator prerenders. The page uses it too.

import { splitAtBold } from '../../common/emphasis.mjs';
import type { ElementFactory } from '../../controls/kit/markup';
import type { Action, Narration, Stop } from './narration';

const TERM = /\[\[([^[\]]+)\]\]/g;

const NOUN = /<<(\w+):((?:(?!<<).)+?)>>/g;

/** Follows a character that mustn't start any markup. It is neither shown nor spoken. */
const ESCAPE = '\0';

/** Makes text that may quote a program or an author appear as written. Markup can still be added around its words. */
export const literal = (text: string): string => text.replace(/[[*]|<(?=<)/g, `$&${ESCAPE}`);

const unescaped = (text: string): string => text.replaceAll(ESCAPE, '');

export const withoutMarkup = (text: string): string =>
  unescaped(splitAtBold(text).join('').replace(NOUN, '$2').replace(TERM, '$1'));

/** An author's guide has `**bold**` text, but no other markup. */
export const onlyBold = (text: string): string =>
  splitAtBold(text)
    .map((part, i) => (i % 2 ? `**${literal(part)}**` : literal(part)))
    .join('');

/** Keeps a short formula such as "W + R > N" on one line. */
const withUnbrokenFormulas = (text: string): string =>
  text.replace(/ (?<=(?:^|[\s(])(?:[A-Z]|\d+) )([+=<>≤≥]) (?=(?:[A-Z]|\d+)\b)/g, '\u00a0$1\u00a0');

/** Renders `**bold**` text, `[[terms]]` and `<<write:colored nouns>>`. */
export function richText<Result>(h: ElementFactory<Result>, text: string): (Result | string)[] {
  const withTerms = (part: string) =>
    withUnbrokenFormulas(part)
      .split(TERM)
      .map(unescaped)
      .map((piece, i) => (i % 2 ? h('dfn', { class: 'term', role: 'button', tabindex: 0 }, piece) : piece));
  const withNouns = (part: string) =>
    part.split(NOUN).flatMap((piece, i, all) => {
      if (i % 3 === 0) return withTerms(piece);
      return i % 3 === 1 ? [h('span', { 'data-noun': piece }, ...withTerms(all[i + 1]!))] : [];
    });
  return splitAtBold(text).flatMap((part, i) => (i % 2 ? [h('strong', {}, ...withNouns(part))] : withNouns(part)));
}

/** A larger budget is easier to read as a number. */
const MAX_PIPS = 6;

export function sentenceMarkup<Result>(
  h: ElementFactory<Result>,
  { state, verdict, stars, sentence, question, note, latest, budget }: Pick<Narration, 'sentence'> & Partial<Narration>,
): (Result | string)[] {
  const span = (name: string | false, text: string) => h('span', { class: name }, ...richText(h, text));
  const judged = (text: string, isGood: boolean) => h('b', { class: `verdict ${isGood ? 'good' : 'bad'}` }, text);
  const isResult = state === 'won' || state === 'solved' || state === 'watched';
  const parts: Result[] = [];
  if (budget && !isResult) {
    const pips = Array.from({ length: budget.most > MAX_PIPS ? 0 : budget.most }, (_, i) =>
      h('i', { class: i < budget.used && 'used' }),
    );
    parts.push(h('span', { class: 'budget' }, budget.text, ...pips));
  }
  if (verdict && stars) {
    const star = h('span', { class: 'burst' }, h('i', {}));
    parts.push(h('span', { class: 'prize' }, star, judged(verdict.text, true), ' ', span('stars', stars)));
  } else if (verdict) parts.push(judged(verdict.text, verdict.correct));
  if (verdict?.explanation) parts.push(span('remark', verdict.explanation));
  if (note?.lead) parts.push(judged(note.lead, false));
  parts.push(note ? span('reason', note.text) : span(!isResult && 'setup', sentence));
  if (latest) parts.push(span('latest', latest));
  const role = isResult && /[?？]$/.test(question ?? '') ? 'question asks' : 'question';
  if (question) parts[state && state !== 'predict' ? 'unshift' : 'push'](span(role, question));
  return parts.flatMap((part, i) => (i ? [' ', part] : [part]));
}

export const actionMarkup = <Result>(h: ElementFactory<Result>, { label, kind }: Action, index: number): Result =>
  h('button', { type: 'button', class: kind, 'data-story-action': index }, label);

type Station = Omit<Stop, 'open'>;

export const stationClass = ({ kind, isDone, isCurrent }: Station): string =>
  `station ${kind}${isDone ? ' done' : ''}${isCurrent ? ' here' : ''}`;

/** A step shows its number. The styles draw a star for a puzzle and a square for the recap. */
export const stationSign = <Result>(h: ElementFactory<Result>, { kind }: Station, index: number): Result =>
  h('i', {}, kind === 'step' ? `${index + 1}` : '');

/** A button for each station. `name` gets the station's number within its kind. */
export const stopsMarkup = <Result>(
  h: ElementFactory<Result>,
  stops: Station[],
  name: (stop: Station, number: number) => string | false,
): Result[] =>
  stops.map((stop, i) => {
    const attributes = {
      type: 'button',
      class: stationClass(stop),
      'data-task': stop.id ?? false,
      'aria-label': name(stop, i + 1 - stops.findIndex(({ kind }) => kind === stop.kind)),
      'aria-current': stop.isCurrent && 'step',
    };
    return h('button', attributes, stationSign(h, stop, i), h('span', {}, stop.title));
  });

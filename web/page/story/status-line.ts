// Narrates a sim that shows no story: its status line, with a button that does what the status line suggests.

import { localizedPage } from '../../common/language';
import { translated } from '../../common/words';
import { say as sayControlText } from '../../controls/say';
import type { Actions } from '../../controls/kit/widgets';
import type { Control, Value } from '../../microsim';
import type { Page } from '../../module/engine';
import { meta } from '../../module/meta';
import { embedded } from '../../common/host-page';
import { literal } from './markup';
import type { Action, Narration } from './narration';
import { say } from './say';

/**
 * Matches any position that isn't between two cased letters. Scripts without case, such as Chinese, may not put spaces
 * between words, so every position in them counts as a boundary.
 */
const WORD_BOUNDARY = '(?!(?<=\\p{LC})\\p{LC})';

/** Marks the page's glossary terms in a part of its status line, which is plain text and may quote a program. */
export function markTerms(status: string, { terms }: Page): string {
  const text = literal(status);
  const names = Object.keys(terms).sort((a, b) => b.length - a.length);
  if (!names.length) return text;
  const anyTerm = names.map((name) => name.replace(/[$(-+.?[-^{-}]/g, '\\$&')).join('|');
  return text.replace(new RegExp(`${WORD_BOUNDARY}(${anyTerm})${WORD_BOUNDARY}`, 'gu'), '[[$1]]');
}

/** An embedded sim leads nowhere, because the author chose what to show. Nor does one whose copy lacks the next page. */
const nextOnPath = () => (embedded ? undefined : document.querySelector<HTMLElement>('#next-sim[data-id]')?.dataset);

/** The problem that the next sim solves. */
export const nextProblem = (): string =>
  nextOnPath() ? (translated(`path.${meta('microsim')}.next`) ?? nextOnPath()!.problem!) : '';

/** A link to the next sim on the path or, after the last one, to the learner's results. */
export function nextSimActions(displayQuery: string): Action[] {
  const next = nextOnPath();
  if (!next) return [];
  if (!next.id)
    return [{ label: say('recap_results'), kind: 'primary', href: localizedPage('../shared/results.html') }];
  const sim = translated(`title.${next.id}`) ?? next.title!;
  const href = `../${next.id}/main.html?story=1${displayQuery}`;
  return [{ label: say('recap_next', { sim }), kind: 'primary', href }];
}

/** Without `actions`, the status line has no button. */
export function narrateStatusLine(page: Page, actions?: Actions): Narration {
  const control = page.controls.find(({ id }) => id === page.control);
  return {
    kind: 'status',
    eyebrow: say('early_simulation'),
    title: document.title,
    sentence: markTerms(page.news, page),
    question: markTerms(page.words, page),
    actions: actions && control ? [suggestedAction(control, page.value, actions)] : [],
    suggestions: actions && { things: page.thingsToTry, invitation: undefined },
    definitions: page.terms,
    isAnnounced: false,
  };
}

function suggestedAction(control: Control, suggested: Value | undefined, actions: Actions): Action {
  const { id, kind, label, options = [], optionLabels = options } = control;
  if (kind === 'button') return { label, kind: 'primary', run: () => actions.press(id) };
  const value = suggested ?? anotherValue(control);
  const run = () => actions.set(id, value);
  if (id === 'pause') return { label: sayControlText('play'), kind: 'primary', run };
  if (kind === 'toggle') return { label: say('hint_show_me'), kind: 'primary', run };
  const shown = optionLabels[options.indexOf(`${value}`)] ?? `${value}`;
  return { label: say('hint_set', { control: label, value: shown }), kind: 'primary', run };
}

/** A value for a status line that accepts any change. */
function anotherValue({ value, options, min = 0, max = 0 }: Control): Value {
  if (options) return options[(options.indexOf(`${value}`) + 1) % options.length]!;
  return typeof value === 'boolean' ? !value : value === max ? min : max;
}

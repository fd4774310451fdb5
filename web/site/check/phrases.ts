// Patterns for the fixed sentences of a hand-in (web/page/results/hand-in.ts), in every language and wrapped anywhere.

import type english from '../../page/results/results.texts.json';
import { lettersOf } from './sift';

/** One language's sentences, as the generator embeds them in the results page. */
export type Phrases = Pick<
  typeof english,
  | 'results'
  | `results_${'total' | 'share' | 'sim' | 'page' | 'assignment' | 'no_replay' | 'shown' | 'practice' | 'code'}`
>;

export type Patterns = ReturnType<typeof patternsFor>;

/** What may come between two characters: spaces, a line break, and the next line's quoting. */
const GAP = '[\\s>]{0,20}';
const TITLE = '(\\S.{0,80}?)';
const NUMBER = '\\d{1,4}';

function characterPattern(character: string): string {
  if (character === "'") return "(?:['’]|&#?\\w{2,4};)";
  return character.replace(/[\\^$.*+?()[\]{}|]/, '\\$&');
}

/** A placeholder matches a number, unless `placeholders` has another pattern for it. */
function patternOf(sentence: string, placeholders: Record<string, string> = {}): string {
  const parts = [...sentence.matchAll(/\{(\w+)(?:\|([^{}]*))?\}|\S/g)].map(([character, name, pluralForms]) => {
    if (!name) return characterPattern(character);
    if (!pluralForms) return placeholders[name] ?? NUMBER;
    return either(pluralForms.split('|').map((form) => patternOf(form)));
  });
  return parts.filter(Boolean).join(GAP);
}

const either = (patterns: string[]): string => `(?:${patterns.join('|')})`;

/** The same for the letters that sift.ts keeps, which no export changes. */
function letterPatternOf(sentence: string, placeholders: Record<string, string> = {}): string {
  return sentence.replace(/\{(\w+)(?:\|([^{}]*))?\}|[^{]+/g, (words, name?: string, pluralForms?: string) => {
    if (!name) return lettersOf(words).replaceAll('+', '\\+');
    return pluralForms ? either(pluralForms.split('|').map(lettersOf)) : (placeholders[name] ?? NUMBER);
  });
}

/** A sim's summary without its title. */
const countsPattern = (languages: Phrases[], toPattern: typeof patternOf): RegExp => {
  const counts = languages.map(({ results_sim, results_share }) =>
    toPattern(results_sim, { title: '', steps: toPattern(results_share), puzzles: toPattern(results_share) }),
  );
  return new RegExp(either(counts));
};

function letterPatternsFor(languages: Phrases[]) {
  const anyLanguage = (key: keyof Phrases) => either(languages.map((each) => letterPatternOf(each[key])));
  const codeNote = anyLanguage('results_code');
  const closing = `${anyLanguage('results_practice')}${codeNote}?|${codeNote}`;
  return {
    title: new RegExp(anyLanguage('results'), 'g'),
    /** The totals, which it captures, or the closing sentences. */
    marks: new RegExp(`(${anyLanguage('results_total')})|${closing}`, 'g'),
    counts: countsPattern(languages, letterPatternOf),
    codeNote: new RegExp(codeNote),
  };
}

export function patternsFor(languages: Phrases[]) {
  const anyLanguage = (key: keyof Phrases) => either(languages.map((each) => patternOf(each[key], { title: '' })));
  const summaries = languages.map(({ results_sim, results_share }) =>
    patternOf(results_sim, {
      title: TITLE,
      steps: patternOf(results_share),
      puzzles: patternOf(results_share, { part: `(${NUMBER})` }),
    }),
  );
  const pageHeadings = languages.map(({ results_page }) => `${patternOf(results_page, { title: TITLE })}$`);
  // A wrong character set turns the "·" into something else.
  const dot = '(?:Â?·|[?\ufffd]{1,2}|[*•])';
  const title = anyLanguage('results');
  // A mail's subject may repeat the title, so the match starts at the last one.
  const afterTitle = `${title}${GAP}${dot}((?:(?!${title})[^]){0,300}?)`;
  const afterRewordedTitle = `·((?:(?!${title}).){1,120}?(?:\\n.{1,40}?)??)${GAP}`;
  return {
    letters: letterPatternsFor(languages),
    /** Captures the name and the date, if they are there, in one of two groups. The third has the totals. */
    heading: new RegExp(`(?:${afterTitle}|${afterRewordedTitle})?(${anyLanguage('results_total')})`),
    /** A heading whose totals may be missing. Captures the name and the date. */
    bareHeading: new RegExp(`${title}${GAP}Â?·((?:(?!${title}).){0,300})`, 'g'),
    dot: new RegExp(dot),
    /** Captures a sim's title and its number of solved puzzles, in one pair of groups per language, or else a page's title. */
    summary: new RegExp(`^${either([...summaries, ...pageHeadings])}`, 'gm'),
    counts: countsPattern(languages, patternOf),
    /** Captures an assignment's title, in one group per language. */
    assignment: new RegExp(
      `^\\s*${either(languages.map((each) => patternOf(each.results_assignment, { title: '(\\S.{0,80})' })))}`,
    ),
    noReplay: new RegExp(anyLanguage('results_no_replay')),
    footnote: new RegExp(`[*•]?${GAP}${anyLanguage('results_shown')}`),
    footer: new RegExp(anyLanguage('results_practice'), 'g'),
  };
}

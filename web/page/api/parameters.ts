// Parses the URL parameters that the HTML around the sim needs. SessionBuilder::open() applies the URL to the sim.
//
//   main.html?n=5&w=3&r=3&seed=42&theme=dark&paused=1&timeline=0&scale=1.5&lang=de
//   main.html?only=add-node,reset                          the visible controls; `do` can still use hidden ones
//   main.html?seed=1&do=simulate-write@0,w=2@1.5&at=4      a run, and the time at which it stops
//   main.html?seed=1&do=simulate-write@0&at=4&play=1       the same, played from the start
//   main.html#seed=1&do=...                                the same, for servers that reject or drop the query
//
// An invalid value is ignored, and a notice says why. Unknown names get no notice, only a line in the help dialog,
// because learning platforms often add parameters of their own.

import { defaultsParameter } from '../../common/borrowing';
import { belongsInFragment, isQuery, parseBoolean, queryForEngine } from '../../common/url';
import type { Engine } from '../../module/engine';
import { embedded } from '../../common/host-page';
import { MAX_SCALE, parseScale } from '../../screen/scale';
import { THEMES, type Theme } from '../../screen/environment';
import { matchLanguage, languages } from '../../common/language';
import { parseAccent } from '../boot/accent';
import { bookSettings } from '../boot/book';
import type english from './warnings.texts.json';

const DEFAULT_SEED = 1;
const MAX_SEED = 2 ** 32 - 1;

/** The parameters that every sim's page accepts, in addition to the ids of the sim's controls. */
const PAGE_PARAMETERS = [
  'seed',
  'theme',
  'paused',
  'only',
  'timeline',
  'goals',
  'accent',
  'guide',
  'score',
  'story',
  'task',
  'figure',
  'progress',
  'scale',
  'renderer',
  'lang',
  'fuzz',
  'do',
  'at',
  'play',
  'link-version',
  'defaults',
];

type Say = (key: keyof typeof english, values?: Record<string, string | number>) => string;
type WarningKey =
  | `bad_${'seed' | 'theme' | 'accent' | 'switch' | 'guide' | 'score' | 'progress' | 'scale' | 'renderer' | 'version' | 'lang' | 'comma' | 'defaults'}`
  | 'ignored';

/** Write a Node's editor, which alone can decode the `program` parameter. */
export interface ProgramReader {
  readProgram(packed: string): { text: string; isOwn: boolean } | { error: string };
}

export class Parameters {
  readonly seed: number;
  readonly theme: Theme;
  readonly paused: boolean;
  /** The comma-separated ids of the visible controls. Empty means all of them. */
  only: string;
  readonly timeline: boolean;
  private readonly showsGoals: boolean;
  /** The author's color, as they wrote it. Empty if there is none. */
  private readonly accent: string;
  /** Whether to score the story's predictions. 'own' replaces the story with steps that the host page supplies. */
  readonly guide: boolean | 'own';
  /** Whether to score the story's puzzles rather than its predictions. */
  readonly scoresPuzzles: boolean;
  /** Whether the page shows a single step or puzzle, without navigation. */
  readonly isSingleTask: boolean;
  /** The query string that starts the host page's own guide, if there is one. */
  ownGuideQuery = '';
  /** Whether to play the URL's run from the start instead of jumping to its end. */
  readonly playsFromStart: boolean;
  /** The page's zoom factor, or 0 if the URL doesn't set one. */
  readonly scale: number;
  readonly isTextOnly: boolean;
  /** The URL's moves that couldn't be made, each named once. */
  unmadeMoves: string[] = [];
  /** The author's amounts and names, as in "balance=1000&". */
  private example = '';
  /** The language tag or 'auto'. Empty if the URL sets no language. */
  private readonly lang: string;
  /** Functions that format the warnings. They run later, because the URL is parsed before translations have loaded. */
  private readonly pendingWarnings: ((say: Say) => string)[] = [];
  /** The placeholder values for the sentence about unknown parameters. Both are comma-separated lists of names. */
  private unknownNamesValues: { unknown: string; known: string } | undefined;
  private urlParams: URLSearchParams;

  /** `search` is the repaired query string from common/url.ts. `book` has the defaults that lie beneath it. */
  constructor(
    private search: string,
    private readonly book = bookSettings(),
  ) {
    this.urlParams = new URLSearchParams(search);
    this.seed = this.read('seed', DEFAULT_SEED, 'bad_seed', parseSeed, { most: MAX_SEED });
    this.theme = this.read('theme', 'auto', 'bad_theme', (text) => THEMES.find((theme) => theme === text));
    this.paused = this.read('paused', false, 'bad_switch', parseBoolean);
    this.only = this.urlParams.get('only') ?? '';
    this.timeline = this.read('timeline', true, 'bad_switch', parseBoolean);
    this.showsGoals = this.read('goals', true, 'bad_switch', parseBoolean);
    this.accent = this.read('accent', '', 'bad_accent', (text) => parseAccent(text) && text.replace('#', ''));
    this.guide = this.read<boolean | 'own'>(
      'guide',
      false,
      'bad_guide',
      (text) => (text === 'own' ? text : parseBoolean(text)),
      { tag: '<micro-sim>' },
    );
    this.scoresPuzzles = this.read('score', false, 'bad_score', (text) => text === 'puzzles' || undefined);
    this.read('story', true, 'bad_switch', parseBoolean);
    this.isSingleTask = this.read('figure', false, 'bad_switch', parseBoolean);
    this.playsFromStart = this.read('play', false, 'bad_switch', parseBoolean);
    this.scale = this.read('scale', 0, 'bad_scale', parseScale, { most: MAX_SCALE });
    this.isTextOnly =
      this.read('renderer', 'auto', 'bad_renderer', (text) => /^(auto|none)$/.exec(text)?.[0]) === 'none';
    this.read('link-version', true, 'bad_version', (text) => /^(2|\d+\.\d+\.\d+)$/.test(text) || undefined);
    this.read('defaults', true, 'bad_defaults', (text) => isQuery(text) || undefined);
    const tags = ['auto', ...languages().map(({ tag }) => tag)].join(', ');
    // Learning platforms add their own language to an iframe's URL, so don't warn about an unsupported one there.
    const englishIfEmbedded = (text: string) =>
      embedded && /^([a-z]{2,3}([-_][a-z\d]+)*)?$/i.test(text) ? 'en' : undefined;
    this.lang = this.read(
      'lang',
      '',
      'bad_lang',
      (text) => (text === 'auto' ? text : (matchLanguage(text) ?? englishIfEmbedded(text))),
      { tags },
    );
  }

  /** The URL's parameters. After openIn(), they are as this release would write them. */
  get query(): string {
    return this.search;
  }

  /** One sentence for each invalid value. */
  warnings(say: Say): string[] {
    return this.pendingWarnings.map((sentence) => sentence(say));
  }

  /** A sentence listing the unknown parameters, or '' if there are none. */
  describeUnknownNames(say: Say): string {
    return this.unknownNamesValues ? say('unknown', this.unknownNamesValues) : '';
  }

  /** Starts the sim in the state that the URL asks for. */
  openIn(engine: Engine): void {
    this.beginOpening(engine);
    this.finishOpening(engine, true);
  }

  /** openIn() in two parts. If it `mayWait`, the caller does the engine's work in between. */
  beginOpening(engine: Engine, mayWait = false, editor?: ProgramReader): void {
    let query = queryForEngine(this.search);
    if (this.book.has('goals')) query += `&goals=${this.book.get('goals')}`; // the URL's own comes first, and wins
    let trustsProgram = false;
    const packed = this.urlParams.get('program');
    if (editor && packed !== null) {
      const program = editor.readProgram(packed);
      query = query.replace(/(^|&)program(=[^&]*)?(?=&|$)/g, '');
      if ('error' in program) {
        this.warn('program', packed, 'ignored', { reason: program.error });
      } else {
        query += `&program=${encodeURIComponent(program.text)}`;
        trustsProgram = program.isOwn;
      }
    }
    engine.beginOpening(query, `${this.book}`, trustsProgram, mayWait);
  }

  finishOpening(engine: Engine, isWhole: boolean): void {
    const { query, settings, example, unmadeMoves, warnings } = engine.finishOpening();
    if (!isWhole) this.pendingWarnings.unshift((say) => say('link_stopped'));
    this.unmadeMoves = [...new Set(unmadeMoves)];
    this.search = query;
    this.example = example;
    this.urlParams = new URLSearchParams(query);
    for (const { kind, parameter, reason } of warnings) {
      if (kind === 'general') this.pendingWarnings.push(() => reason);
      // The sentence around the reason has a period of its own.
      else
        this.warn(parameter, this.urlParams.get(parameter) ?? '', kind, { reason: reason.replace(/\p{STerm}$/u, '') });
      if (parameter === 'only') this.only = '';
    }
    const known = [...settings, ...PAGE_PARAMETERS];
    const unknown = [...new Set(this.urlParams.keys())].filter((name) => !known.includes(name));
    if (unknown.length) this.unknownNamesValues = { unknown: truncate(unknown.join(', ')), known: known.join(', ') };
  }

  /** Whether the page reports the story's score to its host. */
  get isScored(): boolean {
    return this.guide === true || (this.scoresPuzzles && !this.guide);
  }

  /** Whether showing a puzzle's solution gives up its point. */
  get chargesForSolutions(): boolean {
    return this.scoresPuzzles && this.isScored;
  }

  /** The seed for random play (monkey.ts), if the URL asks for it. */
  get fuzz(): string | null {
    return this.urlParams.get('fuzz');
  }

  /** Whether the URL changes the layout, so that the page's height isn't known until the sim has loaded. */
  get changesLayout(): boolean {
    return this.urlParams.has('only');
  }

  /** A URL of this page with that query, plus the current display parameters. */
  urlWith(query: string): string {
    const fullQuery = query + this.displayQuery;
    const inFragment = belongsInFragment(fullQuery);
    const url = new URL(location.href);
    url.search = inFragment ? '' : fullQuery;
    url.hash = inFragment ? fullQuery : '';
    return url.href;
  }

  /** The parameters that make another URL look like this page, such as "&theme=dark". May be empty. */
  get displayQuery(): string {
    const theme = this.theme === 'auto' ? '' : `&theme=${this.theme}`;
    const renderer = this.isTextOnly ? '&renderer=none' : '';
    const scale = this.scale ? `&scale=${this.scale}` : '';
    const only = this.only && `&only=${this.only}`;
    const timeline = this.timeline ? '' : '&timeline=0';
    const figure = this.isSingleTask ? '&figure=1' : '';
    const goals = this.showsGoals ? '' : '&goals=0';
    const accent = this.accent && `&accent=${this.accent}`;
    const lang = this.lang && `&lang=${this.lang}`;
    return theme + goals + accent + only + timeline + figure + scale + renderer + lang;
  }

  /**
   * A scenario's link that looks like this page, uses the author's example and gives the page back. The example comes
   * first, because the link spells out our own amounts, and a parameter's first value counts.
   */
  readonly scenarioUrl = (link: string): string =>
    `?${this.example}${link.slice(1)}&play=1${this.displayQuery}${defaultsParameter(this.urlParams)}`;

  /**
   * Parses a parameter. Returns `fallback` if it is missing or invalid. An invalid one also adds the warning `key`,
   * with `values` for its placeholders.
   */
  private read<T>(name: string, fallback: T, key: WarningKey, parse: (text: string) => T | undefined, values = {}): T {
    const text = this.urlParams.get(name);
    if (text === null) return fallback;
    const value = parse(text);
    if (value === undefined) this.warn(name, text, key, values);
    return value ?? fallback;
  }

  private warn(name: string, text: string, key: WarningKey, values = {}): void {
    this.pendingWarnings.push((say) => say(key, { ...values, given: truncate(`${name}=${text}`) }));
  }
}

function parseSeed(text: string): number | undefined {
  return /^\d{1,10}$/.test(text) && Number(text) <= MAX_SEED ? Number(text) : undefined;
}

export function truncate(text: string): string {
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

// Parses the page's URL parameters and applies them to the sim.
//
//   main.html?n=5&w=3&r=3&seed=42&theme=dark&paused=1&timeline=0&scale=1.5&lang=de
//   main.html?only=add-node,reset                          the visible controls; `do` can still use hidden ones
//   main.html?seed=1&do=simulate-write@0,w=2@1.5&at=4      a run, and the time at which it stops
//   main.html?seed=1&do=simulate-write@0&at=4&play=1       the same, played from the start
//   main.html#seed=1&do=...                                the same, for servers that reject or drop the query
//
// An invalid value is ignored, and a notice says why. Unknown names get no notice, only a line in the help dialog,
// because learning platforms often add parameters of their own.

import { belongsInFragment, parseBoolean } from '../../common/url';
import { withDecimalPoint } from '../../common/decimal';
import { VIEW_CONTROLS } from '../../common/view-controls.mjs';
import type { Engine, MigratedLink, StoryState } from '../../module/engine';
import type { Control } from '../../microsim';
import { embedded } from '../../common/host-page';
import { MAX_SCALE, parseScale } from '../../screen/scale';
import { RENDERERS, type Renderer } from '../../screen/screen';
import { THEMES, type Theme } from '../../screen/environment';
import { matchLanguage, languages } from '../../common/language';
import type english from './warnings.texts.json';

const DEFAULT_SEED = 1;
const MAX_SEED = 2 ** 32 - 1;

// These timeline controls act on a run, so they can't be initial settings.
const NOT_SETTINGS = ['time', 'drop', 'delay', 'duplicate'];

/** The parameters that every sim's page accepts, in addition to the ids of the sim's controls. */
const PAGE_PARAMETERS = [
  'seed',
  'theme',
  'paused',
  'only',
  'timeline',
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
];

type Say = (key: keyof typeof english, values?: Record<string, string | number>) => string;
type WarningKey =
  | `bad_${'seed' | 'theme' | 'switch' | 'guide' | 'score' | 'progress' | 'scale' | 'renderer' | 'version' | 'at' | 'lang' | 'comma'}`
  | 'ignored';

export class Parameters {
  readonly seed: number;
  readonly theme: Theme;
  readonly paused: boolean;
  /** The comma-separated ids of the visible controls. Empty means all of them. */
  only: string;
  readonly timeline: boolean;
  /** Whether to score the story's predictions. 'own' replaces the story with steps that the host page supplies. */
  readonly guide: boolean | 'own';
  /** Whether to score the story's puzzles rather than its predictions. */
  readonly scoresPuzzles: boolean;
  /** Whether the page shows a single step or puzzle, without navigation. */
  readonly isFigure: boolean;
  /** False if the URL asks for the Simulation view. */
  private readonly opensStory: boolean;
  /** The query string that starts the host page's own guide, if there is one. */
  ownGuideQuery = '';
  /** Whether to play the URL's run from the start instead of jumping to its end. */
  readonly playsFromStart: boolean;
  /** The page's zoom factor, or 0 if the URL doesn't set one. */
  readonly scale: number;
  readonly renderer: Renderer;
  /** The language tag or 'auto'. Empty if the URL sets no language. */
  private readonly lang: string;
  /** Functions that format the warnings. They run later, because the URL is parsed before translations have loaded. */
  private readonly pendingWarnings: ((say: Say) => string)[] = [];
  /** The placeholder values for the sentence about unknown parameters. Both are comma-separated lists of names. */
  private unknownNamesValues: { unknown: string; known: string } | undefined;
  private urlParams: URLSearchParams;

  /** `search` is the repaired query string from common/url.ts. */
  constructor(private search: string) {
    this.urlParams = new URLSearchParams(search);
    this.seed = this.read('seed', DEFAULT_SEED, 'bad_seed', parseSeed, { most: MAX_SEED });
    this.theme = this.read('theme', 'auto', 'bad_theme', (text) => THEMES.find((theme) => theme === text));
    this.paused = this.read('paused', false, 'bad_switch', parseBoolean);
    this.only = this.urlParams.get('only') ?? '';
    this.timeline = this.read('timeline', true, 'bad_switch', parseBoolean);
    this.guide = this.read<boolean | 'own'>(
      'guide',
      false,
      'bad_guide',
      (text) => (text === 'own' ? text : parseBoolean(text)),
      { tag: '<micro-sim>' },
    );
    this.scoresPuzzles = this.read('score', false, 'bad_score', (text) => text === 'puzzles' || undefined);
    this.opensStory = this.read('story', true, 'bad_switch', parseBoolean);
    this.isFigure = this.read('figure', false, 'bad_switch', parseBoolean);
    this.playsFromStart = this.read('play', false, 'bad_switch', parseBoolean);
    this.scale = this.read('scale', 0, 'bad_scale', parseScale, { most: MAX_SCALE });
    this.renderer = this.read('renderer', 'auto', 'bad_renderer', (text) =>
      RENDERERS.find((renderer) => renderer === text),
    );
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

  /** The URL's parameters. After beginWith(), they are as this release would write them. */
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

  /**
   * Applies the URL's initial settings in the order the sim declares its controls, because one can limit another.
   * `extraHandlers` has a function for each additional parameter, which applies its value and returns an error message
   * or ''.
   */
  beginWith(engine: Engine, extraHandlers: Record<string, (text: string) => string> = {}): void {
    if (this.mayBeStored) this.migrate(engine);
    engine.chooseDefaults([...this.urlParams.keys()].join());
    this.read('link-version', true, 'bad_version', (text) => /^(2|\d+\.\d+\.\d+)$/.test(text) || undefined);
    const error = engine.offerOnly(this.only);
    if (error) {
      this.warn('only', this.only, 'ignored', JSON.parse(error) as { reason: string });
      this.only = '';
    }
    if (!this.mayHaveSettings) return;
    const settings = (JSON.parse(engine.controls()) as Control[]).filter(
      ({ id, value }) => value !== undefined && !NOT_SETTINGS.includes(id),
    );
    const order = engine.declaredIds().split(',');
    settings.sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id));
    for (const { id, value } of settings) {
      const text = this.urlParams.get(id);
      if (text === null) continue;
      const normalized = typeof value === 'number' ? this.readNumber(id) : text;
      if (normalized === undefined) continue;
      const error = engine.beginWith(id, normalized || (typeof value === 'boolean' ? 'true' : ''));
      if (error) this.warn(id, text, 'ignored', { reason: error });
    }
    for (const [name, read] of Object.entries(extraHandlers)) {
      const error = this.urlParams.has(name) && read(this.urlParams.get(name)!);
      if (error) this.warn(name, this.urlParams.get(name)!, 'ignored', { reason: error });
    }
    const known = [...settings.map(({ id }) => id), ...Object.keys(extraHandlers), ...PAGE_PARAMETERS];
    const unknown = [...new Set(this.urlParams.keys())].filter((name) => !known.includes(name));
    if (unknown.length) this.unknownNamesValues = { unknown: truncate(unknown.join(', ')), known: known.join(', ') };
  }

  private migrate(engine: Engine): void {
    const commands = extractCommands(this.search, this.urlParams.get('do')).replaceAll('&', '%26');
    const stored = this.search.replace(/(?<=^\??do=|&do=)[^&]*/, () => commands);
    const { query, warnings } = JSON.parse(engine.migrate(stored)) as MigratedLink;
    this.search = query;
    this.urlParams = new URLSearchParams(query);
    this.pendingWarnings.push(...warnings.map((warning) => () => warning));
  }

  private get mayBeStored(): boolean {
    const has = (name: string) => this.urlParams.has(name);
    // The oldest links to settings have no link-version.
    return has('link-version') || has('do') || has('at') || (has('speed') && has('seed'));
  }

  /** Replays the URL's commands up to the time in `at`. */
  play(engine: Engine): void {
    const commands = extractCommands(this.search, this.urlParams.get('do'));
    const at = this.readNumber('at') ?? '';
    if (this.urlParams.get('at') === '') this.warn('at', '', 'bad_at');
    if (commands || at)
      this.pendingWarnings.push(...(JSON.parse(engine.play(commands, at)) as string[]).map((warning) => () => warning));
    if (this.playsFromStart && !this.replaysPuzzle(engine)) engine.tell();
  }

  /** Whether the URL plays an attempt at a puzzle. The page opens at its end, and guide/replay.ts takes it from there. */
  private replaysPuzzle(engine: Engine): boolean {
    const { steps = [], puzzles = [] } = readStory(engine) ?? {};
    const hasTask = (puzzles.length ? puzzles : steps.slice(-1)).some(({ id }) => id === this.urlParams.get('task'));
    return this.playsFromStart && hasTask && ['do', 'at'].some((name) => this.urlParams.has(name));
  }

  /** Whether the page reports the story's score to its host. */
  get isScored(): boolean {
    return this.guide === true || (this.scoresPuzzles && !this.guide);
  }

  /** Whether showing a puzzle's solution gives up its point. */
  get chargesForSolutions(): boolean {
    return this.scoresPuzzles && this.isScored;
  }

  /** Goes to the URL's place in the story. Call this after play(). */
  openStory(engine: Engine): void {
    const [task, progress] = [this.urlParams.get('task'), this.urlParams.get('progress')];
    // A figure without a task shows the first step, unless it is playing a link to a run.
    const needsTask = this.isScored || (this.isFigure && !['do', 'at'].some((name) => this.urlParams.has(name)));
    // A story that the URL needs a task of stays on the page even with `only`.
    if (this.guide === 'own' || needsTask || task !== null) engine.pinStory(this.guide !== 'own');
    const story = task === null && needsTask ? readStory(engine) : null;
    const id = task ?? story?.steps[0]?.id;
    const error = id !== undefined && this.guide !== 'own' && engine.loadTask(id);
    if (error) this.warn('task', id, 'ignored', JSON.parse(error) as { reason: string });
    // The run may turn out not to be an attempt at that puzzle.
    if (this.replaysPuzzle(engine) && readStory(engine)!.screen === 'away') engine.tell();
    if (!this.opensStory) engine.playFreely();
    if (progress && !engine.restoreProgress(progress, true)) this.warn('progress', progress, 'bad_progress');
  }

  /** The seed for random play (monkey.ts), if the URL asks for it. */
  get fuzz(): string | null {
    return this.urlParams.get('fuzz');
  }

  /** How much of the WebAssembly module the first frame needs. web/generator/splitter/split.mjs lists the parts. */
  get codeNeeded(): 'first' | 'moves' | 'all' {
    const has = (...names: string[]) => names.some((name) => this.urlParams.has(name));
    const opensAsUsual = this.opensStory && !this.paused && !this.guide && !this.isScored;
    const opensElsewhere = this.mayBeStored || has('play', 'program', 'task', 'progress', 'figure');
    if (!opensAsUsual || opensElsewhere || has(...VIEW_CONTROLS)) return 'all';
    return has('only') || this.mayHaveSettings ? 'moves' : 'first';
  }

  private get mayHaveSettings(): boolean {
    return [...this.urlParams.keys()].some((name) => !PAGE_PARAMETERS.includes(name));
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
    const renderer = this.renderer === 'auto' ? '' : `&renderer=${this.renderer}`;
    const scale = this.scale ? `&scale=${this.scale}` : '';
    const only = this.only && `&only=${this.only}`;
    const parts = (this.timeline ? '' : '&timeline=0') + (this.isFigure ? '&figure=1' : '');
    return theme + only + parts + scale + renderer + (this.lang && `&lang=${this.lang}`);
  }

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

  /**
   * Reads a numeric parameter, turning a decimal comma into a point. If the comma is ambiguous, as in "1,500", it warns
   * and returns undefined.
   */
  private readNumber(name: string): string | undefined {
    const text = withDecimalPoint(this.urlParams.get(name) ?? '');
    if (!/^[\d.,-]*,[\d.]+$/.test(text)) return text;
    this.warn(name, text, 'bad_comma');
    return undefined;
  }

  private warn(name: string, text: string, key: WarningKey, values = {}): void {
    this.pendingWarnings.push((say) => say(key, { ...values, given: truncate(`${name}=${text}`) }));
  }
}

/**
 * Returns the `do` parameter as the engine expects it: values are percent-encoded, but the separators (",", "=" and
 * "@") aren't. That is normally its raw form in `search`. Some tools encode the whole parameter a second time, so use
 * `decoded` if it has more valid commands.
 */
function extractCommands(search: string, decoded: string | null): string {
  const raw = /(?:^|&)do=([^&]*)/.exec(search)?.[1] ?? '';
  const countValidCommands = (text: string) =>
    text.split(',').filter((entry) => /^[\w-]+(=[^=@]*)?@[\d.]+$/.test(entry)).length;
  const commands = decoded !== null && countValidCommands(decoded) > countValidCommands(raw) ? decoded : raw;
  // No command starts with a digit, so the commas in "loss=0,5@1,5" can only be decimal commas.
  return commands.replace(/(?<=[=@])\d+,\d+(?=[@,]|$)/g, withDecimalPoint);
}

const readStory = (engine: Engine) => JSON.parse(engine.story()) as StoryState | null;

function parseSeed(text: string): number | undefined {
  return /^\d{1,10}$/.test(text) && Number(text) <= MAX_SEED ? Number(text) : undefined;
}

function truncate(text: string): string {
  return text.length > 60 ? `${text.slice(0, 59)}…` : text;
}

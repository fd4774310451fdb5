// The WebAssembly module as the page sees it (bindings.cpp).

import type { Control, Value } from '../microsim';

/** Every call that can be refused returns '' or JSON: {"kind": "type" or "range", "reason": ...}. */
export interface Engine {
  /** JSON: the ids of all sims. */
  simIds(): string;
  /** '' or the reason for a refusal, in words. */
  start(simId: string, seed: number): string;
  /**
   * From here to comeBack() calls are about another sim, which no window shows; false if there is no such
   * sim.
   */
  visit(simId: string, seed: number): boolean;
  comeBack(): void;
  /** '' or the reason for a refusal, in words. */
  beginWith(id: string, text: string): string;
  /** Takes the names of the parameters, "n,seed,at", before beginWith(): a stored link keeps the defaults of its time. */
  chooseDefaults(names: string): void;
  /** Replaces the sentences: keys and sentences in turn, each ended by a zero. */
  useTexts(table: string): string;
  /** Before start(), with addresses as keys: it needs only the first parts of the module, and the part "language". */
  useFirstTexts(table: string): void;
  /** JSON: the address of each English sentence, by its key. */
  textAddresses(): string;
  /** Begins to draw, on the Surface from loading.ts. */
  openWindow(): void;
  /** The pointer, in CSS pixels of the pane. */
  point(pane: number, what: Point, x: number, y: number): void;
  version(): string;
  /** JSON: Hint of the contract. */
  hint(): string;
  /** The controls that a person sees: "add-node,reset", "first" or all (''). */
  offerOnly(names: string): string;
  controls(): string;
  /** JSON: Page. */
  page(): string;
  /** JSON: TimelineState, for a bar of that length. */
  timeline(width: number): string;
  /** JSON: Pointed. */
  pointed(): string;
  set(id: string, value: unknown): string;
  press(id: string): string;
  advance(seconds: unknown): string;
  /** Simulated seconds: the present moment of the run, and how far it was played. */
  now(): number;
  end(): number;
  seek(seconds: unknown): string;
  /** JSON: Entry[] of the contract. */
  history(): string;
  /** The commands of a link and the second at which it stops, as in the address. JSON: warnings, string[]. */
  play(deeds: string, at: string): string;
  /** Plays the run up to the present moment from its beginning, and stops there. */
  tell(): void;
  /** JSON: {"query": "n=5&seed=1"}, or a refusal. */
  link(what: string): string;
  /** JSON: the number of messages under way, and the first `most` of them; see bindings.cpp. */
  messages(most: number): string;
  /** JSON: the number of events up to now, and how often there was something to speak(). */
  news(): string;
  /** What a screen reader should say now; '' if nothing. */
  speak(): string;
  /** JSON: the tooltip at a place in the picture, see details.ts. */
  look(pane: number, control: string, place: number): string;
  /** JSON: {now: FactText[], other?: FactText[]}. */
  facts(): string;
  /** Highlights a message that is under way in the picture ("m17"); an empty text removes the highlight. */
  highlight(id: string): void;
  /** Closes the menu of a message; false if none was open. */
  closeMenu(): boolean;
  /** Removes the timeline; Pause is then under Experiments. */
  leaveTimelineOut(): void;
  reset(): void;
  pause(): void;
  resume(): void;
  /** A person gave the last command: a bet may hold the wall clock. */
  letBetsWait(): void;
  /** Answers the bet; NaN skips it. */
  guess(value: number): void;
  /** Wall-clock seconds, for callers without a window that passes time. */
  passTime(seconds: number): void;
  state(): string;
  describe(): string;
  /** The figures of Experiments in words; '' while it is closed. */
  explored(): string;
  frames(): number;
  /**
   * A still picture of the present state, `width` CSS pixels wide, with title, sentence and settings. This needs no
   * window. `new ImageData(data, width, height)` makes it a picture for a canvas. On paper nothing invites a click.
   */
  picture(width: number, pixelRatio: number, dark: boolean, onPaper: boolean): Picture;
  setDark(dark: boolean): void;
  setMoreContrast(more: boolean): void;
  setReducedMotion(reduced: boolean): void;
  setVisible(visible: boolean): void;
  resized(): void;

  // Of a sim in which a person writes a program (program_bindings.cpp).

  /** The page sets it. A call and its effects, as core/workload/program.hpp has them; `begin` comes with the program. */
  interpreter?: (call: string, program?: string) => string;
  /** The page sets it. The text of a challenge's starting program, or of its solution. */
  example?: (challenge: string, which: 'start' | 'solution') => string;
  /** The text that Run would run now; '' in other sims. */
  program(): string;
  /** Another text starts the run over. '' is the starting program, and 'solution' the solution. */
  setProgram(text: unknown): string;
  /** Makes one run of the search that `find` has begun; false if none is left. */
  findMore(): boolean;
  /** Ends that search; does nothing if there is none. */
  stopSearch(): void;
}

/** The pictures of a page; those of the questions follow (sims/stage/draw/scene.hpp). */
export enum Pane {
  scene,
  below,
  messages,
  firstQuestion,
}

/** A pane, with the words and the table that go with it while it is open. */
export interface PaneState {
  /** 0: there is no picture now. */
  height: number;
  lines?: string[];
  /** The first row names the columns. */
  table?: [words: string, tone: '' | 'good' | 'bad'][][];
}

export interface QuestionState extends PaneState {
  id: string;
  words: string;
  /** Their ids: "rate,burst". */
  controls: string;
  open: boolean;
}

/** The control that a sentence names, '' if none, and the value that it asks for. */
export interface Named {
  control: string;
  value?: Value;
}

/** A number to guess (sims/stage/model/bet.hpp). */
export interface Bet {
  question: string;
  /** The wall clock waits for the guess. */
  holds: boolean;
  choices: number[];
  labels: string[];
  guess?: number;
  answer?: number;
  /** After the guess: "You said 12. It was 46." */
  words?: string;
}

/** Everything that is HTML around the pictures, except the timeline. */
export interface Page extends Named {
  /** The two parts of the sentence: what there is to see, and what to do. */
  news: string;
  words: string;
  /** The meaning of each term in the sentence. */
  terms: Record<string, string>;
  /** Says that time waits, at a decisive moment; else empty. */
  waits: string;
  /** The news say what was found out. */
  ending: boolean;
  /** A run that plays as a story has ended. */
  told: boolean;
  /** Reset would change something. */
  touched: boolean;
  bet?: Bet;
  /** What to ask before a person uses a control, by its id; may be empty. */
  warnings: Record<string, string>;
  /** The ids of the controls on the first screen. */
  first: string[];
  panes: [scene: PaneState, below: PaneState, messages: PaneState, ...questions: QuestionState[]];
  controls: Control[];
}

export type MarkShape = 'dot' | 'square' | 'ring' | 'bolt' | 'plus' | 'crown' | 'diamond' | 'cross' | 'tick';

export interface TimelineState {
  time: string;
  /** "slow motion", and what that means here. */
  pace?: string;
  paceMeans?: string;
  marks: { x: number; shape: MarkShape; command: boolean; ahead: boolean; words: string }[];
}

/** A message under way. For each command it has the reason why that is impossible now, or an empty text. */
export type Message = Record<'id' | 'words' | 'drop' | 'delay' | 'duplicate', string>;

/** What the pointer is at in a picture. */
export interface Pointed {
  pane: number;
  rect: number[];
  /** Of its tooltip; may be empty. */
  words: string;
  /** Whether it can be clicked. */
  hand: boolean;
  /** The message whose menu is open. */
  message?: Message;
}

export enum Point {
  moved,
  pressed,
  released,
  left,
}

/** Rows of red, green, blue, 255 from the top. */
export interface Picture {
  width: number;
  height: number;
  data: Uint8ClampedArray<ArrayBuffer>;
}

// Type declarations for the WebAssembly module (bindings.cpp).

import type { Control, Value } from '../microsim';

/**
 * Unless noted otherwise, a call that can fail returns '' on success or JSON: {"kind": "type" or "range", "reason":
 * ...}.
 */
export interface Engine {
  /** Takes the font file that all scenes share. Call it before anything is drawn or measured. */
  setFont(bytes: Uint8Array): void;
  /** Starts the sim anew, with the given seed. */
  start(seed: number): void;
  /**
   * Starts the sim anew and opens a query in it: its seed, settings, `do`, `at`, `task` and `story`. A "+" isn't a space.
   * Returns a JSON array with a warning for each invalid part or move, and those of migrate().
   */
  openLink(query: string): string;
  /** Begins what openLink() does, with the parameters that arrange a page (UrlOptions in session_builder.hpp). */
  beginOpening(query: string, book: string, trustsProgram: boolean): void;
  /** Plays a little of the query's run. Returns the progress, which is 1 once nothing is left. */
  continueOpening(): number;
  /** Returns an OpenedUrl as JSON. If some of the run is left, it ends where it has got to. */
  finishOpening(): string;
  /** Rewrites a query that an earlier release may have stored. Returns a MigratedLink as JSON. */
  migrate(query: string): string;
  /** Gives this control a widget if it has none and isn't in the scene. */
  askFor(id: string): void;
  /** Starts a second, offscreen session of the sim and directs all calls to it until comeBack(). */
  visit(seed: number): void;
  /** Ends a visit(), so that calls go to the page's own sim again. */
  comeBack(): void;
  /** Sets the string table, before the sim starts. `table` alternates keys and strings, each NUL-terminated. */
  useTexts(table: string): string;
  /** Starts rendering to the Surface (see loading.ts). */
  openWindow(): void;
  /** Reports a pointer event, in CSS pixels relative to the pane. */
  point(pane: number, phase: PointerPhase, x: number, y: number): void;
  version(): string;
  /** Returns the suggested next step as JSON (Hint in microsim.d.ts). */
  hint(): string;
  /** Limits the visible controls: "add-node,reset", "first", or '' for all. */
  offerOnly(names: string): string;
  /** Returns all controls and their current values as JSON (Control[] in microsim.d.ts). */
  controls(): string;
  /** Returns what the HTML around the canvases should show, as JSON (Page). */
  page(): string;
  /** Returns the control "time" as JSON ([Control]). page() leaves it out, and so stays the same while only time passes. */
  timeControl(): string;
  /** Returns the clock and the timeline's marks, as JSON (TimelineState). */
  timeline(): string;
  /** Jumps to a TimelineMark. */
  goToMark(at: number, commands: number): void;
  /** Keeps frames from advancing the run past this time, without pausing it. A negative time lifts the hold. */
  holdAt(seconds: number): void;
  /** Returns what the pointer is over, as JSON (PointerTarget). */
  pointed(): string;
  set(id: string, value: unknown): string;
  /** Like set(), but also replays the run or starts over, as Page.settings says. */
  changeSetting(id: string, value: unknown): string;
  press(id: string): string;
  /** Cuts short the animation that a disabled control is waiting for, if any. Returns whether it can now be used. */
  skipUntilEnabled(id: string): boolean;
  advance(seconds: unknown): string;
  /** The current position in the run and how far it has been played, in simulated seconds. */
  now(): number;
  end(): number;
  seek(seconds: unknown): string;
  /** Returns the run's commands and events as JSON (Entry[] in microsim.d.ts). */
  history(): string;
  /** Replays a link, given its `do` and `at` parameters. */
  play(commands: string, at: string): void;
  /**
   * Builds the query of a link to the current 'settings' or 'moment'. Returns JSON: {"query": "n=5&seed=1"}, or an
   * error.
   */
  link(what: string): string;
  /**
   * Lists the messages in flight. Returns JSON with their total `count` and the first `limit` of them in `messages`.
   */
  messages(limit: number): string;
  /**
   * Lets the screen reader view check what has changed. Returns JSON with the number of history entries up to the
   * current time (`past`), the history's `version`, and a counter of announcements for speak() (`occasions`).
   */
  news(): string;
  /** Returns the pending screen reader announcement, or ''. */
  speak(showsGoals: boolean): string;
  /** The scene for screen readers, as JSON: a list of `items`, and a table's `caption`, `headings` and `rows`. */
  summary(): string;
  /**
   * Shows the tooltip for a control or a numbered hotspot in a pane, and returns it as JSON (TooltipResult in
   * web/controls/scene/details.ts).
   */
  look(pane: number, control: string, place: number): string;
  /**
   * Returns the metrics of this run and of the other run after a fork, as JSON: {now: FactText[], other?: FactText[]}.
   */
  facts(): string;
  /** Highlights an in-flight message by id, such as "m17". An empty string clears the highlight. */
  highlight(id: string): void;
  /** Closes a message's menu. Returns false if none was open. */
  closeMenu(): boolean;
  reset(): void;
  /** Clears the Simulation view's run, and keeps the learner's settings. */
  clearRun(): void;
  /** Takes back the Simulation view's last gesture. */
  undo(): void;
  /** Begins or ends the drag of a slider, all of whose values are one Undo. Beginning one ends the one before. */
  setDragging(isDragging: boolean): void;
  pause(): void;
  resume(): void;
  /** Returns the story as JSON (StoryState), or `null` if the sim has none or it is hidden, as with `only`. */
  story(): string;
  /** Presses the story's button. `answer` is the index of the user's prediction, or -1. */
  advanceStory(answer: number): void;
  /**
   * Goes to a step or puzzle, in the Story view. An unfinished attempt is as it was left, and a finished one starts
   * over. An unknown id switches to the Simulation view.
   */
  openTask(id: string): string;
  /** Like openTask(), for the URL's `task`: it keeps the URL's run, and reset() returns there. */
  loadTask(id: string): string;
  /** Switches to a view, which is as it was left. Each view has its own run. */
  setView(view: View): void;
  /** Starts one of a figure's goals, from 0. */
  startGoal(index: number): void;
  /** Goes back to the figure, as it was left. */
  leaveGoal(): void;
  /** Goes to the screen 'finished' of a hands-on story, from anywhere. No work is lost. */
  openRecap(): void;
  /** 'hint' opens a puzzle's next hint. 'solution' is "Do it for me" in a step and "Show a solution" in a puzzle. */
  actInTask(action: 'attack' | 'undo' | 'restart' | 'hint' | 'solution'): void;
  /** The learner's place and achievements, as text (sims/stage/story/story_record.hpp). */
  progress(): string;
  /** Adds those achievements and, if it `moves`, goes to that place. Returns false if the text is malformed. */
  restoreProgress(text: string, moves: boolean): boolean;
  /** Clicks one of the scene's targets. An empty id cancels the gesture in progress. */
  activate(target: string): void;
  /** Handles the input that point() and activate() have queued, without waiting for the next frame. */
  handleQueuedInput(): void;
  /** Highlights the objects of a colored noun, such as 'write'. An empty string clears the highlight. */
  spotlight(color: string): void;
  /** Shows or hides all of a figure's chips. */
  showChips(isShown: boolean): void;
  /** Shows the chips of the thing that this target is on, until the next move. */
  reachFor(target: string): void;
  /** Makes the replay that tell() has started wait for this caption to be read. Add them in order. */
  addCaption(seconds: number, sentence: string): void;
  /** Shows or hides the story for good, whichever controls are offered. */
  pinStory(isShown: boolean): void;
  /** Advances by wall-clock seconds, for callers that have no window to drive the clock. */
  passTime(seconds: number): void;
  state(): string;
  describe(): string;
  /** The metrics under Experiments as text, or '' while that panel is closed. */
  explored(): string;
  /** The number of frames drawn so far. */
  frames(): number;
  /**
   * Renders the current state with its title, status line and settings, `width` CSS pixels wide. It needs no window. Use
   * `new ImageData(data, width, height)` to put it on a canvas. `onPaper` omits the cues that invite a click.
   */
  picture(width: number, pixelRatio: number, dark: boolean, onPaper: boolean): Picture;
  /**
   * Renders only the scene of a step or puzzle once it is solved, without touching the learner's runs. The size is in
   * CSS pixels. A scene needs at least 296 × 220, and a `pixelRatio` below 1 drops thin lines, so scale a thumbnail
   * down afterward.
   * Returns null if there is no such hands-on task, or if a side would exceed 4,096 pixels.
   */
  taskPicture(id: string, width: number, height: number, pixelRatio: number, dark: boolean): Picture | null;
  /** Like picture(), for printing or saving. A figure is as tall as its frame in a book. */
  printout(width: number, pixelRatio: number, dark: boolean): Picture;
  /** The height of printout(), in CSS pixels. */
  printedHeight(width: number, pixelRatio: number): number;
  setDark(dark: boolean): void;
  setMoreContrast(more: boolean): void;
  setReducedMotion(reduced: boolean): void;
  setVisible(visible: boolean): void;
  /** Tells the scene that the reader has it in view for the first time. */
  markSeen(): void;
  /** Call this when the size of a pane has changed. */
  resized(): void;

  // Only for sims in which the user writes a program (write_a_node.cpp).

  /**
   * Set by the page. Runs one call and returns its effects, in the format of core/workload/program.hpp. The `begin`
   * call includes the program.
   */
  interpreter?: (call: string, program?: string) => string;
  /** Set by the page. Returns the source of a challenge's starter program or solution. */
  example?: (challenge: string, which: 'start' | 'solution') => string;
  /** The source that the Run button would execute, or '' in other sims. */
  program(): string;
  /**
   * Replaces the program, which restarts the run if the source differs. Pass '' for the starter program or 'solution'
   * for the solution. Only Write a Node's module has this, stopSearch() and trace().
   */
  setProgram(text: unknown): string;
  /**
   * Runs one more trial of the search for a failing run, which the `find` control starts. Returns false when none are
   * left.
   */
  findMore(): boolean;
  /** Cancels that search, if one is running. */
  stopSearch(): void;
  /** Returns the current run's report and events as JSON (Trace in web/node/editor/trace.ts), or `null`. */
  trace(): string;
}

/**
 * The canvases of a page. The questions under Experiments get consecutive numbers, starting at `firstQuestion`
 * (sims/stage/scene/scene.hpp).
 */
export enum Pane {
  scene,
  messages,
  firstQuestion,
}

export type View = 'story' | 'simulation';

export interface PaneState {
  /** The height that the pane is designed for, or 0 if it currently has nothing to draw. */
  height: number;
}

/** The function that Emscripten's script defines. `Callbacks` become members of the engine. */
export type EngineFactory<Callbacks = unknown> = (
  options: Callbacks & {
    instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): object;
    onRuntimeInitialized?(this: Engine): void;
  },
) => Promise<Engine>;

/** See session_builder.hpp. */
export interface OpenedUrl {
  query: string;
  settings: string[];
  /** The author's amounts and names, as in "balance=1000&". */
  example: string;
  unmadeMoves: string[];
  /** Each kind but 'general' is the key of a sentence in page/api/warnings.texts.json. */
  warnings: { kind: 'general' | 'ignored' | 'bad_comma' | 'bad_progress'; parameter: string; reason: string }[];
}

export interface MigratedLink {
  query: string;
  /** Says so if the result may differ from the one that was stored. */
  warnings: string[];
  /** The ids of the moves whose controls are gone. They are still in the query. */
  retiredMoves: string[];
}

/** One of the questions under Experiments. */
export interface QuestionState extends PaneState {
  id: string;
  words: string;
  /** Comma-separated control ids, such as "rate,burst". */
  controls: string;
  /** Whether this is the question on the stage. Only that one has `lines` and `table`. */
  open: boolean;
  /** The finding, then any further paragraphs. One with a line break is code. */
  lines?: string[];
  /** Rows of cells. The first row is the header, and `tone` colors a cell green ('good') or red ('bad'). */
  table?: [words: string, tone: '' | 'good' | 'bad'][][];
}

/** A step or a puzzle, with what the learner has achieved in it. */
export interface TaskState {
  id: string;
  title: string;
  /** Whether its goal was met, by hand or by the story's button. */
  done: boolean;
  terms: string[];
  /** Whether it has a prediction, whether that was answered, and whether the first answer was right. */
  asks: boolean;
  answered: boolean;
  correct: boolean;
  /** Whether it was solved by hand, and whether that was before its solution was ever shown. */
  solved: boolean;
  scored: boolean;
  /** Set for a puzzle that `score=puzzles` leaves out. */
  isBonus?: true;
  /** Whether a puzzle's solution has been shown. */
  shown: boolean;
  /** Its conclusion, if the learner has reached it on this page. */
  result: string;
}

/** What the page shows of a story. Its sentences can contain `**bold**` text, `[[terms]]` and `<<write:nouns>>`. */
export interface StoryState {
  /**
   * In 'setup' the story waits for a prediction, and in 'challenge' for the learner's moves. 'away' is
   * the Simulation view, and 'finished' is the recap. Those two have no sentence.
   */
  screen: 'setup' | 'playing' | 'result' | 'challenge' | 'finished' | 'away';
  /** The index of the task on screen, counting the steps, the puzzles and then the recap. */
  current: number;
  sentence: string;
  /** The label of the story's button. Empty while a step is playing, in a prediction and at the end. */
  action: string;
  /** The prediction's question, or the task's goal. */
  question?: string;
  /** The task's goal on every screen, including the result. A step that is only watched has its question here. */
  goal?: string;
  answers?: string[];
  /** The answer given in this attempt. With the result come whether it was right and, if not, why. */
  predicted?: string;
  correct?: boolean;
  explanation?: string;
  /** A remark on the last move. Its tone is 'miss' or, if the attempt can no longer succeed, 'lost'. */
  note?: string;
  tone?: '' | 'miss' | 'lost';
  why?: { question: string; answer: string };
  /** Every hint of this puzzle that has been opened, in any attempt. */
  hints?: string[];
  hasHints?: boolean;
  hasMoreHints?: boolean;
  /** A puzzle's budget as a sentence and as numbers. A lost attempt may have used more than the most. */
  budget?: string;
  budgetUsed?: number;
  budgetMost?: number;
  /** Whether this attempt can earn credit. */
  isOwn?: boolean;
  hasMoves?: boolean;
  canUndo?: boolean;
  canAttack?: boolean;
  /** Whether the result on screen is of a puzzle that the learner has just solved by hand. */
  isSolved?: boolean;
  /** Whether the learner has made moves since the verdict. */
  hasPlayedOn?: boolean;
  /** Why the puzzle was lost, while the learner plays on. */
  loss?: string;
  steps: TaskState[];
  puzzles: TaskState[];
  recap: Record<'rule' | 'tradeOff' | 'finePrint' | 'realSystems' | 'question' | 'answer', string> & {
    /** Up to three tasks for Engine.taskPicture(). `isSpoiler` marks a puzzle that the learner has yet to finish. */
    pictures: { id: string; caption: string; isSpoiler: boolean }[];
  };
  /** The definition of each marked term. */
  definitions: Record<string, string>;
}

/** A part of the scene that the learner can touch. A 'spot' is where a picked-up 'drag' can go. */
export interface Target {
  id: string;
  label: string;
  /** The control that it operates. */
  control: string;
  kind: 'tap' | 'drag' | 'spot' | 'envelope' | 'link';
  /** Whether touching it only says why it does nothing. */
  isRefused: boolean;
  /** Whether the pointing hand invites its command. */
  hasHand: boolean;
  rect: number[];
}

/** What changing a setting by hand does to the run. */
export type SettingEffect = 'applies' | 'replays' | 'restarts' | 'view';

/** See GoalCard in sims/stage/session/figure_goals.hpp. */
export interface Goals {
  all: { id: string; title: string; isDone: boolean }[];
  /** The index of the goal to offer. There is none once all are done. */
  next?: number;
  /** The index of the started goal. The second and third are tasks, which StoryState describes. */
  started?: number;
  /** The first goal, while it is started. */
  experiment?: {
    task: string;
    state: 'open' | 'missed' | 'lost' | 'won';
    /** A remark on the run, or the reason for its verdict. */
    note: string;
    hasHand: boolean;
    /** Whether free play has met it, without a press on Start. */
    isUnasked: boolean;
  };
}

/** The state of all the HTML around the canvases, except the timeline. */
export interface Page {
  /** The two halves of the status line: what happened (`news`) and what to do next (`words`). */
  news: string;
  words: string;
  /** The control that the status line mentions ('' if none) and the value it asks for. */
  control: string;
  value?: Value;
  /** A figure's goals, unless the page hides some of its controls. */
  goals?: Goals;
  /** Whether `words` invites a move in the scene. */
  invitesMove?: boolean;
  /** The definition of each glossary term in the status line. */
  terms: Record<string, string>;
  /** The notice shown while the sim has paused itself at a key event. Otherwise empty. */
  waits: string;
  /** Whether the replay that `play=1` starts has finished. */
  told: boolean;
  /** Whether the Reset button calls clearRun(), and leaves reset() to Restore Defaults. */
  keepsSettingsOnReset: boolean;
  hasRunToClear: boolean;
  canUndo: boolean;
  /** Whether reset() would change anything. */
  touched: boolean;
  /** Whether time is passing, and whether it would if the sim weren't paused. */
  running: boolean;
  canAdvance: boolean;
  paused: boolean;
  /** The index of the replay's caption. See Engine.addCaption(). */
  caption: number;
  view: View;
  /** False if the sim has no story, or `only` or an author's own guide is in use. `figure=1` hides the switch too. */
  hasSwitch: boolean;
  /** Up to three suggestions for the Simulation view. They can contain `**bold**` text. */
  thingsToTry: string[];
  /** Whether a hands-on task is on screen, and whether the learner has yet to make a move in it. */
  inTask: boolean;
  /** The id of the hand's control if that is outside the scene, and why each control that the task locks is locked. */
  wanted: string[];
  locked: Record<string, string>;
  targets: Target[];
  /** Whether the reader has asked for a figure's chips. */
  showsChips: boolean;
  /** See Sim::has_board, Sim::has_controls_on_top and Sim::is_specified. */
  hasBoard: boolean;
  controlsOnTop: boolean;
  isSpecified: boolean;
  /** By id, the question that each prompted control answers. It is empty while the control is hidden. */
  prompts: Record<string, string>;
  /** Confirmation prompts to show before a control is used, by control id. May be empty. */
  warnings: Record<string, string>;
  /** The ids of the main controls or, in a hands-on task, of that task's own. */
  first: string[];
  settings: Record<string, SettingEffect>;
  /** By id, why a setting has no effect with the current values of the others. */
  irrelevant: Record<string, string>;
  /** The controls that get no widget. See PageState::lists(). */
  unlisted: string[];
  /** False if `only` is in use. */
  offersEverything: boolean;
  panes: [scene: PaneState, messages: PaneState, ...questions: QuestionState[]];
  controls: Control[];
}

/** A named moment of the run. */
export interface TimelineMark {
  /** Its run time in seconds, and the number of commands before it. */
  at: number;
  commands: number;
  label: string;
  /** Its time on the sim's clock. */
  time: string;
}

export interface TimelineState {
  time: string;
  /** A label for the playback speed, such as "slow motion", and its explanation. */
  pace?: string;
  paceMeans?: string;
  marks: TimelineMark[];
}

/** A message in flight. Each command's field says why that command is unavailable, or is '' if it is available. */
export type Message = Record<'id' | 'words' | 'drop' | 'delay' | 'duplicate', string>;

/** What the pointer is over on a canvas. */
export interface PointerTarget {
  pane: number;
  rect: number[];
  /** The tooltip text, which may be empty. */
  words: string;
  /** Whether it can be clicked, and so gets a hand cursor. */
  hand: boolean;
  /** If `words` say why a gesture did nothing, a number that is new for each such gesture. Otherwise 0. */
  refusal: number;
  /** The message whose menu is open. */
  message?: Message;
}

/** The kind of pointer event. `left` means that the pointer left the pane, and `canceled` that its gesture is void. */
export enum PointerPhase {
  moved,
  pressed,
  released,
  left,
  canceled,
}

/** Opaque RGBA pixels, row by row from the top. */
export interface Picture {
  width: number;
  height: number;
  data: Uint8ClampedArray<ArrayBuffer>;
}

// The public API that every MicroSim page offers to scripts, its host page and tests.
//
//   await microsim.ready;
//   microsim.set('w', 2);
//   microsim.press('simulate-write');
//   microsim.advance(5);                    // five simulated seconds, instantly
//   console.log(microsim.state(), microsim.describe());
//   microsim.seek(0.5);                     // rewind to 0.5 seconds into the run
//   console.log(microsim.link('moment'));   // a URL that opens this moment
//
// A run consists of a seed, the initial settings, and all commands with their times. Simulated time only advances while
// something is happening. Issuing a command after rewinding forks the run. A click in the scene takes effect within a
// few frames, and while the sim is visible, always before a command that follows it.
//
// Every call is synchronous. The page may still be replaying a long run for its reader, after a changed setting, Undo or
// a seek. Until that ends you read the earlier state, and a command that changes the run cancels the replay.

/** The value of a slider, a toggle or a choice (the id of an option). */
export type Value = number | boolean | string;

/** A sim's state as plain JSON. Its properties depend on the sim, so they aren't checked. */
// biome-ignore lint/suspicious/noExplicitAny: with `unknown`, every read would need a cast
export type State = Record<string, any>;

/** A control and its current state. */
export interface Control {
  /** Kebab-case; also the name of the URL parameter. */
  id: string;
  kind: 'button' | 'slider' | 'toggle' | 'choice';
  label: string;
  /** Absent for a button. */
  value?: Value;
  /** Sliders only. The range is inclusive, and every value is min plus a multiple of step. */
  min?: number;
  max?: number;
  step?: number;
  /** Choices only: the id and label of each option. */
  options?: string[];
  optionLabels?: string[];
  enabled: boolean;
  /** Why the control is currently disabled, as a sentence for the user. */
  why?: string;
  /** False if the control is hidden from the user; see MicroSim.only(). Otherwise absent. Scripts can still set it. */
  offered?: false;
  /**
   * Where the control appears: in the scene ('picture'), among the main controls or under Settings ('panel'), in the
   * timeline, under Experiments ('explore'), or only where a URL, a task or a guide asks for it ('parameter').
   */
  place: 'picture' | 'panel' | 'timeline' | 'explore' | 'parameter';
  /** The name of the group of related controls that it belongs to. */
  section?: string;
  /** The value formatted for display, with its unit. */
  valueText?: string;
  /** Left, top, width and height in CSS pixels, relative to the scene's canvas. Absent while it isn't visible. */
  rect?: [number, number, number, number];
}

/** The sim's status line, and a control that is worth trying next. */
export interface Hint {
  /** What is happening, such as "Node 2 has won the election." It can end with advice. */
  words: string;
  /** The id of the control to use. Absent if the user should just watch. */
  control?: string;
  /** The value to set. Absent for a button, or if any new value will do. */
  value?: Value;
}

/** How far the user has gotten in the sim's story. */
export interface Story {
  /** `terms` lists the standard terms that the step introduces. There are no steps if the page shows no story. */
  steps: { id: string; title: string; done: boolean; terms: string[] }[];
  /** The puzzles that follow the steps. Showing a puzzle's solution doesn't make it `solved`. */
  puzzles: { id: string; title: string; solved: boolean }[];
  /**
   * The index of the step on screen, or the number of steps in the puzzles and the recap. In the Simulation view, it is
   * where the story would continue.
   */
  current: number;
  /** Whether the learner has done every step and reached the end. */
  finished: boolean;
}

/** A command or an event of a run. */
export interface Entry {
  /** Simulated seconds since the start of the run, in whole milliseconds. */
  at: number;
  /** The time on the sim's own clock, such as "140 ms", if that differs from `at`. */
  shown?: string;
  /** Commands come from the user, a script or a link. Events are their consequences. */
  kind: 'command' | 'event';
  /** The control's id for a command, or the event type for an event. */
  id: string;
  /** The new value, if a command set one. */
  value?: Value;
  /** A description, such as "Node 2 was elected". */
  words: string;
  /** The node or client that an event belongs to, if any, such as "Node 2". */
  who?: string;
}

export interface MicroSim {
  /**
   * Resolves once the scene has been drawn in its place among the controls or, if the page is hidden, as soon as the sim
   * is usable. Rejects with a readable Error. If only the canvas is unavailable, the rest of this API still works. If
   * the sim failed to load, none of it does.
   */
  readonly ready: Promise<void>;
  /** The sim's id, such as "quorum-calculator". */
  readonly id: string;
  readonly version: string;
  /** The number of frames drawn so far. It doesn't increase while the sim is idle. */
  readonly frames: number;
  controls(): Control[];
  /**
   * Throws a RangeError or TypeError with the reason, leaving the sim unchanged. Setting a control to its current value
   * is a no-op: it neither forks nor restarts the run.
   */
  set(id: string, value: Value): void;
  /** Throws if there is no such button or it is disabled. */
  press(id: string): void;
  /**
   * Shows the user only the listed controls, as in "add-node,reset". Pass "first" for just the ones a beginner needs,
   * or "" for all. Scripts and links can still use hidden controls. Throws a RangeError for an unknown name.
   */
  only(names: string): void;
  /** The sim's status line, and a control that is worth trying next. */
  hint(): Hint;
  /**
   * The progress of the story. In the page, every button that starts or advances the story has the attribute `data-story-action`,
   * and the recap has `data-story-recap`.
   */
  story(): Story;
  /**
   * The learner's place in the story, first answers and solved puzzles, as a short opaque string. The URL parameter
   * `progress` restores it.
   */
  progress(): string;
  state(): State;
  /** The state as text, as a screen reader presents it. Includes the metrics under Experiments if that is open. */
  describe(): string;
  /** Advances simulated time instantly. */
  advance(seconds: number): void;
  /**
   * Pause and resume the simulation. It also pauses by itself the first time an important event occurs, until the next
   * command or resume().
   */
  pause(): void;
  resume(): void;
  /**
   * Returns to the state just after loading, with the same seed. In the Simulation view, it resets only that view.
   * If the page has a Restore Defaults button, this is the same as pressing it. Reset keeps the learner's settings there.
   */
  reset(): void;
  /** The current position in the run, in simulated seconds. */
  readonly now: number;
  /** How far the run has been played, in simulated seconds. Greater than `now` after rewinding. */
  readonly end: number;
  /**
   * Jumps to a time in the run, just after any commands issued at that time, and pauses until resume() or the next
   * command. Throws a TypeError if `seconds` isn't a number, and a RangeError unless it is between 0 and `end`. In a
   * run with more than 10,000 commands, the earliest reachable time is later than 0.
   */
  seek(seconds: number): void;
  /** The run's commands and events, in order. A long run drops its oldest entries. */
  history(): Entry[];
  /**
   * Returns this page's URL with the current settings ('settings'), or a URL that replays the run up to this moment
   * ('moment'). Throws a RangeError for any other argument, or if the run exceeds 500 commands or needs more than 8,192
   * characters. If the URL would be too long for common servers, the parameters go in the fragment.
   */
  link(what: 'settings' | 'moment'): string;
  /**
   * Write a Node only. Returns the program in the editor, after replacing it with `text` if given. Changing the program
   * restarts the run. Throws a TypeError if `text` isn't a string, and a RangeError if it exceeds 20,000 bytes.
   */
  program(text?: string): string;
}

/** Messages from the host page to the iframe. `id` is the sim's id, and `request` is echoed in the reply. */
export type HostMessage = { type: 'microsim'; id: string; request?: unknown } & (
  /** Setting the control "only" calls MicroSim.only(). */
  | { op: 'set'; control: string; value: Value }
  /** Sets a control from a string in URL parameter format: "3", "true", "leaderless". */
  | { op: 'set'; control: string; text: string }
  /** Sets several controls by id, in the order in which the sim declares them. */
  | { op: 'set'; texts: Record<string, string> }
  | { op: 'press'; control: string }
  | { op: 'advance' | 'seek'; seconds: number }
  | { op: 'link'; what: 'settings' | 'moment' }
  /** 'auto' follows the system setting. */
  | { op: 'theme'; theme: 'auto' | 'light' | 'dark' }
  /** After 'watch' the sim sends 'microsim-change' after every change. */
  | { op: 'reset' | 'state' | 'hint' | 'size' | 'history' | 'watch' }
);

/** An author's custom guide, for a sim whose URL has `guide=own`. */
export interface OwnGuide {
  type: 'microsim-steps';
  /** The file name to use in error messages. */
  file: string;
  /** The parameters that the guide starts with, such as "n=3&guide=own". */
  settings: string;
  /** The file's JSON text. If it couldn't be fetched, `error` says why. */
  text?: string;
  error?: string;
  /** The file's raw bytes. The sim prefers them to `text`, because the file may not be in UTF-8. */
  bytes?: Uint8Array;
}

/**
 * Messages that embed.js sends to a loading sim, with no reply. 'microsim-keys' tells the sim that the host will replay
 * each PassedKey.
 * 'microsim-window' gives the height of the host's window, and is sent again whenever that changes.
 */
export type HostOffer = OwnGuide | { type: 'microsim-keys' } | { type: 'microsim-window'; height: number };

/** A PageUp, PageDown or Escape key event that the sim forwards to the host page after a click gave it focus. */
export interface PassedKey {
  key: string;
  down: boolean;
}

/** Additional messages that the iframe sends in the formats that learning platforms expect. */
export type PlatformMessage =
  | { subject: 'lti.frameResize'; height: number }
  /** Sent after the guide's last step. `score` ranges from 0 to 1, and `activity_id` is the sim's URL. */
  | { subject: 'SPLICE.reportScoreAndState'; activity_id: string; score: number; state: object };

/** The space that the page needs to show everything, in CSS pixels. */
export interface Room {
  height: number;
  /** The height when printed 700 pixels wide, which gives the printed image's aspect ratio. */
  paper: number;
}

/** A snapshot of the sim for the host page. `words` is the state as text (see MicroSim.describe()). */
export interface Situation extends Room {
  state: State;
  words: string;
  hint: Hint;
  now: number;
  end: number;
}

/** Messages from the iframe to the host page. */
export type FrameMessage =
  /** The first message: the page has loaded and the sim is still loading. */
  | { type: 'microsim-loading'; id: string }
  | { type: 'microsim-ready'; id: string }
  | ({ type: 'microsim-key'; id: string } & PassedKey)
  | ({ type: 'microsim-resize'; id: string } & Room)
  | ({ type: 'microsim-change'; id: string } & Situation)
  /**
   * A step of a guide or a scored story was completed. So far, `step` of the `steps` are done, and `right` of the
   * `predictions` were correct. With `score=puzzles`, this is sent whenever `progress` changes, and says how many of the
   * `puzzles` were `solved` without showing their solution.
   */
  | {
      type: 'microsim-guide';
      id: string;
      step: number;
      steps: number;
      right: number;
      predictions: number;
      solved?: number;
      puzzles?: number;
      progress?: string;
    }
  | ({ type: 'microsim-reply'; id: string; op: HostMessage['op']; request?: unknown } & (
      | ({
          ok: true;
          /** The result of 'history'. */
          history?: Entry[];
          /** The result of 'link'. */
          link?: string;
        } & Situation)
      | ({ ok: false; error: string } & Room)
    ));

/** The events of <micro-sim>, by name. */
export interface MicroSimEvents {
  ready: CustomEvent<Situation>;
  change: CustomEvent<Situation>;
  resize: CustomEvent<Room>;
  guide: CustomEvent<Extract<FrameMessage, { type: 'microsim-guide' }>>;
  reply: CustomEvent<Extract<FrameMessage, { type: 'microsim-reply' }>>;
}

/**
 * The <micro-sim name="quorum-calculator" n="5" w="3"> element, defined by embed.js.
 *
 * Every attribute other than the global HTML ones becomes a URL parameter of the sim. Changing an attribute updates the
 * running sim, unless it already has that value. You can also write `settings="n=5&w=3"`, for pages where such short
 * attribute names mean something else.
 *
 * `data-sims`, on this element or an ancestor, gives the URL of the sims folder. It is required if embed.js isn't in
 * that folder and the folder isn't at /sims/.
 *
 * The element fires "ready", "resize", "change", "guide" and "reply" events, each with the iframe's message as its
 * `detail`.
 */
export interface MicroSimElement extends HTMLElement {
  /** The last state that the sim sent, or undefined until it is ready. */
  readonly state: State | undefined;
  /**
   * Sends the sim a message: ask({ op: 'press', control: 'simulate-write' }). It takes effect after any attributes that
   * were set before it. If the sim isn't ready yet, the message waits.
   */
  ask(message: Omit<HostMessage, 'type' | 'id'> & Record<string, unknown>): void;
  /** Loads the URL of a run, such as one from MicroSim.link(), then fires "ready". */
  play(address: string): void;
  addEventListener<Name extends keyof MicroSimEvents>(
    type: Name,
    listener: (this: MicroSimElement, event: MicroSimEvents[Name]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Name extends keyof HTMLElementEventMap>(
    type: Name,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Name]) => void,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...parameters: Parameters<HTMLElement['addEventListener']>): void;
}

declare global {
  interface Window {
    readonly microsim: MicroSim;
  }
  const microsim: MicroSim;
  interface HTMLElementTagNameMap {
    'micro-sim': MicroSimElement;
  }
}

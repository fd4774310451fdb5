// The page contract: what every MicroSim page offers to scripts, to its host page and to tests.
//
//   await microsim.ready;
//   microsim.set('w', 2);
//   microsim.press('simulate-write');
//   microsim.advance(5);                    // five simulated seconds, at once
//   console.log(microsim.state(), microsim.describe());
//   microsim.seek(0.5);                     // back to second 0.5 of the run
//   console.log(microsim.link('moment'));   // an address that leads to this moment
//
// A run is a seed, the settings at its beginning, and all commands with their times. Time counts only while
// something moves. A command after going back begins a new future.

/** The value of a slider, a toggle or a choice (the id of an option). */
export type Value = number | boolean | string;

/** A control of a sim and its present state. */
export interface Control {
  /** Kebab-case; also the name of the URL parameter. */
  id: string;
  kind: 'button' | 'slider' | 'toggle' | 'choice';
  label: string;
  /** Absent for a button. */
  value?: Value;
  /** For a slider. The range includes both ends; values are min plus a multiple of step. */
  min?: number;
  max?: number;
  step?: number;
  /** For a choice: the ids of its options, and the label of each. */
  options?: string[];
  optionLabels?: string[];
  enabled: boolean;
  /** Why it is disabled now: "The network is whole." */
  why?: string;
  /** Present if the control is hidden from the person, see MicroSim.only(). Scripts can still set it. */
  offered?: false;
  /** Where it is: in the scene, on the first screen or under Settings ('panel'), in the timeline, under Experiments, or only in the address. */
  place: 'picture' | 'panel' | 'timeline' | 'explore' | 'parameter';
  /** What it and its neighbours are about. */
  section?: string;
  /** The value with its unit, in words. */
  valueText?: string;
  /** Left, top, width and height in CSS pixels relative to the scene's canvas; absent while it is not shown. */
  rect?: [number, number, number, number];
}

/** The next step that the sim suggests. */
export interface Hint {
  /** "Press Simulate Write." */
  words: string;
  /** The id of the control that does it, which the page highlights. Absent if the step is only to watch. */
  control?: string;
  /** The value to set; absent for a button, and if any other value will do. */
  value?: Value;
}

/** A command or an event of a run. */
export interface Entry {
  /** Simulated seconds since the beginning of the run, whole milliseconds. */
  at: number;
  /** The time on the clock in the picture, if it shows another one: "140 ms". */
  shown?: string;
  /** A command comes from a person, a script or a link; events follow from it. */
  kind: 'command' | 'event';
  /** For a command the id of its control, for an event the name of its kind. */
  id: string;
  /** The new value, if a command set one. */
  value?: Value;
  /** "Node 2 was elected" */
  words: string;
  /** The node or client of an event, if it has one: "Node 2". */
  who?: string;
}

export interface MicroSim {
  /**
   * Resolves after the first frame, or, if the page is hidden, as soon as the sim can be used. Rejects with
   * a readable Error. If only the picture is missing (no canvas), everything below still works; if the sim
   * could not be loaded, nothing does.
   */
  readonly ready: Promise<void>;
  /** "quorum-calculator" */
  readonly id: string;
  readonly version: string;
  /** Frames drawn so far: stands still while nothing moves. */
  readonly frames: number;
  controls(): Control[];
  /**
   * Throws RangeError or TypeError with the reason, and changes nothing then. Setting the present value
   * does nothing: it begins no new future, and the sim does not start again.
   */
  set(id: string, value: Value): void;
  /** Throws if there is no such button or it is disabled. */
  press(id: string): void;
  /**
   * Shows a person only these controls, as in "add-node,reset", or only the first ones that a beginner
   * needs: "first". "" shows all again. Scripts and links can use the others as before. Throws RangeError
   * for an unknown name.
   */
  only(names: string): void;
  /** The next step that the sim suggests. */
  hint(): Hint;
  /** Plain JSON; its members depend on the sim. */
  state(): object;
  /** The state in words, as a screen reader finds it; with the figures of Experiments if that is open. */
  describe(): string;
  /** Lets simulated seconds pass, at once. */
  advance(seconds: number): void;
  /**
   * Stop and restart the simulation's clock. It also stops by itself when a decisive moment comes for the
   * first time, until the next command or resume().
   */
  pause(): void;
  resume(): void;
  /** Back to the state after loading, with the same seed. */
  reset(): void;
  /** Simulated seconds from the beginning of the run to the moment that is shown. */
  readonly now: number;
  /** Simulated seconds to the end of what was played: more than `now` after going back. */
  readonly end: number;
  /**
   * Goes to an instant of the run, after all commands of that instant. The clock then stands still until
   * resume() or the next command. Throws RangeError unless `seconds` is between 0 and `end` (the earliest
   * instant rises in a run of more than 10,000 commands), TypeError if it is no number.
   */
  seek(seconds: number): void;
  /** All commands and events of the run, in order; the oldest are forgotten first. */
  history(): Entry[];
  /**
   * The address of this page with its present settings, or one that plays the run and stops at this moment.
   * Throws RangeError for any other argument, and if the run is too long for an address: more than 500
   * commands or 8192 characters. If the address is too long for common servers, the parameters stand behind
   * "#".
   */
  link(what: 'settings' | 'moment'): string;
  /**
   * Only in Write a Node: the program in the editor, after replacing it with `text` if that is given. Another program
   * starts the run over. Throws TypeError unless `text` is a string, RangeError if it has more than 20,000 bytes.
   */
  program(text?: string): string;
}

/** The messages of a host page to the frame. `id` is the sim's; `request` comes back in the reply. */
export type HostMessage = { type: 'microsim'; id: string; request?: unknown } & (
  /** With the control "only" it calls MicroSim.only(). */
  | { op: 'set'; control: string; value: Value }
  /** The same with a text as in the address: "3", "true", "leaderless". */
  | { op: 'set'; control: string; text: string }
  /** The same for several controls by their ids, in the order in which the sim declares them. */
  | { op: 'set'; texts: Record<string, string> }
  | { op: 'press'; control: string }
  | { op: 'advance' | 'seek'; seconds: number }
  | { op: 'link'; what: 'settings' | 'moment' }
  /** 'auto' is as the system prefers. */
  | { op: 'theme'; theme: 'auto' | 'light' | 'dark' }
  /** After 'watch' the sim sends 'microsim-change' after every change. */
  | { op: 'reset' | 'state' | 'hint' | 'size' | 'history' | 'watch' }
);

/** A guide of the author's own, for a sim whose address has `guide=own`. */
export interface OwnGuide {
  type: 'microsim-steps';
  /** Its name in error messages. */
  file: string;
  /** The parameters with which the guide begins: "n=3&guide=own". */
  settings: string;
  /** The JSON of the file, or else why it could not be fetched. */
  text?: string;
  error?: string;
}

/** What embed.js sends to a sim that is loading; there is no reply. 'microsim-keys': the host repeats each PassedKey. */
export type HostOffer = OwnGuide | { type: 'microsim-keys' };

/** PageUp, PageDown or Escape, pressed or released after a click in the sim. */
export interface PassedKey {
  key: string;
  down: boolean;
}

/** What the frame also sends, in the forms that learning platforms expect. */
export type PlatformMessage =
  | { subject: 'lti.frameResize'; height: number }
  /** After the last step of the guide. `score` is from 0 to 1; `activity_id` is the address of the sim. */
  | { subject: 'SPLICE.reportScoreAndState'; activity_id: string; score: number; state: object };

/** The room that a page needs to show everything, in CSS pixels. */
export interface Room {
  height: number;
  /** Its height if it is printed 700 pixels wide; its picture keeps that shape. */
  paper: number;
}

/** The state of a sim, for a host page. */
export interface Situation extends Room {
  state: object;
  words: string;
  hint: Hint;
  now: number;
  end: number;
}

/** The messages of the frame to its host page. */
export type FrameMessage =
  /** The first message: the page is there, and the sim is loading. */
  | { type: 'microsim-loading'; id: string }
  | { type: 'microsim-ready'; id: string }
  | ({ type: 'microsim-key'; id: string } & PassedKey)
  | ({ type: 'microsim-resize'; id: string } & Room)
  | ({ type: 'microsim-change'; id: string } & Situation)
  /** A step of the guide is done; the last one if `step` equals `steps`. `right` of all `predictions` were right so far. */
  | { type: 'microsim-guide'; id: string; step: number; steps: number; right: number; predictions: number }
  | ({ type: 'microsim-reply'; id: string; op: HostMessage['op']; request?: unknown } & (
      | ({
          ok: true;
          /** The answer to 'history'. */
          history?: Entry[];
          /** The answer to 'link'. */
          link?: string;
        } & Situation)
      | ({ ok: false; error: string } & Room)
    ));

/**
 * The element <micro-sim name="quorum-calculator" n="5" w="3">, which embed.js defines. All attributes,
 * except those that any element may have, are parameters of the sim's address. A change reaches the running
 * sim, unless the sim has that value already. `settings="n=5&w=3"` does the same, for pages in which such
 * short attributes have another meaning. `data-sims`, on this element or one around it, is the address of
 * the folder of the sims: it is needed if embed.js is not in that folder and the folder is not at /sims/.
 * The events are "ready", "resize", "change", "guide" and "reply", each with the frame's message as its
 * `detail`.
 */
export interface MicroSimElement extends HTMLElement {
  /** The last state that the sim has sent; undefined until it is ready. */
  readonly state: object | undefined;
  /** Sends the sim a message: ask({ op: 'press', control: 'simulate-write' }). */
  ask(message: Omit<HostMessage, 'type' | 'id'> & Record<string, unknown>): void;
  /** Plays a link into a run; the event "ready" follows. */
  play(address: string): void;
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

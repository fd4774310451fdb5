// Passes on what the reader does in a canvas, and reports what is under the pointer.

export interface Input {
  /** The position is in CSS pixels, relative to the pane. The next frame handles the event. */
  queuePointerEvent(pane: number, phase: PointerPhase, x: number, y: number): void;
  /** Clicks one of the scene's targets. An empty id cancels the gesture in progress. */
  activate(target: string): void;
  /** Handles the input that those two have queued, without waiting for the next frame. */
  handleQueuedInput(): void;
  hoverTarget(): PointerTarget;
  /** Shows the tooltip for a control, or else for the pane's hotspot with that index, and returns it. */
  hitTest(pane: number, control: string, hotspot: number): Tooltip;
  /** The first `limit` of them. Returns the same object for as long as nothing in it changes. */
  messagesInFlight(limit: number): { messages: Message[]; count: number };
  /** Highlights an in-flight message by id, such as "m17". An empty string clears the highlight. */
  highlight(id: string): void;
  /** Closes a message's menu. Returns false if none was open. */
  closeMenu(): boolean;
  /** Highlights the objects of a colored noun, such as 'write'. An empty string clears the highlight. */
  spotlight(color: string): void;
  /** Shows or hides all of a figure's chips. */
  showChips(isShown: boolean): void;
  /** Shows the chips of the thing that this target is on, until the next move. */
  reachFor(target: string): void;
}

/** The kind of pointer event. `left` means that the pointer left the pane, and `canceled` that its gesture is void. */
export enum PointerPhase {
  moved,
  pressed,
  released,
  left,
  canceled,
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

export interface Tooltip {
  /** How many areas of the pane can have one. */
  hotspots: number;
  rect: number[];
  words: string;
}

/** A message in flight. Each command's field says why that command is unavailable, or is '' if it is available. */
export type Message = Record<'id' | 'words' | 'drop' | 'delay' | 'duplicate', string>;

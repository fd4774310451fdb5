// What the story column shows. A sim's story, its status line, a guide and a scenario all describe themselves this way,
// and column.ts renders the result. Sentences can contain `**bold**` text, `[[terms]]` and `<<write:nouns>>`.

import type { Page, Picture } from '../../module/engine';

export interface Action {
  label: string;
  /** Replaces the label on a button that is too narrow for it. */
  shortLabel?: string | undefined;
  /**
   * 'primary' is the page's one filled button, and 'answer' is one of a prediction's choices. Help sits among the tools:
   * 'key' has a border, and 'quiet' has none.
   */
  kind: 'primary' | 'answer' | 'plain' | 'key' | 'quiet';
  /** A move in a puzzle, which doesn't advance the story by itself. */
  isMove?: boolean;
  /** Whether it goes back to the start, so that its arrow points back too. */
  isRetry?: boolean;
  /** Without this, the button only holds the place of the next one. */
  run?: (() => void) | undefined;
  /** Makes it a link, in a recap. */
  href?: string;
}

/** A station in the story's navigation. */
export interface Stop {
  /** The task's id. The recap has none. */
  id?: string;
  title: string;
  kind: 'step' | 'puzzle' | 'end';
  isDone: boolean;
  isCurrent: boolean;
  open: () => void;
}

export interface Topic {
  heading: string;
  /** One paragraph per line. */
  text: string;
}

/** A picture of a task's stored solution, which may differ from the learner's own. */
export interface Still {
  caption: string;
  draw: (width: number, height: number, pixelRatio: number, dark: boolean) => Picture | null;
}

export interface Recap {
  eyebrow: string;
  title: string;
  stills?: Still[];
  topics: Topic[];
  /** A question whose answer starts out hidden. */
  quiz?: { question: string; answer: string };
  /** Further topics, which are one press away. */
  more?: Topic[];
  links: { label: string; href: string }[];
  /** The problem that the next sim solves. */
  problem?: string;
  actions: Action[];
}

export interface Hints {
  shown: string[];
  /** Opens the next hint, if there is one. */
  another: (() => void) | undefined;
  /** Offered once the hints have run out. `warning` says what it costs. */
  solution: { label: string; warning: string; run: () => void } | undefined;
}

/** What the Simulation view suggests. */
export interface Suggestions {
  things: string[];
  invitation: { title: string; detail: string; run: () => void } | undefined;
}

export interface Narration {
  /** Selects the styles. */
  kind: 'story' | 'status' | 'guide' | 'scenario';
  /** How a story's task stands, which selects the mark beside `question`. */
  state?: 'open' | 'predict' | 'won' | 'solved' | 'watched' | 'lost';
  isPuzzle?: boolean;
  stops?: Stop[];
  eyebrow: string;
  title: string;
  /** How the user's prediction turned out, or that a puzzle is solved. */
  verdict?: { text: string; correct: boolean; explanation?: string | undefined } | undefined;
  /** How many puzzles are solved, for the state 'solved'. */
  stars?: string | undefined;
  sentence: string;
  /** A task's goal, which precedes the sentence, or a question or an instruction, which follows it. */
  question?: string | undefined;
  /** A remark on the learner's last move, which replaces the sentence. `lead` introduces the reason for a failure. */
  note?: { text: string; lead: string } | undefined;
  /** What has happened since the failure in `note`. It is shown if there is room. */
  latest?: string | undefined;
  why?: { question: string; answer: string } | undefined;
  /** More content below the sentence. It stays in place for as long as it is the same element. */
  detail?: HTMLElement;
  budget?: { text: string; used: number; most: number } | undefined;
  hints?: Hints | undefined;
  suggestions?: Suggestions | undefined;
  actions: Action[];
  /** Undo and Restart. */
  history?: Action[];
  definitions?: Record<string, string>;
  /** Takes the place of the words and the scene. */
  recap?: Recap | undefined;
  /** Adds a button that ends the narration. */
  dismiss?: { label: string; run: () => void };
  /** The language of an author's guide. */
  lang?: string | undefined;
  /** Whether screen readers should hear the sentence from the column. The sim itself announces its status line. */
  isAnnounced: boolean;
}

export const isResult = (narration?: Narration): boolean =>
  ['won', 'solved', 'watched'].includes(narration?.state ?? '');

/** A story numbers its steps in the eyebrow, and a guide in the title. */
export const isSameStep = (one: Narration, other: Narration): boolean =>
  one.eyebrow === other.eyebrow && (one.kind === 'story' || one.title === other.title);

/** A guide or a scenario, which takes the place of the story until it returns undefined. */
export interface Narrator {
  narrate(page: Page): Narration | undefined;
}

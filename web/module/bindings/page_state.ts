// Reports what the HTML around the canvases shows.

import type { Control, Hint, State, Value } from '../../microsim';
import type { Target } from './input';
import type { View } from './tasks';

export interface PageState {
  /** Returns the same object for as long as nothing in it changes, so don't modify it. */
  page(): Page;
  /** The control "time". page() leaves it out, and so stays the same while only time passes. */
  timeControl(): [Control];
  /** Every control, including the faults. */
  controls(): Control[];
  /** For microsim.hint(). The page's own status line comes with page(). */
  statusLine(): Hint;
  /** The model's state, as in microsim.state(). */
  state(): State;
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

export interface PaneState {
  /** The height that the pane is designed for, or 0 if it currently has nothing to draw. */
  height: number;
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

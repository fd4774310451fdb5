// Plays the story's tasks and a figure's goals.

export interface Tasks {
  /** Null if the sim has no story or it is hidden, as with `only`. */
  story(): StoryState | null;
  /** Switches to a view, which is as it was left. Each view has its own run. */
  setView(view: View): void;
  /** Presses the story's button. `answer` is the index of the user's prediction, or -1. */
  advanceStory(answer: number): void;
  /**
   * Goes to a step or puzzle, in the Story view. An unfinished attempt is as it was left, and a finished one starts
   * over. An unknown id switches to the Simulation view, and throws.
   */
  goToTask(id: string): void;
  /** Like goToTask(), for the URL's `task`: it keeps the URL's run, and reset() returns there. */
  loadTask(id: string): void;
  /** 'hint' opens a puzzle's next hint. 'solution' is "Do it for me" in a step and "Show a solution" in a puzzle. */
  actInTask(action: 'attack' | 'undo' | 'restart' | 'hint' | 'solution'): void;
  /** Goes to the screen 'finished', from anywhere. No attempt is lost. */
  showRecap(): void;
  /** Shows or hides the story for good, whichever controls are offered. */
  pinStory(isShown: boolean): void;
  /** Starts one of a figure's goals, from 0. */
  startGoal(index: number): void;
  /** Goes back to the figure, as it was left. */
  leaveGoal(): void;
  /** The learner's place and achievements, as text (sims/stage/story/story_record.hpp). */
  progress(): string;
  /** Adds those achievements and, if it `moves`, goes to that place. Returns false if the text is malformed. */
  restoreProgress(text: string, moves: boolean): boolean;
}

export type View = 'story' | 'simulation';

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

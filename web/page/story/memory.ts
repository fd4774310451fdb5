// Remembers a learner's progress: the view and the place in the story for this tab and URL, and the finished steps and
// goals and the solved puzzles for this browser.

import { loadBookmark, saveBookmark } from '../../common/bookmark';
import {
  clearedStamp,
  finishedSteps,
  markFinished,
  markSolved,
  solvedPuzzles,
  watchProgress,
} from '../../common/played';
import { handedOverQuery } from '../../common/hand-over';
import { twinSuffix } from '../../common/twins';
import { hostQuery } from '../../common/url';
import type { Engine, Goals, StoryState } from '../../module/engine';
import type { Parameters } from '../api/parameters';
import { restoreProgress } from '../guide/progress';

/** What releases up to 0.5.1 saved for `guide=1`. */
interface EarlierPlace {
  /** For each finished step, whether its prediction was correct. */
  results?: boolean[];
  /** Release 0.4.0 saved the predictions of its step-by-step guide instead. */
  answers?: Record<number, { right: boolean }>;
}

type Task = StoryState['steps'][number];

const tasksOf = (story?: StoryState): Task[] => (story ? [...story.steps, ...story.puzzles] : []);

/** The view and the task in a string from Engine.progress(). */
const placeIn = (progress: string) => progress.split('_')[1]?.replace(/\.o$/, '');

/** Whether such a string has a finished step or goal, or a solved puzzle. */
const hasAchievement = (progress: string): boolean => /\.[a-z]*[ds]/.test(progress);

export class StoryMemory {
  private previous: StoryState | undefined;
  private goals: Goals | undefined;
  /** Whether the first goal had its tick, the last time that the goals were on screen. */
  private wasExperimentDone: boolean | undefined;

  /** A scored page counts only what was done on it, so it doesn't read the browser's lists. */
  constructor(
    private readonly id: string,
    private readonly engine: Engine,
    { query, isScored }: Parameters,
  ) {
    const stamp = clearedStamp();
    // Reloading the host page brings back the frame's first URL, even after a change of language.
    // The stamp leaves behind a bookmark from before the progress was cleared.
    const key = `${id}?${hostQuery()}${isScored ? '' : stamp}${twinSuffix(id)}`;
    const saved = loadBookmark(key, isScored);
    // A reload starts the step over, so a link's run can't take the place of the learner's own attempt. A link to a
    // task alone has just started a fresh attempt, which must still be able to earn credit.
    const isFresh = (progress: string) => !/(^|&)do=/.test(query) && placeIn(progress) === placeIn(engine.progress());
    const goal = loadBookmark(`${key}&goal`, isScored);
    // A change of language has brought the learner's place along, except for the story's place during a goal.
    const returnsTo = (progress: string) => typeof goal === 'number' || (!handedOverQuery() && !isFresh(progress));
    if (typeof saved === 'string') engine.restoreProgress(saved.replace(/^(1_[^_]*)\.o/, '$1'), returnsTo(saved));
    else if (isScored) this.restoreEarlierFormat();
    const achieved = [
      ...finishedSteps(id).map((step) => `${step}.d`),
      ...solvedPuzzles(id).map((puzzle) => `${puzzle}.s`),
    ];
    if (!isScored) engine.restoreProgress(['1_', ...achieved].join('_'), false);
    if (typeof goal === 'number') engine.startGoal(goal);
    addEventListener('pagehide', () => {
      saveBookmark(key, engine.progress());
      saveBookmark(`${key}&goal`, this.goals?.experiment?.isUnasked ? undefined : this.goals?.started);
    });
    // The engine can't forget an achievement, so a page that shows a cleared one starts over.
    if (!isScored)
      watchProgress(() => {
        if (clearedStamp() !== stamp && hasAchievement(engine.progress())) location.reload();
      });
  }

  /** Stores only what has just been achieved, so that neither a link nor an open page brings back cleared progress. */
  note(story: StoryState, goals: Goals | undefined): void {
    this.noteGoals(goals);
    const { previous = story } = this;
    this.previous = story;
    const before = tasksOf(previous);
    const hasJustEnded =
      story.screen === 'result' && previous.current === story.current && !['result', 'away'].includes(previous.screen);
    const achieved = (flag: 'done' | 'solved', tasks: Task[]) =>
      tasks.flatMap((task) => {
        const i = before.findIndex(({ id }) => id === task.id);
        const isRepeated = hasJustEnded && i === story.current && (flag === 'done' || story.isSolved);
        return task[flag] && (!before[i]![flag] || isRepeated) ? [task.id] : [];
      });
    markFinished(this.id, achieved('done', story.steps));
    markSolved(this.id, achieved('solved', story.puzzles));
  }

  /** The other two goals are tasks, and are stored as such. */
  private noteGoals(goals: Goals | undefined): void {
    this.goals = goals;
    const experiment = goals?.all[0];
    if (!experiment) return;
    if (experiment.isDone && this.wasExperimentDone === false) markFinished(this.id, [experiment.id]);
    this.wasExperimentDone = experiment.isDone;
  }

  private restoreEarlierFormat(): void {
    const place = restoreProgress<EarlierPlace>(this.id, this.engine, () => true);
    const story = this.engine.story();
    if (!place || !story) return;
    const { results = [], answers = {} } = place;
    // That guide had other steps, so each of its correct predictions goes to a step that doesn't have one.
    let spare = Object.values(answers).filter(({ right }) => right).length;
    const entries = story.steps.map(({ id, asks }, i) => {
      const isDone = i < results.length;
      const answer = !asks ? '' : results[i] || spare-- > 0 ? 'r' : isDone ? 'w' : '';
      return `${id}.${isDone ? 'd' : ''}${answer}`;
    });
    // Opening a step would replace the saved run with the step's own, so the run stays in the Simulation view.
    this.engine.restoreProgress(['1_', ...entries].join('_'), false);
  }
}

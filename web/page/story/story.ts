// Narrates a sim's own story, and the Simulation view beside it. The engine decides what is on screen (StoryState), and
// this adds the page's wording.

import { withoutBonus } from '../../common/bonus';
import { language, locale, localizedPage } from '../../common/language';
import { currentPuzzle } from '../../common/read-engine';
import { requestResults } from '../../common/results-request';
import { hasUnsavedWork } from '../../common/storage';
import type { Actions } from '../../controls/kit/widgets';
import type { Engine, Goals, Page, StoryState, View } from '../../module/engine';
import { embedded, isTeaser } from '../../common/host-page';
import type { Parameters as UrlParameters } from '../api/parameters';
import { glossaryTerms } from '../help/terms';
import { literal } from './markup';
import { markTerms, nextProblem, nextSimActions } from './status-line';
import type { Action, Hints, Narration, Recap, Stop } from './narration';
import { say } from './say';

export class StoryNarrator {
  /** Called with the story whenever it may have changed. */
  onChange: (story: StoryState, goals: Goals | undefined) => void = () => {};
  /** The last task that was on screen unfinished. A link that opens at a result needs no word about credit. */
  private lastOpenTask = -1;

  constructor(
    private readonly engine: Engine,
    private readonly actions: Actions,
    private readonly parameters: UrlParameters,
  ) {}

  /** Returns undefined if the sim shows no story. */
  narrate(page: Page): Narration | undefined {
    const story = this.engine.story();
    if (!story) return undefined;
    this.onChange(story, page.goals);
    const definitions = { ...page.terms, ...story.definitions };
    if (story.screen === 'away') return { ...this.narrateSimulation(page, story), definitions };
    const common = { kind: 'story', stops: this.stopsOf(story), definitions, isAnnounced: true } as const;
    if (page.goals) return { ...common, ...this.narrateGoal(page, story, page.goals), stops: [] };
    if (story.screen !== 'finished') return { ...common, ...this.narrateTask(page, story) };
    return { ...common, eyebrow: '', title: say('recap'), sentence: '', actions: [], recap: this.recapOf(story) };
  }

  open(id: string): void {
    this.actions.run(() => this.engine.goToTask(id));
  }

  startGoal(index: number): void {
    this.actions.run(() => this.engine.startGoal(index));
  }

  leaveGoal(): void {
    this.actions.run(() => this.engine.leaveGoal());
  }

  /** The next goal or, after the last one, the story. */
  wayOnFromGoal({ next }: Goals): { label: string; run: () => void } {
    if (next !== undefined) return { label: say('goal_next'), run: () => this.startGoal(next) };
    const openStory = () => {
      this.engine.leaveGoal();
      this.engine.setView('story');
    };
    return { label: say('story_play'), run: () => this.actions.run(openStory) };
  }

  openRecap(): void {
    this.actions.run(() => this.engine.showRecap());
  }

  setView(view: View): void {
    this.actions.run(() => this.engine.setView(view));
  }

  /** Presses the story's button. `answer` is the index of a prediction. */
  advance(answer = -1): void {
    this.actions.run(() => this.engine.advanceStory(answer));
  }

  act(action: Parameters<Engine['actInTask']>[0]): void {
    this.actions.run(() => this.engine.actInTask(action));
  }

  /** Whether the page has no navigation. */
  get isSingleTask(): boolean {
    return isTeaser || this.parameters.isSingleTask;
  }

  private get scoresPredictions(): boolean {
    return this.parameters.isScored && !this.parameters.scoresPuzzles;
  }

  /** Where puzzles are scored, a star stands for a point. */
  private hasStar({ solved, scored, isBonus }: StoryState['puzzles'][number]): boolean {
    return this.parameters.chargesForSolutions && !isBonus ? scored : solved;
  }

  /** What has become of the current task's point, unless it has none or has earned it. */
  private pointOf(story: StoryState): 'open' | 'lost' | undefined {
    const task = currentPuzzle(story);
    if (!this.parameters.chargesForSolutions || !task || task.scored || task.isBonus) return undefined;
    return task.shown ? 'lost' : 'open';
  }

  private narrateSimulation(page: Page, { action, current, steps, puzzles }: StoryState): Narration {
    const run = () => this.advance();
    const length = { steps: steps.length, puzzles: puzzles.length };
    const invitation = {
      title: current === 0 ? say('story_play') : action,
      detail: say(puzzles.length ? 'story_length' : 'story_length_in_steps', length),
      run,
    };
    return {
      kind: 'status',
      stops: [],
      eyebrow: say('early_simulation'),
      title: document.title,
      sentence: statusOf(page),
      // A sim that has paused itself says what it is waiting for or which move it invites.
      question: page.waits || page.invitesMove ? page.news && literal(page.words) : '',
      suggestions:
        this.isSingleTask || page.isSpecified
          ? undefined
          : { things: page.thingsToTry, invitation: page.hasSwitch ? invitation : undefined },
      actions: page.hasSwitch || this.isSingleTask ? [] : [{ label: action, kind: 'primary', run }],
      isAnnounced: false,
    };
  }

  /** A figure's goal is its task, without the story around it. */
  private narrateGoal(page: Page, story: StoryState, goals: Goals): Omit<Narration, 'kind' | 'isAnnounced'> {
    const task = this.narrateTask(page, story);
    return {
      ...task,
      eyebrow: say('goal_position', { number: goals.started! + 1, count: goals.all.length }),
      stars: undefined,
      actions: story.screen === 'result' ? [{ ...this.wayOnFromGoal(goals), kind: 'primary' }] : task.actions,
      history: historyOfGoal(task),
    };
  }

  private narrateTask(page: Page, story: StoryState): Omit<Narration, 'kind' | 'isAnnounced'> {
    const { screen, current, steps, puzzles, budget, budgetUsed = 0, budgetMost = 0 } = story;
    const hasLostPoint = screen === 'result' && this.pointOf(story) === 'lost';
    const state = stateOf(story, hasLostPoint);
    const stars = { solved: puzzles.filter((puzzle) => this.hasStar(puzzle)).length, count: puzzles.length };
    const task = [...steps, ...puzzles][current];
    if (screen === 'challenge') this.lastOpenTask = current;
    const isBorrowed = state === 'won' && current >= steps.length && current === this.lastOpenTask && !task?.shown;
    const hasStar = state === 'solved' && current >= steps.length;
    // A solved puzzle opens as a new attempt, which would look as if the star had been lost.
    const wasSolved = current >= steps.length && screen !== 'result' && !!task && this.hasStar(task);
    return {
      state,
      isPuzzle: !!story.hasHints,
      eyebrow: positionOf(story),
      title: wasSolved ? say('story_name_solved', { name: task.title }) : (task?.title ?? ''),
      verdict: this.verdictIn(story, { hasLostPoint, isBorrowed, wasSolved }),
      stars: hasStar ? say('story_stars', stars) : undefined,
      sentence: story.sentence || statusOf(page),
      question: story.question || story.goal,
      note: noteOf(story),
      latest: story.loss && story.note,
      // The student page asks for this puzzle's reason in writing.
      why: task?.id === frameElement?.getAttribute('data-explained') ? undefined : story.why,
      budget: budget ? { text: budget, used: budgetUsed, most: budgetMost } : undefined,
      hints: story.hasHints && screen !== 'result' ? this.hintsOf(story) : undefined,
      actions: this.actionsOf(story),
      history: state !== 'predict' ? this.historyOf(story) : [],
    };
  }

  private verdictIn(
    story: StoryState,
    { hasLostPoint, isBorrowed, wasSolved }: Record<'hasLostPoint' | 'isBorrowed' | 'wasSolved', boolean>,
  ): Narration['verdict'] {
    if (hasLostPoint) return noCredit(say('story_no_point_reason'));
    if (isBorrowed) return noCredit(say('story_from_link'));
    if (isWatchedSolution(story)) return { text: say('story_watched'), correct: false };
    // A figure has no title to say so.
    if (wasSolved && this.isSingleTask && !story.hasMoves) return { text: say('story_solved'), correct: true };
    return verdictOf(story, this.scoresPredictions);
  }

  private stopsOf({ screen, current, steps, puzzles }: StoryState): Stop[] {
    if (this.isSingleTask) return [];
    const isAtEnd = screen === 'finished';
    const tasks = [...steps, ...puzzles].map(
      (task, i): Stop => ({
        id: task.id,
        title: task.title,
        kind: i < steps.length ? 'step' : 'puzzle',
        isDone: i < steps.length ? task.done : this.hasStar(task),
        isCurrent: i === current && !isAtEnd,
        open: () => this.open(task.id),
      }),
    );
    const open = () => this.openRecap();
    return [...tasks, { title: say('early_recap'), kind: 'end', isDone: false, isCurrent: isAtEnd, open }];
  }

  private actionsOf(story: StoryState): Action[] {
    const { screen, action, answers, predicted, canAttack, tone, steps, hasHints, hasMoreHints } = story;
    const { budgetUsed = 0, budgetMost = 0 } = story;
    if (screen === 'result' && this.isSingleTask) {
      const run = () => void open(`${location.pathname}#lang=${language()}&task=${steps[1]!.id}`, '_top');
      return isTeaser ? [{ label: say('story_full_sim'), kind: 'primary', run }] : [];
    }
    if (answers) return answers.map((label, i) => ({ label, kind: 'answer', run: () => this.advance(i) }));
    if (!action) {
      const label = predicted ? say('story_predicted', { answer: predicted }) : say('story_playing');
      return [{ label, kind: 'plain' }];
    }
    const run = () => this.advance();
    if (screen !== 'challenge') return [{ label: action, shortLabel: shortNextLabel(story), kind: 'primary', run }];
    // The learner's own move is the next thing to do, so help sits among the tools. A puzzle's solution isn't there:
    // its button follows the last hint.
    const help: Action = !hasHints
      ? { label: this.pointOf(story) === 'open' ? say('story_costly', { action }) : action, kind: 'quiet', run }
      : { label: say('story_hint'), kind: 'key', run: hasMoreHints ? () => this.act('hint') : undefined };
    if (canAttack && budgetUsed <= budgetMost)
      return [{ label: say('story_attack'), kind: 'primary', isMove: true, run: () => this.act('attack') }, help];
    if (tone === 'lost')
      return [
        { label: say('story_try_again'), kind: 'primary', isMove: true, isRetry: true, run: () => this.act('restart') },
        ...(story.why ? [] : [help]), // in a step, the reason for the loss takes its place
      ];
    return [help];
  }

  private hintsOf(story: StoryState): Hints {
    const { screen, action, hints = [], hasMoreHints } = story;
    const warning = this.pointOf(story) === 'open' ? say('story_solution_cost') : '';
    const canAsk = screen === 'challenge';
    return {
      shown: hints,
      another: canAsk && hasMoreHints ? () => this.act('hint') : undefined,
      solution: canAsk && !hasMoreHints ? { label: action, warning, run: () => this.act('solution') } : undefined,
    };
  }

  private historyOf({ canUndo, hasMoves, predicted, current, steps }: StoryState): Action[] {
    return [
      { label: say('story_undo'), kind: 'quiet', run: canUndo ? () => this.act('undo') : undefined },
      {
        label: say(current < steps.length ? 'story_restart' : 'story_restart_puzzle'),
        kind: 'quiet',
        run: hasMoves || predicted ? () => this.act('restart') : undefined,
      },
    ];
  }

  private recapOf({ steps, puzzles, recap, definitions }: StoryState): Recap {
    // "Quorum" and "quorums" are the same term.
    const terms = [...steps, ...puzzles]
      .flatMap((step) => step.terms)
      .filter((term, i, all) => all.findIndex((other) => definitions[other] === definitions[term]) === i)
      .map(withGlossaryCase);
    const termList = new Intl.ListFormat(locale(), { style: 'narrow' }).format(terms.map((term) => `[[${term}]]`));
    const count = steps.filter(({ answered }) => answered).length;
    const right = steps.filter(({ correct }) => correct).length;
    const lab = { label: say('recap_lab'), href: localizedPage('lab.html') };
    const close = () => this.setView('simulation');
    const next: Action[] = embedded
      ? [{ label: say('recap_results'), kind: 'plain', run: () => requestResults(document) }]
      : nextSimActions(this.parameters.displayQuery);
    return {
      eyebrow: count
        ? say(this.parameters.isScored ? 'recap_score' : 'recap_score_of_visit', { right, count })
        : say('recap'),
      title: recap.rule,
      stills: recap.pictures
        .filter(({ isSpoiler }) => !isSpoiler && !document.querySelector('.in-words'))
        .map(({ id, caption }) => ({ caption, draw: (...size) => this.engine.taskPicture(id, ...size) })),
      topics: terms.length ? [{ heading: say('recap_terms'), text: termList }] : [],
      quiz: { question: recap.question, answer: recap.answer },
      more: [
        { heading: say('recap_trade_off'), text: recap.tradeOff },
        { heading: say('recap_fine_print'), text: recap.finePrint },
        { heading: say('recap_real_systems'), text: recap.realSystems },
        { heading: say('recap_found'), text: [...steps, ...puzzles].flatMap(({ result }) => result || []).join('\n') },
      ].filter(({ text }) => text),
      links: !embedded && document.querySelector('#next-sim[data-lab]') ? [lab] : [],
      problem: nextProblem(),
      actions: [{ label: say('recap_close'), kind: next.length ? 'quiet' : 'plain', run: close }, ...next],
    };
  }
}

/** Undo and Try Again, unless the main button is already Try Again. */
function historyOfGoal({ history = [], actions }: Pick<Narration, 'history' | 'actions'>): Action[] {
  const [undo, restart] = history;
  if (!undo || !restart) return [];
  if (actions.some(({ isRetry }) => isRetry)) return [undo];
  return [undo, { ...restart, label: say('story_try_again') }];
}

function positionOf({ current, steps, puzzles }: StoryState): string {
  if (current < steps.length) return say('early_step', { step: current + 1, steps: steps.length });
  if (puzzles[current - steps.length]?.isBonus) return say('story_bonus');
  const scored = withoutBonus(puzzles);
  return say('story_puzzle', { puzzle: current - steps.length + 1, puzzles: scored.length });
}

const statusOf = (page: Page): string => markTerms(page.news || page.words, page);

/** For a button that names the next task. The ones that lead to the puzzles and the recap are short already. */
function shortNextLabel({ screen, current, steps, puzzles }: StoryState): string | undefined {
  const next = current + 1;
  if (screen !== 'result' || next === steps.length || next >= steps.length + puzzles.length) return undefined;
  return say(next < steps.length ? 'story_next_step' : 'story_next_puzzle');
}

/** Whether the result is that of our solution to a puzzle, which the learner has yet to solve. */
function isWatchedSolution(story: StoryState): boolean {
  const puzzle = currentPuzzle(story);
  return story.screen === 'result' && !!puzzle?.shown && !puzzle.solved;
}

function stateOf(story: StoryState, hasLostPoint: boolean): NonNullable<Narration['state']> {
  const { screen, answers, isSolved, tone } = story;
  if (isWatchedSolution(story)) return 'watched';
  if (hasLostPoint) return 'won';
  if (answers) return 'predict';
  if (screen === 'result') return isSolved ? 'solved' : 'won';
  return tone === 'lost' ? 'lost' : 'open';
}

function noteOf(story: StoryState): Narration['note'] {
  if (story.loss) return { text: story.loss, lead: say('story_was_lost') };
  return story.note ? { text: story.note, lead: leadOf(story) } : undefined;
}

function leadOf({ tone, canAttack, hasPlayedOn }: StoryState): string {
  if (!tone) return '';
  // Free play can still meet the goal, and a design can be changed and tested again.
  return say(hasPlayedOn ? 'story_free_play' : tone === 'lost' && !canAttack ? 'story_lost' : 'story_not_yet');
}

const noCredit = (explanation: string): Narration['verdict'] => ({
  text: say('story_no_point'),
  correct: false,
  explanation,
});

function verdictOf(story: StoryState, scoresPredictions: boolean): Narration['verdict'] {
  const { correct, predicted, isSolved, steps, current } = story;
  if (isSolved)
    return { text: say('story_solved'), correct: true, explanation: hasUnsavedWork() ? say('story_unsaved') : '' };
  if (correct === undefined || story.hasPlayedOn) return undefined;
  const differsFromScore = scoresPredictions && steps[current]?.correct === !correct;
  const explanation = [differsFromScore && say('story_first_try'), story.explanation].filter(Boolean).join(' ');
  // The learner has also just done something, which "Not quite" would seem to be about.
  const wrong = say('story_mispredicted', { answer: predicted ?? '' });
  return { text: correct ? say('story_correct') : wrong, correct, explanation };
}

/** Undoes the capital letter of a term that began a sentence. */
const withGlossaryCase = (term: string): string =>
  glossaryTerms().find((each) => each.term.toLowerCase() === term.toLowerCase())?.term ?? term;

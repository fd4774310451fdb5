// A figure's goals: a list of all three, which only a wide window shows, and a card for the one that is offered or started.
// The engine decides how they stand (Page.goals).

import { contentChanged, element, requireElement, setHidden, setText } from '../../common/element';
import { placeChildren, syncChildren } from '../../controls/kit/dom';
import type { Actions } from '../../controls/kit/widgets';
import type { Goals, Page } from '../../module/engine';
import { say } from './say';

interface GoalButton {
  label: string;
  run: () => void;
  /** A sign in place of the label. */
  sign?: string;
}

const LEAVE_GOAL = 'leave-goal';

const SIGNS = { done: '✓', failed: '✕' };

const markOf = (index: number, result?: keyof typeof SIGNS): HTMLElement =>
  element(
    'span',
    { className: `goal-mark ${result ?? ''}`, ariaHidden: 'true' },
    result ? SIGNS[result] : `${index + 1}`,
  );

/** While a goal is being played, its mark shows how this attempt stands, not whether an earlier one won. */
function resultOf(started: Goals['started'], isDone: boolean): keyof typeof SIGNS | undefined {
  if (!started) return isDone ? 'done' : undefined;
  if (started.state === 'open') return undefined;
  return started.state === 'won' ? 'done' : 'failed';
}

function nameOf({ all }: Goals, index: number): string {
  const { title, isDone } = all[index]!;
  const name = say('goal_name', { number: index + 1, title });
  return isDone ? say('story_name_done', { name }) : name;
}

export class GoalCard {
  private readonly element = requireElement('.goals');
  private readonly list = element('div', { className: 'goal-list' });
  private readonly heading = element('h2', { tabIndex: -1 });
  private readonly task = element('p', { className: 'goal-task' });
  private readonly note = element('p', { className: 'goal-note' });
  private readonly buttons = element('div', { className: 'goal-actions' });
  /** The goal that the reader has skipped ahead to, in place of the engine's offer. */
  private skippedTo: number | undefined;
  private hasClosedVerdict = false;

  /** `openPuzzles` is undefined in a page that has no way back from the story. */
  constructor(
    private readonly actions: Actions,
    private readonly openPuzzles: (() => void) | undefined,
  ) {
    const words = element('div', { className: 'goal-words' }, this.heading, this.task, this.note);
    this.element.ariaLabel = say('goals');
    const caption = element('p', { className: 'goal-caption', ariaHidden: 'true' }, say('goals'));
    this.element.append(caption, this.list, element('div', { className: 'goal-card' }, words, this.buttons));
  }

  /** Pass undefined while something else takes the figure's place. */
  show(page: Page | undefined): void {
    setHidden(this.element, !page?.goals);
    if (!page?.goals) return;
    const goals = this.withVerdictOfFreePlay(page.goals);
    if (goals.started) this.skippedTo = undefined;
    const shown = goals.started?.index ?? this.skippedTo ?? goals.next;
    const buttons = goals.started ? this.buttonsInGoal(goals, page) : this.buttonsOfOffer(goals, shown);
    if (!contentChanged(this.element, JSON.stringify([goals, shown, buttons]))) return;

    const hadFocus = this.buttons.contains(document.activeElement);
    this.element.dataset.state = goals.started?.state ?? (shown === undefined ? 'finished' : 'offer');
    this.element.classList.toggle('started', !!goals.started);
    this.element.classList.toggle('unasked', !!goals.started && !page.goals.started);
    this.showList(goals, shown);
    this.showWords(goals, shown);
    this.showButtons(buttons);
    if (hadFocus && !this.buttons.contains(document.activeElement)) this.heading.focus({ preventScroll: true });
  }

  /** A reader who has met the first goal without pressing Start sees what they would have seen with it. */
  private withVerdictOfFreePlay(goals: Goals): Goals {
    if (!goals.verdict || this.hasClosedVerdict) return goals;
    return { ...goals, started: { index: 0, task: '', state: 'won', note: goals.verdict, hasHand: false } };
  }

  private showList(goals: Goals, shown: number | undefined): void {
    syncChildren(
      this.list,
      goals.all,
      () => element('button', { type: 'button' }),
      (button, { id, title, isDone }, index) => {
        button.replaceChildren(markOf(index, isDone ? 'done' : undefined), title);
        button.ariaLabel = nameOf(goals, index);
        button.ariaCurrent = index === goals.started?.index ? 'true' : null;
        if (index === shown && !goals.started)
          button.append(element('span', { className: 'goal-start' }, say('goal_start')));
        // A tap on the started goal mustn't discard the attempt.
        button.onclick = () => index !== goals.started?.index && this.actions.press(id);
      },
    );
  }

  private showWords(goals: Goals, shown: number | undefined): void {
    setText(this.task, goals.started?.task ?? '');
    setText(this.note, goals.started?.note ?? '');
    if (shown === undefined) {
      this.heading.replaceChildren(markOf(0, 'done'), say('goals_done'));
      this.heading.ariaLabel = null;
      return;
    }
    const { title, isDone } = goals.all[shown]!;
    const label = goals.started ? title : say('goal_offer', { title });
    const mark = markOf(shown, resultOf(goals.started, isDone));
    this.heading.replaceChildren(mark, element('span', { className: 'goal-title' }, label));
    this.heading.ariaLabel = nameOf(goals, shown);
  }

  /** A button keeps its element only as long as it keeps its label, so a focused one never turns into another. */
  private showButtons(wanted: GoalButton[]): void {
    const existing = [...this.buttons.querySelectorAll('button')];
    const buttons = wanted.map(({ label, run, sign }) => {
      const button =
        existing.find(({ ariaLabel }) => ariaLabel === label) ??
        element('button', { type: 'button', className: sign ? 'goal-sign' : 'plain', ariaLabel: label }, sign ?? label);
      if (sign) button.title = label;
      // The next button takes this one's place, so the second click of a double click would press it.
      button.onclick = ({ detail }) => detail < 2 && run();
      return button;
    });
    placeChildren(this.buttons, buttons);
  }

  private buttonsOfOffer(goals: Goals, shown: number | undefined): GoalButton[] {
    const skip = () => {
      this.skippedTo = ((shown ?? -1) + 1) % goals.all.length;
      this.actions.refresh();
    };
    const other = { label: say('goal_another'), sign: '›', run: skip };
    if (shown === undefined) return [...this.wayToPuzzles(), other];
    return [{ label: say('goal_start'), run: () => this.actions.press(goals.all[shown]!.id) }, other];
  }

  private buttonsInGoal(goals: Goals, page: Page): GoalButton[] {
    const leave = () => {
      if (!goals.verdict) return this.actions.press(LEAVE_GOAL);
      this.hasClosedVerdict = true;
      this.actions.refresh();
    };
    return [...this.wayOn(goals, page), { label: say('goal_leave'), sign: '×', run: leave }];
  }

  private wayOn({ all, started, next }: Goals, page: Page): GoalButton[] {
    const { index, state, action } = started!;
    const pressing = (label: string, id: string) => [{ label, run: () => this.actions.press(id) }];
    if (state === 'lost') return pressing(say('story_try_again'), all[index]!.id);
    if (action && state !== 'won') return pressing(page.controls.find(({ id }) => id === action)!.label, action);
    if (!all[index]!.isDone) return [];
    return next === undefined ? this.wayToPuzzles() : pressing(say('goal_next'), all[next]!.id);
  }

  private wayToPuzzles(): GoalButton[] {
    return this.openPuzzles ? [{ label: say('goal_puzzles'), run: this.openPuzzles }] : [];
  }
}

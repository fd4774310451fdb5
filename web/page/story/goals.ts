// A figure's goals: a list of all three, which only a wide window shows, and a card that offers one or has the words of
// the first. The other two are tasks, which story.ts narrates. The engine decides how they all stand (Page.goals).

import { contentChanged, element, requireElement, setHidden } from '../../common/element';
import { placeChildren, syncChildren } from '../../controls/kit/dom';
import { focusHeading } from '../../controls/kit/heading-focus';
import type { Goals } from '../../module/engine';
import { say } from './say';
import type { StoryNarrator } from './story';

interface GoalButton {
  label: string;
  run: () => void;
  /** A sign in place of the label. */
  sign?: string;
}

const SIGNS = { done: '✓', failed: '✕' };

const markOf = (index: number, result?: keyof typeof SIGNS): HTMLElement =>
  element(
    'span',
    { className: `goal-mark ${result ?? ''}`, ariaHidden: 'true' },
    result ? SIGNS[result] : `${index + 1}`,
  );

/** A goal that has been met keeps its tick, and a later experiment can't fail it. */
function stateOf({ experiment, all }: Goals): NonNullable<Goals['experiment']>['state'] | undefined {
  if (!experiment) return undefined;
  if (experiment.state === 'won') return 'won';
  return all[0]!.isDone ? 'open' : experiment.state;
}

function resultOf(goals: Goals, index: number): keyof typeof SIGNS | undefined {
  const state = stateOf(goals) ?? 'open';
  if (goals.all[index]!.isDone || state === 'won') return 'done';
  return state === 'open' ? undefined : 'failed';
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
  /** It has the place of the view switch while a goal has taken over the frame. */
  private readonly exit = element(
    'button',
    { type: 'button', className: 'goal-exit', hidden: true },
    say('goal_leave'),
  );
  /** The goal that the reader has skipped ahead to, in place of the engine's offer. */
  private skippedTo: number | undefined;
  /** The first goal as it stood when it was met. The engine judges only the figure as it is now. */
  private met: Goals['experiment'];

  constructor(
    private readonly story: StoryNarrator,
    private readonly refresh: () => void,
  ) {
    const words = element('div', { className: 'goal-words' }, this.heading, this.task, this.note);
    this.element.ariaLabel = say('goals');
    const caption = element('p', { className: 'goal-caption', ariaHidden: 'true' }, say('goals'));
    this.element.append(caption, this.list, element('div', { className: 'goal-card' }, words, this.buttons));
    requireElement('.views').after(this.exit);
    this.exit.addEventListener('click', () => {
      story.leaveGoal();
      // A wide window offers the next goal in its list instead of its card.
      const offer = this.heading.checkVisibility()
        ? this.heading
        : this.list.querySelector('.goal-start')?.parentElement;
      offer?.focus({ preventScroll: true });
    });
  }

  /** Pass undefined while something else takes the figure's place. */
  show(goals: Goals | undefined): void {
    const isInTask = !!goals?.started;
    const hadFocus = this.element.contains(document.activeElement);
    requireElement('.page').classList.toggle('in-goal', isInTask);
    setHidden(this.exit, !isInTask);
    setHidden(this.element, !goals || isInTask);
    if (goals?.started !== undefined) this.skippedTo = undefined;
    if (isInTask && hadFocus) focusHeading();
    if (!goals?.experiment) this.met = undefined;
    if (goals?.experiment?.state === 'won') this.met = goals.experiment;
    if (goals && !isInTask) this.showCard(this.met ? { ...goals, experiment: this.met } : goals);
  }

  /** Starting the first goal again brings back its task. */
  private start(index: number): void {
    this.met = undefined;
    this.story.startGoal(index);
  }

  private showCard(goals: Goals): void {
    const { experiment } = goals;
    const shown = goals.started ?? this.skippedTo ?? goals.next;
    if (!contentChanged(this.element, JSON.stringify([goals, shown]))) return;

    const hadFocus = this.buttons.contains(document.activeElement);
    this.element.dataset.state = stateOf(goals) ?? (shown === undefined ? 'finished' : 'offer');
    this.element.classList.toggle('started', !!experiment);
    this.element.classList.toggle('unasked', !!experiment?.isUnasked);
    this.showList(goals, shown);
    this.showWords(goals, shown);
    this.showButtons(experiment ? this.buttonsOfExperiment(goals) : this.buttonsOfOffer(goals, shown));
    if (hadFocus && !this.buttons.contains(document.activeElement)) this.heading.focus({ preventScroll: true });
  }

  private showList(goals: Goals, shown: number | undefined): void {
    syncChildren(
      this.list,
      goals.all,
      () => element('button', { type: 'button' }),
      (button, { title, isDone }, index) => {
        button.replaceChildren(markOf(index, isDone ? 'done' : undefined), title);
        button.ariaLabel = nameOf(goals, index);
        button.ariaCurrent = index === goals.started ? 'true' : null;
        if (index === shown && !goals.experiment)
          button.append(element('span', { className: 'goal-start' }, say('goal_start')));
        button.onclick = () => this.start(index);
      },
    );
  }

  private showWords(goals: Goals, shown: number | undefined): void {
    const { experiment } = goals;
    this.task.textContent = experiment?.task ?? '';
    this.note.textContent = experiment?.note ?? '';
    if (shown === undefined) {
      this.heading.replaceChildren(markOf(0, 'done'), say('goals_done'));
      this.heading.ariaLabel = null;
      return;
    }
    const { title } = goals.all[shown]!;
    const label = experiment ? title : say('goal_offer', { title });
    const mark = markOf(shown, resultOf(goals, shown));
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
      this.refresh();
    };
    const other = { label: say('goal_another'), sign: '›', run: skip };
    if (shown === undefined) return [this.story.wayOnFromGoal(goals), other];
    return [{ label: say('goal_start'), run: () => this.start(shown) }, other];
  }

  private buttonsOfExperiment(goals: Goals): GoalButton[] {
    const leave = { label: say('goal_leave'), sign: '×', run: () => this.story.leaveGoal() };
    return resultOf(goals, 0) === 'done' ? [this.story.wayOnFromGoal(goals), leave] : [leave];
  }
}

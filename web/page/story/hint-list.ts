// A puzzle's hints, which stay readable once opened, and the button for its solution.

import { contentChanged, element, setHidden } from '../../common/element';
import { createElement } from '../../controls/kit/dom';
import { close, openAbove } from '../../controls/overlays/popovers';
import { richText } from './markup';
import type { Hints } from './narration';
import { say } from './say';
import { markAsStoryAction } from './story-action';

export class HintList {
  readonly element = element('div', { className: 'hints', popover: 'auto', hidden: true });
  /** Opens the hints when a small layout has no room for them. */
  readonly opener = element(
    'button',
    { type: 'button', className: 'key hints-opener', popoverTargetElement: this.element },
    say('story_hints'),
  );
  private readonly list = element('ol');
  readonly another = element('button', { type: 'button', className: 'textual another' });
  private readonly solution = element('button', { type: 'button', className: 'textual solution' });
  private readonly warning = element('small', { id: 'solution-cost' });
  private hints: Hints | undefined;

  constructor(column: HTMLElement) {
    this.another.append(say('story_another_hint'));
    this.solution.setAttribute('aria-describedby', this.warning.id);
    this.element.append(this.list, this.another, this.solution, this.warning);
    this.another.addEventListener('click', () => this.hints?.another?.());
    this.solution.addEventListener('click', () => {
      close(this.element);
      this.hints?.solution?.run();
    });
    openAbove(this.element, column);
  }

  /** Opens the list if it is folded away. */
  reveal(): void {
    if (!this.element.hidden && !this.element.checkVisibility()) this.element.showPopover();
  }

  show(hints: Hints | undefined): void {
    this.hints = hints;
    const { shown = [], another, solution } = hints ?? {};
    // A puzzle without hints has only its solution.
    setHidden(this.element, !shown.length && !solution);
    if (this.element.hidden) close(this.element);
    setHidden(this.another, !another);
    setHidden(this.solution, !solution);
    markAsStoryAction(this.solution, !!solution);
    if (!contentChanged(this.element, JSON.stringify([shown, solution]))) return;
    this.solution.textContent = solution?.label ?? '';
    this.warning.textContent = solution?.warning ?? '';
    this.list.replaceChildren(
      ...shown.map((hint, i) =>
        element(
          'li',
          {},
          element('b', {}, say('story_hint_number', { number: i + 1 })),
          element('span', {}, ...richText(createElement, hint)),
        ),
      ),
    );
  }
}

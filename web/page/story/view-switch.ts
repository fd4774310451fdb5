// The header's switch between the Story and Simulation views.

import { requireElement } from '../../common/element';
import type { View } from '../../module/engine';
import { showView } from '../boot/early';
import { say } from './say';

export class ViewSwitch {
  private readonly element = requireElement('.views');
  /** They leave the page while there is no switch, so that scripts don't take Story for the story's button. */
  private readonly buttons = [...this.element.querySelectorAll('button')];
  private shown = '';

  constructor(choose: (view: View) => void) {
    for (const button of this.buttons) {
      const view = button.dataset.view as View;
      // The HTML file has only the translations that it was built with.
      (button.querySelector('.name') ?? button).textContent = say(`early_${view}`);
      button.querySelector('.play')?.replaceChildren(say('story_play'));
      button.addEventListener('click', () => choose(view));
    }
  }

  /** A guide or a scenario (`isNarrated`) has the Simulation view's controls, whichever run it plays in. */
  show(view: View, hasSwitch: boolean, isNarrated: boolean): void {
    if (this.shown === view + hasSwitch + isNarrated) return;
    this.shown = view + hasSwitch + isNarrated;
    if (hasSwitch !== this.element.hasChildNodes()) this.element.replaceChildren(...(hasSwitch ? this.buttons : []));
    const focused = this.buttons.find((button) => button === document.activeElement);
    showView(isNarrated ? 'simulation' : view, isNarrated);
    // A figure hides the button that leads to it.
    if (focused && !focused.checkVisibility())
      this.buttons.find((button) => button !== focused)?.focus({ preventScroll: true });
  }
}

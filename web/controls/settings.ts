// The Settings button and its popover, which holds the controls that aren't in the main row.

import { element, requireElement, setHidden } from '../common/element';
import type { Control } from '../microsim';
import { close, openAbove } from './popovers';
import { say } from './say';
import { Row, type Actions } from './widgets';

export class Settings {
  readonly row: Row;
  readonly button = element('button', { type: 'button', className: 'subtle settings-opener' }, say('settings'));
  readonly popover = element('div', {
    id: 'settings',
    popover: 'auto',
    role: 'group',
    ariaLabel: say('settings'),
  });
  private controls: Control[] = [];

  constructor(actions: Actions) {
    const { button, popover } = this;
    this.row = new Row(popover, actions);
    button.popoverTargetElement = popover;
    popover.addEventListener('beforetoggle', (event) => {
      const opens = (event as ToggleEvent).newState === 'open';
      if (opens) {
        this.row.show(this.controls);
        this.measureStage();
      }
      requireElement('.layout').classList.toggle('settings-open', opens);
    });
    // Over a figure, the popover would hide what its buttons set in motion.
    const starts = '.as-figure .button:not([data-id=step]) > [aria-disabled=false]';
    popover.addEventListener('click', ({ target }) => (target as Element).matches(starts) && close(popover), true);
    addEventListener('resize', () => popover.matches(':popover-open') && this.measureStage());
    openAbove(popover, requireElement('.specified .story, .page:not(.specified) .extras'));
  }

  show(controls: Control[]): void {
    this.controls = controls;
    setHidden(this.button, !controls.length);
    if (!this.popover.matches(':popover-open')) return;
    this.row.show(controls);
    if (!controls.length) this.popover.hidePopover();
  }

  /** In a low frame, popups.css puts the popover beside the stage. */
  private measureStage(): void {
    const { top, bottom } = requireElement('.stage').getBoundingClientRect();
    this.popover.style.setProperty('--stage', `${Math.max(0, top)}px ${Math.max(0, innerHeight - bottom) + 6}px`);
  }
}

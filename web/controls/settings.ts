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
    if (document.querySelector('.specified')) this.addHeading();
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
    if (document.querySelector('.specified')) openAbove(popover, requireElement('.stage'), 'bottom');
    else openAbove(popover, requireElement('.extras'));
  }

  show(controls: Control[]): void {
    this.controls = controls;
    setHidden(this.button, !controls.length);
    if (!this.popover.matches(':popover-open')) return;
    this.row.show(controls);
    if (!controls.length) this.popover.hidePopover();
  }

  /** A figure's Settings button disappears with its menu, so the popover takes the focus and has a close button. */
  private addHeading(): void {
    const { popover } = this;
    const closeButton = element(
      'button',
      { type: 'button', className: 'round', ariaLabel: say('close_settings'), onclick: () => close(popover) },
      '×',
    );
    popover.append(element('div', { className: 'heading' }, say('settings'), closeButton));
    popover.tabIndex = -1;
    popover.addEventListener(
      'toggle',
      () => popover.matches(':popover-open') && popover.focus({ preventScroll: true }),
    );
  }

  /** In a low frame, popups.css puts the popover beside the stage. */
  private measureStage(): void {
    const { top, bottom } = requireElement('.stage').getBoundingClientRect();
    this.popover.style.setProperty('--stage', `${Math.max(0, top)}px ${Math.max(0, innerHeight - bottom) + 6}px`);
  }
}

// The Settings button and its popover, which groups the settings by what they do to the run.

import { closeButton, element, requireElement, setHidden } from '../../common/element';
import type { Control } from '../../microsim';
import type { Page, SettingEffect } from '../../module/engine';
import { close } from '../overlays/popovers';
import { say } from '../say';
import { Row, type Actions } from '../kit/widgets';

export class Settings {
  readonly button = element('button', { type: 'button', className: 'subtle settings-opener' }, say('settings'));
  readonly popover = element('div', {
    id: 'settings',
    popover: 'auto',
    role: 'group',
    ariaLabel: say('settings'),
  });
  readonly groups = new Map<SettingEffect, Row>();
  private controls: Control[] = [];
  private effects: Page['settings'] = {};

  constructor(private readonly actions: Actions) {
    const { button, popover } = this;
    button.popoverTargetElement = popover;
    popover.addEventListener('beforetoggle', (event) => {
      const opens = (event as ToggleEvent).newState === 'open';
      if (opens) {
        this.render();
        this.measureStage();
      }
      requireElement('.layout').classList.toggle('settings-open', opens);
    });
    // The Settings button may disappear with its menu, so the focus moves in. On the popover itself, it would have a
    // screen reader read out every label.
    popover.addEventListener(
      'toggle',
      () => this.isOpen && popover.querySelector('button')!.focus({ preventScroll: true }),
    );
    addEventListener('resize', () => this.isOpen && this.measureStage());
  }

  show(controls: Control[], effects: Page['settings']): void {
    this.controls = controls;
    this.effects = effects;
    setHidden(this.button, !controls.length);
    if (!controls.length) close(this.popover);
    if (this.isOpen) this.render();
  }

  private get isOpen(): boolean {
    return this.popover.matches(':popover-open');
  }

  private render(): void {
    if (!this.groups.size) this.build();
    for (const [effect, row] of this.groups)
      row.show(this.controls.filter(({ id }) => (this.effects[id] ?? 'view') === effect));
  }

  private build(): void {
    const { popover } = this;
    const closer = closeButton(say('close_settings'), () => close(popover));
    popover.append(element('div', { className: 'heading' }, say('settings'), closer));
    const headings: [SettingEffect, string | null][] = [
      ['applies', say('settings_apply')],
      ['replays', say('settings_replay')],
      ['restarts', say('settings_restart')],
      ['view', null],
    ];
    for (const [effect, ariaLabel] of headings) {
      const group = popover.appendChild(element('div', { className: 'group', role: 'group', ariaLabel }));
      this.groups.set(effect, new Row(group, this.actions));
    }
  }

  /** Where there is room, settings.css puts the popover beside the stage. */
  private measureStage(): void {
    const { top, bottom } = requireElement('.stage').getBoundingClientRect();
    const { style } = this.popover;
    style.setProperty('--stage-top', `${top}px`);
    style.setProperty('--stage-bottom', `${innerHeight - bottom}px`);
    style.setProperty('--margin', `${requireElement('.layout').getBoundingClientRect().left}px`);
  }
}

// Undo, Reset and Restore Defaults. Where Reset keeps the learner's settings, Restore Defaults does what
// `microsim.press('reset')` does, and a changed setting can start over or replay the run.

import type { Control, Value } from '../../microsim';
import type { Engine, Page } from '../../module/engine';
import { say } from '../say';
import type { Actions } from '../kit/widgets';

export const UNDO = 'undo';
const RESTORE_DEFAULTS = 'restore-defaults';

const enabledIf = (condition: boolean, control: Control, why: string): Control =>
  condition ? control : { ...control, enabled: false, why };

export class ResetButtons {
  /** The page's actions, which also handle these buttons. */
  readonly actions: Actions;
  /** Whether pressing UNDO applies to the view on screen. */
  canUndo = false;
  private inTask = false;
  private keepsSettings = false;
  private settings: Page['settings'] = {};

  constructor(engine: Engine, actions: Actions) {
    const press = (id: string) => {
      if (id === RESTORE_DEFAULTS) actions.press('reset');
      else if (id === UNDO) actions.run(() => (this.inTask ? engine.actInTask(UNDO) : engine.undo()));
      else if (id === 'reset' && this.keepsSettings) actions.run(() => engine.clearRun());
      else actions.press(id);
    };
    const set = (id: string, value: Value) => {
      if (this.keepsSettings && id in this.settings) actions.changeSetting(id, value);
      else actions.set(id, value);
    };
    this.actions = { ...actions, press, set };
  }

  /** Returns the buttons to show. A guide or a scenario (`isNarrated`) relies on its author's settings. */
  update(
    page: Page,
    control: Control | undefined,
    isNarrated: boolean,
  ): Partial<Record<'undo' | 'reset' | 'restore', Control[]>> {
    this.keepsSettings = page.keepsSettingsOnReset && !isNarrated;
    this.settings = page.settings;
    this.inTask = page.inTask;
    this.canUndo = !isNarrated && (page.inTask || page.canUndo);
    // A task has its own Undo, and Restart.
    if (!control || page.inTask) return {};
    const fullReset = enabledIf(page.touched, control, say('nothing_to_reset'));
    if (!this.keepsSettings) return { reset: [fullReset] };
    return {
      undo: [enabledIf(page.canUndo, { ...control, id: UNDO, label: say('undo') }, say('nothing_to_undo'))],
      reset: [enabledIf(page.hasRunToClear, control, say(page.touched ? 'no_run_to_clear' : 'nothing_to_reset'))],
      restore: [{ ...fullReset, id: RESTORE_DEFAULTS, label: say('restore_defaults') }],
    };
  }
}

// Decides where each control goes: in the main row, under Settings, in the timeline, with an experiment, in a prompt,
// or over its part of the scene.

import { element, requireElement } from '../common/element';
import type { Control } from '../microsim';
import { Pane, type Engine, type Page } from '../module/engine';
import { RESIZED, type Screen } from '../screen/screen';
import type { Popups } from './overlays/popups';
import { createTooltipNavigator, showTooltipOnFocus } from './scene/details';
import { Extras } from './settings/extras';
import { ResetButtons, UNDO } from './settings/reset';
import { Stage } from './tabs/stage';
import { Targets } from './scene/targets';
import { TextScene } from './scene/text-view';
import { Timeline } from './timeline/timeline';
import { onUndoKey, trackDrags } from './settings/undo-key';
import { Row, type Actions } from './kit/widgets';
import { say } from './say';

/** The built-in controls that go under Settings. Pause joins them only if the timeline is hidden. */
const CLOCK_CONTROLS = ['pause', 'speed', 'step'];

export class ControlLayout {
  readonly timeline: Timeline;
  /** For any widget that acts on the scene, so that Reset and the settings work the same everywhere. */
  readonly sceneActions: Actions;
  private readonly stage: Stage;
  private readonly mainRow: Row;
  private readonly extras: Extras;
  private readonly resetButtons: ResetButtons;
  /** Invisible widgets over the parts of the scene, for the keyboard and screen readers. */
  private readonly hotspots: Row;
  private hotspotControls: Control[] = [];
  private readonly targets: Targets;
  private readonly textScene?: TextScene;

  constructor(
    engine: Engine,
    private readonly screen: Screen,
    actions: Actions,
    popups: Popups,
  ) {
    const scene = requireElement('.scene');
    this.resetButtons = new ResetButtons(engine, actions);
    // These buttons act on the scene, which Experiments would hide.
    const press = (id: string) => {
      if (document.querySelector('.in-experiment:not(.status-only)')) actions.set('explore', false);
      this.resetButtons.actions.press(id);
    };
    this.sceneActions = { ...this.resetButtons.actions, press };
    onUndoKey(
      () => this.resetButtons.canUndo,
      () => press(UNDO),
    );
    trackDrags(engine);
    this.mainRow = new Row(requireElement('.controls'), this.sceneActions);
    this.hotspots = new Row(
      element('div', { className: 'spots', role: 'group', ariaLabel: say('in_picture') }),
      actions,
      true,
    );
    this.timeline = new Timeline(engine, actions, popups);
    this.stage = new Stage(engine, screen, actions);
    this.extras = new Extras(engine, this.sceneActions, this.stage.tabList, this.timeline.element);
    this.targets = new Targets(engine, screen);
    scene.append(this.targets.element, this.hotspots.element);
    if (screen.unavailable) {
      this.textScene = new TextScene(engine, actions, scene);
    } else {
      const canvas = requireElement('#canvas');
      scene.append(createTooltipNavigator(Pane.scene, canvas, say('picture_details'), engine, screen));
      showTooltipOnFocus(this.hotspots.element, engine);
      // If a resize changes only the scene's scale, its layout stays the same and the engine reports no change.
      canvas.addEventListener(RESIZED, () => {
        this.targets.position();
        this.positionHotspots();
      });
    }
    // A checkbox in the scene stands for a clickable object, so users expect Enter to work as it does on a button.
    this.hotspots.element.addEventListener('keydown', ({ key, target }) => {
      if (key === 'Enter' && (target as HTMLElement).matches('[type=checkbox]')) (target as HTMLElement).click();
    });
  }

  /** `needsTimeline` is for pages that tell their story along it, such as a guide's. */
  show(page: Page, needsTimeline: boolean): void {
    // A guide may name any control or view, and the text-only view has no scene to stand in for them.
    const listsAll = !page.offersEverything || !!document.querySelector('.guided, .in-words');
    let unplaced = page.controls
      .filter((control) => control.offered !== false)
      .map((control) => {
        const why = page.locked[control.id] ?? (page.inTask || listsAll ? undefined : page.irrelevant[control.id]);
        return why === undefined ? control : { ...control, enabled: false, why };
      });
    /** Removes the matching controls from `unplaced`, so that every control appears once. */
    const take = (matches: (control: Control) => unknown) => {
      const taken = unplaced.filter(matches);
      unplaced = unplaced.filter((control) => !taken.includes(control));
      return taken;
    };
    const [resetControl] = take(({ id }) => id === 'reset');
    const { undo = [], reset = [], restore = [] } = this.resetButtons.update(page, resetControl, needsTimeline);
    // The editor's row has no room.
    const isResetInMainRow = page.first.includes('reset') && !document.querySelector('.has-editor');
    // A scene draws its own prompts, with targets for the answers.
    this.textScene?.showPrompt(page, take);
    this.mainRow.show([...take(({ id }) => page.first.includes(id)), ...(isResetInMainRow ? reset : [])]);
    this.mainRow.element.classList.remove('pending');
    for (const [id, { element }] of this.mainRow.widgets) element.classList.toggle('wanted', page.wanted.includes(id));
    const asText = this.textScene?.showScene(page, take);
    this.timeline.show(page);
    const hasWidget = (id: string) => listsAll || !page.unlisted.includes(id);
    const isSetting = (id: string) => id in page.settings;
    this.stage.show(page, listsAll, ({ controls }) =>
      take(({ id }) => controls.split(',').includes(id) && (listsAll || !isSetting(id))),
    );
    const isOffScreen = ({ id, place }: Control) =>
      (place === 'panel' || (isSetting(id) && place !== 'picture')) &&
      hasWidget(id) &&
      id !== 'explore' &&
      !(id in page.prompts);
    const buttons = [
      ...take((control) => page.isSpecified && !listsAll && control.kind === 'button' && isOffScreen(control)),
      ...undo,
      ...(isResetInMainRow ? [] : reset),
    ];
    const settings = [
      ...take(isOffScreen),
      ...CLOCK_CONTROLS.filter(hasWidget).flatMap((name) =>
        take(({ id, place }) => id === name && place === 'explore'),
      ),
      ...restore,
    ];
    this.extras.show(page, { settings, buttons, needsTimeline });
    this.targets.show(page);
    take(({ id }) => page.targets.some(({ control }) => control === id));
    this.showHotspots(asText ?? take(({ rect }) => rect));
  }

  /**
   * A control's bounds relative to the scene's canvas. If the control has both a visible widget and a clickable area in
   * the scene, returns the widget's.
   */
  rectOf({ id, rect }: Control): Control['rect'] {
    const { screen } = this;
    const inScene = screen.isSceneCovered ? undefined : rect;
    const box = this.visibleInput(id)?.getBoundingClientRect() ?? (inScene && screen.toViewport(Pane.scene, inScene));
    const { left, top } = requireElement('#canvas').getBoundingClientRect();
    return box && !screen.unavailable ? [box.left - left, box.top - top, box.width, box.height] : undefined;
  }

  private visibleInput(id: string): HTMLElement | undefined {
    const rows = [this.mainRow, ...this.extras.rows, this.stage.experiments.row];
    const inputs = [
      ...rows.map((row) => row.widgets.get(id)?.input),
      this.timeline.findInput(id),
      this.stage.findInput(id),
    ];
    return inputs.find((input) => input?.checkVisibility({ visibilityProperty: true }));
  }

  private showHotspots(controls: Control[]): void {
    this.hotspots.show(controls);
    this.hotspotControls = controls;
    if (!this.screen.unavailable) this.positionHotspots();
  }

  private positionHotspots(): void {
    for (const { id, rect } of this.hotspotControls)
      this.screen.positionOver(this.hotspots.widgets.get(id)!.element, Pane.scene, rect!);
  }
}

// Decides where each control goes: in the main row, under Settings, in the timeline, with an experiment, in a prompt,
// or over its part of the scene.

import { element, requireElement, setHidden, setText } from '../common/element';
import type { Control } from '../microsim';
import { Pane, type Engine, type Page } from '../module/engine';
import { RESIZED, type Screen } from '../screen/screen';
import type { Popups } from './overlays/popups';
import { createTooltipNavigator, showTooltipOnFocus } from './scene/details';
import { Extras } from './settings/extras';
import { InFlightList } from './tabs/in-flight';
import { ResetButtons, UNDO } from './settings/reset';
import { Stage } from './tabs/stage';
import { Targets } from './scene/targets';
import { TextView } from './scene/text-view';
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
  private readonly promptRow: Row;
  private readonly promptText = element('p', { id: 'prompt' });
  private readonly prompt = element('div', { className: 'prompt', role: 'group', hidden: true }, this.promptText);
  /** Invisible widgets over the parts of the scene, for the keyboard and screen readers. */
  private readonly hotspots: Row;
  private hotspotControls: Control[] = [];
  private readonly targets: Targets;
  /** Only the text-only view has these. It lists the messages in a step that is about dropping them. */
  private readonly textView?: TextView;
  private readonly envelopes?: InFlightList;

  constructor(
    private readonly engine: Engine,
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
    this.promptRow = new Row(element('div', { className: 'row' }), actions);
    this.hotspots = new Row(
      element('div', { className: 'spots', role: 'group', ariaLabel: say('in_picture') }),
      actions,
      true,
    );
    this.timeline = new Timeline(engine, actions, popups);
    this.stage = new Stage(engine, screen, actions);
    this.extras = new Extras(engine, this.sceneActions, this.stage.tabList, this.timeline.element);
    this.prompt.setAttribute('aria-labelledby', this.promptText.id);
    this.prompt.append(this.promptRow.element);
    this.targets = new Targets(engine, screen);
    scene.append(this.prompt, this.targets.element, this.hotspots.element);
    if (screen.unavailable) {
      this.textView = new TextView(engine);
      this.envelopes = new InFlightList(
        actions,
        () => {},
        () => requireElement('.card'),
      );
      this.envelopes.element.open = true;
      scene.append(this.envelopes.element);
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
    // A board draws its own prompts, with targets for the answers.
    const drawsPrompts = page.hasBoard && !this.screen.unavailable;
    this.showPrompt(
      page,
      take(({ id }) => id in page.prompts && !drawsPrompts),
    );
    this.mainRow.show([...take(({ id }) => page.first.includes(id)), ...(isResetInMainRow ? reset : [])]);
    this.mainRow.element.classList.remove('pending');
    for (const [id, { element }] of this.mainRow.widgets) element.classList.toggle('wanted', page.wanted.includes(id));
    const isAsText = this.textView?.controlsOf(page);
    const asText = isAsText && take(isAsText);
    this.envelopes?.show(
      isAsText?.({ id: 'drop', place: 'timeline' }) ? (limit) => this.engine.messages(limit) : undefined,
    );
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
    const rows = [this.mainRow, this.promptRow, ...this.extras.rows, this.stage.experiments.row];
    const inputs = [
      ...rows.map((row) => row.widgets.get(id)?.input),
      this.timeline.findInput(id),
      this.stage.findInput(id),
    ];
    return inputs.find((input) => input?.checkVisibility({ visibilityProperty: true }));
  }

  private showPrompt({ prompts }: Page, prompted: Control[]): void {
    const shown = prompted.filter(({ id }) => prompts[id]);
    const hadFocus = this.prompt.contains(document.activeElement);
    setHidden(this.prompt, !shown.length);
    setText(this.promptText, shown[0] ? prompts[shown[0].id]! : '');
    this.promptRow.show(shown);
    if (hadFocus && !this.prompt.contains(document.activeElement))
      requireElement('#canvas').focus({ preventScroll: true });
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

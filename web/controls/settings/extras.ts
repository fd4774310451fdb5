// What the Simulation view keeps one press away: the stage's tabs, the timeline and Settings. They are a row of
// links, which folds into a More menu where the page has no room for it. A specified sim has them in the header's menu.

import { element, requireElement, setHidden } from '../../common/element';
import type { Control } from '../../microsim';
import type { Engine, Page } from '../../module/engine';
import { closeOnChoice, openAbove } from '../overlays/popovers';
import { say } from '../say';
import { Settings } from './settings';
import { Row, type Actions } from '../kit/widgets';

interface Content {
  settings: Control[];
  /** Those for which the main row has no room. */
  buttons: Control[];
  /** Whether the timeline stays open, and so needs no button. */
  needsTimeline: boolean;
}

export class Extras {
  private readonly page = requireElement('.page');
  private readonly element = requireElement('.extras');
  private readonly links = element('div', { id: 'more', popover: 'auto' });
  private readonly opener = element(
    'button',
    { type: 'button', className: 'textual more-opener', popoverTargetElement: this.links },
    say('more_options'),
  );
  private readonly timelineToggle = element(
    'button',
    { type: 'button', className: 'subtle timeline-toggle' },
    say('timeline'),
  );
  private readonly chipsToggle = element('button', { type: 'button', className: 'chips-toggle' }, say('node_actions'));
  private readonly settings: Settings;
  private readonly buttonRow: Row;
  private isTimelineOpen = false;
  private hadReasonToOpen: boolean | undefined;

  constructor(
    engine: Engine,
    actions: Actions,
    private readonly tabs: HTMLElement,
    private readonly timeline: HTMLElement,
  ) {
    this.settings = new Settings(actions);
    this.buttonRow = new Row(element('div', { className: 'reset' }), actions);
    // Beside an editor, which has tabs too, the stage's stay on top of it.
    (this.page.matches('.has-editor') ? requireElement('.strip') : this.links).append(tabs);
    this.links.append(this.timelineToggle, this.settings.button, this.buttonRow.element);
    this.element.after(this.settings.popover);
    requireElement('.foot').append(timeline);
    if (this.page.matches('.specified')) {
      this.element.append(...this.links.children);
      tabs.after(this.chipsToggle);
      requireElement('#menu').prepend(this.element);
    } else {
      this.element.append(this.opener, this.links);
      openAbove(this.links, this.element);
      closeOnChoice(this.links);
    }
    this.chipsToggle.addEventListener('click', () =>
      actions.run(() => engine.showChips(this.chipsToggle.ariaPressed !== 'true')),
    );
    this.timelineToggle.addEventListener('click', () => {
      this.isTimelineOpen = !this.isTimelineOpen;
      actions.refresh();
      // A board doesn't shrink below its minimum, so in a low frame the timeline opens below the edge.
      this.page.scrollTop += Math.max(0, timeline.getBoundingClientRect().bottom - innerHeight);
      // Only a figure's menu is far enough from the timeline to justify scrolling the host page.
      if (this.isTimelineOpen && this.page.matches('.specified')) timeline.scrollIntoView({ block: 'nearest' });
    });
  }

  get rows(): Row[] {
    return [this.buttonRow, ...this.settings.groups.values()];
  }

  /** Call this after the tabs and the timeline have been updated. */
  show(page: Page, { settings, buttons, needsTimeline }: Content): void {
    const hasTimeline = !this.timeline.hidden;
    const inTask = this.page.matches('.in-task');
    // A paused sim needs Play, and a URL that opens Messages gets the timeline too. Once open, it stays open.
    const opensAtMessages =
      this.hadReasonToOpen === undefined && page.controls.some(({ id, value }) => id === 'diagram' && value);
    const hasReasonToOpen = !inTask && (page.paused || opensAtMessages);
    if (hasReasonToOpen && !this.hadReasonToOpen) this.isTimelineOpen = true;
    this.hadReasonToOpen = hasReasonToOpen;
    const isOpen = hasTimeline && (inTask ? page.paused : needsTimeline || this.isTimelineOpen);
    this.page.classList.toggle('with-timeline', isOpen || !!page.waits);
    setHidden(this.timelineToggle, !hasTimeline || needsTimeline || inTask);
    this.timelineToggle.ariaExpanded = `${isOpen}`;
    setHidden(this.chipsToggle, !page.hasSwitch || inTask || !page.targets.some(({ kind }) => kind === 'tap'));
    this.chipsToggle.ariaPressed = `${page.showsChips}`;
    this.settings.show(settings, page.settings);
    this.buttonRow.show(buttons);
    // Without a timeline, a paused task needs Settings, which then has Pause.
    setHidden(this.element, inTask && hasTimeline);
    const items = [this.tabs, this.timelineToggle, this.settings.button];
    setHidden(this.opener, !buttons.length && items.every(({ hidden }) => hidden));
  }
}

// Makes Tab reach the next decision. A question, an invitation or a goal's verdict usually appears above the control that caused it,
// where Tab would never find it. So the next Tab visits it, and if the user passes it by, Tab goes on from where they were.
// Shift+Tab takes the same way back.

import type { Page } from '../../module/engine';
import type { Narration } from '../story/narration';

/** Places that have their own use for Tab. */
const SELF_CONTAINED = 'dialog, :popover-open, .workbench';
/** Sliders in a row are set together, so a decision waits for the last. */
const UNFINISHED_ROW = '.slider:has(+ .slider)';
/** The browser's Tab skips these, whatever their tabIndex says. */
const SKIPPED = ':disabled, [type=radio]:not(:checked)';
const HEADING = '.card, .card h2';

interface Decision {
  /** Tells it from the decision before. Without a name, it draws Tab only from the story's heading. */
  name: string;
  /** Selects its choices. */
  selector: string;
}

function decisionOf(page: Page, { kind, state, eyebrow, actions }: Narration): Decision {
  if (kind === 'story' && state !== 'open' && actions.length)
    return { name: `${eyebrow} ${state}`, selector: '.card :is(.answer, .primary)' };
  const question = Object.values(page.prompts).find(Boolean);
  if (question) return { name: question, selector: '[data-answers], .prompt :is(button, input)' };
  if (kind === 'story')
    return { name: '', selector: '.wanted :is(button, input, select), .page:not(.has-editor) .targets [tabindex="0"]' };
  if (page.invitesMove) return { name: page.words, selector: '[data-invited], .wanted input' };
  const experiment = page.goals?.experiment;
  if (experiment?.state === 'won') return { name: 'goal met', selector: '.goal-actions .plain' };
  if (experiment?.hasHand) return { name: experiment.task, selector: '.wanted :is(button, input)' };
  // A figure may name a target in the scene, such as the next row of a scorecard.
  const { control, value } = page;
  return {
    name: page.isSpecified ? control : '',
    selector: `[data-target="${control}"], [data-target="${control}=${value}"]`,
  };
}

const isVisible = (element: Element) => element.checkVisibility({ visibilityProperty: true });

/** Everything that Tab reaches, in the browser's order, along with `others` that it would skip. */
const tabStops = (others: Element[]) =>
  [...document.querySelectorAll<HTMLElement>('body *')].filter(
    (each) => others.includes(each) || (each.tabIndex >= 0 && !each.matches(SKIPPED) && isVisible(each)),
  );

export class NextDecision {
  private decision: Decision | undefined;
  private isNew = false;
  /** Where Tab left for the choices. As long as the user only tabs, they follow it in the tab order. */
  private origin: HTMLElement | undefined;

  constructor() {
    addEventListener('keydown', (event) => {
      if (event.key === 'Tab' && !event.ctrlKey && !event.altKey && !event.metaKey) this.handleTab(event);
      else if (event.key !== 'Shift') this.origin = undefined;
    });
    for (const type of ['click', 'blur']) addEventListener(type, () => (this.origin = undefined));
  }

  show(page: Page, narration: Narration): void {
    const before = this.decision;
    this.decision = decisionOf(page, narration);
    if (!before || before.name === this.decision.name) return;
    this.isNew = !!this.decision.name;
    this.origin = undefined;
  }

  private handleTab(event: KeyboardEvent): void {
    const focused = document.activeElement as HTMLElement;
    if (!this.decision || focused.closest(SELF_CONTAINED)) {
      this.origin = undefined;
      return;
    }
    const choices = [...document.querySelectorAll<HTMLElement>(this.decision.selector)].filter(isVisible);
    if (!focused.closest(UNFINISHED_ROW)) {
      const isDrawn = (this.isNew || focused.matches(HEADING)) && !event.shiftKey;
      if (isDrawn && focused !== document.body && !choices.includes(focused)) this.origin = focused;
      this.isNew = false;
    }
    const { origin } = this;
    if (!origin?.isConnected || !choices.length) return;

    const usual = tabStops([origin, focused]);
    const stops = usual.filter((stop) => stop === origin || !choices.includes(stop));
    stops.splice(stops.indexOf(origin) + 1, 0, ...choices.filter((choice) => choice !== origin));
    const next = stops[stops.indexOf(focused) + (event.shiftKey ? -1 : 1)];
    if (next) {
      event.preventDefault();
      next.focus();
    } else {
      // Only the browser can leave the page, which it does from either end of its own order.
      usual.at(event.shiftKey ? 0 : -1)!.focus({ preventScroll: true });
    }
  }
}

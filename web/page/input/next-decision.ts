// Makes Tab reach the next decision. A question, an invitation or a link usually appears above the control that caused it,
// where Tab would never find it. So the next Tab visits it, and if the user passes it by, Tab goes on from where they were.

import type { Page } from '../../module/engine';
import type { Narration } from '../story/narration';

/** Places that have their own use for Tab. Sliders in a row are set together, so a decision waits for the last. */
const SELF_CONTAINED = 'dialog, :popover-open, .workbench, .slider:has(+ .slider)';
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
  // A figure may name a target in place of a link, such as the next row of a scorecard.
  const { control, value } = page;
  if (page.isSpecified && !page.idea)
    return { name: control, selector: `[data-target="${control}"], [data-target="${control}=${value}"]` };
  return { name: page.idea, selector: '.idea' };
}

export class NextDecision {
  private decision: Decision | undefined;
  private isNew = false;
  /** A visit to the choices: where the user came from, which choice Tab has reached, and whether it has just left that. */
  private visit: { origin: HTMLElement; choice: HTMLElement; hasLeft?: boolean } | undefined;

  constructor() {
    addEventListener('keydown', (event) => {
      if (event.key === 'Tab' && !event.ctrlKey && !event.altKey && !event.metaKey) this.handleTab(event);
    });
    for (const type of ['click', 'blur']) addEventListener(type, () => (this.visit = undefined));
  }

  show(page: Page, narration: Narration): void {
    const before = this.decision;
    this.decision = decisionOf(page, narration);
    if (!before || before.name === this.decision.name) return;
    this.isNew = !!this.decision.name;
    this.visit = undefined;
  }

  private handleTab(event: KeyboardEvent): void {
    const focused = document.activeElement as HTMLElement;
    if (!this.decision || focused.closest(SELF_CONTAINED)) return;
    const choices = [...document.querySelectorAll<HTMLElement>(this.decision.selector)].filter((choice) =>
      choice.checkVisibility({ visibilityProperty: true }),
    );
    const { isNew, visit } = this;
    this.isNew = false;
    this.visit = undefined;
    const goTo = (choice: HTMLElement, origin: HTMLElement) => {
      event.preventDefault();
      choice.focus();
      // Going back to the heading would lead through the card's buttons a second time.
      if (!(origin.matches(HEADING) && choice.closest('.card'))) this.visit = { origin, choice };
    };

    if (visit?.hasLeft) {
      if (event.shiftKey && !choices.includes(focused)) goTo(visit.choice, visit.origin);
    } else if (visit?.choice === focused) {
      const next = choices[choices.indexOf(focused) + (event.shiftKey ? -1 : 1)];
      if (next) return goTo(next, visit.origin);
      // The browser's own Tab then moves on from there.
      visit.origin.focus({ preventScroll: !event.shiftKey });
      // Either way, the opposite key leads back to the choices.
      this.isNew = event.shiftKey;
      if (event.shiftKey) event.preventDefault();
      else this.visit = { ...visit, hasLeft: true };
    } else if (choices[0] && !event.shiftKey && focused !== document.body && !choices.includes(focused)) {
      if (isNew || focused.matches(HEADING)) goTo(choices[0], focused);
    }
  }
}

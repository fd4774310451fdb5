// Covers the scene's targets with named buttons, which share one tab stop and are reached with the arrow keys. Pointer
// events pass on to the canvas (screen/canvas.ts), so the sim handles a tap, a drag and a stroke in one place.

import { element, setHidden } from '../../common/element';
import { Pane, type Engine, type Page, type Target } from '../../module/engine';
import type { Screen } from '../../screen/screen';
import { focusHeading } from '../kit/heading-focus';
import { say } from '../say';

/** Targets whose centers are no farther apart vertically than this, in the scene's units, form a row. */
const ROW_HEIGHT = 24;
const ARROW_STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
const LAYERS = { link: 1, tap: 2, envelope: 2, drag: 2, spot: 3 };

function centerOf({ rect: [left = 0, top = 0, width = 0, height = 0] }: Target): { x: number; y: number } {
  return { x: left + width / 2, y: top + height / 2 };
}

/** Row by row from the top, and from left to right in each row. */
function inReadingOrder(targets: Target[]): Target[] {
  const rows: Target[][] = [];
  for (const target of [...targets].sort((a, b) => centerOf(a).y - centerOf(b).y)) {
    const row = rows.at(-1);
    if (row && centerOf(target).y - centerOf(row[0]!).y <= ROW_HEIGHT) row.push(target);
    else rows.push([target]);
  }
  return rows.flatMap((row) => row.sort((a, b) => centerOf(a).x - centerOf(b).x));
}

/** Spots come last and keep the sim's order, which on a ring is clockwise. */
function inKeyboardOrder(targets: Target[]): Target[] {
  const isSpot = ({ kind }: Target) => kind === 'spot';
  return [...inReadingOrder(targets.filter((target) => !isSpot(target))), ...targets.filter(isSpot)];
}

/** The index of the nearest target below (1) or above (-1) this one, preferring its column. -1 if there is none. */
function nearestVertically(targets: Target[], from: Target, direction: number): number {
  const costs = targets.map((target) => {
    const ahead = direction * (centerOf(target).y - centerOf(from).y);
    return ahead > ROW_HEIGHT ? ahead + 2 * Math.abs(centerOf(target).x - centerOf(from).x) : Infinity;
  });
  const least = Math.min(...costs);
  return least < Infinity ? costs.indexOf(least) : -1;
}

/** The next tab stop when this target is gone: the nearest enabled one, of the same kind if possible. */
function successorOf(gone: Target, targets: Target[]): Target | undefined {
  const distance = (to: Target) => Math.hypot(centerOf(to).x - centerOf(gone).x, centerOf(to).y - centerOf(gone).y);
  const byDistance = targets.filter(({ isRefused }) => !isRefused).sort((a, b) => distance(a) - distance(b));
  // It may come back once its move is over, and a cut link becomes its own Heal, but the next decision is elsewhere.
  const isSameThing = (target: Target) =>
    target.id === gone.id || (gone.kind === 'link' && distance(target) < ROW_HEIGHT);
  return byDistance.find((target) => target.kind === gone.kind && !isSameThing(target)) ?? byDistance[0];
}

export class Targets {
  readonly element = element('div', {
    className: 'targets',
    role: 'toolbar',
    tabIndex: -1,
    ariaLabel: say('in_picture'),
  });
  private readonly buttons = new Map<string, HTMLButtonElement>();
  private targets: Target[] = [];
  /** The object that is waiting for a spot, which gets the focus back afterward. */
  private picked = '';
  /** The last target that disappeared while it had the focus. */
  private gone: Target | undefined;

  constructor(
    engine: Engine,
    private readonly screen: Screen,
  ) {
    this.element.addEventListener('click', ({ target, detail }) => {
      const id = (target as HTMLElement).dataset.target;
      if (id && detail === 0) engine.activate(id);
    });
    this.element.addEventListener('keydown', (event) => this.handleKey(event));
    this.element.addEventListener('focusin', ({ target }) => {
      if (target === this.element) return;
      this.makeTabStop(target as HTMLElement);
      if ((target as Element).matches(':focus-visible')) engine.reachFor((target as HTMLElement).dataset.target ?? '');
    });
  }

  show({ targets, prompts, controls }: Page): void {
    const focused = this.targets.find(({ id }) => this.buttons.get(id) === document.activeElement);
    const isWaiting = document.activeElement === this.element;
    const hasAnswered = focused && document.activeElement!.matches('[data-answers]') && !prompts[focused.control];
    const invited = targets.find(({ hasHand }) => hasHand);
    const isNewInvitation = invited && invited.id !== this.targets.find(({ hasHand }) => hasHand)?.id;
    // Screen readers may not say that Crash has become Restart, but they do announce a new button.
    const hasFlipped = ({ id, label, control }: Target) =>
      id === focused?.id &&
      label !== focused.label &&
      controls.find((each) => each.id === control)?.kind === 'toggle' &&
      this.buttons.get(id)!.matches(':focus-visible');
    // An answer that needs a value adds a stepper and becomes its Save button, which a second Enter must not press.
    const asksForValue = targets.some(
      ({ id, label, control }) => id === focused?.id && label !== focused.label && prompts[control],
    );
    const stepper =
      asksForValue && targets.filter(({ id, control }) => !this.buttons.has(id) && prompts[control]).at(-1);
    // Hidden chips move off their owner when one gets the focus. Sorting again would send the arrow keys in circles.
    const inSameOrder = this.targets.flatMap(({ id }) => targets.filter((target) => target.id === id));
    const keepsOrder = focused && targets.length === this.targets.length && targets.length === inSameOrder.length;
    this.targets = keepsOrder ? inSameOrder : inKeyboardOrder(targets);
    setHidden(this.element, !targets.length);
    for (const [id, button] of this.buttons) {
      if (targets.some((target) => target.id === id && !hasFlipped(target))) continue;
      button.remove();
      this.buttons.delete(id);
    }
    targets.forEach((target, i) => {
      const button = this.buttons.get(target.id) ?? element('button', { type: 'button', tabIndex: -1 });
      this.buttons.set(target.id, button);
      Object.assign(button.dataset, { target: target.id, kind: target.kind });
      button.ariaLabel = target.label;
      button.ariaDescription = target.kind === 'drag' && !target.isRefused ? say('how_to_move') : null;
      button.ariaDisabled = target.isRefused ? 'true' : null;
      button.toggleAttribute('data-invited', target === invited);
      button.toggleAttribute('data-answers', !!prompts[target.control] && !target.isRefused);
      const [, , width = 0, height = 0] = target.rect;
      button.className = Math.abs(width - height) < 2 ? 'round' : '';
      // The sim decides which target the pointer is on. The top element decides only whether a finger can pick it up.
      button.style.zIndex = `${LAYERS[target.kind] * targets.length - i}`;
    });
    this.arrange();
    this.position();
    if ((isNewInvitation && !focused) || !this.element.querySelector('[tabindex="0"]'))
      this.makeTabStop(this.buttons.get(invited?.id ?? '') ?? this.buttonAt(0));
    // The button that replaces an answer may take it back.
    if (hasAnswered) focusHeading();
    else if (focused) this.keepFocus(stepper || focused);
    else if (isWaiting && this.gone) this.waitAfter(this.gone);
  }

  position(): void {
    for (const { id, rect } of this.targets) this.screen.positionOver(this.buttons.get(id)!, Pane.scene, rect);
  }

  /** Puts the buttons in keyboard order. It moves the others around the focused one, which a move would blur. */
  private arrange(): void {
    let next: Element | null = null;
    for (let i = this.targets.length - 1; i >= 0; --i) {
      const button = this.buttonAt(i)!;
      const isInPlace = button.parentNode && button.nextElementSibling === next;
      if (!isInPlace && button !== document.activeElement) this.element.insertBefore(button, next);
      next = button;
    }
  }

  private keepFocus(focused: Target): void {
    const firstSpot = this.targets.findIndex(({ kind, isRefused }) => kind === 'spot' && !isRefused);
    if (focused.kind === 'drag' && firstSpot >= 0 && this.picked !== focused.id) {
      this.picked = focused.id;
      this.buttonAt(firstSpot)?.focus({ preventScroll: true });
      return;
    }
    const next = this.buttons.get(focused.id) ?? this.buttons.get(this.picked);
    if (firstSpot < 0) this.picked = '';
    if (next) next.focus({ preventScroll: true });
    else this.waitAfter(focused);
  }

  /** Rests the focus on the toolbar, where a second Enter does nothing. Tab or an arrow key goes on to the successor. */
  private waitAfter(gone: Target): void {
    this.gone = gone;
    this.makeTabStop(this.buttons.get(successorOf(gone, this.targets)?.id ?? '') ?? this.buttonAt(0));
    if (this.targets.length) this.element.focus({ preventScroll: true });
    else focusHeading();
  }

  private handleKey(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    // An object that was picked up goes to a spot or back down, so the keys skip everything else.
    const isChoice = ({ id, kind }: Target) => kind === 'spot' || id === this.picked;
    const isPlacing =
      this.picked && this.targets.some((each) => isChoice(each) && this.buttons.get(each.id) === event.target);
    const targets = isPlacing ? this.targets.filter(isChoice) : this.targets;
    const buttons = targets.map(({ id }) => this.buttons.get(id)!);
    const index = buttons.findIndex(({ tabIndex }) => tabIndex === 0);
    const step = ARROW_STEPS[event.key];
    const isVertical = event.key === 'ArrowDown' || event.key === 'ArrowUp';
    const inColumn = isVertical ? nearestVertically(targets, targets[index]!, step!) : -1;
    const next = inColumn >= 0 ? inColumn : step ? (index + step) % buttons.length : { Home: 0, End: -1 }[event.key];
    if (event.repeat && event.key === 'Enter') event.preventDefault(); // a held key would repeat or take back the move
    if (next === undefined) return;
    event.preventDefault();
    buttons.at(step && event.target === this.element ? index : next)!.focus({ preventScroll: true });
  }

  private buttonAt(index: number): HTMLElement | undefined {
    return this.buttons.get(this.targets[index]?.id ?? '');
  }

  private makeTabStop(stop: HTMLElement | undefined): void {
    for (const button of this.buttons.values()) button.tabIndex = button === stop ? 0 : -1;
  }
}

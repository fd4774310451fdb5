// Covers the scene's targets with named buttons, which share one tab stop and are reached with the arrow keys. Pointer
// events pass on to the canvas (screen/canvas.ts), so the sim handles a tap, a drag and a stroke in one place.

import { element } from '../common/element';
import { Pane, type Engine, type Page, type Target } from '../module/engine';
import type { Screen } from '../page/screen/screen';
import { say } from './say';

const ARROW_STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
/** How much wider and taller the ring that invites a touch grows, in the scene's units. */
const PULSE_GROWTH = 8;

export class Targets {
  readonly element = element('div', { className: 'targets', role: 'toolbar', ariaLabel: say('in_picture') });
  private readonly buttons = new Map<string, HTMLButtonElement>();
  private targets: Target[] = [];
  /** The object that is waiting for a spot, which gets the focus back afterward. */
  private picked = '';

  constructor(
    private readonly engine: Engine,
    private readonly screen: Screen,
  ) {
    this.element.addEventListener('click', ({ target, detail }) => {
      const id = (target as HTMLElement).dataset.target;
      if (id && detail === 0) engine.activate(id);
    });
    this.element.addEventListener('keydown', (event) => this.handleKey(event));
    this.element.addEventListener('focusin', ({ target }) => this.makeTabStop(target as HTMLElement));
  }

  show({ targets, invitesTouch, showsHand }: Page): void {
    const focusedIndex = this.targets.findIndex(({ id }) => this.buttons.get(id) === document.activeElement);
    const focused = this.targets[focusedIndex];
    this.targets = targets;
    this.element.hidden = !targets.length;
    for (const [id, button] of this.buttons) {
      if (targets.some((target) => target.id === id)) continue;
      button.remove();
      this.buttons.delete(id);
    }
    // The hand points at the middle one of the first kind of target.
    const kindOf = ({ id }: Target) => id.replace(/[\d=].*/, '');
    const firstKind = targets.filter((target) => kindOf(target) === kindOf(targets[0]!));
    const pointedAt = showsHand && firstKind[Math.floor((firstKind.length - 1) / 2)];
    targets.forEach((target, i) => {
      const button = this.buttons.get(target.id) ?? element('button', { type: 'button', tabIndex: -1 });
      this.buttons.set(target.id, button);
      button.dataset.target = target.id;
      button.ariaLabel = target.label;
      const [, , width = 0, height = 0] = target.rect;
      const shape = Math.abs(width - height) < 2 && 'round';
      button.className = [target.kind, shape, invitesTouch && 'cued', target === pointedAt && 'pointed']
        .filter(Boolean)
        .join(' ');
      // Where targets overlap, the sim gives the pointer to the first.
      button.style.zIndex = `${targets.length - i}`;
      button.style.setProperty('--grown', `${1 + PULSE_GROWTH / width} ${1 + PULSE_GROWTH / height}`);
      if (!button.parentNode) this.element.insertBefore(button, this.element.children[i] ?? null);
    });
    this.position();
    if (!this.element.querySelector('[tabindex="0"]')) this.makeTabStop(this.buttonAt(0));
    if (focused) this.keepFocus(focused, focusedIndex);
  }

  position(): void {
    for (const { id, rect } of this.targets) this.screen.positionOver(this.buttons.get(id)!, Pane.scene, rect);
  }

  private keepFocus(focused: Target, index: number): void {
    const firstSpot = this.targets.findIndex(({ kind }) => kind === 'spot');
    if (focused.kind === 'drag' && firstSpot >= 0 && this.picked !== focused.id) {
      this.picked = focused.id;
      this.buttonAt(firstSpot)?.focus({ preventScroll: true });
      return;
    }
    const next =
      this.buttons.get(focused.id) ??
      this.buttons.get(this.picked) ??
      this.buttonAt(Math.min(index, this.targets.length - 1)) ??
      document.querySelector<HTMLElement>('.card .actions button');
    if (firstSpot < 0) this.picked = '';
    next?.focus({ preventScroll: true });
  }

  private handleKey(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const buttons = this.targets.map(({ id }) => this.buttons.get(id)!);
    const index = buttons.indexOf(event.target as HTMLButtonElement);
    const step = ARROW_STEPS[event.key];
    const next = step ? (index + step) % buttons.length : { Home: 0, End: -1 }[event.key];
    if (event.key === 'Escape') this.engine.activate('');
    if (event.repeat && event.key === 'Enter') event.preventDefault(); // the focus moves on as targets are used up
    if (next === undefined) return;
    event.preventDefault();
    buttons.at(next)!.focus({ preventScroll: true });
  }

  private buttonAt(index: number): HTMLElement | undefined {
    return this.buttons.get(this.targets[index]?.id ?? '');
  }

  private makeTabStop(stop: HTMLElement | undefined): void {
    for (const button of this.buttons.values()) button.tabIndex = button === stop ? 0 : -1;
  }
}

// Temporary overlays: the tooltip, the menu for a message in flight, and the confirmation dialog for destructive
// commands.

import { element, requireElement, setHidden, setText } from '../../common/element';
import type { Engine } from '../../module/engine';
import type { Screen } from '../../screen/screen';
import { createMessageMenu } from '../tabs/in-flight';
import type { Actions } from '../kit/widgets';
import { say } from '../say';

const BRIEF_TOOLTIP_MS = 3000;
const HOVER_GRACE_MS = 300;
const GAP_PX = 6;

/** Counts what a popup here would hide from the user: the scene's targets, the goal and the story's tools. */
function countTargetsIn({ left, right, top, bottom }: DOMRect): number {
  const targets = document.querySelectorAll('[data-target], .card .question, .history, .stops');
  const boxes = [...targets].map((target) => target.getBoundingClientRect());
  return boxes.filter((box) => box.left < right && left < box.right && box.top < bottom && top < box.bottom).length;
}

export class Popups {
  private readonly page = requireElement('.layout');
  private readonly tooltip = element('p', { className: 'tip', role: 'tooltip', hidden: true });
  private readonly menu = element('div', { className: 'menu', role: 'group', ariaLabel: say('message'), hidden: true });
  private hideTooltipTimer = 0;
  /** Whether the user's last action was Escape. If so, a tooltip stays closed even if its object moves or changes. */
  private isDismissed = false;
  /** The number of the scene's refusal that was shown last. See PointerTarget. */
  private refusal = 0;

  constructor(
    private readonly engine: Engine,
    private readonly screen: Screen,
    private readonly actions: Actions,
  ) {
    this.page.append(this.tooltip, this.menu);
    screen.pointed = () => this.syncWithPointer();
    addEventListener('keydown', ({ key }) => {
      this.isDismissed = key === 'Escape';
      if (this.isDismissed) this.showTooltip('');
    });
    for (const type of ['pointermove', 'pointerdown', 'focusin', 'input'])
      addEventListener(type, () => (this.isDismissed = false), true);
    addEventListener('pointerdown', ({ target }) => {
      // Clicks on a canvas are left to the sim, which closes the menu and ignores the click.
      if (!(target as Element).closest?.('.menu, canvas, [data-target]')) engine.closeMenu();
    });
  }

  /** Shows a tooltip next to a rectangle in viewport coordinates. Empty text hides it. */
  showTooltip(text: string, anchor?: DOMRect): void {
    clearTimeout(this.hideTooltipTimer);
    setText(this.tooltip, text);
    setHidden(this.tooltip, !text);
    this.tooltip.classList.remove('definition');
    // An open popover is in the top layer, where only a later popover can appear in front of it.
    this.tooltip.popover = null;
    if (text && document.querySelector(':popover-open')) {
      this.tooltip.popover = 'manual';
      this.tooltip.showPopover();
    }
    if (text && anchor) this.place(this.tooltip, anchor);
  }

  /** Shows a tooltip that hides itself, since there is no pointer-leave after a tap. */
  flashTooltip(text: string, anchor: DOMRect): void {
    this.showTooltip(text, anchor);
    this.hideTooltipTimer = window.setTimeout(() => this.showTooltip(''), BRIEF_TOOLTIP_MS);
  }

  /** Says why something is unavailable. In a figure, the tooltip stays clear of the controls, which it may refer to. */
  explain(why: string, beside: Pick<Element, 'getBoundingClientRect'>): void {
    const { x, width } = beside.getBoundingClientRect();
    const panel = beside instanceof Element ? beside.closest('.as-figure .controls') : null;
    const { y, height } = (panel ?? beside).getBoundingClientRect();
    this.flashTooltip(why, new DOMRect(x, y, width, height));
  }

  /** Asks for confirmation before a destructive command. `label` is the text of the confirm button. */
  confirm(question: string, label: string, onConfirm: () => void): void {
    const button = (text: string, value: string) =>
      element('button', { className: 'plain', value, autofocus: !value }, text);
    const dialog = element('dialog', { className: 'warning', role: 'alertdialog', ariaLabel: question });
    dialog.append(element('p', {}, question), button(label, 'yes'), ' ', button(say('cancel'), ''));
    dialog.addEventListener('click', (event) => {
      if (!(event.target instanceof HTMLButtonElement)) return;
      dialog.close();
      if (event.target.value) onConfirm();
    });
    dialog.addEventListener('close', () => dialog.remove());
    this.page.append(dialog);
    dialog.showModal();
  }

  /** Shows a tooltip for whatever the mouse or finger is over inside an element. */
  attachTooltip(container: HTMLElement, textAt: (event: PointerEvent) => string): void {
    const show = (event: PointerEvent) => {
      const { top, height } = (event.target as Element).getBoundingClientRect();
      const anchor = new DOMRect(event.clientX, top, 0, height);
      if (event.pointerType === 'touch') this.flashTooltip(textAt(event), anchor);
      else this.showTooltip(event.buttons ? '' : textAt(event), anchor);
    };
    container.addEventListener('pointermove', show);
    container.addEventListener('pointerdown', show);
    container.addEventListener('pointerleave', ({ pointerType }) => pointerType === 'touch' || this.showTooltip(''));
  }

  /** Shows the definition of any term in `container` that is hovered, focused, tapped or activated by key. */
  attachDefinitions(container: HTMLElement, define: (term: string) => string): void {
    const termOf = ({ target }: Event) => (target as Element).closest?.<HTMLElement>('.term');
    const show = (event: Event) => {
      const term = termOf(event);
      if (!term) return;
      term.ariaDescription = define(term.textContent!);
      this.showTooltip(term.ariaDescription, term.getBoundingClientRect());
      this.tooltip.classList.add('definition');
    };
    const hide = (event: Event) => termOf(event) && this.showTooltip('');
    for (const type of ['focusin', 'click']) container.addEventListener(type, show);
    // Not mouseover, which also fires when a new term appears where the user last clicked or tapped.
    let hovered: Element | null = null;
    container.addEventListener('pointermove', (event) => {
      // Only on entering a term, so that a definition dismissed with Escape stays closed.
      if (event.pointerType !== 'touch' && termOf(event) !== hovered) show(event);
      hovered = termOf(event);
    });
    container.addEventListener('pointerleave', () => (hovered = null));
    container.addEventListener('focusout', hide);
    // A term that was tapped or clicked keeps its definition for as long as it has focus.
    // The pointer can also move onto the definition, which takes a moment.
    const hideSoon = () => (this.hideTooltipTimer = window.setTimeout(() => this.showTooltip(''), HOVER_GRACE_MS));
    container.addEventListener(
      'mouseout',
      (event) => termOf(event) && event.target !== document.activeElement && hideSoon(),
    );
    this.tooltip.addEventListener('mouseenter', () => clearTimeout(this.hideTooltipTimer));
    this.tooltip.addEventListener('mouseleave', hideSoon);
    container.addEventListener('keydown', (event) => {
      if (!termOf(event) || !['Enter', ' '].includes(event.key)) return;
      event.preventDefault();
      if (this.tooltip.hidden) show(event);
      else hide(event);
    });
  }

  /** Updates the cursor, the tooltip and the message menu to match what the pointer is over on a canvas. */
  private syncWithPointer(): void {
    const { pane, rect, words, hand, message, refusal } = this.engine.hoverTarget();
    const text = this.isDismissed ? '' : words;
    this.screen.showHandCursor(hand ? pane : undefined);
    const anchor = this.screen.toViewport(pane, rect);
    if (!refusal && (text || !this.tooltip.matches('.definition'))) this.showTooltip(text, anchor);
    if (refusal && refusal !== this.refusal)
      this.actions.explainUnavailable(words, { getBoundingClientRect: () => anchor });
    this.refusal = refusal;
    const { menu } = this;
    if (!message && menu.contains(document.activeElement)) requireElement('#canvas').focus({ preventScroll: true });
    setHidden(menu, !message);
    if (!message) return menu.replaceChildren();
    const set: Actions['set'] = (id, value) => {
      this.actions.set(id, value);
      this.engine.closeMenu();
    };
    menu.replaceChildren(createMessageMenu(message, { ...this.actions, set }));
    this.place(menu, anchor);
    menu.querySelector('button')!.focus({ preventScroll: true });
  }

  /** Positions the popup below `anchor`, or above it if it would overflow or cover more of the scene's targets. */
  private place(popup: HTMLElement, anchor: DOMRect): void {
    const page = this.page.getBoundingClientRect();
    // At its origin, the page's edge doesn't squeeze it while we measure.
    Object.assign(popup.style, { left: '0', top: '0' });
    const { width, height, x: originX, y: originY } = popup.getBoundingClientRect();
    const fitsBelow = anchor.bottom + GAP_PX + height <= Math.min(page.bottom, innerHeight);
    const left = Math.max(
      GAP_PX,
      Math.min(anchor.left + anchor.width / 2 - width / 2 - page.left, page.width - width - GAP_PX),
    );
    const [below, above] = [anchor.bottom + GAP_PX, Math.max(0, page.top, anchor.top - GAP_PX - height)];
    const targetsUnder = (y: number) => countTargetsIn(new DOMRect(page.left + left, y, width, height));
    const top =
      fitsBelow && (above + height > anchor.top || targetsUnder(below) <= targetsUnder(above)) ? below : above;
    Object.assign(popup.style, { left: `${page.left + left - originX}px`, top: `${top - originY}px` });
  }
}

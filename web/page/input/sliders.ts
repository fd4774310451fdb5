// Keeps a scroll that starts on a slider from changing it. Browsers move a range input as soon as a finger lands on it,
// before they know whether the finger will scroll the page.

import { classifyGesture } from '../../screen/gesture';

/** A touch on a slider whose `input` events are being held back. */
interface HeldTouch {
  slider: HTMLInputElement;
  start: PointerEvent;
  initialValue: string;
  /** The value that the slider gets if this turns out to be a tap or a drag. */
  pendingValue?: string;
  isScroll?: boolean;
}

/** Holds back the `input` events of every range input in the page until a touch is known to be a tap or a drag. */
export function guardSliders(): void {
  let held: HeldTouch | undefined;
  const applyPendingValue = () => {
    if (!held || held.isScroll) return;
    const { slider, pendingValue } = held;
    held = undefined;
    if (!pendingValue) return;
    slider.value = pendingValue;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  };
  const markAsScroll = () => held && (held.isScroll = true);
  const on = <Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => unknown) =>
    addEventListener(type, listener, true);

  on('pointerdown', (start) => {
    const slider = start.target as HTMLInputElement;
    if (slider.type === 'range' && start.pointerType !== 'mouse') {
      held = { slider, start, initialValue: slider.value, isScroll: !start.isPrimary };
    } else if (start.isPrimary) held = undefined;
    else markAsScroll(); // a second finger starts a pinch
  });
  // A touch that stops a scroll can't be canceled. Any other can, as long as its listener isn't passive.
  addEventListener('touchstart', ({ cancelable }) => cancelable || markAsScroll(), { capture: true, passive: false });
  on('input', (event) => {
    if (event.target !== held?.slider) return;
    event.stopImmediatePropagation();
    held.pendingValue = held.slider.value;
    held.slider.value = held.initialValue;
  });
  on('pointermove', (event) => {
    const gesture = held && classifyGesture(held.start, event);
    if (gesture === 'drag') applyPendingValue();
    if (gesture === 'scroll') markAsScroll();
  });
  on('pointerup', applyPendingValue);
  on('pointercancel', markAsScroll);
  // A scrolling finger can still move the slider after `pointercancel`, until it lifts.
  for (const type of ['touchend', 'touchcancel', 'keydown'] as const) on(type, () => (held = undefined));
}

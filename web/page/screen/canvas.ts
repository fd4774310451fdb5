// Routes input between the canvas and the page. Keys, the wheel and vertical swipes go to the page. The canvas gets the
// mouse, taps and sideways drags.

import { Point } from '../../module/engine';
import { classifyGesture } from '../input/gesture';

/**
 * Sends pointer events to the module. A finger that moves sideways drags, like a mouse. One that moves vertically
 * scrolls the page (touch-action: pan-y) and never presses anything, unless it is on a draggable object or there is
 * nothing to scroll.
 */
export function forwardPointerEvents(
  canvas: HTMLCanvasElement,
  send: (action: Point, x: number, y: number) => void,
): void {
  let pendingTouch: PointerEvent | undefined; // a touch that could still turn into a scroll
  let isCanceled = false;
  const sendAt = (action: Point, { clientX, clientY }: PointerEvent) => {
    const { left, top } = canvas.getBoundingClientRect();
    send(action, clientX - left, clientY - top);
    if (action === Point.released) canvas.classList.remove('pressed');
  };
  const press = (event: PointerEvent) => {
    sendAt(Point.moved, event);
    sendAt(Point.pressed, event);
    canvas.classList.add('pressed');
    pendingTouch = undefined;
  };
  const cancel = (event: PointerEvent) => {
    // Releasing over the pressed object would count as a click, so first report that the pointer has left the canvas.
    sendAt(Point.left, event);
    sendAt(Point.released, event);
    pendingTouch = undefined;
    isCanceled = true;
  };
  // The buttons over the scene's targets (controls/targets.ts) count as part of the canvas.
  const isPartOfCanvas = (target: EventTarget | null) =>
    target === canvas ||
    (target instanceof Element && target.matches('[data-target]') && canvas.parentElement!.contains(target));
  const on = (type: string, listener: (event: PointerEvent) => void) =>
    canvas.parentElement!.addEventListener(
      `pointer${type}`,
      (event) => (event as PointerEvent).isPrimary && isPartOfCanvas(event.target) && listener(event as PointerEvent),
      true,
    );
  on('down', (event) => {
    if (event.button !== 0) return;
    isCanceled = false;
    const isDraggable = (event.target as Element).matches('.drag');
    if ((event.pointerType === 'touch' || event.pointerType === 'pen') && !isDraggable) {
      pendingTouch = event;
      return;
    }
    canvas.setPointerCapture(event.pointerId); // so that a drag continues outside the canvas
    press(event);
  });
  on('move', (event) => {
    if (pendingTouch) {
      const gesture = classifyGesture(pendingTouch, event);
      if (gesture === 'scroll' && !canvas.matches('.unscrolled > *')) cancel(event);
      else if (gesture) press(pendingTouch);
    }
    if (!pendingTouch && !isCanceled) sendAt(Point.moved, event);
  });
  on('up', (event) => {
    if (pendingTouch) press(event);
    sendAt(Point.released, event);
    isCanceled = false;
  });
  on('cancel', (event) => {
    cancel(event);
    isCanceled = false;
  });
  on('leave', (event) => {
    // Moving between the canvas and a target isn't leaving.
    if (event.pointerType !== 'touch' && !isPartOfCanvas(event.relatedTarget)) sendAt(Point.left, event);
  });
  // A tapped object stays hovered, so that its tooltip stays up. End the hover when the user taps outside the canvas.
  addEventListener('pointerdown', (event) => {
    if (event.pointerType === 'touch' && !isPartOfCanvas(event.target)) sendAt(Point.left, event);
  });
}

/** Calls back whenever devicePixelRatio changes. */
export function watchPixelRatio(onChange: () => void): void {
  const notifyAndRewatch = () => {
    onChange();
    watchPixelRatio(onChange);
  };
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', notifyAndRewatch, { once: true });
}

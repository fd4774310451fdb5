// Routes input between the canvas and the page. Keys, the wheel, zooming and scrolling go to the page. The canvas gets
// the mouse, taps, drags and strokes.

import { PointerPhase } from '../module/engine';
import { classifyGesture, isPanning, isZoomedIn, watchZoom } from './gesture';

const RIGHT_BUTTON = 2;
const DRAGGABLE = '[data-kind=drag], [data-kind=envelope]';

/**
 * Sends pointer events to the module. A finger or pen that moves sideways drags, like a mouse. One that moves vertically
 * scrolls the page (touch-action: pan-y) and never presses anything, unless it is on a draggable object or there is
 * nothing to scroll. On a page that is zoomed in, every swipe pans.
 */
export function forwardPointerEvents(
  canvas: HTMLCanvasElement,
  send: (phase: PointerPhase, x: number, y: number) => void,
): void {
  const parent = canvas.parentElement!;
  /** The pointer that is down. It is 'undecided' while it could still scroll, and 'void' once it is canceled. */
  let gesture: { start: PointerEvent; state: 'undecided' | 'pressed' | 'void' } | undefined;
  let blocksContextMenu = false;
  const sendAt = (phase: PointerPhase, { clientX, clientY }: PointerEvent) => {
    const { left, top } = canvas.getBoundingClientRect();
    send(phase, clientX - left, clientY - top);
  };
  const press = () => {
    sendAt(PointerPhase.moved, gesture!.start);
    send(PointerPhase.pressed, 0, 0);
    canvas.classList.add('pressed');
    gesture!.state = 'pressed';
  };
  const beginDrag = () => {
    canvas.setPointerCapture(gesture!.start.pointerId); // so that it continues outside the canvas
    press();
  };
  const cancel = () => {
    if (!gesture || gesture.state === 'void') return;
    if (gesture.state === 'pressed') send(PointerPhase.canceled, 0, 0);
    send(PointerPhase.left, 0, 0);
    canvas.classList.remove('pressed');
    gesture.state = 'void';
  };
  const isGesture = (event: PointerEvent) => event.pointerId === gesture?.start.pointerId;
  // The buttons over the scene's targets (controls/scene/targets.ts) count as part of the canvas.
  const isPartOfCanvas = (target: EventTarget | null) =>
    target === canvas || (target instanceof Element && target.matches('[data-target]') && parent.contains(target));
  // On the window, because a second finger or a release can land anywhere.
  const on = <Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => void) =>
    addEventListener(type, listener, true);

  on('pointerdown', (event) => {
    blocksContextMenu = false;
    if (gesture && gesture.state !== 'void' && !isGesture(event)) return cancel();
    if (!event.isPrimary) return;
    cancel();
    gesture = undefined;
    if (!isPartOfCanvas(event.target)) {
      // A tapped object stays hovered, so that its tooltip stays up, until the user taps elsewhere.
      if (event.pointerType === 'touch') send(PointerPhase.left, 0, 0);
      return;
    }
    if (event.button !== 0) return send(PointerPhase.canceled, 0, 0);
    gesture = { start: event, state: 'undecided' };
    const canScroll = event.pointerType === 'touch' || event.pointerType === 'pen';
    if (!canScroll || ((event.target as Element).matches(DRAGGABLE) && !isZoomedIn())) beginDrag();
  });
  on('pointermove', (event) => {
    if (!gesture) return void (event.isPrimary && isPartOfCanvas(event.target) && sendAt(PointerPhase.moved, event));
    if (!isGesture(event)) return;
    // A second button doesn't fire pointerdown, and a release outside the window may fire nothing.
    if (event.buttons & RIGHT_BUTTON) blocksContextMenu = true;
    if (event.buttons !== 1 || isPanning(gesture.start, event)) cancel();
    if (!event.buttons) gesture = undefined;
    if (gesture?.state === 'undecided') {
      const swipe = classifyGesture(gesture.start, event);
      if (swipe === 'scroll' && !parent.matches('.unscrolled')) cancel();
      else if (swipe) beginDrag();
    }
    if (gesture?.state === 'pressed') sendAt(PointerPhase.moved, event);
  });
  on('pointerup', (event) => {
    if (!isGesture(event)) return;
    const isTap = !classifyGesture(gesture!.start, event);
    if (gesture!.state === 'undecided' && isTap) press();
    if (gesture!.state === 'pressed') {
      send(PointerPhase.released, 0, 0);
      // A finger that has lifted isn't hovering over the end of its swipe.
      if (event.pointerType === 'touch' && !isTap) send(PointerPhase.left, 0, 0);
    }
    canvas.classList.remove('pressed');
    gesture = undefined;
  });
  // For any pointer, because input/repeats.ts sends this without an id.
  on('pointercancel', () => {
    cancel();
    gesture = undefined;
  });
  on('lostpointercapture', (event) => event.target === canvas && isGesture(event) && cancel());
  on('blur', ({ target }) => target === window && cancel());
  on('contextmenu', (event) => blocksContextMenu && event.preventDefault());
  on(
    'keydown',
    ({ key }) => key === 'Escape' && (gesture?.state === 'pressed' ? cancel() : send(PointerPhase.canceled, 0, 0)),
  );
  on('pointerout', (event) => {
    // Moving between the canvas and a target isn't leaving.
    const hasLeft = isPartOfCanvas(event.target) && !isPartOfCanvas(event.relatedTarget);
    if (hasLeft && event.pointerType !== 'touch' && gesture?.state !== 'pressed') send(PointerPhase.left, 0, 0);
  });
  watchZoom((isZoomed) => parent.classList.toggle('zoomed', isZoomed));
}

/** Calls back whenever devicePixelRatio changes. */
export function watchPixelRatio(onChange: () => void): void {
  const notifyAndRewatch = () => {
    onChange();
    watchPixelRatio(onChange);
  };
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', notifyAndRewatch, { once: true });
}

// Routes input between the canvas and the page. Keys, the wheel, zooming and scrolling go to the page. The canvas gets
// the mouse, taps, drags and strokes.

import { PointerPhase } from '../module/engine';
import { classifyGesture, hasPickedUp, isPanning, leansSideways, watchZoom } from './gesture';

const RIGHT_BUTTON = 2;
/** A browser sends the mouse events of a tap within this time of one another. */
const TAP_EVENTS_MS = 100;

interface Gesture {
  start: PointerEvent;
  latest: PointerEvent;
  /** 'undecided' while it could still scroll, 'lifted' while it waits for its click, and 'void' once it is canceled. */
  state: 'undecided' | 'pressed' | 'lifted' | 'void';
  /** Whether the page has refused to scroll for this touch, after which the browser sends no click. */
  isClaimed?: boolean;
}

/**
 * Sends pointer events to the module. A finger or pen that moves sideways drags, like a mouse. One that moves vertically
 * scrolls the page (touch-action: pan-y) and never presses anything, unless it has rested on a draggable object or there
 * is nothing to scroll. On a page that is zoomed in, every swipe pans.
 */
export function forwardPointerEvents(
  canvas: HTMLCanvasElement,
  send: (phase: PointerPhase, x: number, y: number) => void,
): void {
  const parent = canvas.parentElement!;
  let gesture: Gesture | undefined;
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
  const release = () => {
    send(PointerPhase.released, 0, 0);
    canvas.classList.remove('pressed');
    gesture = undefined;
  };
  const tap = () => {
    press();
    release();
  };
  const movesFreely = ({ start, latest }: Gesture) =>
    start.pointerType === 'mouse' || parent.matches('.unscrolled') || hasPickedUp(start, latest);
  // The page is zoomed in, or too narrow for the board (layout.css).
  const pansSideways = () => getComputedStyle(gesture!.start.target as Element).touchAction === 'manipulation';
  const isGesture = (event: PointerEvent) => event.pointerId === gesture?.start.pointerId;
  // The buttons over the scene's targets (controls/scene/targets.ts) count as part of the canvas.
  const isPartOfCanvas = (target: EventTarget | null) =>
    target === canvas || (target instanceof Element && target.matches('[data-target]') && parent.contains(target));
  // On the window, because a second finger or a release can land anywhere.
  const on = <Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => void) =>
    addEventListener(type, listener, true);

  on('pointerdown', (event) => {
    blocksContextMenu = false;
    if (gesture?.state === 'lifted') gesture = undefined;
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
    gesture = { start: event, latest: event, state: 'undecided' };
  });
  // input/repeats.ts stops this event and the click if they are the second half of a double click.
  parent.addEventListener('mousedown', () => {
    if (gesture?.state === 'undecided' && gesture.start.pointerType === 'mouse') beginDrag();
  });
  on('pointermove', (event) => {
    if (!gesture || gesture.state === 'lifted') {
      if (event.isPrimary && isPartOfCanvas(event.target)) sendAt(PointerPhase.moved, event);
      return;
    }
    if (!isGesture(event)) return;
    gesture.latest = event;
    // A second button doesn't fire pointerdown, and a release outside the window may fire nothing.
    if (event.buttons & RIGHT_BUTTON) blocksContextMenu = true;
    if (event.buttons !== 1 || isPanning(gesture.start, event)) cancel();
    if (!event.buttons) gesture = undefined;
    if (gesture?.state === 'undecided') {
      const swipe = classifyGesture(gesture.start, event);
      if (swipe === 'scroll' && !movesFreely(gesture)) cancel();
      else if (swipe) beginDrag();
    }
    if (gesture?.state === 'pressed') sendAt(PointerPhase.moved, event);
  });
  // WebKit takes over a sideways swipe as soon as it drifts up or down (w3c/pointerevents#303), unless the page has
  // refused to scroll at the first move, however small. No touch-action can say that a finger has picked something up.
  const keepFromScrolling = (event: TouchEvent) => {
    if (event.touches.length > 1) cancel();
    if (!gesture || gesture.state === 'void' || !event.cancelable || pansSideways()) return;
    const { start, latest, state } = gesture;
    if (state !== 'pressed' && !leansSideways(start, latest) && !hasPickedUp(start, latest)) return;
    gesture.isClaimed = true;
    event.preventDefault();
  };
  parent.addEventListener('touchmove', keepFromScrolling, { passive: false });
  on('pointerup', (event) => {
    if (!gesture || !isGesture(event)) return;
    const isTap = !classifyGesture(gesture.start, event);
    if (gesture.state === 'pressed') {
      release();
      // A finger that has lifted isn't hovering over the end of its swipe.
      if (event.pointerType === 'touch' && !isTap) send(PointerPhase.left, 0, 0);
    } else if (gesture.state !== 'undecided' || !isTap) gesture = undefined;
    else if (gesture.isClaimed) tap();
    else gesture.state = 'lifted';
  });
  // Only the browser knows whether a touch has stopped a scroll, and then it sends no click. A key's click has no detail.
  parent.addEventListener('click', ({ detail }) => {
    if (gesture?.state === 'lifted' && detail) tap();
  });
  // If a button appears while the finger is down, iOS takes the tap for hovering, and sends only its `mousemove`.
  let hoverTimer = 0;
  on('mousemove', (event) => {
    const lifted = gesture;
    if (lifted?.state !== 'lifted' || classifyGesture(lifted.start, event)) return;
    hoverTimer = window.setTimeout(() => gesture === lifted && tap(), TAP_EVENTS_MS);
  });
  on('mousedown', () => clearTimeout(hoverTimer));
  on('pointercancel', () => {
    cancel();
    gesture = undefined;
  });
  // A finger also loses its capture when it lifts, just before the click that completes its tap.
  on('lostpointercapture', (event) => {
    if (event.target === canvas && isGesture(event) && gesture?.state !== 'lifted') cancel();
  });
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

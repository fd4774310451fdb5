// Distinguishes a sideways drag from the start of a vertical scroll, and from panning a page that is zoomed in.

/** How far a finger can move, in CSS pixels, and still count as a tap. */
const TAP_TOLERANCE = 10;
/** How long a finger has to rest on an object to pick it up. One that scrolls is on its way sooner. */
const PICK_UP_MS = 200;
const MAX_PHONE_WIDTH = 500;
const DRAGGABLE = '[data-kind=drag], [data-kind=envelope]';

/** What a finger that touched down at `start` is doing now. Undefined while it could still be a tap. */
export function classifyGesture(start: MouseEvent, now: MouseEvent): 'drag' | 'scroll' | undefined {
  const [dx, dy] = [Math.abs(now.clientX - start.clientX), Math.abs(now.clientY - start.clientY)];
  if (Math.max(dx, dy) < TAP_TOLERANCE) return undefined;
  return dx > dy ? 'drag' : 'scroll';
}

/** Whether a finger has set out sideways, even if it could still be a tap. */
export function leansSideways(start: PointerEvent, now: PointerEvent): boolean {
  return Math.abs(now.clientX - start.clientX) > Math.abs(now.clientY - start.clientY);
}

/** Whether a finger has been on a draggable object for long enough to take it in any direction. */
export function hasPickedUp(start: PointerEvent, now: PointerEvent): boolean {
  return (start.target as Element).matches(DRAGGABLE) && now.timeStamp - start.timeStamp >= PICK_UP_MS;
}

/** The viewport that a pinch zooms. It belongs to the outermost page, which a frame from another origin can't see. */
function pinchedViewport(): VisualViewport | null {
  try {
    return top!.visualViewport;
  } catch {
    return null;
  }
}

/** Whether the user has pinched to zoom in, so that a swipe is meant to pan. */
const isZoomedIn = (): boolean => (pinchedViewport()?.scale ?? 1) > 1.05;

/**
 * Whether a swipe is meant to pan a page that is zoomed in. A frame from another origin can only tell from the finger
 * covering more of the screen than of the page. That is trusted only on a phone, because a larger screen may be
 * showing enlarged slides.
 */
export function isPanning(start: PointerEvent, now: PointerEvent): boolean {
  if (now.pointerType === 'mouse' || !classifyGesture(start, now)) return false;
  if (pinchedViewport() || Math.min(screen.width, screen.height) > MAX_PHONE_WIDTH) return isZoomedIn();
  const onScreen = Math.hypot(now.screenX - start.screenX, now.screenY - start.screenY);
  return onScreen > 1.25 * Math.hypot(now.clientX - start.clientX, now.clientY - start.clientY);
}

/** Calls back now, and whenever isZoomedIn() may have changed. */
export function watchZoom(onChange: (isZoomed: boolean) => void): void {
  const notify = () => onChange(isZoomedIn());
  pinchedViewport()?.addEventListener('resize', notify);
  // The viewport outlives a frame, and would keep it in memory.
  addEventListener(
    'pagehide',
    ({ persisted }) => persisted || pinchedViewport()?.removeEventListener('resize', notify),
  );
  notify();
}

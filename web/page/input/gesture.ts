// Distinguishes a sideways drag from the start of a vertical scroll, and from panning a page that is zoomed in.

/** How far a finger can move, in CSS pixels, and still count as a tap. */
const TAP_TOLERANCE = 10;

/** What a finger that touched down at `start` is doing now. Undefined while it could still be a tap. */
export function classifyGesture(start: PointerEvent, now: PointerEvent): 'drag' | 'scroll' | undefined {
  const [dx, dy] = [Math.abs(now.clientX - start.clientX), Math.abs(now.clientY - start.clientY)];
  if (Math.max(dx, dy) < TAP_TOLERANCE) return undefined;
  return dx > dy ? 'drag' : 'scroll';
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
export const isZoomedIn = (): boolean => (pinchedViewport()?.scale ?? 1) > 1.05;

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

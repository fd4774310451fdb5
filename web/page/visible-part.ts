// An iframe is often only partly on screen. This tells the styles which part, so that whatever opens can be seen.

import { requireElement } from '../common/element';

/** The height that a popover or a dialog gets even if less of the frame is on screen, in pixels. */
const MIN_ROOM = 240;
/** No phone's screen is wider than this when it is upright, in CSS pixels. */
const WIDEST_PHONE = 480;

const root = document.documentElement;

/** While a popover or a dialog is open, --off-top and --off-bottom say how much of the frame is off screen. */
export function trackVisiblePart(): void {
  const page = requireElement('.page');
  let hasJustOpened = false;
  const update = (entries: IntersectionObserverEntry[]) => {
    const { isIntersecting, intersectionRect: visible } = entries.at(-1)!;
    const opened = document.querySelector(':popover-open:not(.tip), dialog[open]');
    const needsRoom = hasJustOpened && visible.height < MIN_ROOM;
    hasJustOpened = false;
    if (!opened || !isIntersecting) return;
    const clamped = (pixels: number) => `${Math.max(0, Math.min(pixels, innerHeight - MIN_ROOM))}px`;
    root.style.setProperty('--off-top', clamped(visible.top));
    root.style.setProperty('--off-bottom', clamped(innerHeight - visible.bottom));
    if (needsRoom) page.scrollIntoView({ block: 'nearest' });
  };
  // Unlike the host's scroll position, this also works across origins.
  const observer = new IntersectionObserver(update, { threshold: Array.from({ length: 101 }, (_, i) => i / 100) });
  const measure = () => {
    hasJustOpened = true;
    observer.disconnect();
    observer.observe(page);
  };
  // A dialog has no event for opening in older browsers, but it takes the focus.
  for (const type of ['beforetoggle', 'focusin']) addEventListener(type, measure, true);
}

/** Marks a frame on a sideways phone. The frame's own shape doesn't tell, because its author has fixed its height. */
export function trackSidewaysPhone(): void {
  const update = () => {
    const isPhone = matchMedia('(pointer: coarse)').matches && Math.min(screen.width, screen.height) <= WIDEST_PHONE;
    root.classList.toggle('sideways', isPhone && screen.orientation.type.startsWith('landscape'));
  };
  screen.orientation.addEventListener('change', update);
  update();
}

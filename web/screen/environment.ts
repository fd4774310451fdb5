// Tracks the user's preferences (theme, reduced motion, contrast) and the page's visibility.

import { resolveTheme } from '../common/host-theme';
import type { Engine } from '../module/engine';

export const THEMES = ['auto', 'light', 'dark'] as const;
export type Theme = (typeof THEMES)[number];

const root = document.documentElement;

const prefersDark = matchMedia('(prefers-color-scheme: dark)');
let wantedTheme: Theme | undefined;

/** Sets the theme for the styles and, through trackPreferences(), for the scene. */
export function applyTheme(theme: Theme): void {
  if (!wantedTheme && frameElement) watchHostTheme(frameElement.ownerDocument, () => applyTheme(wantedTheme!));
  wantedTheme = theme;
  const resolved = resolveTheme(theme);
  if (root.dataset.theme !== resolved) root.dataset.theme = resolved;
}

/** Calls back whenever the host page may have changed its theme. */
function watchHostTheme(host: Document, onChange: () => void): void {
  const observer = new MutationObserver(onChange);
  for (const each of [host.documentElement, host.body]) observer.observe(each, { attributes: true });
  host.addEventListener('transitionend', ({ propertyName }) => propertyName === 'color' && onChange());
  prefersDark.addEventListener('change', onChange);
}

export const isDark = (): boolean =>
  root.dataset.theme === 'dark' || (root.dataset.theme !== 'light' && prefersDark.matches);

/** Calls back now, and whenever isDark() may have changed. */
export function watchTheme(onChange: () => void): void {
  prefersDark.addEventListener('change', onChange);
  new MutationObserver(onChange).observe(root, { attributeFilter: ['data-theme'] });
  onChange();
}

export function trackPreferences(engine: Engine): void {
  watchTheme(() => engine.setDark(isDark()));
  watchMedia('(prefers-reduced-motion: reduce)', (reduced) => engine.setReducedMotion(reduced));
  watchMedia('(prefers-contrast: more), (forced-colors: active)', (more) => engine.setMoreContrast(more));
}

/** Reports whether the page is visible, so that the sim can sleep in a hidden tab or when scrolled out of view. */
export function trackVisibility(page: HTMLElement, setVisible: (visible: boolean) => void): void {
  let inViewport = true;
  const update = () => setVisible(inViewport && document.visibilityState === 'visible');
  document.addEventListener('visibilitychange', update);
  new IntersectionObserver((entries) => {
    inViewport = entries.at(-1)!.isIntersecting;
    update();
  }).observe(page);
  update();
}

/** Advances time in the text-only view, which has no frames to do it. Stops while the page is hidden. */
export function startTextOnlyClock(engine: Engine): void {
  const TICK_SECONDS = 0.25;
  setInterval(() => {
    if (document.visibilityState === 'visible') engine.passTime(TICK_SECONDS);
  }, TICK_SECONDS * 1000);
}

function watchMedia(query: string, onMatchChange: (matches: boolean) => void): void {
  const media = matchMedia(query);
  media.addEventListener('change', () => onMatchChange(media.matches));
  onMatchChange(media.matches);
}

// Matches each sim's theme to the host page's.

import { themeAround } from '../common/host-theme';
import { frameUrl, frameOf, postToSim } from './frames';

/**
 * Sends a sim the theme in its URL, or else the host page's. With data-theme="auto", the URL's is only for a page without
 * this script. `force` sends it even if it hasn't changed.
 */
export function syncTheme(sim: HTMLElement, force: boolean): void {
  const frame = frameOf(sim);
  const fixed = sim.dataset.theme !== 'auto' && /[?&#]theme=(dark|light)/.exec(frameUrl(frame).toLowerCase())?.[1];
  const theme = fixed || themeAround(sim);
  if (!force && frame.style.colorScheme === theme) return;
  frame.style.colorScheme = theme;
  postToSim(frame, { op: 'theme', theme });
}

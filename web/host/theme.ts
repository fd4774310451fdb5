// Matches each sim's theme to the host page's.

import { themeAround } from '../common/host-theme';
import { frameUrl, frameOf, postToSim } from './frames';

/** Sends a sim the theme in its URL, or else the host page's. `force` sends it even if it hasn't changed. */
export function syncTheme(sim: HTMLElement, force: boolean): void {
  const frame = frameOf(sim);
  const theme = /[?&#]theme=(dark|light)/.exec(frameUrl(frame).toLowerCase())?.[1] ?? themeAround(sim);
  if (!force && frame.style.colorScheme === theme) return;
  frame.style.colorScheme = theme;
  postToSim(frame, { op: 'theme', theme });
}

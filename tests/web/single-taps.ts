// A finger that never double-taps. A test skips the sim's time, so two of its moves, such as Attack and Next, can come
// closer together than a person's would. The page would ignore the second (web/page/input/repeats.ts).

import type { Locator, Page } from './shared-tab';

/** Wider than the page's own limits. */
const DOUBLE_TAP = { pixels: 100, ms: 700 };

export function singleTaps(page: Page) {
  let lastTime = 0;
  let lastPlace = { x: 0, y: 0 };
  const pause = () => page.waitForTimeout(Math.max(0, lastTime + DOUBLE_TAP.ms - Date.now()));
  return {
    /** Always pauses, because the element may still move. */
    async tap(element: Locator) {
      await pause();
      await element.tap();
      lastTime = Date.now();
    },
    async tapAt(x: number, y: number) {
      if (Math.hypot(x - lastPlace.x, y - lastPlace.y) < DOUBLE_TAP.pixels) await pause();
      await page.touchscreen.tap(x, y);
      lastPlace = { x, y };
      lastTime = Date.now();
    },
  };
}

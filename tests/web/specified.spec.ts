// The five sims of the course chapter keep their specified controls at every size. tests/sims/tasks.cpp checks the
// scene's labels at the same sizes.

import { expect, test } from '@playwright/test';
import { openPlain, widget } from './sim';

/** The controls that each specification shows on first load. */
const SPECIFIED = {
  'consistent-hash-ring': ['add-node', 'remove-node', 'vnodes'],
  'gossip-protocol-spread': ['fanout', 'start', 'next-round', 'reset'],
  'quorum-calculator': ['n', 'w', 'r', 'simulate-stale-read'],
  'replication-topology-comparison': ['topology', 'simulate-write'],
  'split-brain-scenario': ['partition', 'heal'],
};

/** What is hidden, cut off or covered once the page has been scrolled to it. */
function unreachable(ids: string[]): string[] {
  const selectors = ['#canvas', '#sentence', ...ids.map((id) => `:not(.spots) > .control[data-id="${id}"]`)];
  return selectors.filter((selector) => {
    const element = document.querySelector(selector);
    if (!element?.checkVisibility({ visibilityProperty: true })) return true;
    element.scrollIntoView({ block: 'nearest' });
    const { left, top, right, bottom } = element.getBoundingClientRect();
    if (left < -0.5 || top < -0.5 || right > innerWidth + 0.5 || bottom > innerHeight + 0.5) return true;
    // Targets lie over the canvas on purpose.
    return selector !== '#canvas' && !element.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  });
}

for (const [id, controls] of Object.entries(SPECIFIED)) {
  test(`${id} shows its specified controls from 320 to 1,400 px wide, and down to 520 px high`, async ({ page }) => {
    test.slow();
    await openPlain(page, '', `/sims/${id}/main.html`);
    for (const height of [520, 700]) {
      for (let width = 320; width <= 1400; width += 40) {
        await page.setViewportSize({ width, height });
        await expect.poll(() => page.evaluate(unreachable, controls), `at ${width} × ${height}`).toEqual([]);
      }
    }
  });
}

for (const [id, controls] of Object.entries(SPECIFIED)) {
  test(`${id} needs no scrolling on a laptop, in a book’s column or on a phone`, async ({ page }) => {
    await openPlain(page, '', `/sims/${id}/main.html`);
    for (const [width, height] of [[1366, 700], [690, 520], [390, 664]] as const) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => page.locator('.page').evaluate(({ scrollHeight }) => scrollHeight), `at ${width} px`).toBe(height);
      for (const control of controls) await expect(widget(page, control)).toBeInViewport({ ratio: 1 });
    }
  });
}

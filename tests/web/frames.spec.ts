// Resizes each figure through the frames that readers have. tests/sims/frames.cpp does the same for what its scene shows.

import { expect, test, type Page } from '@playwright/test';
import { openHost, SITE, SPECIFIED } from './sim';

const MAIN_ACTIONS: Record<keyof typeof SPECIFIED, string> = {
  'consistent-hash-ring': 'add-node',
  'gossip-protocol-spread': 'start',
  'quorum-calculator': 'simulate-write',
  'replication-topology-comparison': 'test-latency',
  'split-brain-scenario': 'partition',
};

/** Runs in the host page. It never yields, so that each size costs a layout but no drawing. */
function sweep(specified: string[]): string[] {
  const frame = document.querySelector('iframe')!;
  const sim = frame.contentDocument!;
  const find = (selector: string) => sim.querySelector(selector)!;
  const boxOf = (part: Element) => part.getBoundingClientRect();
  const rem = parseFloat(getComputedStyle(sim.documentElement).fontSize);
  const controls = [...sim.querySelectorAll<HTMLElement>('.controls > .control')];
  const shareRow = (one: DOMRect, other: DOMRect) =>
    other.top < one.top + one.height / 2 && one.top + one.height / 2 < other.bottom;

  function* faultsAt(width: number, height: number) {
    frame.style.cssText = `width: ${width}px; height: ${height}px; border: 0`;
    if (find('.page').scrollHeight > height) yield 'the page scrolls';
    if (find('.page').scrollWidth > width) yield 'the page scrolls sideways';
    // An overflowing status line would get smaller type.
    if (find('.words').scrollHeight > find('.words').clientHeight + 1 || sim.querySelector('.tight'))
      yield 'the status line overflows';
    const scene = boxOf(find('#canvas'));
    if (Math.round(scene.width) < 320 || scene.height < (scene.width < 595 ? 352 : 336))
      yield 'the scene is too small for its text';
    if (Math.round(scene.width) > width) yield 'the scene is cut off';
    for (const id of specified) {
      if (!sim.querySelector(`.controls > [data-id="${id}"]`)?.checkVisibility({ visibilityProperty: true }))
        yield `${id} is missing`;
    }
    for (const control of controls) {
      if (control.scrollWidth > control.clientWidth + 1) yield `${control.dataset.id} overflows`;
      const hasNeighbor = controls.some((other) => other !== control && shareRow(boxOf(control), boxOf(other)));
      if (control.matches('.button') && !hasNeighbor) yield `${control.dataset.id} is alone in its row`;
    }
  }

  const sizesByFault: Record<string, string[]> = {};
  for (let width = 320; width <= 1000; width += 17) {
    // Large text on a phone needs the height that the figure asks for, which is 40 lines.
    const heights = [width >= 20 * rem ? 642 : 40 * rem, ...(rem === 16 ? [500, 537] : [])];
    for (const height of heights) {
      for (const fault of faultsAt(width, height))
        sizesByFault[fault] = [...(sizesByFault[fault] ?? []), `${width}×${height}`];
    }
  }
  frame.style.cssText = '';
  return Object.entries(sizesByFault).map(([fault, sizes]) => `${fault} at ${sizes.join(' ')}`);
}

async function expectEveryFrameToFit(page: Page, specified: string[], when: string): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  for (const standard of [24, 20, 16]) {
    await browser.send('Page.setFontSizes', { fontSizes: { standard } });
    await expect(page.frameLocator('iframe').locator('html')).toHaveCSS('font-size', `${standard}px`);
    expect.soft(await page.evaluate(sweep, specified), `${when}, with text at ${standard} px`).toEqual([]);
  }
}

for (const id of Object.keys(SPECIFIED) as (keyof typeof SPECIFIED)[]) {
  test(`${id} fits every frame, before and after its main action`, async ({ page }) => {
    // A relative URL gives the frame its host's origin.
    const sim = await openHost(page, `<iframe src="/sims/${id}/main.html" width="688" height="642"></iframe>`);
    await expectEveryFrameToFit(page, SPECIFIED[id], 'at first');
    const opening = await sim.locator('#sentence').innerText();
    await sim.evaluate((action) => {
      microsim.press(action);
      microsim.advance(60);
    }, MAIN_ACTIONS[id]);
    await expect(sim.locator('#sentence')).not.toHaveText(opening);
    await expectEveryFrameToFit(page, SPECIFIED[id], `after ${MAIN_ACTIONS[id]}`);
  });
}

test('embed.js fits a figure to a short window, under a header of 48 px, down to 500 px', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 585 });
  const sim = await openHost(
    page,
    `<script src="${SITE}/sims/shared/embed.js"></script><micro-sim name="quorum-calculator" style="width: 688px"></micro-sim>`,
  );
  for (const [height, fitted] of [
    [585, 537],
    [400, 500],
    [900, 640],
  ] as const) {
    await page.setViewportSize({ width: 1280, height });
    await expect
      .poll(() => sim.locator('.page').evaluate(({ scrollHeight }) => [innerHeight, scrollHeight]))
      .toEqual([fitted, fitted]);
  }
});

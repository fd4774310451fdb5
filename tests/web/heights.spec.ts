// The height of a frame: the sim knows what it needs, and the host page may or may not provide it.

import { expect, test, type Page } from '@playwright/test';
import { FRAME, LAG, openHost, QUORUM, settle, SITE } from './sim';

/** A host that gives each frame the height that it asks for, and records the requests. */
const GIVING = `<script>
  asked = [];
  addEventListener('message', ({ data, source }) => {
    if (data.type !== 'microsim-resize') return;
    asked.push(data.height);
    document.querySelector('iframe').height = data.height;
    window.layOut?.();
  });
</script>`;
const asked = (page: Page) => page.evaluate(() => (window as unknown as { asked: number[] }).asked);

test('in a frame that is too short, the page scrolls, and then the host page does', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 900 });
  const frame = await openHost(page, `${FRAME.replace(/height="\d+"/, 'height="260"')}<div style="height: 1500px">Text below</div>`);
  await page.mouse.move(300, 200);
  await expect(async () => {
    await page.mouse.wheel(0, 100);
    expect(await frame.evaluate(() => document.querySelector('.controls')!.getBoundingClientRect().bottom - innerHeight)).toBeLessThan(1);
  }).toPass();
  await expect(async () => {
    await page.mouse.wheel(0, 100);
    expect(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
  }).toPass();
});

test('the height settles even if the scrollbar of the host appears and disappears', async ({ page }) => {
  // As a browser lays out a page with a classic scrollbar.
  const bar = `<style>body { margin: 0 } iframe { border: 0; display: block }</style><script>
    layOut = () => {
      const { style } = document.body;
      const high = document.querySelector('iframe').offsetHeight > innerHeight;
      if (high !== (style.paddingRight === '15px')) style.paddingRight = high ? '15px' : '0';
    };
    addEventListener('resize', layOut);
  </script>`;
  // Around the width at which the page changes its layout, in a window whose height is between the two.
  await page.setViewportSize({ width: 620, height: 600 });
  const frame = await openHost(page, GIVING + bar + FRAME.replace(QUORUM, LAG));
  for (const width of [600, 590, 575, 590, 620]) {
    await page.setViewportSize({ width, height: 600 });
    await settle(frame);
    const before = await asked(page);
    await settle(frame);
    expect(await asked(page), `at ${width} px`).toEqual(before);
  }
  expect(new Set(await asked(page)).size).toBeGreaterThan(1);
});

test('the first height is right, and a hidden frame asks for none', async ({ page }) => {
  for (const query of ['', '?timeline=0', '?only=w', '?diagram=true', '?explore=true']) {
    const frame = await openHost(page, `${GIVING}<iframe src="${SITE}${QUORUM}${query}" width="100%"></iframe>`);
    await settle(frame);
    expect([[...new Set(await asked(page))], await frame.evaluate(() => innerHeight)], query).toEqual([[640], 640]);
  }
  const count = (await asked(page)).length;
  for (const display of ['none', '']) {
    await page.locator('body').evaluate((body, display) => (body.style.display = display), display);
    await settle(page.frames()[1]!);
    expect(await asked(page)).toHaveLength(count);
  }
});

/** The heights of the lessons' frames. */
const HANDED_OUT: Record<string, number> = {
  'cap-theorem': 784, 'consistency-levels': 844, 'consistent-hash-ring': 724, 'gossip-protocol-spread': 704, 'leader-election': 804,
  'quorum-calculator': 664, 'read-replica-load': 824, 'replication-lag': 784, 'replication-topology-comparison': 784,
  'sharding-strategies': 796, 'split-brain-scenario': 704,
  'clocks-and-order': 664, 'coordination-service': 684, 'grow-a-database': 784, 'replica-repair': 644, 'two-phase-commit': 684,
};
/** Frames from before the first release. */
const OLDER = {
  'consistent-hash-ring': 680, 'gossip-protocol-spread': 660, 'quorum-calculator': 620,
  'replication-topology-comparison': 740, 'split-brain-scenario': 660,
};

for (const [what, heights] of [['that releases handed out', HANDED_OUT], ['that are older', OLDER]] as const) {
  test(`every button of the first screen shows in frames ${what}`, async ({ page }) => {
    test.slow();
    for (const [id, height] of Object.entries(heights)) {
      const frame = await openHost(page, `<iframe src="${SITE}/sims/${id}/main.html" width="100%" height="${height}" scrolling="no"></iframe>`);
      const cutOff = await frame.locator('.page :is(button, input, select)').evaluateAll((all) =>
        all.filter((each) => each.getBoundingClientRect().bottom > innerHeight).map((each) => each.ariaLabel ?? each.textContent),
      );
      expect.soft(cutOff, id).toEqual([]);
    }
  });
}

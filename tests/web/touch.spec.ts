import { expect, test, type Page } from '@playwright/test';
import { centerOf, moved, Pointer, type Point } from './pointers';
import { advance, boxOf, button, middleOf, openHost, openSim, openStory, settle, SITE, state, takeTurn, target } from './sim';
import glossary from '../../sims/glossary.json';
import texts from '../../sims/quorum_calculator/texts.json';

test.use({ hasTouch: true, viewport: { width: 400, height: 640 } });

/** A finger that moves along a line. */
async function swipe(page: Page, from: Point, dx: number, dy: number) {
  await (await Pointer.on(page, 'finger')).swipe(from, moved(from, dx, dy));
  await settle(page);
}

test('a tap on a node shows its chips, and a tap on Crash stops it', async ({ page }) => {
  await openSim(page);
  const { x, y } = await middleOf(page, 'node-3-down');
  await page.touchscreen.tap(x, y);
  await expect.poll(async () => (await middleOf(page, 'node-3-down')).y).toBeGreaterThan(y + 20);
  expect((await state(page)).nodes[2]).toMatchObject({ down: false });
  const chip = await middleOf(page, 'node-3-down');
  await page.touchscreen.tap(chip.x, chip.y);
  await expect.poll(async () => (await state(page)).nodes[2]).toMatchObject({ down: true });
});

test('a tap on a term of the sentence explains it', async ({ page }) => {
  await openStory(page);
  await takeTurn(page);
  const marked = page.locator('#sentence .term').first();
  const word = await marked.innerText();
  const { means } = glossary.find(({ term, also }) => [term, ...also].some((form) => form.toLowerCase() === word.toLowerCase()))!;
  await marked.tap();
  await expect(page.getByRole('tooltip')).toHaveText(means);
});

test('a tap on a disabled button says why it is disabled', async ({ page }) => {
  await openSim(page);
  await button(page, texts.simulate_stale_read).tap({ force: true });
  await expect(page.getByRole('tooltip')).toContainText(texts.no_read_can_miss);
});

test('a finger drags a slider sideways', async ({ page }) => {
  await openSim(page);
  const { x, y } = await middleOf(page, 'n');
  await swipe(page, { x, y }, 190, 0);
  expect((await state(page)).n).toBe(7);
});

test('where nothing can scroll, a vertical swipe slices a link', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openSim(page, '?task=split', '/sims/split-brain-scenario/main.html');
  const box = (await target(page, 'cut-1-2').boundingBox())!;
  await swipe(page, { x: box.x + box.width / 2, y: box.y + box.height / 2 - 40 }, 0, 80);
  expect(await page.evaluate(() => microsim.link('moment'))).toContain('cut-1-2@');
});

test('in a book from another site, a sideways swipe across a link cuts it only if the book is not zoomed in', async ({ page }) => {
  const frame = await openHost(page, `<iframe src="${SITE}/sims/split-brain-scenario/main.html?task=split" width="380" height="600"></iframe>`);
  await settle(frame);
  const finger = await Pointer.on(page, 'finger');
  const link = await centerOf(target(frame, 'cut-1-2'));
  for (const scale of [1.4, 1]) {
    await finger.zoomTo(scale);
    await finger.swipe(moved(link, -30, -15), moved(link, 30, 15));
    await frame.evaluate(() => microsim.pause());
    await settle(frame);
    expect((await frame.evaluate(() => microsim.link('moment'))).includes('cut-1-2@'), `at ${scale}x`).toBe(scale === 1);
  }
});

test('a swipe up over the scene scrolls the page and changes nothing', async ({ page }) => {
  await page.setViewportSize({ width: 400, height: 380 }); // too short for the page
  await openSim(page);
  const before = await state(page);
  await swipe(page, await middleOf(page, 'node-3-down'), 0, -120);
  await expect.poll(() => page.locator('.page').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(50);
  expect(await state(page)).toEqual(before);
});

test('a scroll that starts on a slider, the timeline or a node changes nothing, but a drag or a tap does', async ({ page }) => {
  await page.setViewportSize({ width: 400, height: 480 }); // where nothing can scroll, a swipe over the scene slices
  await openSim(page, '?paused=1');
  const scrollToBox = async (id: string) => {
    await page.locator('.page').evaluate((scroller, { y }) => scroller.scrollBy(0, y - innerHeight / 2), await boxOf(page, id));
    return boxOf(page, id);
  };
  await page.evaluate(() => microsim.press('simulate-write'));
  await advance(page, 5);
  const snapshot = () => page.evaluate(() => [microsim.state(), microsim.now, microsim.history()]);
  const before = await snapshot();
  for (const [id, across] of [['n', 0.95], ['time', 0.2], ['node-3-down', 0.5]] as const) {
    for (const drift of [0, -70]) {
      const { x, y, width, height } = await scrollToBox(id);
      await swipe(page, { x: x + across * width, y: y + height / 2 }, drift, -90);
      expect.soft(await snapshot(), `${id}, drifting ${drift} px`).toEqual(before);
    }
  }
  const bar = await scrollToBox('time');
  await swipe(page, { x: bar.x + bar.width - 4, y: bar.y + bar.height / 2 }, -bar.width / 2, 0);
  expect(await page.evaluate(() => microsim.now)).toBeLessThan(before[1] as number);
  const { x, y, width, height } = await scrollToBox('n');
  await page.touchscreen.tap(x + 0.95 * width, y + height / 2);
  await expect.poll(async () => (await state(page)).n).toBe(7);
});

// The sim in somebody else's page.

import { expect, type Page, test } from '@playwright/test';
import { FRAME, frames, LAG, middleOf, openHost, openSim, openTab, pixels, QUORUM, settle, state } from './sim';
import { show } from './site';

const RING = '/sims/consistent-hash-ring/main.html';
const TALL = '<div style="height: 1500px">Text above or below</div>';

test('the page that embeds a sim keeps its focus and its place on load', async ({ page }) => {
  await settle(await openHost(page, `<input id="field" autofocus>${TALL}${FRAME}${TALL}`));
  await expect(page.locator('#field')).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

/**
 * Opens a book with one sim in view and one below the fold. The first can't load until `release` is called, and the clock
 * is stopped, so the second never runs out of patience.
 */
async function openBookWithWaitingSim(page: Page, first = FRAME.replace(QUORUM, RING)) {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/consistent-hash-ring.*.wasm', (route) => released.then(() => route.continue()));
  // The host has the sims' own origin, as in a book.
  await page.route('**/book.html', (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html>${first}${TALL}${FRAME}` }));
  await page.goto('/book.html');
  const last = page.locator('iframe').last().contentFrame();
  return { release, lastTimeline: last.locator('.timeline'), lastPlaceholder: last.locator('.loading') };
}

test('a sim below the fold waits for the one in view, and then starts without being scrolled to', async ({ page }) => {
  const { release, lastTimeline, lastPlaceholder } = await openBookWithWaitingSim(page);
  await page.clock.runFor(1000);
  await expect(lastPlaceholder).toHaveCount(1);
  release();
  await expect(lastTimeline).toHaveCount(1);
});

test('a sim below the fold downloads no module while it waits', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => /quorum.*\.wasm/.test(request.url()) && requests.push(request.url()));
  const { release, lastTimeline } = await openBookWithWaitingSim(page);
  await page.clock.runFor(3000);
  expect(requests).toEqual([]);
  release();
  await expect(lastTimeline).toHaveCount(1);
  expect(requests).not.toEqual([]);
});

test('a sim below the fold stops waiting when it is scrolled into view', async ({ page }) => {
  const { lastTimeline } = await openBookWithWaitingSim(page);
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await expect(lastTimeline).toHaveCount(1);
});

test('a sim below the fold stops waiting if the one in view is stuck', async ({ page }) => {
  const { lastTimeline } = await openBookWithWaitingSim(page);
  await page.clock.runFor(5500);
  await expect(lastTimeline).toHaveCount(1);
});

test("a sim below the fold doesn't wait for an iframe that isn't a sim", async ({ page }) => {
  const { lastTimeline } = await openBookWithWaitingSim(page, '<iframe srcdoc="A video"></iframe>');
  await expect(lastTimeline).toHaveCount(1);
});

test('over the sim the wheel scrolls the host page, even after a click in the sim', async ({ page }) => {
  await openHost(page, `${FRAME}${TALL}`);
  await page.mouse.move(300, 200);
  await page.mouse.wheel(0, 200);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(200);
  await page.mouse.click(300, 50);
  await page.mouse.wheel(0, 100);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(300);
});

test('a click in the sim does not scroll the host page', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 400 });
  const frame = await openHost(page, `${FRAME.replace(QUORUM, `${LAG}?story=0`)}${TALL}`);
  await page.evaluate(() => scrollTo(0, 320));
  await page.mouse.click(30, 100); // in the scene, which is half out of sight
  await openTab(frame, 'messages');
  await settle(frame);
  expect(await page.evaluate(() => scrollY)).toBe(320);
});

test('a node in the scene is not pressed if the mouse is released elsewhere', async ({ page }) => {
  await openSim(page);
  const { x, y } = await middleOf(page, 'node-3-down');
  await page.mouse.move(x, y);
  await page.mouse.down();
  await settle(page);
  await page.mouse.move(350, 700);
  await page.mouse.up();
  await settle(page);
  await page.mouse.move(x, y);
  await settle(page);
  expect((await state(page)).nodes[2]).toMatchObject({ down: false });
});

test('nothing is drawn while nothing moves, and the page uses hardly any processor time', async ({ page }) => {
  await openSim(page);
  await settle(page);
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busy = async () =>
    (await client.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const [drawn, before] = [await frames(page), await busy()];
  await page.waitForTimeout(2000);
  const spent = (await busy()) - before;
  expect(await frames(page)).toBe(drawn);
  expect(spent).toBeLessThan(0.02);
});

test('a hidden page draws nothing and its clock stops; then it goes on', async ({ page }) => {
  await openSim(page);
  await settle(page);
  await show(page, 'hidden');
  await page.evaluate(() => microsim.press('simulate-write'));
  const drawn = await frames(page);
  await page.waitForTimeout(500);
  expect(await frames(page)).toBe(drawn);
  await show(page, 'visible');
  await expect.poll(() => frames(page)).toBeGreaterThan(drawn + 5);
});

test('a frame that is scrolled out of sight sleeps, but still answers calls', async ({ page }) => {
  const frame = await openHost(page, `${TALL}${FRAME}`);
  await settle(frame);
  const drawn = await frames(frame);
  await frame.evaluate(() => microsim.press('simulate-write'));
  await page.waitForTimeout(500);
  expect(await frames(frame)).toBe(drawn);
  expect((await frame.evaluate(() => microsim.state())) as object).toMatchObject({ w: 3 });
  await page.evaluate(() => scrollTo(0, 1500));
  await expect.poll(() => frames(frame)).toBeGreaterThan(drawn + 5);
});

test('the sim follows the preference for light or dark, unless its address sets one', async ({ page }) => {
  const brightness = async () => {
    await settle(page);
    const { width, data } = await pixels(page);
    return data[4 * (60 * width + 20)]!;
  };
  await openSim(page);
  expect(await brightness()).toBeGreaterThan(200);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(brightness).toBeLessThan(60);
  await openSim(page, '?theme=light');
  expect(await brightness()).toBeGreaterThan(200);
  await page.emulateMedia({ colorScheme: 'light' });
  await openSim(page, '?theme=dark');
  expect(await brightness()).toBeLessThan(60);
});

test('people who prefer less motion see the result of a change at once', async ({ page }) => {
  await openSim(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await settle(page);
  const drawn = await frames(page);
  await page.evaluate(() => microsim.set('n', 7));
  await settle(page);
  // Otherwise the nodes glide to their places, in fifteen frames or more.
  expect((await frames(page)) - drawn).toBeGreaterThan(0);
  expect((await frames(page)) - drawn).toBeLessThan(6);
});

test('a sim far below the fold has no layout while it waits', async ({ page }) => {
  const { release, lastTimeline } = await openBookWithWaitingSim(page);
  const title = page.locator('iframe').last().contentFrame().locator('h1');
  const isLaidOut = () => title.evaluate((element) => element.checkVisibility({ contentVisibilityAuto: true }));
  await page.clock.runFor(1000);
  expect(await isLaidOut()).toBe(false);
  release();
  await expect(lastTimeline).toHaveCount(1);
  expect(await isLaidOut()).toBe(true);
});

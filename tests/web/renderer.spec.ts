// The module draws every pixel itself.

import { expect, test } from '@playwright/test';
import { frames, openPlain, openSim } from './sim';

test.describe('a large window', () => {
  test.use({ viewport: { width: 1920, height: 1080 }, deviceScaleFactor: 2 });

  test('has fewer pixels while slow frames move, and all of them at rest', async ({ page }) => {
    await openSim(page);
    const canvas = page.locator('#canvas');
    const isSharp = () => canvas.evaluate((canvas: HTMLCanvasElement) => Math.abs(canvas.width - 2 * canvas.clientWidth) < 2);
    await expect.poll(isSharp).toBe(true);
    await page.evaluate(() => {
      // By this clock painting takes 20 ms, on every machine.
      let now = performance.now();
      performance.now = () => now;
      const { putImageData } = CanvasRenderingContext2D.prototype;
      CanvasRenderingContext2D.prototype.putImageData = function (this: CanvasRenderingContext2D, ...given: unknown[]) {
        now += 20;
        if (this.canvas.width < 1.1 * this.canvas.clientWidth) this.canvas.dataset.coarse = 'once';
        Reflect.apply(putImageData, this, given);
      };
      setInterval(() => (now += 16), 16);
      microsim.press('simulate-write');
    });
    await expect(canvas).toHaveAttribute('data-coarse', 'once');
    await page.evaluate(() => microsim.advance(60));
    await expect.poll(isSharp).toBe(true);
  });
});

test('a picture that holds still gets few frames and loses no time, and motion gets every frame', async ({ page }) => {
  await page.clock.install();
  await openPlain(page, '', '/sims/consistent-hash-ring/main.html');
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.clock.runFor(3000);
  const framesDuring = async (ms: number) => {
    const before = await frames(page);
    await page.clock.runFor(ms);
    return (await frames(page)) - before;
  };
  // The new node appears, the keys wait until a second has passed, and then they move.
  await page.evaluate(() => microsim.press('add-node'));
  await page.clock.runFor(250);
  expect(await framesDuring(500)).toBeLessThanOrEqual(10);
  await page.clock.runFor(750);
  expect(await framesDuring(500)).toBeGreaterThanOrEqual(30);
  expect(await page.evaluate(() => microsim.now)).toBeGreaterThanOrEqual(2 - 1 / 60);
});

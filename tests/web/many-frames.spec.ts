import { expect, test } from '@playwright/test';
import { openHost, pressAndAdvance, QUORUM, SIMS, SITE, untilReady } from './sim';
import { complaints } from './site';

test('all sims work in a page with thirty frames, after one is moved, and after going back and forth', { tag: '@thorough' }, async ({ page }) => {
  test.setTimeout(180_000);
  const errors = complaints(page);
  const sims = Array.from({ length: 30 }, (_, i) => SIMS[i % SIMS.length]);
  const frames = sims.map((id) => `<iframe src="${SITE}/sims/${id}/main.html" width="48%" height="300"></iframe>`);
  await openHost(page, frames.join(''));
  for (const frame of page.frames().slice(1)) await untilReady(frame);

  // A browser reloads a frame that is moved to another place in the page.
  await page.evaluate(() => document.body.append(document.querySelector('iframe')!));
  await expect.poll(() => page.frames().length).toBe(31);
  for (const frame of page.frames().slice(1)) await untilReady(frame);

  for (let i = 0; i < 6; ++i) await page.goto(`${QUORUM}?seed=${i}`);
  await untilReady(page);
  for (let i = 0; i < 3; ++i) await page.goBack();
  await page.goForward();
  await untilReady(page);
  expect(new URL(page.url()).search).toBe('?seed=3');
  await pressAndAdvance(page, 'simulate-write', 5);
  expect(await page.evaluate(() => (microsim.state() as { latestVersion: number }).latestVersion)).toBe(2);
  expect(errors).toEqual([]);
});

// The chapter: its figures and puzzles, its parts, and the place where a reader left it.

import { expect, test, type Frame, type Page } from '@playwright/test';
import site from '../../shell-html/texts.json';
import { untilReady } from './sim';

test.use({ viewport: { width: 390, height: 650 } });

/** The frame of the figure or puzzle with this id, once it can be used. */
async function frameOf(page: Page, id: string): Promise<Frame> {
  const frame = (await (await page.locator(`#${id} iframe`).elementHandle())!.contentFrame())!;
  await untilReady(frame);
  return frame;
}

for (const [device, options] of [
  ['a laptop', { viewport: { width: 1366, height: 700 } }],
  ['a phone', { hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 }, contextOptions: { screen: { width: 390, height: 844 } } }],
] as const) {
  test.describe(() => {
    test.use(options);
    test(`on ${device}, the whole first figure is on the first screen`, async ({ page }) => {
      await page.goto('/chapter.html');
      const figure = await frameOf(page, 'comment');
      await expect(figure.locator('.question')).toBeVisible();
      await expect(page.locator('#comment')).toBeInViewport({ ratio: 0.999 });
      await expect.poll(() => figure.locator('.page').evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
    });
  });
}

test('a puzzle loads when it is opened, and keeps its star on the next visit and in another language', async ({ page }) => {
  await page.goto('/chapter.html');
  const puzzle = page.locator('.puzzle:has(#rewind)');
  const star = puzzle.locator('.solved');
  await puzzle.scrollIntoViewIfNeeded();
  await frameOf(page, 'quorum');
  expect(page.frames().filter((frame) => frame.url().includes('task=rewind'))).toEqual([]);
  await puzzle.locator('summary').click();
  const frame = await frameOf(page, 'rewind');
  await expect(page.locator('#rewind')).toBeInViewport({ ratio: 0.9 });
  await expect(star).toBeHidden();
  await frame.evaluate(() => {
    for (const id of ['deliver-1', 'ask-1', 'ask-2', 'ask-2', 'ask-3']) {
      microsim.press(id);
      microsim.advance(5);
    }
  });
  await expect(star).toHaveText(site['chapter.solved']);
  await expect(star).toBeVisible();
  await page.goto('/chapter.de.html');
  await expect(page.locator('.puzzle:has(.solved:visible)')).toHaveAttribute('data-task', 'rewind');
});

test('a figure leads to the story of its sim', async ({ page }) => {
  await page.goto('/chapter.html');
  await page.locator('figure:has(#quorum)').getByRole('link').click();
  await expect(page).toHaveURL('/sims/quorum-calculator/main.html?story=1');
});

test('the chapter opens where one left it, unless the address names a place', async ({ page }) => {
  // Without the focus the offer to begin again goes after 5 s, which a busy machine needs for the page.
  await page.addInitScript(() => addEventListener('DOMContentLoaded', () => document.querySelector<HTMLElement>('.resumed button')?.focus({ preventScroll: true })));
  await page.goto('/chapter.html');
  await page.locator('#parts summary').click();
  await page.getByRole('link', { name: 'Leader election with Raft' }).click();
  await expect(page.locator('#parts [aria-current]')).toHaveText('Leader election with Raft');
  expect(await page.locator('progress').evaluate((bar: HTMLProgressElement) => bar.value)).toBeGreaterThan(0.4);
  await page.goto('/');
  await page.getByRole('link', { name: 'Read the chapter', exact: true }).click();
  await expect(page.locator('#long-live-the-leader')).toBeInViewport();
  await page.getByRole('button', { name: site['chapter.again'] }).click();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();

  await page.locator('#now-break-it').scrollIntoViewIfNeeded();
  await expect(page.locator('#parts [aria-current]')).toHaveText(/trade-offs|first figure/);
  await page.goto('/');
  await page.goto('/chapter.html#what-is-done-worth-');
  await expect(page.locator('#what-is-done-worth-')).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('an answer opens by its summary', async ({ page }) => {
    await page.goto('/chapter.html');
    await page.getByText(site['chapter.answer'], { exact: true }).first().click();
    await expect(page.getByText('writes take five times as long')).toBeVisible();
  });
});

// The chapter: its questions and answers, its parts, and the place where a reader left it.

import { expect, test } from '@playwright/test';

test.use({ viewport: { width: 390, height: 650 } });

test('an answer is hidden until the guess is made, and stays open on the next visit', async ({ page }) => {
  await page.goto('/chapter.html');
  await expect(page.locator('.answer[open]')).toHaveCount(0);
  const answer = page.getByText('Of the 60 rows, 46 move.');
  const question = page.getByRole('group', { name: 'How many rows must move?' });
  await expect(answer).toBeHidden();
  await question.getByLabel('12').check();
  await expect(answer).toBeVisible();
  await expect(page.locator('.answer[open] summary')).toHaveText(['You guessed “12”. Not quite.']);
  await question.getByLabel('46').check();
  await page.goto('/');
  await page.goto('/chapter.html');
  await expect(page.locator('.answer[open] summary')).toHaveText(['You guessed “46”. Right.']);
});

test('the chapter opens where one left it, unless the address names a place', async ({ page }) => {
  // Without the focus the offer to begin again goes after 5 s, which a busy machine needs for the page.
  await page.addInitScript(() => addEventListener('DOMContentLoaded', () => document.querySelector<HTMLElement>('.resumed button')?.focus({ preventScroll: true })));
  await page.goto('/chapter.html');
  await page.getByText(/parts of this chapter/).click();
  await page.getByRole('link', { name: 'Long live the leader' }).click();
  await expect(page.locator('#parts [aria-current]')).toHaveText('Long live the leader');
  expect(await page.locator('progress').evaluate((bar: HTMLProgressElement) => bar.value)).toBeGreaterThan(0.5);
  await page.goto('/');
  await page.getByRole('link', { name: 'Chapter', exact: true }).click();
  await expect(page.locator('#long-live-the-leader')).toBeInViewport();
  await page.getByRole('button', { name: 'Begin again' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();

  await page.locator('#now-break-it').scrollIntoViewIfNeeded();
  await expect(page.locator('#parts [aria-current]')).toHaveText(/own database|break it/);
  await page.goto('/');
  await page.goto('/chapter.html#what-is-done-worth-');
  await expect(page.locator('#what-is-done-worth-')).toBeInViewport();
});

for (const width of [390, 1200]) {
  test(`question, scene and buttons of each sim are in one view of 650 px, at a width of ${width}`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height: 650 });
    await page.goto('/chapter.html');
    const views = await page.locator('.try').all();
    expect(views).toHaveLength(await page.locator('.answer').count());
    for (const view of views) {
      await view.scrollIntoViewIfNeeded();
      const sim = view.frameLocator('iframe');
      await expect(sim.locator('#canvas[width]')).toBeVisible();
      const height = async () => {
        // On a phone the editor of Write a Node stands within the foot, which then has no box of its own.
        const foot = (await sim.locator('.foot').boundingBox()) ?? (await sim.locator('[data-id=find]').boundingBox())!;
        const top = (await view.boundingBox())!;
        return foot.y + foot.height - top.y;
      };
      await expect.poll(height, await view.locator('legend').innerText()).toBeLessThanOrEqual(650);
    }
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('an answer opens by its summary', async ({ page }) => {
    await page.goto('/chapter.html');
    await page.getByText('The answer', { exact: true }).first().click();
    await expect(page.getByText('16,000 a second')).toBeVisible();
  });
});

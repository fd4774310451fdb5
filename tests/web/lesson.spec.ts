// The page of a lesson, as a teacher uses it.

import AxeBuilder from '@axe-core/playwright';
import { expect, type Frame, type Page, test } from '@playwright/test';
import site from '../../shell-html/texts.json';
import { followStory, untilReady } from './sim';

const LESSON = '/sims/quorum-calculator/index.html';

test('code can be copied even if the page may not use the clipboard', async ({ page }) => {
  // As on plain http, and in frames of other sites.
  await page.addInitScript(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await page.goto(`${LESSON}#embed`);
  const copied = page.evaluate(
    () => new Promise((done) => document.addEventListener('copy', () => done(getSelection()!.toString()), { once: true })),
  );
  const code = page.locator('.embed pre').last();
  await code.locator('+ button').click();
  expect(await copied).toContain('<iframe class="microsim"');
  await expect(code.locator('+ button')).toHaveText('Copied');
});

test('an address that ends in #embed opens that part, even if the page is already open', async ({ page }) => {
  await page.goto(LESSON);
  const code = page.locator('.embed pre').first();
  await expect(code).toBeHidden();
  await page.evaluate(() => (location.hash = 'embed'));
  await expect(code).toBeVisible();
  await page.goto('about:blank');
  await page.goto(`${LESSON}#embed`);
  await expect(code).toBeInViewport();
});

test('a storyboard shows its pictures at a legible size, and a step opens the sim at its result', async ({ page, context }) => {
  await page.goto(LESSON);
  await page.getByRole('link', { name: site['lesson.key'] }).click();
  const step = page.locator('.storyboard li').nth(1);
  for (const width of [1200, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await step.scrollIntoViewIfNeeded();
    await expect(step.getByRole('img')).toHaveJSProperty('naturalWidth', 800);
    expect((await step.getByRole('img').boundingBox())!.width).toBeGreaterThanOrEqual(350);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  }
  expect((await new AxeBuilder({ page }).include('.storyboard').analyze()).violations).toEqual([]);

  const opened = context.waitForEvent('page');
  await step.getByRole('link').click();
  const sim = await opened;
  await untilReady(sim);
  const result = (await step.locator('p').last().textContent())!.replace(/^.*?: /, '');
  await expect(sim.locator('#sentence')).toContainText(result);
});

test('students begin an activity in the sim beside it, and get a sheet with room to write', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 800 });
  await page.goto('/sims/replication-topology-comparison/index.html');
  await page.getByRole('link', { name: site['lesson.for_students'], exact: true }).first().click();
  const begin = page.locator('.task a[href*="at="]').first();
  const at = Number(new URLSearchParams((await begin.getAttribute('href'))!).get('at'));
  await begin.click();
  await expect.poll(() => page.evaluate(() => frames[0]!.microsim?.ready.then(() => frames[0]!.microsim.now))).toBe(at);
  await expect(begin).toBeInViewport();
  await expect(page.locator('.sim')).toBeInViewport({ ratio: 0.5 });
  await expect(page.getByRole('button', { name: /answers/ })).toHaveCount(0);
  expect((await new AxeBuilder({ page }).exclude('iframe').analyze()).violations).toEqual([]);

  const address = page.url();
  await page.getByRole('link', { name: site['lesson.sheet'] }).click();
  await expect(page.getByRole('button', { name: 'Print' })).toBeVisible();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('button', { name: 'Print' })).toBeHidden();
  await expect(page.getByText(address)).toBeVisible();
  expect((await page.locator('.lines').last().boundingBox())!.height).toBeGreaterThan(90);
});

test("a sim links to its student page and its lab in its own window, and never to the answers, even after its story", async ({ page }) => {
  const toLesson = (sim: Page | Frame) => sim.locator('a[href="students.html"], a[href="lab.html"]').filter({ visible: true });
  const unfold = async (sim: Page | Frame) => {
    await sim.locator('[data-story-recap] details').evaluateAll((all: HTMLDetailsElement[]) => all.forEach((each) => (each.open = true)));
    await sim.locator('.dots').click();
  };
  await page.setViewportSize({ width: 1200, height: 800 });
  await page.goto('/sims/two-phase-commit/main.html');
  await untilReady(page);
  await followStory(page);
  await unfold(page);
  await expect(toLesson(page)).toHaveCount(2); // in the menu, and to the lab in the recap
  await expect(page.locator('a[href^="index."], a[href="."]')).toHaveCount(0);
  await page.goto('/sims/two-phase-commit/students.html');
  const sim = page.frame('sim')!;
  await untilReady(sim);
  await followStory(sim);
  await expect(sim.locator('[data-story-recap]')).toBeVisible();
  await unfold(sim);
  await expect(toLesson(sim)).toHaveCount(0);
});

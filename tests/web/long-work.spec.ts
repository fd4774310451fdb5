// A replay that takes seconds: the page shows its progress, keeps responding and can stop it.

import { expect, test, type Page } from './shared-tab';
import { button, commands, untilReady } from './sim';
import warnings from '../../web/page/api/warnings.texts.json';

const LONG = { timeout: 60_000 }; // a replay takes as long as the processor needs
const MOVES = Array.from({ length: 40 }, (_, i) => `shards=${4 + (i % 2)}@${10 * i}`);

const progress = (page: Page) => page.getByRole('progressbar', { name: warnings.work_progress });
const strategy = (page: Page) => page.evaluate(() => microsim.state().strategy);

/** Opens a long run, and chooses the strategy that is slowest to replay it under. */
async function startReplay(page: Page): Promise<void> {
  await page.goto(`/sims/sharding-strategies/main.html#story=0&rows=100000&seed=1&do=${MOVES}`);
  await untilReady(page);
  const widget = page.locator('.control[data-id=strategy]');
  if (await widget.locator('select').count()) await widget.locator('select').selectOption('directory');
  else await widget.locator('label:has([value=directory])').click();
  await expect(progress(page)).toBeVisible();
}

test('Stop leaves the run and its settings as they were, and a script’s pause() doesn’t finish the replay', async ({
  page,
}) => {
  await startReplay(page);
  await page.evaluate(() => microsim.pause());
  expect(await strategy(page)).not.toBe('directory');
  await button(page, warnings.work_stop).click();
  await expect(page.locator('.notice')).toContainText(warnings.work_stopped);
  expect(await strategy(page)).not.toBe('directory');
  expect(await commands(page)).toBe(MOVES.length);
  expect(await page.locator('.control[data-id=strategy] :checked').first().getAttribute('value')).toBe(
    await strategy(page),
  );
});

test('a press during a replay waits its turn', async ({ page }) => {
  await startReplay(page);
  await page.locator('[data-id=reset] button').click();
  await expect(progress(page)).toBeHidden(LONG);
  expect([await strategy(page), await commands(page)]).toEqual(['directory', 0]);
});

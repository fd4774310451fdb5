// Grow a Database: the game, played on its page.

import { expect, test } from './shared-tab';
import { advance, button, commands, described, settle, simPage, tabTo, untilReady } from './sim';
import texts from '../../sims/grow_a_database/texts.json';
import warnings from '../../web/page/api/warnings.texts.json';

interface State {
  load: { requests: number; writeShare: number; rows: number };
  setup: { index: number; cores: number; replica: number; shards: number };
  broken: string[];
  kept: boolean;
}
const { open, state } = simPage<State>('grow-a-database');

test('traffic overloads the server, the hint suggests an index, and one press applies it', async ({ page }) => {
  await open(page, '?paused=1');
  for (const requests of [1000, 2000]) {
    await button(page, texts.grow).press('Enter');
    await expect.poll(async () => (await state(page)).load.requests).toBe(requests);
    await advance(page, 6);
  }
  expect((await state(page)).broken).toContain('answeredShare');
  await button(page, texts.show_hint).click();
  expect(await page.evaluate(() => microsim.hint().control)).toBe('toggle-index');
  await page.evaluate(() => microsim.press('toggle-index'));
  await advance(page, 6);
  expect(await state(page)).toMatchObject({ setup: { index: 1 }, broken: [] });
  await page.evaluate(() => microsim.press('add-cores'));
  expect((await state(page)).setup.cores).toBe(8);
});

test('a challenge is a link, and so is its solution', async ({ page }) => {
  await open(page, '?challenge=celebrity');
  await settle(page);
  expect((await state(page)).kept).toBe(false);
  await page.evaluate(() => {
    microsim.set('remedy', 'cache');
    microsim.press('apply');
    microsim.advance(6);
  });
  expect((await state(page)).kept).toBe(true);
  const link = await page.evaluate(() => microsim.link('moment'));
  await open(page, new URL(link).search);
  await expect.poll(async () => (await state(page)).kept).toBe(true);
});

test('it works by keyboard, and the clock stops after a measurement', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  await tabTo(page, button(page, texts.grow));
  await page.keyboard.press('Enter');
  await expect.poll(() => page.evaluate(() => microsim.now), { timeout: 15_000 }).toBe(3);
  await settle(page);
  expect(await described(page)).toContain(texts.all_kept);
});

test('a long link shows its progress, and Stop leaves a sim that can be played', async ({ page }) => {
  const moves = [...Array(7).fill('grow@0'), ...Array.from({ length: 390 }, (_, i) => `toggle-index@${3 * i}`)];
  await page.goto(`/sims/grow-a-database/main.html#by-itself=false&seed=1&do=${moves}`);
  await expect(page.getByRole('progressbar', { name: warnings.link_progress })).toBeVisible();
  await button(page, warnings.work_stop).click();
  await untilReady(page);
  await expect(page.locator('.notice')).toContainText(warnings.link_stopped);
  const made = await commands(page);
  expect(made).toBeGreaterThan(7);
  expect(made).toBeLessThan(moves.length);
  await page.evaluate(() => microsim.press('toggle-cache'));
  expect(await commands(page)).toBe(made + 1);
});

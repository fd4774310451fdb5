// What a person meets on the way through a sim: a bet, an ending, one next step, and a question before a loss.

import { expect, test, type Page } from '@playwright/test';
import { button, controls, openHost, openSim, pressAndAdvance, reveal, SITE, untilReady, widget } from './sim';
import { sentence } from '../sentence.mjs';
import gossip from '../../sims/gossip_protocol_spread/texts.json';
import grow from '../../sims/grow_a_database/texts.json';
import sharding from '../../sims/sharding_strategies/texts.json';

const SHARDING = '/sims/sharding-strategies/main.html';

const betOf = (page: Page) => page.getByRole('group', { name: 'Your guess' });
const named = (page: Page) => page.evaluate(() => microsim.hint().control!);
const rest = (page: Page) => page.evaluate(() => microsim.advance(60));

test('the clock waits for a guess, and the ending has the link to its moment and the next sim', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openSim(page, '?theme=dark', SHARDING);
  await expect(page.locator('.ending')).toBeHidden();
  const first = widget(page, await named(page)).getByRole('button');
  await first.press('Enter');
  await expect(betOf(page)).toBeFocused();
  await expect(page.locator('#sentence')).toContainText(sentence(sharding.bet_moved));
  expect(await page.evaluate(() => microsim.now)).toBe(0);

  await betOf(page).getByRole('button', { name: '12', exact: true }).press('Enter');
  await expect(first).toBeFocused();
  await expect(betOf(page)).toContainText('You said 12. It was 46.', { timeout: 20_000 });
  await button(page, 'Copy link to this moment').click();
  await expect(button(page, 'Copied')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(await page.evaluate(() => microsim.link('moment')));
  await page.getByRole('link', { name: /^Next: / }).click();
  await page.waitForURL('**/consistent-hash-ring/main.html?theme=dark');
});

test('no bet stops a script, or a sim whose author chose the controls', async ({ page }) => {
  await openSim(page, '', SHARDING);
  await page.evaluate(() => microsim.press(microsim.hint().control!));
  await page.waitForFunction(() => microsim.now > 0.1);
  await expect(betOf(page)).toBeHidden();

  await openSim(page, '?only=first', SHARDING);
  await widget(page, await named(page)).click();
  await page.waitForFunction(() => microsim.now > 0.1);
  await rest(page);
  await expect(betOf(page)).toBeHidden();
  await expect(page.locator('.ending')).toBeHidden();
});

test('in a frame an ending leads to no other sim', async ({ page }) => {
  const frame = await openHost(page, `<iframe src="${SITE}${SHARDING}" title="Sim" width="100%" height="560"></iframe>`);
  await frame.evaluate(() => {
    microsim.press(microsim.hint().control!);
    microsim.advance(60);
  });
  await expect(frame.getByRole('button', { name: 'Copy link to this moment' })).toBeVisible();
  await expect(frame.locator('.ending a')).toBeHidden();
});

test('an incident tells its outcome when it has ended, and leads to what helps and on to another sim', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: /^Saved, and gone/ }).click();
  await page.waitForURL(/play=1/);
  await untilReady(page);
  const outcome = page.locator('#story span');
  await expect(outcome).toBeAttached();
  await expect(outcome).toBeHidden();
  await page.getByRole('link', { name: /^What helps: / }).click({ timeout: 25_000 });
  await expect(page.getByRole('link', { name: /^Next: / })).toBeVisible({ timeout: 25_000 });
  await expect(outcome).toBeVisible();
});

test('Next Challenge asks before it replaces a shop that was built, and Cancel keeps the shop', async ({ page }) => {
  await openSim(page, '?paused=1', '/sims/grow-a-database/main.html');
  const shop = () => page.evaluate(() => microsim.state());
  const challenge = async () => (await controls(page)).find(({ id }) => id === 'challenge')!.value;
  const question = page.getByRole('alertdialog');
  await button(page, grow.grow).click();
  await rest(page);
  const built = await shop();
  await reveal(page, 'next-challenge');
  const next = widget(page, 'next-challenge').getByRole('button');
  await next.click();
  await expect(question).toContainText(grow.replaces_shop);
  await expect(button(page, 'Cancel')).toBeFocused();
  await button(page, 'Cancel').click();
  await expect(question).toHaveCount(0);
  await expect(next).toBeFocused();
  expect(await shop()).toEqual(built);

  await next.click();
  await question.getByRole('button', { name: grow.next_challenge }).click();
  expect(await challenge()).toBe('startup');
  expect(await shop()).not.toEqual(built);
  // Nothing has been built in this one, so nothing is asked.
  await next.click();
  expect(await challenge()).toBe('shop');
});

test('where a chart pushes Experiments out of sight, the sentence brings a button that opens them', async ({ page }) => {
  await openSim(page, '', '/sims/gossip-protocol-spread/main.html');
  await pressAndAdvance(page, 'start', 60);
  await page.evaluate(() => microsim.set('fanout', 4));
  await pressAndAdvance(page, 'start', 60);
  await page.locator('.slot').getByRole('button', { name: 'Experiments' }).press('Enter');
  await expect(page.locator('#question-rounds')).toBeVisible();
  await expect(page.locator('.slot').getByRole('slider', { name: gossip.nodes })).toBeFocused();
});

test('the slot keeps a list beside the button that follows it', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 600 });
  await openSim(page, '', SHARDING);
  for (let step = 0; step < 5 && (await named(page)) !== 'query'; ++step) {
    await page.evaluate(() => {
      const { control, value } = microsim.hint();
      if (value === undefined) microsim.press(control!);
      else microsim.set(control!, value);
      microsim.advance(60);
    });
  }
  const list = page.locator('.slot').getByRole('combobox');
  await list.selectOption(await page.evaluate(() => `${microsim.hint().value}`));
  await expect(page.locator('.slot [data-id=run-query]')).toBeVisible();
  await expect(list).toBeVisible();
});

for (const width of [390, 1000]) {
  test(`an ending leaves the scene where it is, at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 640 });
    await openSim(page, '', SHARDING);
    const before = await page.locator('#canvas').boundingBox();
    await pressAndAdvance(page, 'add-shard', 60);
    await expect(page.getByRole('link', { name: /^Next: / })).toBeInViewport({ ratio: 1 });
    expect(await page.locator('#canvas').boundingBox()).toEqual(before);
  });
}

test('an ending says why it has no link', async ({ page }) => {
  await openSim(page, '', SHARDING);
  await page.evaluate(() => {
    for (let i = 0; i < 502; ++i) microsim.set('strategy', i % 2 ? 'hash' : 'range');
  });
  await pressAndAdvance(page, 'add-shard', 60);
  await button(page, 'Copy link to this moment').click();
  await expect(page.locator('.notice')).toContainText('at most 500 commands');
});

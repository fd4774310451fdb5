// The specification of the Split-Brain Scenario, played through on its page.

import { expect, test } from '@playwright/test';
import {
  advance, button, controls, LIGHT, paint, partOf, pressAndAdvance, pressBy, simPage, slideBy, tabTo, type Part,
} from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/split_brain_scenario/texts.json';

interface SplitBrainState {
  phase: 'healthy' | 'partitioned' | 'elected' | 'conflict' | 'resolved';
  nodes: { id: string; role: string; balance: number; log: string[] }[];
  resolution: string | null;
}

const { open, state } = simPage<SplitBrainState>('split-brain-scenario');

test('a click moves a node to the other side of the split, and its checkbox goes with it', async ({ page }) => {
  await open(page);
  const stays = page.getByRole('checkbox', { name: fill(texts.beside_node_1, { node: 'Node 3' }), exact: true });
  const before = (await stays.boundingBox())!.x;
  await expect(stays).not.toBeChecked();
  await pressBy(page, 'mouse', 'beside-3');
  await expect(stays).toBeChecked();
  await expect.poll(async () => (await stays.boundingBox())!.x).toBeLessThan(before - 100);
});

test('a button is enabled only when it makes sense', async ({ page }) => {
  await open(page, '?paused=1');
  const enabled = async () =>
    (await controls(page))
      .filter(({ id, enabled }) => enabled && ['partition', 'heal', 'resolve-lww', 'resolve-manual'].includes(id))
      .map(({ id }) => id);
  expect(await enabled()).toEqual(['partition']);
  await page.evaluate(() => microsim.press('partition'));
  expect(await enabled()).toEqual(['heal']);
  await advance(page, 15);
  await page.evaluate(() => microsim.press('heal'));
  expect(await enabled()).toEqual([]);
  await advance(page, 3);
  expect(await enabled()).toEqual(['resolve-lww', 'resolve-manual']);
  await pressAndAdvance(page, 'resolve-lww', 3);
  expect(await enabled()).toEqual(['partition']);
});

test.describe('in the picture', () => {
  test.beforeEach(({ page }) => open(page, '?paused=1'));

  test('a red dashed line grows between Node 1 and the others and cuts their connections', async ({ page }) => {
    const [left] = await partOf(page, 'beside-2');
    const between: Part = [left - 78, 50, 70, 170];
    let count = await paint(page);
    expect(count(LIGHT.red, between)).toBe(0);
    expect(count(LIGHT.line, between)).toBeGreaterThan(100);
    await page.evaluate(() => microsim.press('partition'));
    for (const seconds of [0.3, 0.7]) {
      const before = count(LIGHT.red, between);
      await advance(page, seconds);
      count = await paint(page);
      expect(count(LIGHT.red, between)).toBeGreaterThan(before + 30);
    }
    expect(count(LIGHT.line, between)).toBe(0);
  });

  test('Node 1 alone is gold; after 10 seconds Node 2 flashes, and gets a crown and a label', async ({ page }) => {
    const [node, third] = [await partOf(page, 'beside-2'), await partOf(page, 'beside-3')];
    const [left, top, width] = node;
    await pressAndAdvance(page, 'partition', 9.9);
    let count = await paint(page);
    const oneLeader = count(LIGHT.gold);
    expect(oneLeader).toBeGreaterThan(2000);
    expect(count(LIGHT.gold, [0, 0, left, 240])).toBe(count(LIGHT.gold));
    for (const [seconds, bright] of [[0.1, true], [0.4, false], [0.4, true]] as const) {
      await advance(page, seconds);
      count = await paint(page);
      expect(count(LIGHT.gold, node) > 1500).toBe(bright);
    }
    expect(count(LIGHT.gold, [left, top - 30, width, 30])).toBeGreaterThan(300);
    expect(count(LIGHT.gold) - 2 * oneLeader).toBeGreaterThan(800); // the label
    expect(count(LIGHT.gold, third)).toBe(0);
  });

  test('Write A appears in the log of Node 1, and Write B in that of Node 2', async ({ page }) => {
    await pressAndAdvance(page, 'partition', 15);
    const [one, two] = (await state(page)).nodes;
    const entry = (write: string, amount: number) => fill(texts.write_of, { write, balance: fill(texts.money, { amount }) });
    expect(one).toMatchObject({ balance: 500, log: [entry(texts.write_a, 500)] });
    expect(two).toMatchObject({ balance: 750, log: [entry(texts.write_b, 750)] });
    const count = await paint(page, '.below canvas');
    const { width, height } = (await page.locator('.below canvas').boundingBox())!;
    const logs = [0, width / 2].map((left): Part => [left, 0, width / 2, height]);
    expect(logs.map((log) => count(LIGHT.orangeText, log) > 0)).toEqual([true, false]);
    expect(logs.map((log) => count(LIGHT.blueText, log) > 0)).toEqual([false, true]);
  });

  test('after a sync of both leaders a red banner shows the conflict', async ({ page }) => {
    await pressAndAdvance(page, 'partition', 15);
    await pressAndAdvance(page, 'heal', 0.5);
    let count = await paint(page);
    expect(count(LIGHT.purple)).toBeGreaterThan(300);
    expect(count(LIGHT.red)).toBeLessThan(2000);
    await advance(page, 5);
    count = await paint(page);
    expect(count(LIGHT.purple)).toBe(0);
    expect(count(LIGHT.red)).toBeGreaterThan(4000);
  });
});

test.describe('by touch', () => {
  test.use({ hasTouch: true });

  test('the specification can be played through while the clock runs', async ({ page }) => {
    await open(page, '?speed=5');
    await button(page, texts.partition).tap();
    await expect.poll(async () => (await state(page)).nodes[1]!.balance).toBe(750);
    await button(page, texts.heal).tap();
    await expect(button(page, texts.manual_resolution)).toBeEnabled();
    await slideBy(page, 'touch', 'manual-balance', 500);
    await button(page, texts.manual_resolution).tap();
    expect(await state(page)).toMatchObject({ resolution: 'manual', nodes: [{ balance: 500 }, { balance: 500 }, {}] });
    await button(page, 'Reset').tap();
    expect((await state(page)).phase).toBe('healthy');
  });
});

test('by keyboard alone', async ({ page }) => {
  await open(page, '?speed=5');
  await tabTo(page, button(page, texts.partition));
  await page.keyboard.press('Enter');
  await expect(button(page, texts.heal)).toBeEnabled();
  await advance(page, 15);
  await page.keyboard.press('Tab');
  await expect(button(page, texts.heal)).toBeFocused();
  await page.keyboard.press('Space');
  await expect(button(page, texts.last_write_wins)).toBeEnabled();
  await tabTo(page, page.getByRole('slider', { name: texts.manual_balance, exact: true }));
  await page.keyboard.press('Home');
  await page.keyboard.press('Shift+Tab');
  await expect(button(page, texts.manual_resolution)).toBeFocused();
  await page.keyboard.press('Enter');
  expect(await state(page)).toMatchObject({ phase: 'resolved', resolution: 'manual' });
  for (const { balance } of (await state(page)).nodes.slice(0, 2)) expect(balance).toBe(500);
});

test('after the conflict is resolved, another rule can be chosen', async ({ page }) => {
  await open(page, '?paused=1');
  await pressAndAdvance(page, 'partition', 20);
  await pressAndAdvance(page, 'heal', 5);
  await pressAndAdvance(page, 'resolve-lww', 5);
  await page.getByRole('combobox', { name: texts.rule, exact: true }).first().selectOption('majority');
  await expect.poll(async () => (await state(page)).phase).toBe('healthy');
});

// Replica Repair, played through on its page.

import { expect, test } from './shared-tab';
import { advance, described, pressBy, settle, simPage, target } from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/replica_repair/texts.json';
import stage from '../../sims/stage/texts.json';

interface State {
  nodes: { id: string; up: boolean; version: number | null; hints: number; behind: number | null }[];
  differing: number;
  lastCompare: { hashes: number; rows: number } | null;
  revived: number;
}
const { open, state } = simPage<State>('replica-repair');

test('a hint covers a short outage, and anti-entropy a long one', async ({ page }) => {
  await open(page, '?paused=1');
  const press = async (id: string) => {
    await settle(page);
    await target(page, id).press('Enter');
    await settle(page);
    await advance(page, 10);
  };
  const clickNode = async (up: boolean) => {
    await settle(page);
    await pressBy(page, 'mouse', 'node-2-down');
    await expect.poll(async () => (await state(page)).nodes[1]!.up).toBe(up);
    await advance(page, 5);
  };
  await clickNode(false);
  await press('write');
  expect((await state(page)).nodes[3]!.hints).toBe(1);
  await clickNode(true);
  expect((await state(page)).differing).toBe(0);

  await clickNode(false);
  await press('days-later');
  await press('write');
  await clickNode(true);
  expect((await state(page)).nodes[1]!.behind).toBe(1);
  await press('compare');
  expect(await state(page)).toMatchObject({ differing: 0, lastCompare: { rows: 1 } });
});

test('a deleted row comes back using only the keyboard', async ({ page }) => {
  await open(page, '?paused=1');
  const press = async (name: string) => {
    await settle(page);
    const control = page.getByRole('button', { name, exact: true });
    await expect(control).toBeEnabled();
    await control.press('Enter');
    await advance(page, 5);
  };
  await press(texts.write);
  await page.getByRole('button', { name: fill(stage.click_to_stop, { node: 'Node 2' }) }).press('Enter');
  await settle(page);
  await press(texts.erase);
  await press(texts.days_later);
  await press(fill(stage.click_to_start, { node: 'Node 2' }));
  await press(texts.compare);
  await advance(page, 30);
  expect((await state(page)).revived).toBe(1);
  expect(await described(page)).toContain(texts.has_spread);
});

test('the sim is idle until the user acts', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
});

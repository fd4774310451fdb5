// How Copies Heal: the specification, played through on its page.

import { expect, test, type Locator } from '@playwright/test';
import { advance, button, described, pressBy, settle, simPage, tabTo } from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/replica_repair/texts.json';

interface State {
  nodes: { id: string; up: boolean; version: number | null; hints: number; behind: number | null }[];
  differing: number;
  lastCompare: { hashes: number; rows: number } | null;
  revived: number;
}
const { open, state } = simPage<State>('replica-repair');

test('a neighbour delivers the write that it kept; after a longer time only a comparison helps', async ({ page }) => {
  await open(page, '?paused=1');
  const press = async (name: string) => {
    await button(page, name).first().click();
    await advance(page, 10);
  };
  const clickNode = async (up: boolean) => {
    await settle(page); // an ending takes its room from the scene, which moves the node
    await pressBy(page, 'mouse', 'node-2-down');
    await expect.poll(async () => (await state(page)).nodes[1]!.up).toBe(up);
    await advance(page, 5);
  };
  await clickNode(false);
  await press(texts.write);
  expect((await state(page)).nodes[3]!.hints).toBe(1);
  await clickNode(true);
  expect((await state(page)).differing).toBe(0);

  await clickNode(false);
  await button(page, 'Settings').click();
  await press(texts.later);
  await press(texts.write);
  await clickNode(true);
  expect((await state(page)).nodes[1]!.behind).toBe(1);
  await press(texts.compare);
  expect(await state(page)).toMatchObject({ differing: 0, lastCompare: { rows: 1 } });
});

test('a deleted row comes back by the keyboard alone', async ({ page }) => {
  await open(page, '?paused=1');
  await button(page, 'Settings').press('Enter');
  const use = async (key: string, control: Locator) => {
    await tabTo(page, control);
    await expect(control).toBeEnabled();
    await page.keyboard.press(key);
    await advance(page, 5);
  };
  const press = (name: string) => use('Enter', button(page, name).last());
  const node = () => use('Space', page.getByRole('checkbox', { name: fill(texts.node_is_down, { node: 'Node 2' }), exact: true }));
  await press(texts.write);
  await node();
  await press(texts.erase);
  await press(texts.days_later);
  await node();
  await press(texts.compare);
  await advance(page, 30);
  expect((await state(page)).revived).toBe(1);
  expect(await described(page)).toContain(texts.has_spread);
});

test('the sim is at rest until a person does something', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
});

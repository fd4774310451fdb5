// How Copies Heal: the specification, played through on its page.

import { expect, test, type Locator } from '@playwright/test';
import { advance, button, described, pressBy, settle, simPage, tabTo } from './sim';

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
  await press('Edit Photo');
  expect((await state(page)).nodes[3]!.hints).toBe(1);
  await clickNode(true);
  expect((await state(page)).differing).toBe(0);

  await clickNode(false);
  await button(page, 'Settings').click();
  await press('4 Hours Later');
  await press('Edit Photo');
  await clickNode(true);
  expect((await state(page)).nodes[1]!.behind).toBe(1);
  await press('Compare Albums');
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
  const node = () => use('Space', page.getByRole('checkbox', { name: 'Node 2 is down' }));
  await press('Edit Photo');
  await node();
  await press('Delete Photo');
  await press('11 Days Later');
  await node();
  await press('Compare Albums');
  await advance(page, 30);
  expect((await state(page)).revived).toBe(1);
  expect(await described(page)).toContain('every album has the deleted photo');
});

test('the sim is at rest until a person does something', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
});

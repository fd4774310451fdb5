// CAP and PACELC: the specification, played through on its page.

import { expect, test, type Page } from '@playwright/test';
import { advance, button, chooseBy, LIGHT, paint, pressAndAdvance, simPage, type Part } from './sim';
import texts from '../../sims/cap_theorem/texts.json';

interface State {
  choice: 'cp' | 'ap';
  cut: boolean;
  sides: { nodes: number; value: number | string }[];
  requests: { client: string; kind: string; value: number | null; outcome: string; at: number }[];
  measured: { linearizable: boolean; answeredShare: number };
  givenUp: 'C' | 'A' | null;
  pacelc: string;
}
const { open, state } = simPage<State>('cap-theorem');
const last = async (page: Page) => (await state(page)).requests.at(-1);

test('the specification can be played through', async ({ page }) => {
  await open(page, '?speed=5');
  expect(await state(page)).toMatchObject({ choice: 'cp', cut: false, requests: [], givenUp: null });
  expect((await state(page)).sides).toEqual([{ nodes: 3, value: 0 }, { nodes: 2, value: 0 }]);
  await button(page, 'Settings').click();
  // The button that the sentence names may be there twice.
  const press = (name: string) => button(page, name).last().click();
  await press(texts.write_a);
  await expect.poll(() => last(page)).toMatchObject({ client: 'a', kind: 'write', value: 1, outcome: 'ok' });
  await press(texts.cut);
  await press(texts.write_b);
  await expect.poll(() => last(page)).toMatchObject({ client: 'b', outcome: 'error' });
  await press(texts.read_a);
  await expect.poll(() => last(page)).toMatchObject({ client: 'a', kind: 'read', value: 1, outcome: 'ok' });
  expect(await state(page)).toMatchObject({ cut: true, givenUp: 'A', measured: { answeredShare: 0.5 } });
  await press(texts.heal);
  await press(texts.read_b);
  await expect.poll(() => last(page)).toMatchObject({ client: 'b', value: 1, outcome: 'ok' });
  await press('Reset');
  await expect.poll(async () => (await state(page)).requests).toEqual([]);
});

test('the mouse chooses AP: the sites differ in value, and C is given up', async ({ page }) => {
  await open(page, '?paused=1');
  await chooseBy(page, 'mouse', 'choice', 'ap');
  await expect.poll(async () => (await state(page)).choice).toBe('ap');
  for (const id of ['cut', 'write-a', 'write-b', 'read-a']) await pressAndAdvance(page, id, 9);
  const { sides, givenUp, pacelc } = await state(page);
  expect([sides.map(({ value }) => value), givenUp, pacelc]).toEqual([[1, 2], 'C', 'PA/EL']);
  const count = await paint(page);
  // Each site has a withdrawal that the other lacks, so both balances are orange.
  const { width, height } = (await page.locator('#canvas').boundingBox())!;
  const half = Math.floor(width / 2);
  const siteA: Part = [0, 0, half, Math.floor(height)], siteB: Part = [half, 0, half, Math.floor(height)];
  expect(count(LIGHT.orange, siteA)).toBeGreaterThan(500);
  expect(count(LIGHT.orange, siteB)).toBeGreaterThan(500);
  await pressAndAdvance(page, 'heal', 20);
  expect((await state(page)).sides.map(({ value }) => value)).toEqual([2, 2]);
  expect(await page.evaluate(() => microsim.history().map(({ id }) => id))).toContain('overwritten');
});

test('Experiments class real systems in a table, and measure steady requests', async ({ page }) => {
  await open(page, '?paused=1');
  await button(page, 'Experiments').click();
  await button(page, texts.ask_systems).click();
  await expect(page.locator('#question-systems').getByRole('row', { name: 'MongoDB' })).toContainText('PA/EC');
  await button(page, texts.ask_else).click();
  await button(page, texts.steady).click();
  await advance(page, 60);
  const { requests, measured } = await state(page);
  expect(requests.length).toBeGreaterThan(8);
  expect(measured).toEqual({ linearizable: true, answeredShare: 1 });
});

// Plays through Clocks and Ordering on its page.

import { expect, test } from './shared-tab';
import { advance, button, chooseBy, described, settle, simPage } from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/clocks_and_order/texts.json';

interface State {
  nodes: { id: string; offsetMs: number; value: string | null; values: string[] }[];
  events: { id: string; node: string; kind: string; at: number; stamp: string }[];
  winner: string | null;
  lost: string[];
  concurrent: [string, string][];
}
const { open, state } = simPage<State>('clocks-and-order');

test('a later write is lost, and a vector clock keeps both', async ({ page }) => {
  await open(page, '?paused=1&only=first');
  await button(page, texts.write).click();
  await advance(page, 0.8);
  await chooseBy(page, 'mouse', 'node', '2');
  await button(page, texts.write).click();
  await advance(page, 10);
  const { nodes, winner, lost } = await state(page);
  expect(nodes.map(({ value }) => value)).toEqual(['e1', 'e1', 'e1']);
  expect({ winner, lost }).toEqual({ winner: 'e1', lost: ['e3'] });
  await chooseBy(page, 'mouse', 'stamp', 'vector');
  expect(await state(page)).toMatchObject({ winner: null, lost: [], concurrent: [['e1', 'e3']] });
});

test('a node saves with its chip, and sends with its envelope', async ({ page }) => {
  await open(page, '?paused=1');
  for (const target of ['save-2', 'headline-2', 'send-2-1']) {
    await page.locator(`[data-target="${target}"]`).press('Enter');
    await advance(page, 10);
  }
  await expect.poll(async () => (await state(page)).events.map(({ kind }) => kind)).toContain('send');
  await advance(page, 10);
  expect((await state(page)).nodes.map(({ value }) => value)).toEqual(['e1', 'e1', null]);
});

test('the screen-reader description explains why the later write was lost', async ({ page }) => {
  await open(page, '?do=write@0,node=2@0.8,write@0.8&at=4.2');
  await settle(page);
  expect(await described(page)).toMatch(sentence(texts.clock_was_ahead, { later: texts.editor_2, earlier: texts.editor_1 }));
});

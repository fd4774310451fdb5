// Leader Election: the specification, played through on its page.

import { expect, test } from '@playwright/test';
import { advance, button, described, LIGHT, middleOf, paint, partOf, pressBy, settle, simPage, tabTo } from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/leader_election/texts.json';

interface State {
  leader: string | null;
  nodes: { id: string; role: string; term: number; votes: number; committed: number; log: { term: number; write: number }[] }[];
  elections: { term: number; winner: string; tookMs: number }[];
  cut: string[];
}
const { open, state } = simPage<State>('leader-election');

test('the leader crashes, another is elected, a write is committed, the old one comes back', async ({ page }) => {
  await open(page, '?paused=1');
  const old = (await state(page)).leader!;
  await button(page, texts.crash_leader).click();
  await advance(page, 60);
  const { elections, leader, nodes } = await state(page);
  expect(elections.at(-1)!.winner).toBe(leader);
  expect(nodes.find(({ id }) => id === old)!.role).toBe('down');
  await button(page, 'Settings').click();
  await page.locator('#settings').getByRole('button', { name: texts.write, exact: true }).click();
  await advance(page, 60);
  await button(page, texts.restart).click();
  await advance(page, 60);
  for (const { log, committed } of (await state(page)).nodes) {
    expect(log.map(({ write }) => write)).toEqual([0, 1, 2, 0, 3]);
    expect(committed).toBe(5);
  }
});

test('the sim starts at rest, plays by itself after a crash, and comes to rest when all know the new leader', async ({ page }) => {
  await open(page, '?speed=2');
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  await pressBy(page, 'mouse', 'crash-leader');
  await expect.poll(async () => (await state(page)).elections.length, { timeout: 25_000 }).toBe(1);
  await settle(page);
  const { leader, nodes } = await state(page);
  const living = nodes.filter(({ role }) => role !== 'down');
  expect(living.filter(({ term }) => term === living[0]!.term)).toHaveLength(4);
  expect(await described(page)).toMatch(sentence(texts.leader_leads_term, { leader: leader!.replace('node-', 'Node ') }));
});

test('the keyboard crashes the leader, and cuts a link in Experiments', async ({ page }) => {
  await open(page, '?paused=1');
  await tabTo(page, button(page, texts.crash_leader));
  await page.keyboard.press('Enter');
  await expect.poll(async () => (await state(page)).leader).toBeNull();
  await button(page, 'Experiments').press('Enter');
  await page.locator('[aria-controls=question-cuts]').press('Enter');
  await page.getByRole('slider', { name: texts.which_link, exact: true }).focus();
  await page.keyboard.press('ArrowRight');
  await page.getByRole('checkbox', { name: texts.cut, exact: true }).focus();
  await page.keyboard.press('Space');
  await expect.poll(async () => (await state(page)).cut).toEqual(['1–3']);
});

test('a click cuts a link, another repairs it', async ({ page }) => {
  await open(page, '?paused=1');
  const [four, five] = [await middleOf(page, 'node-4'), await middleOf(page, 'node-5')];
  for (const cut of [['4–5'], []]) {
    await page.mouse.click((four.x + five.x) / 2, (four.y + five.y) / 2);
    await expect.poll(async () => (await state(page)).cut).toEqual(cut);
  }
});

test('the first sentence names the node that leads, and a click crashes it', async ({ page }) => {
  await open(page, '?paused=1');
  await expect(page.locator('#sentence')).toContainText(sentence(texts.saves_orders, { node: 'Node 2' }));
  await pressBy(page, 'mouse', 'node-2');
  await expect.poll(async () => (await state(page)).leader).toBeNull();
});

test('nothing covers the node that the sentence names', async ({ page }) => {
  await open(page, '?paused=1');
  const count = await paint(page);
  expect(count(LIGHT.gold, await partOf(page, 'node-2'))).toBeGreaterThan(800);
});

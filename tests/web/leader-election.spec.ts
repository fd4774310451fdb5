// Leader Election: the main flows in a browser.

import { expect, test } from './shared-tab';
import { advance, button, described, middleOf, pressBy, settle, simPage } from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/leader_election/texts.json';
import stage from '../../sims/stage/texts.json';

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
  await pressBy(page, 'mouse', old);
  await expect.poll(async () => (await state(page)).leader).toBeNull();
  await advance(page, 60);
  const { elections, leader, nodes } = await state(page);
  expect(elections.at(-1)!.winner).toBe(leader);
  expect(nodes.find(({ id }) => id === old)!.role).toBe('down');
  await settle(page);
  await pressBy(page, 'mouse', 'write');
  await expect.poll(async () => (await state(page)).nodes.find(({ id }) => id === leader)!.log).toHaveLength(5);
  await advance(page, 60);
  await settle(page);
  await pressBy(page, 'mouse', old);
  await expect.poll(async () => (await state(page)).nodes.find(({ id }) => id === old)!.role).not.toBe('down');
  await advance(page, 60);
  for (const { log, committed } of (await state(page)).nodes) {
    expect(log.map(({ write }) => write)).toEqual([0, 1, 2, 0, 3]);
    expect(committed).toBe(5);
  }
});

test('the sim starts idle, runs after a crash, and stops once every node follows the new leader', async ({ page }) => {
  await open(page, '?speed=2');
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  await pressBy(page, 'mouse', (await state(page)).leader!);
  await expect.poll(async () => (await state(page)).elections.length, { timeout: 25_000 }).toBe(1);
  await settle(page);
  const { leader, nodes } = await state(page);
  const living = nodes.filter(({ role }) => role !== 'down');
  expect(living.filter(({ term }) => term === living[0]!.term)).toHaveLength(4);
  expect(await described(page)).toMatch(sentence(texts.leader_leads_term, { leader: leader!.replace('node-', 'Node ') }));
});

test('the keyboard crashes the leader', async ({ page }) => {
  await open(page, '?paused=1');
  const name = (await state(page)).leader!.replace('node-', 'Node ');
  await button(page, stage.click_to_stop.replace('{node}', name)).press('Enter');
  await expect.poll(async () => (await state(page)).leader).toBeNull();
});

test('a click cuts a link, and a second click heals it', async ({ page }) => {
  await open(page, '?paused=1');
  for (const cut of [['3–4'], []]) {
    const { x, y } = await middleOf(page, 'cut-3-4');
    await page.mouse.click(x, y);
    await expect.poll(async () => (await state(page)).cut).toEqual(cut);
  }
});

test('a click on the leader crashes it', async ({ page }) => {
  await open(page, '?paused=1');
  await pressBy(page, 'mouse', (await state(page)).leader!);
  await expect.poll(async () => (await state(page)).leader).toBeNull();
});

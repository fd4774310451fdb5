// The specification of Gossip Protocol Spread, played through on its page.

import { expect, test } from './shared-tab';
import { advance, button, described, paint, pressAndAdvance, settle, openPlain, openSettings, simPage, spot, target } from './sim';
import { sentence } from '../sentence.mjs';
import colors from '../../sims/colors.json';
import texts from '../../sims/gossip_protocol_spread/texts.json';
import controlTexts from '../../web/controls/texts.json';

interface GossipState {
  round: number;
  informed: number;
  total: number;
  fanout: number;
  running: boolean;
  nodes: { id: string; status: 'down' | 'unknown' | 'new' | 'spread' }[];
  history: number[];
  messages: number;
}

const [, , ORANGE, , GREEN, RED] = colors.light.pieces.map(({ fill }) => Number.parseInt(fill.slice(1), 16));

const { open, state } = simPage<GossipState>('gossip-protocol-spread');
const count = ({ nodes }: GossipState, status: string) =>
  nodes.filter((node) => node.status === status).length;

test('the specification can be played through: Start Gossip, then Next Round until all know', async ({ page }) => {
  await open(page);
  expect(await state(page)).toMatchObject({ round: 0, informed: 0, total: 11, fanout: 2, running: false });
  await expect(button(page, texts.next_round)).toBeEnabled();
  await page.evaluate(() => {
    microsim.set('auto', false);
    microsim.set('fanout', 3);
  });
  await button(page, texts.start).click();
  await expect.poll(async () => (await state(page)).informed).toBe(1);
  for (let round = 1; (await state(page)).running; ++round) {
    const before = await state(page);
    await button(page, texts.next_round).click();
    await advance(page, 3);
    const after = await state(page);
    expect(after.history).toEqual([...before.history, after.informed]);
    expect(after.messages - before.messages).toBe(3 * before.informed);
    expect(count(after, 'spread')).toBe(before.informed);
    expect(await described(page)).toMatch(sentence(texts.counter, { round: after.informed === 11 ? after.history.indexOf(11) : round, informed: after.informed, live: 11 }));
  }
  expect(count(await state(page), 'spread')).toBe(11);
  await button(page, 'Reset').click();
  expect(await state(page)).toMatchObject({ round: 0, informed: 0, fanout: 3, history: [] });
  await openSettings(page);
  await button(page, controlTexts.restore_defaults).click();
  expect(await state(page)).toMatchObject({ fanout: 2 });
});

test('Node 4 is red, and the other nodes turn orange and then green', async ({ page }) => {
  await open(page, '?paused=1&auto=false');
  expect((await state(page)).nodes[3]).toEqual({ id: 'node-4', status: 'down' });
  const before = await paint(page);
  expect(before(RED!)).toBeGreaterThan(200);
  await pressAndAdvance(page, 'start', 3);
  expect((await paint(page))(ORANGE!)).toBeGreaterThan(before(ORANGE!) + 150);
  await pressAndAdvance(page, 'next-round', 3);
  expect((await paint(page))(GREEN!)).toBeGreaterThan(before(GREEN!) + 150);
});

test('rounds follow automatically until every node knows', async ({ page }) => {
  await open(page, '?speed=5&fanout=3');
  await button(page, texts.start).click();
  await expect.poll(() => state(page), { timeout: 20_000 }).toMatchObject({ informed: 11, running: false });
  await settle(page);
});

test('an author can set the cluster and the pace', async ({ page }) => {
  await openPlain(page, '?paused=1&nodes=16&down-node=9&fanout=1&round-time=3', '/sims/gossip-protocol-spread/main.html');
  await pressAndAdvance(page, 'start', 5.9);
  expect(await state(page)).toMatchObject({ round: 1, total: 15 });
  expect(await described(page)).toMatch(sentence(texts.group, { nodes: 16, down: 9 }));
});

test('the fanout and both buttons work by keyboard', async ({ page }) => {
  await open(page, '?auto=false');
  await page.getByRole('slider', { name: texts.fanout }).press('End');
  await button(page, texts.start).press('Enter');
  await button(page, texts.next_round).press('Space');
  expect(await state(page)).toMatchObject({ fanout: 4, round: 1, informed: 5 });
});

test('a plain URL has every specified control, and Next Round stops the automatic rounds', async ({ page }) => {
  await openPlain(page, '?paused=1', '/sims/gossip-protocol-spread/main.html');
  await expect(page.getByRole('slider', { name: texts.fanout })).toBeVisible();
  await button(page, texts.start).click();
  await button(page, texts.next_round).click();
  await advance(page, 10);
  expect(await state(page)).toMatchObject({ round: 1, running: true });
  await button(page, 'Reset').click();
  expect(await state(page)).toMatchObject({ round: 0, informed: 0 });
});

test('the learner picks the node that notices and the peers that it tells', async ({ page }) => {
  await open(page, '?task=detect');
  for (const node of [6, 1, 12]) await page.locator(`[data-target="pick-${node}"]`).click();
  await expect.poll(async () => (await state(page)).round).toBe(1); // the scene handles a click in a later frame
  await advance(page, 10);
  const informed = (await state(page)).nodes.filter(({ status }) => status === 'new' || status === 'spread');
  expect(informed.map(({ id }) => id)).toEqual(['node-1', 'node-6', 'node-12']);
});

test('any node can be the one that crashes', async ({ page }) => {
  await open(page);
  await target(page, 'down-node').click();
  await spot(page, 'down-node=7').click();
  await expect.poll(async () => (await state(page)).nodes[6]).toEqual({ id: 'node-7', status: 'down' });
  expect(await described(page)).toMatch(sentence(texts.group, { down: 7 }));
});

test('gossip converges on 2,000 nodes', async ({ page }) => {
  await open(page, '?nodes=2000');
  await pressAndAdvance(page, 'start', 60);
  expect(await state(page)).toMatchObject({ informed: 1999, total: 1999, running: false });
  await settle(page);
});

test('the secret is kept by two cuts, made by mouse and by keyboard', async ({ page }) => {
  await open(page, '?task=secret');
  await target(page, 'cut-3-2').click();
  await settle(page);
  await page.getByRole('button', { name: sentence(texts.touch_cut, { from: 10, to: 9 }) }).press('Enter');
  await settle(page);
  await pressAndAdvance(page, 'start', 60);
  expect(await state(page)).toMatchObject({ informed: 6, running: false });
});

test('a press on the gray Start Gossip leaves the run alone', async ({ page }) => {
  await openPlain(page, '?paused=1', '/sims/gossip-protocol-spread/main.html');
  await pressAndAdvance(page, 'start', 6.2);
  const before = await state(page);
  await expect(button(page, texts.start)).toBeDisabled();
  await button(page, texts.start).click({ force: true });
  await settle(page);
  expect(await state(page)).toEqual(before);
});

test('from a plain URL, a larger fanout converges sooner', async ({ page }) => {
  const rounds: number[] = [];
  for (const fanout of [1, 2, 3, 4]) {
    await page.goto(`/sims/gossip-protocol-spread/main.html?fanout=${fanout}`);
    await page.evaluate(() => microsim.ready);
    await pressAndAdvance(page, 'start', 60);
    rounds.push((await state(page)).history.indexOf(11));
  }
  expect(rounds).toEqual([6, 4, 3, 2]);
});

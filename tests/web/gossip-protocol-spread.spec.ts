// The specification of Gossip Protocol Spread, played through on its page.

import { expect, test } from '@playwright/test';
import { PNG } from 'pngjs';
import {
  advance, button, controls, described, LIGHT, paint, pressAndAdvance, settle, simPage, slideBy, tabTo, type Part,
} from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/gossip_protocol_spread/texts.json';

interface GossipState {
  round: number;
  informed: number;
  total: number;
  fanout: number;
  running: boolean;
  nodes: { id: string; status: 'down' | 'unknown' | 'new' | 'spread' }[];
  history: number[];
  messages: number;
  runs: { push: { meanRounds: number } };
}

const { open, state } = simPage<GossipState>('gossip-protocol-spread');
const count = ({ nodes }: GossipState, status: string) =>
  nodes.filter((node) => node.status === status).length;

test('the specification can be played through: Start Gossip, then Next Round until all know', async ({ page }) => {
  await open(page);
  expect(await state(page)).toMatchObject({ round: 0, informed: 0, total: 11, fanout: 2, running: false });
  await expect(button(page, texts.next_round)).toBeDisabled();
  await page.getByRole('checkbox', { name: texts.automatic, exact: true }).uncheck();
  await slideBy(page, 'mouse', 'fanout', 3);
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
    expect(await described(page)).toMatch(sentence(texts.counter, { round, informed: after.informed, live: 11 }));
  }
  expect(count(await state(page), 'spread')).toBe(11);
  await button(page, 'Reset').click();
  expect(await state(page)).toMatchObject({ round: 0, informed: 0, fanout: 2, history: [] });
});

test('Node 4 is marked in red; the others turn from gray to orange, then to green', async ({ page }) => {
  await open(page, '?paused=1&auto=false');
  expect((await state(page)).nodes[3]).toEqual({ id: 'node-4', status: 'down' });
  const [left, top, width, height] = (await controls(page)).find(({ id }) => id === 'down-node')!.rect!;
  const nodes: Part = [Math.round(left), Math.round(top), Math.round(width), Math.round(height)];
  const discs = async () => {
    const count = await paint(page);
    expect(count(LIGHT.red, nodes)).toBeGreaterThan(400);
    // Twelve discs share these colours: under the cross Node 4 stays gray.
    const disc = (count(LIGHT.plain, nodes) + count(LIGHT.orange, nodes) + count(LIGHT.green, nodes)) / 12;
    const seen = (colour: number) => Math.round(count(colour, nodes) / disc);
    return { unknown: seen(LIGHT.plain) - 1, new: seen(LIGHT.orange), spread: seen(LIGHT.green) };
  };
  const told = async () => {
    const now = await state(page);
    return { unknown: count(now, 'unknown'), new: count(now, 'new'), spread: count(now, 'spread') };
  };
  expect(await discs()).toEqual({ unknown: 11, new: 0, spread: 0 });
  await pressAndAdvance(page, 'start', 3);
  expect(await discs()).toEqual({ unknown: 10, new: 1, spread: 0 });
  for (let round = 1; round <= 3; ++round) {
    await pressAndAdvance(page, 'next-round', 3);
    expect(await discs()).toEqual(await told());
  }
});

test('the chart below grows round by round, beside the curve from theory', async ({ page }) => {
  /** The last point of the line of a colour, below the chart's key. */
  const endOf = async (colour: number) => {
    await settle(page);
    const { width, height, data } = PNG.sync.read(await page.locator('.below canvas').screenshot());
    for (let x = width - 1; x >= 0; --x) {
      for (let y = Math.round(height / 5); y < height; ++y) if (data.readUIntBE(4 * (y * width + x), 3) === colour) return { x, y };
    }
    throw new Error('the chart has no such line');
  };
  await open(page, '?paused=1&auto=false');
  await pressAndAdvance(page, 'start', 3);
  let before = await endOf(LIGHT.blueText);
  expect((await endOf(LIGHT.purpleText)).x).toBeGreaterThan(before.x + 300);
  for (let round = 1; round <= 2; ++round) {
    await pressAndAdvance(page, 'next-round', 3);
    const now = await endOf(LIGHT.blueText);
    expect(now.x).toBeGreaterThan(before.x + 60); // one of six rounds on the axis
    expect(now.y).toBeLessThan(before.y - 5);
    before = now;
  }
});

test('without further presses round follows round until all know, and then nothing moves', async ({ page }) => {
  await open(page, '?speed=5');
  await button(page, texts.start).click();
  await expect.poll(() => state(page), { timeout: 20_000 }).toMatchObject({ informed: 11, running: false });
  await settle(page);
});

test('the specification can be played through by keyboard alone', async ({ page }) => {
  await open(page, '?auto=false');
  const fanout = page.getByRole('slider', { name: texts.fanout, exact: true });
  await tabTo(page, fanout);
  await page.keyboard.press('End');
  expect((await state(page)).fanout).toBe(4);
  await page.keyboard.press('ArrowLeft');
  expect((await state(page)).fanout).toBe(3);
  await page.keyboard.press('Tab');
  await expect(button(page, texts.start)).toBeFocused();
  await page.keyboard.press('Enter');
  expect(await state(page)).toMatchObject({ round: 0, informed: 1 });
  await page.keyboard.press('Tab');
  await expect(button(page, texts.next_round)).toBeFocused();
  await page.keyboard.press('Space');
  expect(await state(page)).toMatchObject({ round: 1, informed: 4 });
  await tabTo(page, button(page, 'Reset'));
  await page.keyboard.press('Enter');
  expect(await state(page)).toMatchObject({ round: 0, informed: 0, fanout: 2, history: [] });
});

test('a person can choose the node that fails', async ({ page }) => {
  await open(page);
  await page.getByRole('slider', { name: texts.down_node, exact: true }).fill('7');
  expect((await state(page)).nodes[6]).toEqual({ id: 'node-7', status: 'down' });
  expect(count(await state(page), 'unknown')).toBe(11);
  expect(await described(page)).toMatch(sentence(texts.group, { down: 7 }));
});

test('in Experiments many runs show that with fanout 4 all know sooner than with fanout 1', async ({ page }) => {
  await open(page, '?paused=1&question=rounds');
  const meanRounds = async (fanout: number) => {
    await page.getByRole('slider', { name: texts.fanout, exact: true }).fill(`${fanout}`);
    await button(page, texts.run_many).click();
    await advance(page, 10);
    return (await state(page)).runs.push.meanRounds;
  };
  expect(await meanRounds(4)).toBeLessThan((await meanRounds(1)) / 2);
});

test('2,000 nodes spread the news, too', async ({ page }) => {
  await open(page, '?nodes=2000');
  await pressAndAdvance(page, 'start', 60);
  expect(await state(page)).toMatchObject({ informed: 1999, total: 1999, running: false });
  await settle(page);
});

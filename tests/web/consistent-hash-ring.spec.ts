// The specification of the Consistent Hash Ring, played through on its page.

import { expect, test, type Page } from '@playwright/test';
import { PNG } from 'pngjs';
import {
  advance, button, chooseBy, controls, described, frames, HUES, LIGHT, middleOf, paint, picture, pressAndAdvance,
  pressBy, settle, simPage, slideBy, type Part,
} from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/consistent_hash_ring/texts.json';

interface RingState {
  nodes: { id: string; label: string; fixed: boolean; keys: number; tokens: number[] }[];
  keys: { id: string; label: string; angle: number; owner: string; moving: boolean }[];
  vnodes: number;
  migrated: number;
}

const { open, state } = simPage<RingState>('consistent-hash-ring');

const hueOf = (node: string) => HUES[Number(node.replace('node-', '')) - 1]!;

/** Parts of the scene: the whole ring, and the places of a key and of the rim at an angle clockwise from the top. */
async function partsOf(page: Page) {
  const [left, top, side] = (await controls(page)).find(({ id }) => id === 'follow-key')!.rect!.map(Math.round) as [number, number, number];
  const around = (angle: number, share: number, half: number): Part => {
    const turn = (angle * Math.PI) / 180;
    const [x, y] = [left + (side / 2) * (1 + share * Math.sin(turn)), top + (side / 2) * (1 - share * Math.cos(turn))];
    return [Math.round(x) - half, Math.round(y) - half, 2 * half, 2 * half];
  };
  return {
    ring: [left, top, side, side] as Part,
    atKey: (angle: number) => around(angle, 0.58, 12),
    onRim: (angle: number) => around(angle, 0.73, 4),
  };
}

/** The pixels of each node's colour in the histogram. */
async function bars(page: Page): Promise<number[]> {
  await settle(page);
  const { data } = PNG.sync.read(await page.locator('.below canvas').screenshot());
  const colours = Array.from({ length: data.length / 4 }, (_, i) => data.readUIntBE(4 * i, 3));
  return (await state(page)).nodes.map(({ id }) => hueOf(id)).map((hue) => colours.filter((each) => each === hue).length);
}

/** The first node clockwise from a key, computed from the state alone. */
function nextClockwise({ nodes }: RingState, angle: number): string {
  const ways = nodes.flatMap(({ id, tokens }) =>
    tokens.map((token) => ({ id, way: (token - angle + 360) % 360 })),
  );
  return ways.reduce((a, b) => (b.way < a.way ? b : a)).id;
}

test('five nodes on a circle; each of ten keys, and each arc, has the colour of the next node clockwise', async ({ page }) => {
  await open(page, '?paused=1');
  const ring = await state(page);
  expect(ring.nodes.map(({ label }) => label)).toEqual(['A', 'B', 'C', 'D', 'E']);
  expect(ring.keys).toHaveLength(10);
  const { atKey, onRim } = await partsOf(page);
  const count = await paint(page);
  for (const { angle, owner } of ring.keys) {
    expect(owner).toBe(nextClockwise(ring, angle));
    expect(count(hueOf(owner), atKey(angle))).toBeGreaterThan(100);
  }
  for (let angle = 0; angle < 360; angle += 15) {
    expect(count(hueOf(nextClockwise(ring, angle)), onRim(angle)), `at ${angle} degrees`).toBeGreaterThan(10);
  }
});

test('Add Node: keys that must migrate turn orange, move to the new node, take its colour and are counted', async ({ page }) => {
  await open(page, '?paused=1');
  const before = await state(page);
  const { ring, atKey } = await partsOf(page);
  expect((await paint(page))(LIGHT.orange, ring)).toBe(0);
  await pressAndAdvance(page, 'add-node', 0.6);
  const moving = (await state(page)).keys.filter(({ owner }, i) => owner !== before.keys[i]!.owner);
  expect(moving.length).toBeGreaterThan(0);
  let count = await paint(page);
  for (const { angle } of moving) expect(count(LIGHT.orange, atKey(angle))).toBeGreaterThan(100);
  expect(await described(page)).toMatch(sentence(texts.counter, { moved: 0, all: 10 }));

  await advance(page, 1.3);
  count = await paint(page);
  expect(count(LIGHT.orange, ring)).toBeGreaterThan(150);
  expect(moving.some(({ angle }) => count(LIGHT.orange, atKey(angle)) < 30)).toBe(true);

  await advance(page, 30);
  count = await paint(page);
  expect(count(LIGHT.orange, ring)).toBe(0);
  for (const { angle } of moving) expect(count(hueOf('node-6'), atKey(angle))).toBeGreaterThan(100);
  expect(await described(page)).toMatch(sentence(texts.counter, { moved: moving.length, all: 10 }));
});

test('the histogram below the ring has a bar for each node, whose height is its number of keys', async ({ page }) => {
  await open(page, '?paused=1');
  const keys = (await state(page)).nodes.map(({ keys }) => keys);
  const areas = await bars(page);
  expect(Math.max(...areas)).toBeGreaterThan(1500);
  for (const [i, area] of areas.entries()) expect(area / Math.max(...areas)).toBeCloseTo(keys[i]! / Math.max(...keys), 1);
});

test('the slider sets 1 to 50 virtual nodes per node, and the bars become more even', async ({ page }) => {
  await open(page, '?paused=1&histogram=background');
  const evenness = (areas: number[]) => Math.min(...areas) / Math.max(...areas);
  expect(evenness(await bars(page))).toBeLessThan(0.3);
  await page.getByRole('slider', { name: texts.vnodes, exact: true }).press('End');
  for (const { tokens } of (await state(page)).nodes) expect(tokens).toHaveLength(50);
  expect(evenness(await bars(page))).toBeGreaterThan(0.6);
});

test('Add Node works up to eight nodes, and Remove Node until only the four fixed ones are left', async ({ page }) => {
  await open(page, '?paused=1');
  for (const [name, presses, left] of [[texts.add_node, 3, 8], [texts.remove_node, 4, 4]] as const) {
    await button(page, name).click({ clickCount: presses });
    await expect(button(page, name)).toBeDisabled();
    expect((await state(page)).nodes).toHaveLength(left);
  }
  expect((await state(page)).nodes.every(({ fixed }) => fixed)).toBe(true);
});

test('a click on any node removes it, and its keys move clockwise', async ({ page }) => {
  await open(page);
  const before = await state(page);
  await pressBy(page, 'mouse', 'remove-node-3');
  await expect.poll(async () => (await state(page)).nodes.length).toBe(4);
  const after = await state(page);
  expect(after.nodes.some(({ id }) => id === 'node-3')).toBe(false);
  after.keys.forEach(({ angle, owner }, i) => {
    expect(owner).toBe(nextClockwise(after, angle));
    expect(owner !== before.keys[i]!.owner).toBe(before.keys[i]!.owner === 'node-3');
  });
});

test.describe('with a finger', () => {
  test.use({ hasTouch: true });

  test('the specification can be played through, and the keys come to rest by themselves', async ({ page }) => {
    await open(page);
    for (const vnodes of [50, 1]) {
      await slideBy(page, 'touch', 'vnodes', vnodes);
      await expect.poll(async () => (await state(page)).vnodes).toBe(vnodes);
    }
    await button(page, texts.add_node).tap();
    await expect.poll(async () => (await state(page)).migrated).toBeGreaterThan(0);
    await settle(page);
    const { nodes, keys } = await state(page);
    expect(nodes).toHaveLength(6); // one touch is one press
    expect(keys.some(({ moving }) => moving)).toBe(false);
    await button(page, texts.remove_node).tap();
    await expect.poll(async () => (await state(page)).nodes.length).toBe(5);
    await button(page, 'Reset').tap();
    await expect.poll(async () => (await state(page)).migrated).toBe(0);
  });
});

test('pointing at a node changes the ring and the histogram, and moving away restores both', async ({ page }) => {
  await open(page, '?paused=1');
  const [areas, rest] = [await bars(page), await picture(page)];
  const { x, y } = await middleOf(page, 'remove-node-3');
  await page.mouse.move(x, y);
  expect(await bars(page)).not.toEqual(areas);
  expect((await picture(page)).equals(rest)).toBe(false);
  await page.mouse.move(0, 0);
  expect(await bars(page)).toEqual(areas);
  expect((await picture(page)).equals(rest)).toBe(true);
});

test('pointing at a bar of the histogram shows the arcs of its node alone', async ({ page }) => {
  await open(page, '?paused=1');
  const { ring } = await partsOf(page);
  const ofC = async () => (await paint(page))(hueOf('node-3'), ring);
  const before = await ofC();
  const { x, y, width, height } = (await page.locator('.below canvas').boundingBox())!;
  await page.mouse.move(x + width * 0.1, y + height * 0.7); // the bar of A
  expect(await ofC()).toBeLessThan(before / 2);
});

test('Experiments keep copies and limit loads', async ({ page }) => {
  await open(page, '?paused=1&keys=100');
  await button(page, 'Experiments').click();
  await button(page, texts.ask_limit).click();
  await chooseBy(page, 'mouse', 'bound', '1.25');
  await pressAndAdvance(page, 'add-node', 30);
  // ceil(1.25 × 100 / 6)
  expect(Math.max(...(await state(page)).nodes.map(({ keys }) => keys))).toBe(21);
  await button(page, texts.ask_copies).click();
  await chooseBy(page, 'mouse', 'replicas', '3');
  expect((await state(page)).keys[0]).toMatchObject({ copies: expect.any(Array) });
});

test('64 nodes with 50 virtual nodes each and 10,000 keys play through', async ({ page }) => {
  await open(page, '?nodes=64&vnodes=50&keys=10000');
  await settle(page);
  const before = await frames(page);
  await page.evaluate(() => microsim.press('remove-node'));
  await expect.poll(() => frames(page)).toBeGreaterThan(before);
  await advance(page, 20);
  const ring = await state(page);
  expect(ring.nodes).toHaveLength(63);
  expect(ring.nodes.reduce((sum: number, node: { keys: number }) => sum + node.keys, 0)).toBe(10000);
});

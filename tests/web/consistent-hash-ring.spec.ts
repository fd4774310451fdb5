// The specification of the Consistent Hash Ring, played through on its page.

import { expect, test, type Page } from './shared-tab';
import {
  advance, button, controls, described, frames, middleOf, paint, pressAndAdvance, pressBy, settle, showChips, simPage,
  slideBy, target, type Part,
} from './sim';
import { plain, sentence } from '../sentence.mjs';
import colors from '../../sims/colors.json';
import texts from '../../sims/consistent_hash_ring/texts.json';
import story from '../../web/page/story/story.texts.json';

interface RingState {
  nodes: { id: string; label: string; fixed: boolean; keys: number; tokens: number[] }[];
  keys: { id: string; label: string; angle: number; owner: string; moving: boolean }[];
  vnodes: number;
  migrated: number;
}

const { open, state } = simPage<RingState>('consistent-hash-ring');

const ORANGE = Number.parseInt(colors.light.pieces[2]!.fill.slice(1), 16);
/** The colors of nodes A to E, and of F. */
const OWNERS = [0x1963e2, 0xffe95b, 0x147c4d, 0xf5a1c3, 0x7fd0fe];
const NEWCOMER = 0x842f9a;

/** The ring's square, and the histogram below it. */
async function partsOf(page: Page) {
  const [left, top, side] = (await controls(page)).find(({ id }) => id === 'follow-key')!.rect!.map(Math.round) as [number, number, number];
  const { width, height } = (await page.locator('#canvas').boundingBox())!;
  const below = Math.floor(height) - top - side;
  return { ring: [left, top, side, side] as Part, histogram: [0, top + side, Math.floor(width), below] as Part };
}

/** The first node clockwise from a key, computed from the state alone. */
function nextClockwise({ nodes }: RingState, angle: number): string {
  const ways = nodes.flatMap(({ id, tokens }) =>
    tokens.map((token) => ({ id, way: (token - angle + 360) % 360 })),
  );
  return ways.reduce((a, b) => (b.way < a.way ? b : a)).id;
}

test('five nodes share ten keys, and each key belongs to the next node clockwise', async ({ page }) => {
  await open(page, '?paused=1');
  const { nodes, keys } = await state(page);
  expect(nodes.map(({ label }) => label)).toEqual(['A', 'B', 'C', 'D', 'E']);
  expect(keys).toHaveLength(10);
  for (const { angle, owner } of keys) expect(owner).toBe(nextClockwise(await state(page), angle));
  const { ring, histogram } = await partsOf(page);
  const count = await paint(page);
  for (const color of OWNERS) for (const part of [ring, histogram]) expect(count(color, part)).toBeGreaterThan(100);
});

test('Add Node turns the migrating keys orange, moves them to the new node and counts them', async ({ page }) => {
  await open(page, '?paused=1');
  const { ring } = await partsOf(page);
  const orange = async () => (await paint(page))(ORANGE, ring);
  expect(await orange()).toBe(0);
  await pressAndAdvance(page, 'add-node', 0.6);
  const moving = (await state(page)).keys.filter((key) => key.moving);
  expect(moving.map(({ owner }) => owner)).toEqual(['node-6', 'node-6']);
  expect(await orange()).toBeGreaterThan(300);
  const purple = (await paint(page))(NEWCOMER, ring);
  expect(await described(page)).toMatch(sentence(texts.counter, { moved: 0, all: 10 }));

  await advance(page, 30);
  expect((await state(page)).keys.filter(({ owner, moving }) => owner === 'node-6' && !moving)).toHaveLength(2);
  expect((await paint(page))(NEWCOMER, ring), 'the keys have F’s color').toBeGreaterThan(purple);
  expect(await described(page)).toMatch(sentence(texts.counter, { moved: 2, all: 10 }));
});

test('the slider goes up to 50 virtual nodes per node, which evens out the load', async ({ page }) => {
  await open(page, '?paused=1&keys=1000');
  const evenness = async () => {
    const loads = (await state(page)).nodes.map(({ keys }) => keys);
    return Math.min(...loads) / Math.max(...loads);
  };
  expect(await evenness()).toBeLessThan(0.3);
  await page.getByRole('slider', { name: texts.vnodes, exact: true }).press('End');
  for (const { tokens } of (await state(page)).nodes) expect(tokens).toHaveLength(50);
  expect(await evenness()).toBeGreaterThan(0.5);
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

test('a node’s Remove chip removes it, and its keys move clockwise', async ({ page }) => {
  await open(page);
  const before = await state(page);
  await showChips(page);
  await pressBy(page, 'mouse', 'remove-node-3');
  await expect.poll(async () => (await state(page)).nodes.length).toBe(4);
  const after = await state(page);
  expect(after.nodes.some(({ id }) => id === 'node-3')).toBe(false);
  after.keys.forEach(({ angle, owner }, i) => {
    expect(owner).toBe(nextClockwise(after, angle));
    expect(owner !== before.keys[i]!.owner).toBe(before.keys[i]!.owner === 'node-3');
  });
});

test('dragging the new node onto the ring takes keys from one neighbor', async ({ page }) => {
  await open(page, '?task=add-node');
  const box = (await page.locator('[data-target="place-6"]').boundingBox())!;
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const radius = (await partsOf(page)).ring[2] * 0.42;
  const angle = (200 * Math.PI) / 180;
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + radius * Math.sin(angle), y - radius * Math.cos(angle), { steps: 12 });
  await page.mouse.up();
  await expect.poll(async () => (await state(page)).nodes.length).toBe(6);
  const { nodes } = await state(page);
  expect(nodes[5]!.tokens[0]).toBeCloseTo(200);
  expect(nodes.map(({ keys }) => keys)).toEqual([2, 1, 2, 3, 2, 2]);
});

test('from the first screen, a dragged node takes the keys that it passes', async ({ page }) => {
  await open(page);
  const [from, center] = [await middleOf(page, 'place-2'), await middleOf(page, 'follow-key')];
  const radius = Math.hypot(from.x - center.x, from.y - center.y);
  const angle = (250 * Math.PI) / 180;
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(center.x + radius * Math.sin(angle), center.y - radius * Math.cos(angle), { steps: 12 });
  await page.mouse.up();
  await expect.poll(async () => (await state(page)).nodes[1]!.tokens[0]).toBeCloseTo(250);
  await advance(page, 10);
  await expect(page.locator('#sentence')).toContainText(sentence(texts.placed, { node: 'B', count: 3, all: 10 }));
});

test('the three goals can be met with the keyboard', async ({ page }) => {
  const card = page.locator('.goals');
  const start = (name: string) => page.locator('.goal-list button', { hasText: name }).press('Enter');
  await page.setViewportSize({ width: 1366, height: 700 });
  await open(page);
  await start(texts.goal_join);
  await button(page, texts.add_node).press('Enter');
  await advance(page, 10);
  await expect(card).toContainText(sentence(texts.goal_join_won, { kept: 8, all: 10 }));

  const activate = async (...ids: string[]) => {
    for (const id of ids) await target(page, id).press('Enter');
    await advance(page, 10);
  };
  const screen = page.locator('body');
  await start(texts.balance_title);
  await activate('place-4', 'place-4=360');
  await activate('place-3', 'place-3=270');
  await expect(screen).toContainText(texts.balance_even);
  await activate('remove-node-3');
  await expect(screen).toContainText(sentence(texts.balance_ruined, { node: 'C', busiest: 'D' }));
  await activate('split-nodes');
  await activate('place-1b', 'swap-1-3');
  await activate('place-2b', 'swap-2-4');
  await expect(screen).toContainText(texts.balance_last_swap);
  await activate('remove-worst');
  await expect(screen).toContainText(sentence(plain(texts.balance_result)));

  await button(page, story.goal_next).press('Enter');
  await activate('place-6', 'place-6=10');
  await expect(screen).toContainText(plain(texts.count_replicas_result, { a: 'A', b: 'B' }));
});

test('an author’s names survive the repair of a URL', async ({ page }) => {
  await open(page, '?node-names=cache-1,%20cache-2,%20cache-3,&key-names=user:1001,user:1002,user:1003,user:1004.');
  const { nodes, keys } = await state(page);
  expect(nodes.map(({ label }) => label)).toEqual(['cache-1', 'cache-2', 'cache-3']);
  expect(keys.map(({ label }) => label)).toEqual(['user:1001', 'user:1002', 'user:1003', 'user:1004']);
});

test('a drag of the slider counts from the ring before it, so out and back counts nothing', async ({ page }) => {
  await open(page);
  const box = (await page.getByRole('slider', { name: texts.vnodes, exact: true }).boundingBox())!;
  const y = box.y + box.height / 2;
  await page.mouse.move(box.x + 8, y);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width, y, { steps: 8 });
  await expect.poll(() => described(page)).toMatch(sentence(texts.counter, { moved: '7,569', all: '10,000' }));
  await page.mouse.move(box.x, y, { steps: 8 });
  await page.mouse.up();
  await expect.poll(() => described(page)).toMatch(sentence(texts.counter, { moved: 0, all: 10 }));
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
    await page.evaluate(() => microsim.press('reset'));
    await expect.poll(async () => (await state(page)).migrated).toBe(0);
  });
});

test('selecting a key traces it to its owner, and selecting it again stops', async ({ page }) => {
  await open(page, '?paused=1');
  await target(page, 'follow-key=5').press('Enter');
  await expect.poll(() => described(page)).toMatch(sentence(texts.way_of_key, { key: 'k5', owner: 'C' }));
  await target(page, 'follow-key=0').press('Enter');
  await expect.poll(() => described(page)).not.toMatch(sentence(texts.way_of_key));
});

test('the histogram counts 10,000 keys while there are many virtual nodes', async ({ page }) => {
  await open(page, '?paused=1');
  const counted = async () => (await controls(page)).find(({ id }) => id === 'histogram')!.value;
  const slider = page.getByRole('slider', { name: texts.vnodes, exact: true });
  await slider.press('End');
  await expect.poll(counted).toBe('background');
  await slider.press('Home');
  await expect.poll(counted).toBe('shown');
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

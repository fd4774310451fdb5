// The specification of Read Replicas, played through on its page.

import { expect, test, type Page } from '@playwright/test';
import {
  advance, button, controls, described, frames, LIGHT, paint, pressAndAdvance, settle, simPage, slideBy, tabTo,
} from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/read_replica_load/texts.json';

interface LoadState {
  nodes: {
    role: 'leader' | 'replica';
    utilisation: number;
    utilisationByWrites: number;
    queue: number;
    reads: number;
  }[];
  throughput: number | null;
  capacity: number;
  meanLatencyMs: number | null;
  p99LatencyMs: number | null;
  staleReads: number | null;
  speedup: number;
  underLoad: boolean;
  measuredSeconds: number;
  wastedShare: number;
  guess: { replicas: number; guessed: number; law: number; measured: number } | null;
  routings: { routing: string; meanLatencyMs: number }[];
}

const { open, state } = simPage<LoadState>('read-replica-load');

// A minute of load, at once.
const measure = (page: Page) => pressAndAdvance(page, 'measure', 100);

test('there are sliders for requests, reads and replicas, and a choice of who answers reads', async ({ page }) => {
  await open(page);
  await button(page, 'Settings').click();
  for (const [name, min, max] of [
    [texts.rate, '500', '20000'],
    [texts.read_share, '0', '100'],
    [texts.replicas, '0', '6'],
  ] as const) {
    const slider = page.getByRole('slider', { name, exact: true });
    await expect(slider).toHaveAttribute('min', min);
    await expect(slider).toHaveAttribute('max', max);
  }
  const choice = (await controls(page)).find(({ id }) => id === 'reads-go-to')!;
  expect(choice.options).toEqual(['leader', 'replicas', 'all']);
  for (const replicas of [0, 6]) {
    await page.evaluate((replicas) => microsim.set('replicas', replicas), replicas);
    const { nodes } = await state(page);
    expect(nodes.map(({ role }) => role)).toEqual(['leader', ...Array(replicas).fill('replica')]);
  }
});

test('a new page is at rest until a person starts the load, and again after a measured minute', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await state(page)).toMatchObject({ underLoad: false, throughput: null, meanLatencyMs: null });
  await page.evaluate(() => microsim.press('measure'));
  const before = await frames(page);
  await expect.poll(() => frames(page)).toBeGreaterThan(before + 5);
  await expect(button(page, texts.measure)).toBeDisabled();
  await advance(page, 100);
  await settle(page);
  expect(await state(page)).toMatchObject({ underLoad: false, measuredSeconds: 60 });
  expect(await page.evaluate(() => microsim.history().at(-1)!.words)).toMatch(sentence(texts.event_measured));
  await expect(button(page, texts.measure)).toBeEnabled();
});

test('every node shows how busy it is: with writes on all nodes, with reads on the replicas', async ({ page }) => {
  await open(page, '?paused=1&rate=10000&read-share=80&replicas=2');
  await measure(page);
  const { nodes } = await state(page);
  for (const node of nodes) expect(node.utilisationByWrites).toBeCloseTo(0.5, 1);
  expect(nodes.map(({ reads }) => reads > 0)).toEqual([false, true, true]);
  const count = await paint(page);
  // The three machines stand in the middle of the scene, 190 px apart.
  const { width } = (await page.locator('#canvas').boundingBox())!;
  const colours = (colour: number) =>
    [-1, 0, 1].map((i) => count(colour, [Math.round(width / 2) + 190 * i - 60, 140, 120, 110]) > 500);
  expect(colours(LIGHT.orange)).toEqual([true, true, true]);
  expect(colours(LIGHT.blue)).toEqual([false, true, true]);
});

test('with random routing the figures follow the laws of queueing', async ({ page }) => {
  await open(page, '?paused=1');
  await measure(page);
  const now = await state(page);
  expect(now.throughput! / 8000).toBeCloseTo(1, 1);
  // 2400 reads and 800 writes of 4000 a second: 1.25 ms, and writes at the leader 0.31 ms.
  expect(now.meanLatencyMs! / (0.9 * 1.25 + 0.1 * 0.3125)).toBeCloseTo(1, 1);
  expect(now.p99LatencyMs!).toBeGreaterThan(4 * now.meanLatencyMs!);
  expect(now.staleReads!).toBeCloseTo(0.0008, 3);
  expect(now.capacity).toBeCloseTo(3 * (4000 - 800), 6);
  expect(now.speedup).toBeCloseTo(2.5, 9);
  expect(await described(page)).toContain(`${texts.ceiling}: 10000\u00a0${texts.per_second}`);
});

test('the specification can be played through', async ({ page }) => {
  await open(page);
  await slideBy(page, 'mouse', 'replicas', 2);
  await slideBy(page, 'mouse', 'read-share', 80);
  await slideBy(page, 'mouse', 'rate', 9000);
  await button(page, texts.measure).click();
  await advance(page, 30);
  const crowded = await state(page);
  expect(crowded.nodes).toHaveLength(3);
  expect(crowded.nodes[1]!.utilisation).toBeGreaterThan(0.98);
  expect(await described(page)).toContain(texts.lines_full);
  await slideBy(page, 'mouse', 'replicas', 6);
  await advance(page, 100);
  const relieved = await state(page);
  expect(relieved.nodes).toHaveLength(7);
  expect(relieved.throughput!).toBeGreaterThan(crowded.throughput!);
  for (const words of [texts.lines_full, texts.lines_were_full]) expect(await described(page)).not.toContain(words);
  await page.locator('#settings').getByRole('button', { name: 'Reset' }).click();
  expect(await state(page)).toMatchObject({ throughput: null, underLoad: false, nodes: { length: 4 } });
});

test('by keyboard: without replicas the queue fills, and is red', async ({ page }) => {
  await open(page, '?paused=1');
  await tabTo(page, page.getByRole('slider', { name: texts.replicas, exact: true }));
  await page.keyboard.press('Home');
  const before = (await paint(page))(LIGHT.red);
  await tabTo(page, button(page, texts.measure));
  await page.keyboard.press('Enter');
  await advance(page, 5);
  expect((await state(page)).nodes[0]!.queue).toBeGreaterThan(100);
  expect((await paint(page))(LIGHT.red)).toBeGreaterThan(before + 3000);
});

test('the next replica: a guess beside the calculated and the measured gain', async ({ page }) => {
  await open(page, '?question=next-replica&guess=60&paused=1');
  await button(page, texts.add_it).click();
  const { guess, nodes } = await state(page);
  expect(nodes).toHaveLength(5);
  expect(guess).toMatchObject({ replicas: 4, guessed: 0.6 });
  expect(guess!.law).toBeCloseTo(4 / 1.3 / 2.5 - 1, 9);
  expect(Math.abs(guess!.measured - guess!.law)).toBeLessThan(0.04);
  expect(await described(page)).toMatch(sentence(texts.guess_told, { number: 4, guessed: '60\u00a0%', predicted: '23.1\u00a0%' }));
});

test('all routings under the same load: those that look at the queues are ahead', async ({ page }) => {
  await open(page, '?question=routing&rate=9500&paused=1');
  await button(page, texts.compare_all).click();
  const { routings } = await state(page);
  const mean = (name: string) => routings.find(({ routing }) => routing === name)!.meanLatencyMs;
  expect(routings).toHaveLength(6);
  expect(mean(texts.best_of_two)).toBeLessThan(0.6 * mean(texts.random));
  expect(mean(texts.least)).toBeLessThan(mean(texts.in_turn));
});

test('after a burst, retries become a storm, and fewer requests end it', async ({ page }) => {
  await open(page, '?retries=true&paused=1');
  await pressAndAdvance(page, 'measure', 5);
  await pressAndAdvance(page, 'burst', 30);
  expect(await described(page)).toContain(texts.in_a_storm);
  const storm = await state(page);
  expect(storm.throughput!).toBeLessThan(4000);
  expect(storm.wastedShare).toBeGreaterThan(0.5);
  await page.evaluate(() => {
    microsim.set('rate', 2000);
    microsim.advance(30);
  });
  for (const words of [texts.in_a_storm, texts.was_in_a_storm]) expect(await described(page)).not.toContain(words);
  expect((await state(page)).throughput! / 2000).toBeCloseTo(1, 1);
});

// Read Replicas in the browser. The native tests cover the model and the story's claims.

import { expect, test } from './shared-tab';
import { advance, button, described, pressAndAdvance, simPage, target } from './sim';
import texts from '../../sims/read_replica_load/texts.json';

interface LoadState {
  nodes: { utilisationByWrites: number; reads: number }[];
  throughput: number | null;
  underLoad: boolean;
  routings: { routing: string; meanLatencyMs: number }[];
}

const { open, state } = simPage<LoadState>('read-replica-load');

test('under load, every node applies the writes and only the replicas serve reads', async ({ page }) => {
  await open(page, '?paused=1&rate=6000&read-share=80');
  expect(await state(page)).toMatchObject({ underLoad: false, throughput: null });
  await target(page, 'measure').press('Enter');
  await expect.poll(() => state(page)).toMatchObject({ underLoad: true });
  await advance(page, 5);
  const { nodes } = await state(page);
  for (const node of nodes) expect(node.utilisationByWrites).toBeCloseTo(0.3, 1);
  expect(nodes.map(({ reads }) => reads > 0)).toEqual([false, true, true, true]);
});

test('more replicas end an overload of reads', async ({ page }) => {
  await open(page, '?paused=1&rate=9000&read-share=80&replicas=2');
  await pressAndAdvance(page, 'measure', 4);
  expect(await described(page)).toContain(texts.lines_full);
  await page.evaluate(() => microsim.set('replicas', 6));
  await advance(page, 5);
  expect(await described(page)).not.toContain(texts.lines_full);
});

test('the power of two choices beats random routing', async ({ page }) => {
  await open(page, '?question=routing&rate=9500&paused=1');
  await expect(button(page, texts.compare_all)).toBeHidden();
  await page.evaluate(() => microsim.press('compare-routings'));
  const { routings } = await state(page);
  const mean = (name: string) => routings.find(({ routing }) => routing === name)!.meanLatencyMs;
  expect(mean('Best of 2')).toBeLessThan(0.6 * mean('Random'));
});

test('retries turn a spike into a storm', async ({ page }) => {
  await open(page, '?retries=true&paused=1');
  await pressAndAdvance(page, 'measure', 2);
  await pressAndAdvance(page, 'burst', 10);
  expect(await described(page)).toContain(texts.in_a_storm);
});

// Replication Lag: stale reads, replication modes and failover on its page.

import { expect, test } from './shared-tab';
import { advance, described, LIGHT, paint, pressAndAdvance, settle, simPage, target, toggleBy } from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/replication_lag/texts.json';

interface State {
  mode: string;
  leader: string;
  nodes: { id: string; role: string; up: boolean; position: number; applied: number; lagMs: number; lagWrites: number }[];
  writes: { version: number; sentAt: number; answeredAt: number | null; copies: number }[];
  reads: { version: number; from: string; ownLatest: number; stale: boolean }[];
  lost: number[];
  diverged: number[];
  writeLatency: number | null;
}
const { open, state } = simPage<State>('replication-lag');
const FIRST_COMMENT = fill(texts.your_comment, { words: texts.comment_cute });

test('the chips produce a stale read and a lost write', async ({ page }) => {
  await open(page, '?paused=1');
  for (const id of ['write', 'read-2']) {
    await target(page, id).press('Enter');
    await settle(page);
    await advance(page, 0.5);
  }
  expect((await state(page)).reads).toMatchObject([{ from: 'replica-2', stale: true }]);
  await toggleBy(page, 'mouse', 'leader-1');
  await expect.poll(() => state(page)).toMatchObject({ leader: 'replica-1', lost: [3] });
});

test('waiting for more replicas raises write latency', async ({ page }) => {
  await open(page, '?paused=1');
  for (const [mode, ms] of [['asynchronous', 10], ['semi-synchronous', 50], ['synchronous', 130]] as const) {
    await page.evaluate((value) => microsim.set('mode', value), mode);
    await pressAndAdvance(page, 'write', 60);
    expect(await state(page)).toMatchObject({ mode, writeLatency: ms });
  }
});

test('a stale read is stamped in red and described', async ({ page }) => {
  await open(page, '?paused=1&seed=1&do=write@0,read@0.5&at=0.9');
  const before = (await paint(page))(LIGHT.bad);
  await advance(page, 0.1);
  expect((await paint(page))(LIGHT.bad)).toBeGreaterThan(before + 300);
  expect(await described(page)).toContain(texts.stale_read);
});

test('a restarted leader drops the write that the failover lost', async ({ page }) => {
  await open(page, '?paused=1&seed=1&do=write@0,crash-leader@1,write@2&at=4');
  expect(await described(page)).toContain(fill(texts.confirmed_but_lost, { comments: FIRST_COMMENT }));
  await toggleBy(page, 'mouse', 'leader-1');
  await expect.poll(async () => (await state(page)).nodes[0]!.up).toBe(true);
  await advance(page, 30);
  const { nodes, diverged } = await state(page);
  expect(diverged).toEqual([3]);
  expect(nodes.map(({ position }) => position)).toEqual([3, 3, 3, 3]);
});

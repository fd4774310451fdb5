// Replication Lag: the specification, played through on its page.

import { expect, test } from '@playwright/test';
import {
  advance, button, chooseBy, described, LIGHT, paint, pressAndAdvance, pressBy, settle, simPage, tabTo, toggleBy,
} from './sim';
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

test('the specification can be played through; the clock waits at “Saved”, so that a person can miss their write', async ({ page }) => {
  await open(page);
  await button(page, texts.write).click();
  await expect(page.locator('#sentence')).toContainText(texts.press_read);
  await settle(page);
  await button(page, texts.read).click();
  await expect.poll(async () => (await state(page)).reads).toMatchObject([{ from: 'replica-2', stale: true }]);
  await expect.poll(async () => (await state(page)).writes[0]!.copies, { timeout: 20_000 }).toBe(4);
  await button(page, texts.write).click();
  await expect.poll(async () => (await state(page)).writes[1]?.answeredAt).toEqual(expect.any(Number));
  await button(page, texts.crash_leader).click();
  await expect.poll(() => state(page)).toMatchObject({ leader: 'replica-1', lost: [4] });
  await pressBy(page, 'mouse', 'reset');
  await expect.poll(async () => (await state(page)).leader).toBe('leader-1');
});

test('Settings choose where to read, and a safer mode, with which the client waits longer', async ({ page }) => {
  await open(page, '?paused=1');
  for (const [mode, ms] of [['asynchronous', 10], ['semi-synchronous', 50], ['synchronous', 130]] as const) {
    await chooseBy(page, 'mouse', 'mode', mode);
    await pressAndAdvance(page, 'write', 60);
    expect(await state(page)).toMatchObject({ mode, writeLatency: ms });
  }
  await chooseBy(page, 'mouse', 'read-from', 'leader');
  await pressAndAdvance(page, 'read', 10);
  expect((await state(page)).reads[0]).toMatchObject({ from: 'leader-1', stale: false });
});

test('the keyboard writes, and chooses a mode under Settings', async ({ page }) => {
  await open(page);
  for (const name of [texts.write, 'Settings']) {
    await tabTo(page, button(page, name));
    await page.keyboard.press('Enter');
  }
  await expect.poll(async () => (await state(page)).writes.length).toBe(1);
  await tabTo(page, page.locator('#settings [data-id="mode"]').locator('select, :checked').first());
  await page.keyboard.press('ArrowDown');
  await expect.poll(async () => (await state(page)).mode).toBe('semi-synchronous');
});

test('after a stale read the phone is red, and the summary says what was written and what was read', async ({ page }) => {
  await open(page, '?paused=1&seed=1&do=write@0,read@0.5&at=0.9');
  const before = (await paint(page))(LIGHT.red);
  await advance(page, 0.1);
  expect((await paint(page))(LIGHT.red)).toBeGreaterThan(before + 3000);
  const node = fill(texts.replica, { number: 2 });
  const last = fill(texts.their_comment, { words: texts.comment_name, initial: 'B' });
  const words = fill(texts.answered_without, { comment: FIRST_COMMENT, sent: '0\u00a0ms', node, last, time: '20\u00a0ms' });
  expect(await described(page)).toContain(fill(texts.situation, { head: texts.stale_read, words }));
  expect((await state(page)).reads).toMatchObject([{ version: 2, from: 'replica-2', ownLatest: 3, stale: true }]);
});

test('a comment is blue on each machine whose readers see it', async ({ page }) => {
  const blue = async (at: number) => {
    await open(page, `?paused=1&seed=1&do=write@0&at=${at}`);
    return (await paint(page))(LIGHT.blue);
  };
  const onLeader = await blue(1.2);
  expect(await blue(20)).toBeGreaterThan(onLeader + 1500);
});

test('a crash loses a confirmed write, which comes back when a click restarts the old leader', async ({ page }) => {
  await open(page, '?paused=1&seed=1&do=write@0,crash-leader@1,write@2&at=4');
  expect(await state(page)).toMatchObject({ leader: 'replica-1', lost: [3] });
  expect(await described(page)).toContain(fill(texts.confirmed_but_lost, { comments: FIRST_COMMENT }));
  await toggleBy(page, 'mouse', 'leader-1');
  await expect.poll(async () => (await state(page)).nodes[0]!.up).toBe(true);
  await advance(page, 30);
  const { nodes, diverged } = await state(page);
  expect(diverged).toEqual([3]);
  expect(nodes.map(({ position }) => position)).toEqual([3, 3, 3, 3]);
});

test('Experiments show their figures in words, and the replicas catch up with a burst', async ({ page }) => {
  await open(page, '?paused=1');
  await button(page, 'Experiments').click();
  await button(page, texts.ask_losses).click();
  await expect(page.locator('#question-losses')).toContainText('predicted 1.2');
  await button(page, texts.ask_course).click();
  await button(page, texts.burst).click();
  await button(page, texts.long_transaction).click();
  await advance(page, 120);
  const { nodes, writes } = await state(page);
  expect(writes).toHaveLength(11);
  for (const { lagWrites } of nodes) expect(lagWrites).toBe(0);
});

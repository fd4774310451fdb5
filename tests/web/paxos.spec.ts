// Runs both proposers on the Paxos page, with and without the adoption rule.

import { expect, test } from './shared-tab';
import { advance, pressAndAdvance, simPage, toggleBy } from './sim';

interface State {
  acceptors: { id: string; up: boolean; promised: number; accepted: { ballot: number; value: string } | null }[];
  chosen: string[];
  livelock: boolean;
}
const { open, state } = simPage<State>('paxos');

test('a second proposer adopts the chosen value, unless the rule is off', async ({ page }) => {
  await open(page, '?paused=1');
  await pressAndAdvance(page, 'propose-a', 10);
  await toggleBy(page, 'mouse', 'acceptor-1');
  await expect.poll(async () => (await state(page)).acceptors[0]!.up).toBe(false);
  await pressAndAdvance(page, 'propose-b', 10);
  expect((await state(page)).acceptors.map(({ accepted }) => accepted?.ballot)).toEqual([1, 2, 2]);
  expect((await state(page)).chosen).toEqual(['Ann']);

  await page.evaluate(() => microsim.set('adopt', false));
  await pressAndAdvance(page, 'propose-b', 10);
  expect((await state(page)).chosen).toEqual(['Ann', 'Ben']);
});

test('a duel chooses nothing until backoff is on', async ({ page }) => {
  await open(page, '?paused=1&seed=1');
  await pressAndAdvance(page, 'duel', 30);
  expect(await state(page)).toMatchObject({ livelock: true, chosen: [] });
  await page.evaluate(() => microsim.set('backoff', true));
  await advance(page, 60);
  expect((await state(page)).chosen).toHaveLength(1);
});

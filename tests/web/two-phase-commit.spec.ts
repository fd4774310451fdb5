// Crashes and restarts the coordinator on the Two-Phase Commit page.

import { expect, test, type Page } from './shared-tab';
import { advance, button, described, pressAndAdvance, settle, simPage, toggleBy } from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/two_phase_commit/texts.json';

interface State {
  nodes: { id: string; up: boolean; phase: string }[];
  done: number;
  blocked: number;
  half: number;
}
const { open, state } = simPage<State>('two-phase-commit');
/** The coordinator's phase, followed by each shard's. */
const phases = async (page: Page) => (await state(page)).nodes.map(({ phase }) => phase);

/** Seconds into a transfer at which only Shard 1 has been sent the commit. */
const AFTER_FIRST_COMMIT = 2.5;

async function toggleCoordinator(page: Page, up: boolean): Promise<void> {
  await toggleBy(page, 'mouse', 'coordinator');
  await expect.poll(async () => (await state(page)).nodes[0]!.up).toBe(up);
}

test('in-doubt shards block until the coordinator restarts, unless they abort on a timeout', async ({ page }) => {
  await open(page, '?paused=1');
  await pressAndAdvance(page, 'begin', AFTER_FIRST_COMMIT);
  await toggleCoordinator(page, false);
  await advance(page, 60);
  expect(await described(page)).toContain(`${fill(texts.shard_names, { count: 1, numbers: 2 })}: ${texts.is_blocked}`);
  await toggleCoordinator(page, true);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['committed', 'committed', 'committed', 'committed']);

  await page.evaluate(() => microsim.set('abort-alone', true));
  await pressAndAdvance(page, 'begin', AFTER_FIRST_COMMIT);
  await toggleCoordinator(page, false);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['unknown', 'committed', 'aborted', 'aborted']);
  expect(await state(page)).toMatchObject({ done: 1, half: 1 });
});

test('the second transfer pauses at the commit point', async ({ page }) => {
  await open(page, '?speed=5');
  await pressAndAdvance(page, 'begin', 10);
  await button(page, texts.begin).click();
  await expect.poll(() => phases(page)).toEqual(['committed', 'prepared', 'prepared', 'prepared']);
  await settle(page);
  expect(await phases(page)).toEqual(['committed', 'prepared', 'prepared', 'prepared']);
});

test('the URL sets the number of shards, and every one of them must vote yes', async ({ page }) => {
  await open(page, '?nodes=5&do=node-5=false@0,begin@0&at=10');
  expect(await phases(page)).toEqual(['aborted', 'aborted', 'aborted', 'aborted', 'aborted', 'idle']);
});

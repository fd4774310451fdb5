// Two-Phase Commit: what a person does to it in a browser.

import { expect, test, type Locator, type Page } from '@playwright/test';
import { advance, button, described, settle, simPage, tabTo, toggleBy } from './sim';
import { fill } from '../sentence.mjs';
import texts from '../../sims/two_phase_commit/texts.json';

interface State {
  nodes: { id: string; up: boolean; phase: string }[];
  done: number;
  blocked: number;
  half: number;
}
const { open, state } = simPage<State>('two-phase-commit');
/** What the coordinator says, then each shard. */
const phases = async (page: Page) => (await state(page)).nodes.map(({ phase }) => phase);

/** Seconds after which the coordinator has told Shard 1 to commit, and not yet the others. */
const HALF_TOLD = 2.5;

/** Stops or starts the coordinator in the picture. */
async function toggleCoordinator(page: Page, up: boolean): Promise<void> {
  await toggleBy(page, 'mouse', 'coordinator');
  await expect.poll(async () => (await state(page)).nodes[0]!.up).toBe(up);
}

async function transfer(page: Page): Promise<void> {
  await button(page, texts.begin).click();
  await expect.poll(async () => (await state(page)).nodes[0]!.phase).toBe('asking');
}

test('blocked shards wait for the coordinator, or leave half a transfer', async ({ page }) => {
  const setting = (name: string) => page.locator('#settings').getByRole('checkbox', { name, exact: true });
  await open(page, '?paused=1');
  await transfer(page);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['committed', 'committed', 'committed', 'committed']);

  await transfer(page);
  await advance(page, HALF_TOLD);
  await toggleCoordinator(page, false);
  await advance(page, 60);
  expect(await state(page)).toMatchObject({ done: 1, blocked: 2 });
  await toggleCoordinator(page, true);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['committed', 'committed', 'committed', 'committed']);

  await button(page, 'Settings').click();
  await setting(texts.abort_alone).check();
  await transfer(page);
  await advance(page, HALF_TOLD);
  await toggleCoordinator(page, false);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['unknown', 'committed', 'aborted', 'aborted']);
  await toggleCoordinator(page, true);
  await advance(page, 20);
  expect(await phases(page)).toEqual(['committed', 'committed', 'aborted', 'aborted']);
  expect(await state(page)).toMatchObject({ done: 2, half: 1 });

  await setting(texts.refuse).check();
  await transfer(page);
  await advance(page, 10);
  expect(await phases(page)).toEqual(['aborted', 'aborted', 'aborted', 'aborted']);
});

test('the clock waits for a person who can stop the coordinator, by the keyboard alone', async ({ page }) => {
  await open(page, '?speed=5');
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  const use = async (key: string, control: Locator) => {
    await tabTo(page, control);
    await page.keyboard.press(key);
  };
  const begin = button(page, texts.begin);
  const coordinator = page.getByRole('checkbox', { name: `${texts.coordinator} is up`, exact: true });
  await use('Enter', begin);
  await expect.poll(async () => (await state(page)).done).toBe(1);
  await expect(begin).toBeEnabled();
  await use('Enter', begin);
  await expect.poll(async () => (await state(page)).nodes[0]!.phase).toBe('committed');
  await settle(page);
  expect(await phases(page)).toEqual(['committed', 'prepared', 'prepared', 'prepared']);
  await use('Enter', coordinator);
  await expect.poll(async () => (await state(page)).blocked).toBe(2);
  expect(await described(page)).toContain(`${fill(texts.shard_names, { count: 1, numbers: 2 })}: ${texts.is_blocked}`);
  await use('Space', coordinator);
  await expect.poll(async () => (await state(page)).blocked).toBe(0);
});

test('the number of shards comes from the address, and all of them must agree', async ({ page }) => {
  await open(page, '?nodes=5&do=node-5=false@0,begin@0&at=10');
  expect(await phases(page)).toEqual(['aborted', 'aborted', 'aborted', 'aborted', 'aborted', 'idle']);
});

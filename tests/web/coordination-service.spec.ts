// Distributed Locks, played on its page.

import { expect, type Page, test } from './shared-tab';
import { advance, button, described, settle, simPage, tabTo } from './sim';
import { fill, sentence } from '../sentence.mjs';
import texts from '../../sims/coordination_service/texts.json';
import stage from '../../sims/stage/texts.json';

interface State {
  holder: string | null;
  workers: { id: string; wants: boolean; paused: boolean; believes: boolean; token: number | null }[];
  writes: { worker: string; token: number; outcome: string }[];
  twoWriters: boolean;
}
const { open, state } = simPage<State>('coordination-service');
const chip = (page: Page, label: string, letter: string) => button(page, fill(label, { worker: fill(texts.worker_name, { letter }) }));
async function pressChip(page: Page, label: string, letter: string) {
  await chip(page, label, letter).press('Enter');
  await expect(chip(page, label, letter)).toBeHidden();
}

for (const check of [false, true]) {
  test(`a worker pauses with the lock and resumes, and storage ${check ? 'rejects' : 'accepts'} its write`, async ({ page }) => {
    await open(page, '?paused=1');
    await page.getByRole('checkbox', { name: texts.check_token, exact: true }).setChecked(check);
    await pressChip(page, texts.tip_lock, 'A');
    await advance(page, 5);
    expect((await state(page)).holder).toBe('a');
    await pressChip(page, texts.tip_pause, 'A');
    await expect.poll(async () => (await state(page)).workers[0]!.paused).toBe(true);
    await pressChip(page, texts.tip_lock, 'B');
    await advance(page, 20);
    await pressChip(page, texts.tip_write, 'B');
    await advance(page, 20);
    const { workers, writes } = await state(page);
    expect(workers.map(({ believes }) => believes)).toEqual([true, false, false]);
    expect(writes.map(({ worker }) => worker)).toEqual(['b']);
    await pressChip(page, texts.tip_resume, 'A');
    await expect.poll(async () => (await state(page)).workers[0]!.paused).toBe(false);
    await advance(page, 1);
    const after = await state(page);
    expect(after.writes[1]!.token).toBeLessThan(after.writes[0]!.token);
    expect(after.writes[1]!.outcome).toBe(check ? 'refused' : 'ok');
    expect(after.twoWriters).toBe(!check);
  });
}

test('the sim is idle at first, and again once the worker has released the lock', async ({ page }) => {
  await open(page);
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(0);
  await page.evaluate(() => microsim.press('take-lock'));
  await advance(page, 20);
  expect((await state(page)).writes).toHaveLength(1);
  await settle(page);
  expect((await state(page)).holder).toBeNull();
});

test('the keyboard can crash servers and request the lock', async ({ page }) => {
  await open(page, '?paused=1');
  const crash = (server: number) => page.getByRole('button', { name: fill(stage.click_to_stop, { node: fill(texts.server_name, { server }) }), exact: true });
  await tabTo(page, page.locator('[data-target=lock-a]'));
  await page.keyboard.press('ArrowRight');
  for (const server of [1, 2]) {
    await expect(crash(server)).toBeFocused();
    await page.keyboard.press('Space');
    await expect(crash(server)).toBeHidden();
    await page.keyboard.press('ArrowRight');
  }
  await pressChip(page, texts.tip_lock, 'A');
  await advance(page, 10);
  expect((await state(page)).holder).toBeNull();
  expect(await described(page)).toMatch(sentence(texts.up_of, { up: 1, servers: 3 }));
});

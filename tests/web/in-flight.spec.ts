// The list of messages in flight, where each one can be dropped, delayed or duplicated while the sim is paused.

import { expect, test, type Page } from './shared-tab';
import { button, controls, openSim, openTab, pressAndAdvance, settle, tabTo } from './sim';
import { sentence } from '../sentence.mjs';

const list = (page: Page) => page.locator('.in-flight:not([hidden])');
const inFlight = async (page: Page) =>
  (await controls(page)).find(({ id }) => id === 'drop')!.options!;

const diagram = (page: Page) => page.locator('#messages canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());

/** A write that has been sent and has not arrived. */
async function stopOnTheWay(page: Page): Promise<void> {
  await openSim(page, '?paused=1');
  await pressAndAdvance(page, 'simulate-write', 0.1);
  await openTab(page, 'messages');
  await list(page).locator('summary').click();
}

test('Messages lists them while the clock stands still', async ({ page }) => {
  await stopOnTheWay(page);
  const ids = await inFlight(page);
  expect(ids.length).toBeGreaterThan(0);
  const labels = (await controls(page)).find(({ id }) => id === 'drop')!.optionLabels!;
  await expect(list(page).getByRole('listitem')).toHaveCount(ids.length);
  for (const [i, id] of ids.entries()) {
    const row = list(page).getByRole('listitem').nth(i);
    await expect(row).toContainText(labels[i]!);
    const begins = new RegExp(`^${sentence(labels[i]!).source}`);
    for (const name of ['Drop', 'Delay', 'Duplicate']) {
      await expect(row.getByRole('button', { name: `${name} ${id}`, exact: true })).toHaveAccessibleDescription(begins);
    }
  }
  // No control of its own for what the list does.
  for (const name of ['Drop a Message', 'Delay a Message', 'Duplicate a Message']) {
    await expect(page.getByRole('combobox', { name })).toHaveCount(0);
  }
  await page.evaluate(() => microsim.resume());
  await expect(list(page)).toHaveCount(0);
});

test('the keyboard can drop, delay and duplicate a message, and the focus stays in the list', async ({ page }) => {
  await stopOnTheWay(page);
  for (const [name, id] of [['Delay', 'delay'], ['Duplicate', 'duplicate'], ['Drop', 'drop']] as const) {
    const before = await inFlight(page);
    const message = before[name === 'Drop' ? 1 : 0]!; // Tab only moves forward
    const command = button(page, `${name} ${message}`);
    await tabTo(page, command);
    await expect(command).toBeInViewport();
    await page.keyboard.press('Enter');
    const done = await page.evaluate(() => microsim.history().filter(({ kind }) => kind === 'command').at(-1));
    expect(done).toMatchObject({ id, value: message });
    await expect(list(page).getByRole('listitem')).toHaveCount(before.length + { delay: 0, duplicate: 1, drop: -1 }[id]);
    await expect(list(page).locator(':focus')).toHaveText(name);
  }
});

test('the focus highlights the message in the diagram', async ({ page }) => {
  await stopOnTheWay(page);
  await settle(page);
  const seen = [await diagram(page)];
  for (const id of (await inFlight(page)).slice(0, 2)) {
    await button(page, `Drop ${id}`).evaluate((drop) => drop.focus({ preventScroll: true }));
    await settle(page);
    const now = await diagram(page);
    expect(seen.includes(now), id).toBe(false);
    seen.push(now);
  }
});

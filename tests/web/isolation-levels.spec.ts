// Schedules two transactions on the Isolation Levels page, and copies the schedule as SQL.

import { expect, test } from './shared-tab';
import { button, settle, simPage, target } from './sim';
import controlTexts from '../../web/controls/texts.json';

interface State {
  transactions: { status: string }[];
  rows: { key: string; value: number | boolean }[];
  serializable: boolean | null;
}
const { open, state } = simPage<State>('isolation-levels');

test('taking turns loses a deposit, and a waiting transaction cannot step', async ({ page }) => {
  await open(page, '?paused=1');
  const step = (client: number) => target(page, `step-${client}`);
  const run = async (...clients: number[]) => {
    for (const client of clients) {
      await step(client).press('Enter');
      await settle(page);
    }
  };
  await run(1, 2, 1, 2);
  expect(await state(page)).toMatchObject({ transactions: [{ status: 'active' }, { status: 'waiting' }], serializable: null });
  await expect(step(2)).toHaveAttribute('aria-disabled', 'true');
  await run(1, 2);
  expect(await state(page)).toMatchObject({ rows: [{ key: 'Alice', value: 120 }], serializable: false });
});

test('the schedule can be copied as SQL', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await open(page, '?paused=1&level=serializable&scenario=write-skew&question=sql');
  await page.evaluate(() => microsim.press('step-2'));
  await expect(page.locator('.listing pre')).toContainText('count(*)', { ignoreCase: true });
  await button(page, controlTexts.copy_code).click();
  await expect(page.locator('.listing [aria-live]')).toHaveText(controlTexts.code_copied);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/CREATE TABLE doctors.*\n-- Session 2.*SERIALIZABLE/s);
});

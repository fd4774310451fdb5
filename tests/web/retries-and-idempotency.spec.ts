// Loses a reply and crashes the server on the Retries and Idempotency page.

import { expect, test } from './shared-tab';
import { advance, button, described, pressAndAdvance, simPage, toggleBy } from './sim';
import texts from '../../sims/retries_and_idempotency/texts.json';

interface State {
  charges: number;
  attempts: number;
  client: 'idle' | 'waiting' | 'paid' | 'unknown';
  serverUp: boolean;
}
const { open, state } = simPage<State>('retries-and-idempotency');

/** Seconds into an order at which the server has written the charge but not the key. */
const MID_WRITE = 1.3;

test('a lost reply charges the card twice, unless the server keeps keys', async ({ page }) => {
  await open(page, '?paused=1&lose=reply&only=first');
  await button(page, texts.pay).click();
  expect(await state(page)).toMatchObject({ client: 'waiting', attempts: 1, charges: 0 });
  await advance(page, 10);
  expect(await state(page)).toMatchObject({ client: 'paid', attempts: 2, charges: 2 });
  expect(await described(page)).toContain(texts.found_double_charge);

  await page.evaluate(() => {
    microsim.set('dedupe', 'key');
    microsim.set('lose', 'reply');
  });
  await pressAndAdvance(page, 'pay', 10);
  expect(await state(page)).toMatchObject({ client: 'paid', attempts: 2, charges: 1 });
});

test('selecting the server crashes it, which rolls back an open transaction', async ({ page }) => {
  await open(page, '?paused=1&dedupe=key-in-transaction');
  await pressAndAdvance(page, 'pay', MID_WRITE);
  await toggleBy(page, 'mouse', 'server');
  await expect.poll(async () => (await state(page)).serverUp).toBe(false);
  await advance(page, 10);
  expect(await state(page)).toMatchObject({ client: 'paid', attempts: 2, charges: 1, serverUp: true });
});

// Checks what the script first-commands has made: the copy in $BOOK, and the site at $SERVED.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pageOf, SITE, simIn } from '../packages/browser.mjs';

const { BOOK, SERVED } = process.env;

const MAIN_BUTTONS = {
  'consistent-hash-ring': 'Add Node',
  'replication-topology-comparison': 'Simulate Write',
  'quorum-calculator': 'Simulate Write',
  'split-brain-scenario': 'Partition Network',
  'gossip-protocol-spread': 'Start Gossip',
};

for (const [place, site] of Object.entries({ copy: `${SITE}/`, server: SERVED })) {
  for (const [id, name] of Object.entries(MAIN_BUTTONS)) {
    test(`${id} plays from the ${place}`, async () => {
      const page = await pageOf(BOOK);
      const errors = [];
      page.on('pageerror', (error) => errors.push(error.message));
      await page.goto(`${site}sims/${id}/main.html`);
      const sim = await simIn(page, id);
      const before = await sim.evaluate(() => microsim.hint());
      await sim.getByRole('button', { name, exact: true }).first().click();
      await sim.waitForFunction((status) => microsim.hint() !== status, before);
      await sim.evaluate(() => microsim.advance(60));
      assert.deepEqual(errors, []);
      await page.close();
    });
  }
}

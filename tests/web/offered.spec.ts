// What a page suggests and offers to a person: the next step, and fewer controls.

import { expect, test, type Page } from './shared-tab';
import { button, controls, openHost, openSim, SITE, state, tab } from './sim';
import texts from '../../sims/quorum_calculator/texts.json';

const sliderW = (page: Page) => page.getByRole('slider', { name: texts.w, exact: true });
const onFirstScreen = (page: Page) =>
  page.locator(':is(.controls, .reset) > .control').evaluateAll((all) => all.map((each) => each.dataset.id));

test('only= shows a person a few controls; scripts and links can use all', async ({ page }) => {
  await openSim(page, '?only=simulate-write,reset');
  expect(await onFirstScreen(page)).toEqual(['simulate-write', 'reset']);
  await expect(sliderW(page)).toHaveCount(0);
  await page.locator('.dots').click();
  await expect(button(page, 'Settings').or(tab(page, 'Experiments'))).toHaveCount(0);
  await page.keyboard.press('Escape');

  await page.evaluate(() => microsim.set('w', 2));
  expect(await state(page)).toMatchObject({ w: 2 });
  for (const what of ['settings', 'moment'] as const) {
    const link = await page.evaluate((what) => microsim.link(what), what);
    expect(new URL(link).searchParams.get('only')).toBe('simulate-write,reset');
  }
  await expect(page.evaluate(() => microsim.only('launch'))).rejects.toThrow(/RangeError.*launch/);
  await page.evaluate(() => microsim.only(''));
  await expect(sliderW(page)).toHaveCount(1);
  expect(await page.evaluate(() => microsim.link('settings'))).not.toContain('only');

  await openSim(page, '?only=first&explore=true');
  expect((await onFirstScreen(page)).length).toBeLessThanOrEqual(4);
  expect((await controls(page)).find(({ id }) => id === 'explore')).toMatchObject({ value: true, offered: false });
});

test('an unknown name in only= is reported, and all controls are shown', async ({ page }) => {
  await openSim(page, '?only=reset,launch');
  await expect(page.locator('[aria-live]').filter({ hasText: 'Ignored' })).toContainText('launch');
  await expect(sliderW(page)).toHaveCount(1);
});

test('the attribute `only` of <micro-sim> changes the visible controls while the sim runs', async ({ page }) => {
  const frame = await openHost(
    page,
    `<script src="${SITE}/sims/shared/embed.js" defer></script><micro-sim name="quorum-calculator" only="reset"></micro-sim>`,
  );
  const buttons = frame.locator(':is(.controls, .reset) button');
  await expect(buttons).toHaveCount(1);
  await frame.evaluate(() => microsim.press('simulate-write'));
  const sim = page.locator('micro-sim');
  await sim.evaluate((sim) => sim.setAttribute('only', 'simulate-write,reset'));
  await expect(buttons).toHaveCount(2);
  await sim.evaluate((sim) => sim.removeAttribute('only'));
  // Undo is in the header's menu.
  await expect(buttons).toHaveText(['Undo', texts.simulate_write, texts.simulate_read, texts.simulate_stale_read, 'Reset']);
  expect((await state(frame)).nodes.some(({ wrote }) => wrote)).toBe(true); // the same run
});

// The words around the scene: they come from tables, follow the language, and fit when they are longer.

import { expect, test, type Page } from './shared-tab';
import { parseNumber } from '../../web/page/guide/guess';
import { openDialog, openHelp, openSim, pressAndAdvance, state, untilReady } from './sim';

/** Texts and names within a part that have no marks of `lang=long`, and so stand in no table. */
const unmarked = (page: Page, selector: string) =>
  page.locator(selector).evaluate((part) =>
    [...part.querySelectorAll('h2, h3, p, li, dd, th, a, button, label, [aria-label]')]
      .filter((each) => !each.closest('tbody, [hidden]'))
      .map((each) => each.ariaLabel ?? each.textContent!)
      .filter((text) => /[a-z]{2}/.test(text) && !text.includes('⟦') && !part.textContent!.includes(`⟦${text}`)),
  );

test('a typed guess is read as the language writes numbers', () => {
  const cases = [
    ['1,5', 'de', 1.5],
    ['1.5', 'de', 1.5],
    ['1.200', 'de', 1200],
    ['0.125', 'de', 0.125],
    ['1.200,5', 'es', 1200.5],
    ['1,200', 'en', 1200],
    ['1.200', 'en', 1.2],
    ['１。５', 'zh', 1.5],
    ['40 %', 'en', 40],
    ['many', 'en', Number.NaN],
    ['1 or 2', 'en', Number.NaN],
  ] as const;
  for (const [typed, locale, number] of cases) expect(parseNumber(typed, locale), `${typed} in ${locale}`).toBe(number);
});

test('the menu opens the same moment in another language, and links name a language only if the address does', async ({ page }) => {
  const link = () => page.evaluate(() => microsim.link('moment'));
  await openSim(page, '?w=2&paused=1');
  await pressAndAdvance(page, 'simulate-write', 4);
  const [before, { w, n }] = [await link(), await state(page)];
  expect(before).not.toContain('lang=');
  await openDialog(page, 'language');
  await page.getByRole('combobox', { name: 'Language' }).selectOption({ label: 'Deutsch' });
  await page.waitForURL(/lang=de/);
  await untilReady(page);
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
  expect(await state(page)).toMatchObject({ w, n });
  expect(await link()).toBe(`${before}&lang=de`);
  await openHelp(page);
  await expect(page.getByRole('dialog')).toContainText('languages/de');
});

test('an unknown language is refused with the known ones', async ({ page }) => {
  await openSim(page, '?lang=tlh');
  await expect(page.locator('.notice')).toContainText(/Ignored “lang=tlh”: .* en, de/);
});

test('help, links, story and warnings take their words from tables, and fit into 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await openSim(page, '?lang=long&theme=pink');
  await expect(page.locator('.notice p', { hasText: 'theme=pink' })).toContainText('⟦');
  expect(await unmarked(page, '.story')).toEqual([]);
  for (const name of ['help', 'share'] as const) {
    await openDialog(page, name);
    await expect(page.locator('#help')).toBeVisible();
    expect(await unmarked(page, '#help')).toEqual([]);
    expect(await page.locator('#help').evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
    await page.keyboard.press('Escape');
  }
});

test('the sim’s own reason for ignoring a setting is translated too', async ({ page }) => {
  await openSim(page, '?lang=long&w=2&n=99');
  await expect(page.locator('.notice p', { hasText: 'n=99' })).toContainText(/⟦.*n=99.*⟦/);
  expect(await state(page)).toMatchObject({ n: 5, w: 2 });
});

test('from right to left the page turns round, but time does not', async ({ page }) => {
  await openSim(page, '?lang=rtl&paused=1');
  const leftOf = async (selector: string) => (await page.locator(selector).boundingBox())!.x;
  expect(await leftOf('h1')).toBeGreaterThan(await leftOf('.dots'));
  expect(await leftOf('.time-back')).toBeLessThan(await leftOf('.time-on'));
});

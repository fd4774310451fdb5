// Files and URLs as people really write them. generator/saved-files.test.mjs and own-guide.test.mjs have more cases.

import { expect } from '@playwright/test';
import { openSim, state } from './sim';
import { SCRIPT, simWith, test } from './site';

const STEPS = '[{"text": "Fünf € 2**3", "do": "**R**", "play": [["set", "r", 4]], "until": [{"path": "r", "is": "4"}], "then": "Fertig"}]';
const windows1252 = (text: string) => Buffer.from(text.replace('€', '\x80'), 'latin1');
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
/** Each with the notices that it gets, and how “Fünf €” appears. */
const ENCODINGS = [[windows1252, 1, 'F\ufffdnf \ufffd'], [utf16, 0, 'Fünf €']] as const;

test('a guide opens in UTF-16, and with a notice in Windows-1252, and its step ends', async ({ page, site }) => {
  for (const [encode, notices, words] of ENCODINGS) {
    site.files['/steps.json'] = encode(STEPS);
    await site.open(`${SCRIPT}<micro-sim name="quorum-calculator" guide="steps.json"></micro-sim>`);
    const frame = await simWith(page);
    await expect(frame.locator('#sentence')).toContainText(`${words} 2**3`);
    await frame.locator('[data-story-action]').click();
    await expect(frame.locator('#sentence')).toHaveText('Fertig');
    await expect(frame.locator('.notice', { hasText: /steps\.json.*UTF-8/ })).toHaveCount(notices);
  }
});

test('so does a translation', async ({ page, site }) => {
  const table = '{"simulate_write": "Fünf €", "simulate_write": "", "simulate_read": " "}';
  for (const [encode, notices, words] of ENCODINGS) {
    site.files['/sims/shared/languages/de/quorum-calculator.json'] = encode(table);
    await openSim(page, '?lang=de', `${site.address}/sims/quorum-calculator/main.html`);
    await expect(page.locator('.controls [data-id=simulate-write]')).toHaveText(words);
    await expect(page.locator('.controls [data-id=simulate-read]')).toHaveText(/\w/);
    await expect(page.locator('.notice', { hasText: /quorum-calculator\.json.*UTF-8/ })).toHaveCount(notices);
  }
});

test('a decimal comma in a URL is understood, and an ambiguous one is named', async ({ page }) => {
  await openSim(page, '?scale=1,5&w=2,0&do=simulate-write@0,5&at=1,5&n=7,000');
  expect(await page.evaluate(() => [document.documentElement.style.getPropertyValue('--scale'), microsim.now, microsim.history()[0]!.at])).toEqual(['1.5', 1.5, 0.5]);
  expect(await state(page)).toMatchObject({ w: 2, n: 5 });
  await expect(page.locator('.notice p')).toHaveText(/n=7,000.*comma.*as in 1500, and write a fraction as 1\.5\.$/);
});

test('a copy of the site changes language within itself, although its alternate links are absolute', async ({ page, site, request }) => {
  const html = await (await request.get('/concepts/quorum.html')).text();
  site.files['/concepts/quorum.html'] = html.replace(/(<link rel="alternate" hreflang="[\w-]+" href=")[^"]*?(quorum[.\w]+")/g, `$1${site.address}/public/$2`);
  await page.goto(`${site.address}/concepts/quorum.html?lang=de`);
  await expect(page).toHaveURL(`${site.address}/concepts/quorum.de.html?lang=de`);
});

test('a translation that is too large is refused with the limit', async ({ page, site }) => {
  site.files['/sims/shared/languages/de/quorum-calculator.json'] = `{"simulate_write": "${'a'.repeat(1_000_000)}"}`;
  await openSim(page, '?lang=de', `${site.address}/sims/quorum-calculator/main.html`);
  await expect(page.locator('.notice')).toContainText(/quorum-calculator\.json.*the limit is 1000000/);
});

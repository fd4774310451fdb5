// The pages bring their own typeface, and work without it.

import { expect, test, type Page } from '@playwright/test';
import { commands, openPlain, QUORUM, untilReady, widget } from './sim';

const FONTS = /\.woff2$/;

/** Whether the browser draws all of an element's text with a font that the page loaded. */
async function hasOurFont(page: Page, selector = 'h1'): Promise<boolean> {
  const browser = await page.context().newCDPSession(page);
  const { root } = await browser.send('DOM.getDocument');
  await browser.send('CSS.enable');
  const { nodeId } = await browser.send('DOM.querySelector', { nodeId: root.nodeId, selector });
  const { fonts } = await browser.send('CSS.getPlatformFontsForNode', { nodeId });
  await browser.detach();
  return fonts.length > 0 && fonts.every(({ isCustomFont }) => isCustomFont);
}

test('the site, a sim and its offline page have the typeface, with accents, and share its files', async ({ page }) => {
  const files = new Set<string>();
  page.on('request', (request) => FONTS.test(request.url()) && files.add(request.url()));
  const pagesOfSim = ['students.html', 'main.html?lang=es', 'offline.html?lang=es'].map((name) =>
    QUORUM.replace('main.html', name),
  );
  for (const path of ['/concepts/quorum.html', ...pagesOfSim]) {
    await page.goto(path);
    if (path.endsWith('=es')) await expect(page.locator('header h1')).toHaveText(/ó/);
    await expect.poll(() => hasOurFont(page), path).toBe(true);
  }
  expect(files.size).toBe(4);
});

test('the typeface is requested only once the sim can move', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => FONTS.test(request.url()) && requested.push(request.url()));
  await page.route(/\.wasm$/, () => {});
  await page.goto(QUORUM);
  await page.waitForFunction(() => window.microsim);
  expect(requested).toEqual([]);
});

test('a sim works while its typeface is late, and switches only when the pointer has left the controls', async ({
  page,
}) => {
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(FONTS, (route) => arrived.then(() => route.continue()));
  await page.goto(QUORUM, { waitUntil: 'commit' });
  await untilReady(page);
  await widget(page, 'simulate-write').click();
  expect(await commands(page)).toBe(1);
  arrive();
  await page.waitForFunction(() => document.fonts.check('1em Inter') && document.fonts.check('600 1em Inter'));
  expect(await hasOurFont(page)).toBe(false);
  await page.mouse.move(0, 0);
  await expect.poll(() => hasOurFont(page)).toBe(true);
});

test('if the host’s policy blocks the typeface, a figure works, with its controls in the same places', async ({
  page,
}) => {
  const places = () =>
    page
      .locator('#canvas, .controls > *')
      .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  await openPlain(page);
  const usual = await places();
  await page.route(`**${QUORUM}`, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'content-security-policy': "font-src 'none'" } });
  });
  await openPlain(page);
  expect(await hasOurFont(page)).toBe(false);
  expect(await places()).toEqual(usual);
  await widget(page, 'simulate-write').click();
  expect(await commands(page)).toBe(1);
  await expect(page.locator('.notice')).toHaveCount(0);
});

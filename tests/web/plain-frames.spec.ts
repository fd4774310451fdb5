// The tools behind MicroSim books write a plain <iframe> with no class, which embed.js has to find by itself.

import { expect, test } from '@playwright/test';
import { openHost, QUORUM, SITE } from './sim';
import { isDark } from './site';

test.use({ colorScheme: null });

const SCRIPT_URL = `${SITE}/sims/shared/embed.js`;
const PAGE = `<style>body { background: #111; color: #eee }</style>
  <iframe src="${SITE}${QUORUM}" width="100%" height="200"></iframe>
  <iframe id="other" height="123" srcdoc="<script>parent.postMessage({ type: 'microsim-other', height: 900 }, '*')</script>"></iframe>`;

for (const order of ['before', 'after']) {
  test(`a frame without a class gets its height and theme if the script loads ${order} the sim`, async ({ page }) => {
    const sim = await openHost(page, order === 'before' ? `<script src="${SCRIPT_URL}"></script>${PAGE}` : PAGE);
    if (order === 'after') await page.addScriptTag({ url: SCRIPT_URL });
    await expect.poll(() => sim.evaluate(() => innerHeight)).toBeGreaterThanOrEqual(520);
    await expect.poll(() => isDark(sim)).toBe(true);
    expect(await page.locator('#other').evaluate((frame) => [frame.className, frame.clientHeight])).toEqual(['', 123]);
  });
}

test("on a dark system, a lesson's snippet stays light in a white page on another origin, until embed.js switches it", async ({ playwright, launchOptions, request }) => {
  // Playwright's emulation would override what a frame gets from its host, so this sets the browser's own preference.
  const browser = await playwright.chromium.launch({ ...launchOptions, args: [...(launchOptions.args ?? []), '--blink-settings=preferredColorScheme=0', '--force-dark-mode'] });
  try {
    const page = await browser.newPage({ colorScheme: null });
    const lesson = await (await request.get(QUORUM.replace('main.html', 'index.md'))).text();
    const snippet = /```html\n(<iframe.*)/.exec(lesson)![1]!.replace(/src=".*?\/sims\//, `src="${SITE}/sims/`);
    expect(snippet).not.toContain(' style='); // React throws on one that is a string
    expect(await isDark(await openHost(page, snippet.replace('#theme=light', '')))).toBe(true);
    const sim = await openHost(page, snippet);
    expect(await isDark(sim)).toBe(false);
    expect(await sim.evaluate(() => document.fullscreenEnabled)).toBe(true);
    await page.addScriptTag({ url: SCRIPT_URL });
    await page.evaluate(() => document.body.classList.add('dark'));
    await expect.poll(() => isDark(sim)).toBe(true);
  } finally {
    await browser.close();
  }
});

test('a <micro-sim> on another origin may go full screen', async ({ page }) => {
  const sim = await openHost(page, `<script src="${SCRIPT_URL}"></script><micro-sim name="quorum-calculator"></micro-sim>`);
  expect(await sim.evaluate(() => document.fullscreenEnabled)).toBe(true);
});

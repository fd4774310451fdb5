// Sims on hosts and in browsers that get in their way. loading.spec.ts covers files that don't arrive at startup.

import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openSim, QUORUM, settle, SITE, state, untilReady } from './sim';
import { ROOT, test } from './site';
import about from '../../sims/quorum_calculator/about.json';
import errors from '../../web/module/texts.json';
import words from '../../web/page/texts.json';

const HTML = readFileSync(join(ROOT, 'dist', QUORUM), 'utf8');
const MANUAL = /manual\.\w+\.js/;

async function choose(page: Page, item: string): Promise<void> {
  await page.locator('.dots').click();
  await page.locator(`.opens-${item}`).click();
}

test.describe('a file that loads on demand', () => {
  test('while the connection is down, the menu says so, and works again once it is back', async ({ page, context }) => {
    await openSim(page);
    await context.setOffline(true);
    for (const item of ['help', 'share', 'language']) {
      await choose(page, item);
      await expect(page.locator('.notice')).toContainText(errors.no_network);
    }
    await context.setOffline(false);
    await choose(page, 'help');
    await expect(page.getByRole('dialog')).toBeVisible();
  });

  test('after an upgrade, a cached page says so, and its button loads the new release', async ({ page, site }) => {
    const oldScript = /\/shared\/page\.\w+\.js/.exec(HTML)![0];
    site.files['/sims/shared/page.00000000.js'] = readFileSync(join(ROOT, 'dist/sims', oldScript));
    site.files[QUORUM] = HTML.replace(oldScript, '/shared/page.00000000.js');
    await page.goto(site.address + QUORUM);
    await untilReady(page);
    site.files = {};
    await page.route(MANUAL, (route) => route.fulfill({ status: 404 }));
    await choose(page, 'help');
    await expect(page.locator('.notice')).toContainText(errors.updated);
    await page.unroute(MANUAL);
    await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: words.reload }).click()]);
    await untilReady(page);
    await choose(page, 'help');
    await expect(page.getByRole('dialog')).toBeVisible();
  });

  const scenario = `${about.runs[0]!.link}&play=1`;
  for (const [what, query, file] of [['a guide', '?guide=own', /guide\.\w+\.js/], ['a scenario', scenario, /scenario\.\w+\.js/], ['its captions', scenario, /lessons\/.*json/]] as const) {
    test(`a notice names the missing file of ${what}`, async ({ page }) => {
      await page.route(file, (route) => route.fulfill({ status: 404 }));
      await page.goto(QUORUM + query);
      await expect(page.locator('.notice', { hasText: words.part_failed })).toContainText(/\.js(on)?\b/);
    });
  }
});

test('a cached page whose main script is gone reloads itself', async ({ page }) => {
  await page.route(`**${QUORUM}`, (route) => route.fulfill({ contentType: 'text/html', body: HTML.replace(/page\.\w+\.js/, 'page.00000000.js') }), { times: 1 });
  await page.goto(QUORUM, { waitUntil: 'commit' });
  await expect(page.locator('.dots')).toBeVisible();
});

for (const [what, files] of [['scripts', /\.js$/], ['every shared file', /\/shared\//]] as const) {
  test(`a host that redirects ${what} to another site gives the reason, and an offline page that works`, async ({ page, site }) => {
    await page.route((url) => url.origin === site.address && files.test(url.pathname), (route) =>
      route.fulfill({ status: 302, headers: { location: route.request().url().replace(site.address, SITE) } }),
    );
    await page.goto(site.address + QUORUM);
    await page.evaluate(() => document.getAnimations().forEach((each) => each.finish()));
    const still = page.locator('.still');
    if (what === 'scripts') await expect(still.locator('img')).toBeInViewport(); // it needs the style sheet
    await expect(still.getByText(about.sentence)).toBeVisible();
    await expect(still.getByText(/redirected/)).toBeVisible();
    await still.getByRole('link').click();
    await untilReady(page);
  });
}

for (const file of [QUORUM, QUORUM.replace('main', 'offline')]) {
  test(`${file.split('/').pop()} works behind Cloudflare's Rocket Loader`, async ({ page, site }) => {
    // It disables every script that doesn't opt out before its `src`.
    site.files[file] = readFileSync(join(ROOT, 'dist', file), 'utf8').replace(/^ *<script(?! data-cfasync="false"| type=)/gm, '$& type="1f0c-text/javascript"');
    await page.goto(site.address + file);
    await expect(page.locator('.dots')).toBeVisible();
    expect(await state(page)).toMatchObject({ n: 5 });
  });
}

test('if the browser scrambles what scripts read from a canvas, a Chinese story has English labels, and says why', async ({ page }) => {
  const shot = async (lang: string) => {
    await openSim(page, `?story=1&lang=${lang}`);
    // The layout around the scene differs by language, and the notice covers it.
    await page.locator('#canvas').evaluate(({ style }) => Object.assign(style, { width: '600px', height: '340px' }));
    await settle(page);
    return page.locator('#canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  };
  const english = await shot('en');
  await page.addInitScript(() => {
    CanvasRenderingContext2D.prototype.getImageData = (_x, _y, width, height) =>
      new ImageData(Uint8ClampedArray.from({ length: 4 * width * height }, (_, i) => (i % 32) * 8), width);
  });
  expect((await shot('zh')) === english).toBe(true);
  await expect(page.locator('.notice')).toHaveCount(1);
  await expect(page.locator('#sentence')).toContainText(/\p{sc=Han}/u);
});

test('with a minimum font size of 24 px, no line of text is lower than its letters', async ({ playwright, launchOptions }) => {
  const browser = await playwright.chromium.launch({ ...launchOptions, args: [...launchOptions.args!, '--blink-settings=minimumFontSize=24'] });
  const page = await browser.newPage({ viewport: { width: 688, height: 642 } });
  await page.goto(`${SITE}${QUORUM}?story=1`);
  await untilReady(page);
  const crowded = await page.locator('main *:visible').evaluateAll((all) =>
    all.flatMap((each) => {
      const { fontSize, lineHeight } = getComputedStyle(each);
      const hasText = [...each.childNodes].some((child) => child instanceof Text && child.data.trim());
      return hasText && parseFloat(lineHeight) < parseFloat(fontSize) ? [each.textContent] : [];
    }),
  );
  await browser.close();
  expect(crowded).toEqual([]);
});

test('by WebKit’s rule, a double tap on the scene doesn’t zoom', async ({ page }) => {
  await openSim(page);
  // WebKit takes the nearest element that listens for clicks, and zooms unless it or an ancestor has a touch-action
  // (WebPage::potentialTapAtPosition and Element::allowsDoubleTapGesture).
  const expression = `{
    const path = [];
    for (let each = document.getElementById('canvas'); each; each = each.parentElement) path.push(each);
    const tapped = path.findIndex((each) => getEventListeners(each).click);
    tapped >= 0 && path.slice(tapped).some((each) => getComputedStyle(each).touchAction !== 'auto');
  }`;
  const { result } = await (await page.context().newCDPSession(page)).send('Runtime.evaluate', { expression, includeCommandLineAPI: true });
  expect(result.value).toBe(true);
});

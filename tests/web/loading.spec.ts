// What a page says if its files do not come, or are not as they should be.

import { expect, test, type Page } from '@playwright/test';
import { cpSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { openSim, QUORUM, SITE, state, untilReady } from './sim';
import errors from '../../web/module/texts.json';
import words from '../../web/page/texts.json';
import about from '../../sims/quorum_calculator/about.json';
import german from '../../languages/de/lessons/quorum-calculator.json';
import { sentence } from '../sentence.mjs';

const MODULE = /quorum-calculator\.\w+\.wasm/;
const SCRIPT = /shared\/microsims\.\w+\.js/;
const dist = () => resolve(test.info().config.rootDir, '../../dist');

/** Counts how often the page itself is loaded from now on. */
function loads(page: Page): () => number {
  let count = 0;
  page.on('domcontentloaded', () => void ++count);
  return () => count;
}

/** Opens the sim, and waits for the still figure that takes its place. Returns the text that explains why. */
async function complaint(page: Page, path = QUORUM, description = about.sentence): Promise<string> {
  const count = loads(page);
  await page.goto(path);
  await page.waitForFunction(() => window.microsim?.ready.then(() => false, () => true));
  await expect(page.locator('main .still').getByText(description)).toBeInViewport();
  await expect(page.locator('.still img')).toHaveJSProperty('naturalWidth', 1400);
  const text = await page.locator('.cause').innerText();
  expect(text).not.toMatch(/Aborted|ASSERTIONS|undefined|Error:/);
  await expect(page.locator('.loading')).toHaveCount(0);
  await expect(page.locator('.control:visible, #sentence:visible')).toHaveCount(0);
  expect(count(), 'loads').toBeLessThanOrEqual(2);
  return text;
}

test.describe('a sim that can’t run shows its picture and the cause:', () => {
  for (const [what, answer, cause] of [
    ['missing', { status: 404, body: 'Not found' }, errors.no_file],
    ['forbidden', { status: 403, body: 'Blocked' }, errors.refused],
    ['dropped by a firewall', 'reset', errors.refused],
    ['replaced by a web page', { contentType: 'text/html', body: '<!doctype html><p>Blocked' }, errors.web_page],
    ['redirected to another site', { status: 302, headers: { location: SITE.replace('127.0.0.1', 'localhost') } }, errors.redirected],
    ['cut off', 'half', errors.bad_file],
  ] as const) {
    test(`the module is ${what}`, async ({ page }) => {
      await page.route(MODULE, async (route) => {
        if (answer === 'reset') return route.abort('connectionreset');
        if (answer !== 'half') return route.fulfill(answer);
        const body = await (await route.fetch()).body();
        return route.fulfill({ contentType: 'application/wasm', body: body.subarray(0, 1e4) });
      });
      expect(await complaint(page, `${QUORUM}?w=2`)).toMatch(sentence(cause));
      await expect(page.getByRole('link', { name: words.offline })).toHaveAttribute('href', 'offline.html?w=2');
    });
  }

  test('the description is in the reader’s language, and an offline page that wasn’t shipped isn’t offered', async ({ page }) => {
    const body = readFileSync(dist() + QUORUM, 'utf8').replace(/<a href="offline.*?<\/a>/, '');
    await page.route('**/main.html?*', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.route(/\.wasm$/, (route) => route.fulfill({ status: 403 }));
    await complaint(page, `${QUORUM}?lang=de`, german.sentence);
    await expect(page.locator('.still a')).toHaveCount(0);
  });

  test('the interpreter of Write a Node is blocked', async ({ page }) => {
    await page.route(/quickjs.*wasm$/, (route) => route.fulfill({ status: 403 }));
    await page.goto('/sims/write-a-node/main.html');
    await expect(page.locator('main .cause')).toContainText(sentence(errors.refused));
  });

  test('the font of its scene is cut off', async ({ page }) => {
    await page.route(/scene-font/, async (route) => route.fulfill({ body: (await (await route.fetch()).body()).subarray(0, 1e4) }));
    expect(await complaint(page)).toMatch(sentence(errors.bad_file));
  });

  test('its script is missing', async ({ page }) => {
    await page.route(SCRIPT, (route) => route.fulfill({ status: 404 }));
    expect(await complaint(page)).toContain('“shared”');
  });

  test('the main script is missing: no button is left', async ({ page }) => {
    await page.route(/page\.\w+\.js/, (route) => route.fulfill({ status: 404 }));
    await page.goto(QUORUM);
    await expect(page.locator('.still.instead .cause')).toContainText('“shared”');
    await expect(page.locator('.control:visible')).toHaveCount(0);
  });

  test('the network is gone', async ({ page }) => {
    await page.route(/\.wasm$|main\.html/, (route) => (route.request().isNavigationRequest() ? route.continue() : route.abort()));
    expect(await complaint(page)).toContain(errors.no_network);
    await expect(page.evaluate(() => microsim.ready)).rejects.toThrow(errors.no_network);
  });

  for (const policy of ["script-src 'self'", "connect-src 'none'"]) {
    test(`the site’s policy forbids the module: ${policy}`, async ({ page }) => {
      await page.route(`**${QUORUM}`, async (route) => {
        const response = await route.fetch();
        await route.fulfill({ response, headers: { ...response.headers(), 'content-security-policy': policy } });
      });
      expect(await complaint(page)).toContain("'wasm-unsafe-eval'");
    });
  }

  test('there is no WebAssembly', async ({ page }) => {
    await page.addInitScript(() => Reflect.deleteProperty(window, 'WebAssembly'));
    expect(await complaint(page)).toContain(errors.no_wasm);
    await expect(page.locator('.still a')).toHaveCount(0); // the offline page needs it too
  });

  test('the page is in a sandbox: the offline page is offered', async ({ page }) => {
    await page.route(MODULE, (route) => route.abort()); // as a browser does if the server allows no other origin
    await page.route('**/host.html', (route) =>
      route.fulfill({ contentType: 'text/html', body: `<iframe sandbox="allow-scripts" src="${SITE}${QUORUM}" height="700"></iframe>` }),
    );
    await page.goto('/host.html');
    await expect(page.frameLocator('iframe').locator('main .cause')).toContainText(errors.no_origin + words.offline);
  });

  test('the shared folder was not copied, or scripts are off', async ({ page, browser }) => {
    const copy = test.info().outputPath();
    cpSync(join(dist(), 'sims/quorum-calculator'), join(copy, 'quorum-calculator'), { recursive: true });
    await page.goto(`file://${copy}/quorum-calculator/main.html`);
    await expect(page.locator('.cause')).toContainText('“shared”');
    await expect(page.getByRole('button')).toHaveCount(0);
    const silent = await browser.newPage({ javaScriptEnabled: false });
    await silent.goto(SITE + QUORUM);
    await expect(silent.locator('.still img')).toBeInViewport();
    expect(await silent.locator('.cause').innerText()).toMatch(/^[^.]*needs JavaScript[^.]*\.$/);
    await expect(silent.locator('.loading')).toBeHidden();
    await expect(silent.getByRole('button')).toHaveCount(0);
    await silent.close();
  });
});

test('the module may come with a wrong type, and is still downloaded only once', async ({ page }) => {
  let asked = 0;
  await page.route(MODULE, async (route) => {
    ++asked;
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'content-type': 'text/plain' } });
  });
  await openSim(page);
  expect(await state(page)).toMatchObject({ n: 5 });
  expect(asked).toBe(1);
});

test('a cache has a damaged module: the page fetches it again, and works', async ({ page }) => {
  const count = loads(page);
  let asked = 0;
  await page.route(MODULE, (route) => (asked++ ? route.continue() : route.fulfill({ contentType: 'application/wasm', body: 'damaged' })));
  await page.goto(QUORUM);
  await untilReady(page);
  expect(await state(page)).toMatchObject({ n: 5 });
  expect(count()).toBe(1);
});

test('a cached page names a module that an upgrade has replaced: it reloads, and works', async ({ page }) => {
  const body = readFileSync(dist() + QUORUM, 'utf8').replace(MODULE, 'quorum-calculator.00000000.wasm');
  await page.route('**/main.html', (route) => route.fulfill({ contentType: 'text/html', body }), { times: 1 });
  const count = loads(page);
  await page.goto(QUORUM);
  await expect.poll(count).toBe(2);
  await untilReady(page);
  expect(await state(page)).toMatchObject({ n: 5 });
});

// Where a sim must work: under a strict policy, in a sandbox, from a disk.

import { expect, test } from '@playwright/test';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { FRAME, openHelp, openHost, openLinks, openSim, picture, QUORUM, settle, SITE, untilReady } from './sim';
import { complaints } from './site';

const offlineFile = () =>
  resolve(test.info().config.rootDir, '../../dist', QUORUM.slice(1).replace('main', 'offline'));

test('the server sends the strict policy as a header, and the page keeps it', async ({ page }) => {
  const all = complaints(page);
  await page.addInitScript(() => {
    addEventListener('securitypolicyviolation', (event) => console.error(event.violatedDirective));
  });
  const response = await page.goto(`${QUORUM}?theme=dark&w=99`);
  const policy = response!.headers()['content-security-policy']!;
  expect(policy).toContain("default-src 'none'");
  expect(policy).not.toContain('unsafe-inline');
  expect(policy).not.toContain("'unsafe-eval'");
  await page.evaluate(() => microsim.ready);
  await openLinks(page);
  await page.getByRole('button', { name: 'Copy the link to this moment' }).click();
  await page.keyboard.press('Escape');
  await page.evaluate(() => (microsim.press('simulate-write'), microsim.advance(60), microsim.set('explore', true)));
  await settle(page);
  expect(all).toEqual([]);
});

test('every page has its own policy, and keeps it', async ({ page }) => {
  const all = complaints(page);
  for (const path of ['/', '/chapter.html', '/concepts/quorum.html', '/sims/shared/licences.html', QUORUM, QUORUM.replace('main', 'offline')]) {
    await page.goto(path);
    const policy = await page.locator('meta[http-equiv=Content-Security-Policy]').getAttribute('content');
    expect(policy).toContain("default-src 'none'");
    expect(policy).not.toMatch(/'unsafe-/);
    if (path.includes('quorum-calculator')) await page.evaluate(() => microsim.ready);
  }
  expect(all).toEqual([]);
});

test('a sim works under a stricter policy: with trusted types, and in a page that is isolated from other origins', async ({ page }) => {
  const all = complaints(page);
  await page.route(`**${QUORUM}`, async (route) => {
    const response = await route.fetch();
    const policy = `${response.headers()['content-security-policy']}; require-trusted-types-for 'script'; trusted-types 'none'`;
    await route.fulfill({ response, headers: { ...response.headers(), 'content-security-policy': policy } });
  });
  const address = `${SITE}/isolated.html`;
  await page.route(address, (route) =>
    route.fulfill({
      contentType: 'text/html',
      headers: { 'cross-origin-opener-policy': 'same-origin', 'cross-origin-embedder-policy': 'require-corp' },
      body: FRAME.replace('127.0.0.1', 'localhost'),
    }),
  );
  await page.goto(address);
  expect(await page.evaluate(() => crossOriginIsolated)).toBe(true);
  const frame = page.frames()[1]!;
  await untilReady(frame);
  await openHelp(frame);
  await frame.getByRole('button', { name: 'Close' }).click();
  await frame.evaluate(() => (microsim.press('simulate-write'), microsim.advance(60), microsim.set('diagram', true)));
  await settle(frame);
  expect(all).toEqual([]);
});

test('the page loads only its own files, and stores nothing', async ({ page, context }) => {
  const urls: string[] = [];
  page.on('request', (request) => void urls.push(request.url()));
  await openSim(page);
  const names = () => urls.filter((url) => !url.startsWith('data:')).map((url) => new URL(url).pathname);
  // Files that are cached for ever have a hash of their content in their names; some of them come after the
  // first frame.
  await expect.poll(() => names().map((name) => name.replace(/\.[0-9a-f]{8}\./, '.HASH.')).sort()).toEqual([
    QUORUM,
    '/sims/quorum-calculator/quorum-calculator.HASH.wasm',
    '/sims/shared/begin.HASH.js',
    '/sims/shared/inter-english-400.HASH.woff2',
    '/sims/shared/inter-english-600.HASH.woff2',
    '/sims/shared/microsims.HASH.js',
    '/sims/shared/page.HASH.css',
    '/sims/shared/page.HASH.js',
    '/sims/shared/refresh.js',
    '/sims/shared/scene-font.HASH.ttf',
  ]);
  expect(await context.cookies()).toEqual([]);
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test('the module is fetched once, even if the script that fetches it first comes late', async ({ page }) => {
  const fetched: string[] = [];
  page.on('request', (request) => void (request.url().endsWith('.wasm') && fetched.push(request.url())));
  let come = () => {};
  const late = new Promise<void>((resolve) => (come = resolve));
  await page.route('**/begin.*.js', async (route) => {
    await late;
    await route.continue();
  });
  await page.goto(QUORUM, { waitUntil: 'commit' });
  await expect.poll(() => fetched.length).toBeGreaterThan(0);
  come();
  await untilReady(page);
  await page.waitForLoadState();
  expect(fetched.sort()).toEqual([...new Set(fetched)]);
});

for (const file of ['main.html', 'offline.html']) {
  test(`${file} runs in a sandboxed frame`, async ({ page }) => {
    const all = complaints(page);
    const frame = await openHost(page, FRAME.replace('<iframe', '<iframe sandbox="allow-scripts"').replace('main.html', file));
    expect(await frame.evaluate(() => microsim.state())).toMatchObject({ n: 5 });
    expect(all).toEqual([]);
  });
}

test('the offline page runs from disk, alone, and looks the same', async ({ page }) => {
  const file = `file://${offlineFile()}?story=0`;
  const all = complaints(page);
  await openSim(page);
  await settle(page);
  const online = await picture(page);
  const urls: string[] = [];
  page.on('request', (request) => void urls.push(request.url()));
  await page.goto(file);
  await page.evaluate(() => microsim.ready);
  await settle(page);
  expect((await picture(page)).equals(online)).toBe(true);
  expect(urls.filter((url) => !url.startsWith('data:'))).toEqual([file]);
  await openHelp(page);
  await page.getByRole('link', { name: 'Licenses' }).click();
  await expect(page.getByRole('heading', { name: 'Licenses' })).toBeVisible();
  expect(all).toEqual([]);
});

test('a saved copy of the offline page shows the sim, once', async ({ page }, info) => {
  const parts = () => page.locator('main :is(h1, canvas, dialog, button, [aria-live])').evaluateAll((all) => all.map(({ tagName, className }) => tagName + className));
  await page.goto(`file://${offlineFile()}?w=2`);
  await untilReady(page);
  await settle(page);
  const before = await parts();
  const copy = info.outputPath('copy.html');
  writeFileSync(copy, await page.content());
  await page.goto(`file://${copy}?w=1`);
  await untilReady(page);
  expect(await page.evaluate(() => microsim.state())).toMatchObject({ w: 1 });
  await settle(page);
  expect(await parts()).toEqual(before);
});

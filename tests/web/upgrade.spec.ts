// After an upgrade, a reader's cache has some of the old files, and the server has none. Playwright's routes turn the
// cache off, so these tests have a server of their own.

import { expect, type Page, test } from '@playwright/test';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { ROOT } from './site';

const SIMS = ['quorum-calculator', 'paxos'];
const BOOK = SIMS.map((id) => `<iframe src="sims/${id}/main.html" width="600" height="300"></iframe>`).join('');
const TYPES: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

/** The old release is this one, with "old-" before the hashed names in its pages. */
let isUpgraded: boolean;
/** The old files that the cache doesn't keep, and the files that the server is missing. */
let evicted: RegExp;
let missing: RegExp | undefined;
let server: Server;

function fileAt(path: string): string | Buffer | undefined {
  if (path === '/book.html') return BOOK;
  const file = join(ROOT, 'dist', isUpgraded ? path : path.replace('old-', ''));
  if (!existsSync(file) || missing?.test(path)) return undefined;
  const content = readFileSync(file);
  if (isUpgraded || !path.endsWith('.html')) return content;
  return `${content}`.replace(/[\w-]+\.[\da-f]{8}\.(js|css|wasm)/g, 'old-$&');
}

test.beforeEach(async () => {
  [isUpgraded, evicted, missing] = [false, /^$/, undefined];
  server = createServer(({ url = '' }, response) => {
    const body = fileAt(url);
    const isKept = isUpgraded || !evicted.test(url);
    response.setHeader('Cache-Control', isKept ? 'max-age=600' : 'no-store');
    response.writeHead(body ? 200 : 404, { 'Content-Type': TYPES[extname(url)] ?? 'text/plain' }).end(body);
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
});
test.afterEach(() => {
  server.close();
  server.closeAllConnections();
});

const openBook = (page: Page) => page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/book.html`);

/** For each frame, the name of its main script once its sim is ready. */
const runningScripts = (page: Page) =>
  Promise.all(
    page
      .mainFrame()
      .childFrames()
      .map((frame) =>
        frame
          .evaluate(() => microsim.ready.then(() => /[\w-]*page(?=\.\w+\.js)/.exec(document.head.innerHTML)![0]))
          .catch(() => 'none'),
      ),
  );

for (const [what, files] of [
  ['every hashed file', /old-/],
  ['the main script', /old-page.*js/],
  ['the modules', /\.wasm/],
  ['the style sheet', /\.css/],
] as const) {
  test(`if the cache has the old pages but lacks ${what}, every sim starts by itself`, async ({ page }) => {
    evicted = files;
    await openBook(page);
    await expect.poll(() => runningScripts(page)).toEqual(['old-page', 'old-page']);
    await page.goto('about:blank');
    isUpgraded = true;
    await openBook(page);
    await expect.poll(() => runningScripts(page)).toEqual(['page', 'page']);
  });
}

test("a font that once failed isn't taken from the cache", async ({ page }) => {
  missing = /scene-font/;
  await openBook(page);
  for (const frame of [0, 1])
    await expect(page.frameLocator('iframe').nth(frame).locator('.still.instead')).toBeVisible();
  missing = undefined;
  await page.reload();
  await expect.poll(() => runningScripts(page)).toEqual(['old-page', 'old-page']);
});

test('a style sheet that is gone for good causes one reload, and no loop', async ({ page }) => {
  missing = /\.css/;
  await openBook(page);
  const states = () =>
    page.frames()[1]!.evaluate(async () => {
      await microsim.ready;
      return [
        (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming).type,
        history.state,
        'microsimRetry' in window,
      ];
    });
  await expect.poll(() => states().catch(() => [])).toEqual(['reload', 'microsim-again', false]);
});

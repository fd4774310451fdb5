// The defaults that the `copy` command gives a whole book, as a reader gets them.

import { expect, type Page } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { COLOR_NAMES } from '../../web/package/npm/copy/colors.mjs';
import { untilReady } from './sim';
import { ROOT, test } from './site';

const PAGES = ['main', 'offline'].map((name) => `/sims/split-brain-scenario/${name}.html`);
const [KEY, RESULTS] = ['/sims/split-brain-scenario/answers.html', '/sims/shared/results.html'];
const [MAIN, OFFLINE] = PAGES as [string, string];

// In one worker, so that the sims are copied once.
test.describe.configure({ mode: 'default' });

let files: Record<string, Buffer>;
test.beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), 'defaults-'));
  const options = [
    '--sims=split-brain-scenario',
    '--offline',
    '--answers',
    '--set=accent=1565c0,balance=1000,withdrawal=700,goals=0',
  ];
  execFileSync('node', [join(ROOT, 'web/package/npm/command.mjs'), 'copy', folder, ...options]);
  files = Object.fromEntries([...PAGES, KEY, RESULTS].map((path) => [path, readFileSync(join(folder, path))]));
  rmSync(folder, { recursive: true });
});
test.beforeEach(({ site }) => void Object.assign(site.files, files));

async function accountAt(page: Page, url: string): Promise<unknown[]> {
  await page.goto('about:blank');
  await page.goto(url);
  await untilReady(page);
  const controls = await page.evaluate(() => microsim.controls());
  return ['balance', 'withdrawal'].map((name) => controls.find(({ id }) => id === name)!.value);
}

test("the book's accent is there before the main script, unless the URL has its own", async ({ page, site }) => {
  await page.route(/page\.\w+\.js|\.wasm$/, () => {});
  for (const [query, color] of [
    ['', 'rgb(21 101 192)'],
    ['?accent=teal', 'rgb(0 128 128)'],
  ]) {
    await page.goto(site.address + MAIN + query, { waitUntil: 'commit' });
    await expect(page.locator('html')).toHaveCSS('--control-fill', color!);
    await expect(page.locator('.goals')).toHaveAttribute('hidden');
  }
});

test('the command takes only names of colors that the page takes too', async ({ page }) => {
  expect(await page.evaluate((names) => names.filter((name) => !CSS.supports('color', name)), COLOR_NAMES)).toEqual([]);
});

test("the book's settings lie under the URL's, and leave a stored link's run alone", async ({ page, site }) => {
  for (const url of [site.address + MAIN, site.address + OFFLINE]) {
    expect(await accountAt(page, url)).toEqual([1000, 700]);
    await expect(page.locator('.goals')).toBeHidden();
  }
  const url = site.address + MAIN;
  expect(await accountAt(page, `${url}#balance=2000&goals=1`)).toEqual([2000, 700]);
  await expect(page.locator('.goals')).toBeVisible();
  expect(await accountAt(page, `${url}#story=1`)).toEqual([1000, 700]);
  // A link from Share, and one as the lessons write them.
  for (const link of ['link-version=0.13.0&seed=1&do=partition@0&at=2', 'do=partition@0&at=2'])
    expect(await accountAt(page, `${url}#${link}`)).toEqual([600, 100]);
});

test("the results page has the book's accent, and the answer key's sim has the key's amounts", async ({
  page,
  site,
}) => {
  await page.goto(site.address + RESULTS);
  await expect(page.locator('#copy')).toHaveCSS('background-color', 'rgb(21, 101, 192)');
  await page.goto(site.address + KEY);
  const frame = await page.locator('iframe').evaluate((each: HTMLIFrameElement) => each.src);
  const puzzle = await page
    .locator('a[href*="?task="]')
    .first()
    .evaluate((each: HTMLAnchorElement) => each.href);
  for (const url of [frame, puzzle]) {
    expect(await accountAt(page, url)).toEqual([600, 100]);
    await expect(page.locator('.notice')).toBeHidden();
  }
});

// Which language the pages around the sims take, and what a reader keeps when it changes.

import { expect, test, type Page } from '@playwright/test';
import site from '../../shell-html/texts.json';

async function choose(page: Page, name: string): Promise<void> {
  await page.locator('.languages summary').click();
  await page.locator('.languages').getByRole('link', { name }).click();
}

test.describe('in a browser that prefers French, then Austrian German', () => {
  test.beforeEach(({ context }) => context.addInitScript(() => Object.defineProperty(navigator, 'languages', { value: ['fr', 'de-AT', 'en'] })));

  test('an English address leads to German with its search and hash, and Back leaves it', async ({ page }) => {
    await page.goto('/sims/shared/licences.html');
    await page.goto('/?from=chat#concepts');
    await expect(page).toHaveURL('/index.de.html?from=chat#concepts');
    await page.goBack();
    await expect(page).toHaveURL('/sims/shared/licences.html');
  });

  test('the address comes first, and links keep its language', async ({ page }) => {
    await page.goto('/concepts/quorum.html?lang=zh-CN');
    await expect(page).toHaveURL('/concepts/quorum.zh.html?lang=zh-CN');
    for (const [address, tag] of [['quorum.es.html', 'es'], ['quorum.html?lang=en', 'en']] as const) {
      await page.goto(`/concepts/${address}`);
      await page.locator('.site a').click();
      await expect(page.locator('.path')).toBeVisible();
      await expect(page.locator('html')).toHaveAttribute('lang', tag);
    }
  });

  test('a choice in the menu comes before the browser’s, and Back returns to the page before it', async ({ page }) => {
    await page.goto('/index.de.html');
    await choose(page, 'English');
    await page.goto('/concepts/quorum.html');
    await choose(page, 'Español');
    await expect(page).toHaveURL('/concepts/quorum.es.html');
    await page.goBack();
    await expect(page.locator('h1')).toHaveText('Quorum');
    await expect(page).toHaveURL('/concepts/quorum.html');
    await page.goto('/');
    await expect(page).toHaveURL('/index.es.html');
  });

  test('a page in a frame stays English', async ({ page }) => {
    await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body: '<iframe src="concepts/quorum.html"></iframe>' }));
    await page.goto('/course.html');
    await expect(page.frameLocator('iframe').getByText(site['concept.others'])).toBeVisible();
  });
});

test('the menu works without scripts', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto('/sims/cap-theorem/sheet.html');
  await choose(page, '简体中文');
  await expect(page).toHaveURL('/sims/cap-theorem/sheet.zh.html');
  await page.close();
});

test('no page is wider than a small phone, in any language', { tag: '@thorough' }, async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.route('**/main.html*', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await page.goto('/');
  const tags = await page.locator('.languages a').evaluateAll((links) => links.map((link) => link.getAttribute('hreflang')));
  for (const path of ['index', 'chapter', 'concepts/linearizable', ...['index', 'students', 'sheet'].map((name) => `sims/replication-topology-comparison/${name}`)]) {
    for (const tag of tags) {
      await page.goto(`/${path}${tag === 'en' ? '' : `.${tag}`}.html`);
      await page.locator('.languages summary').click();
      expect(await page.evaluate(() => document.documentElement.scrollWidth), page.url()).toBe(320);
      await expect(page.locator('.languages ul')).toBeInViewport({ ratio: 1 });
    }
  }
});

// The front page and the glossary pages.

import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Frame, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { advance, openSim, SIMS, storyAction, target, untilReady } from './sim';
import { complaints, isDark, ROOT } from './site';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import incidents from '../../shell-html/data/incidents.json';
import site from '../../shell-html/texts.json';
import glossary from '../../sims/glossary.json';
import quorum from '../../sims/quorum_calculator/texts.json';
import splitBrain from '../../sims/split_brain_scenario/texts.json';
import story from '../../web/page/story/story.texts.json';

const PHONE = { width: 390, height: 664 };
const LAPTOP = { width: 1366, height: 700 };

/** Opens the front page and waits until its cluster can be played. */
async function openCluster(page: Page, url = '/'): Promise<Frame> {
  await page.goto(url);
  await expect(page.frameLocator('.hero iframe').locator('[data-target="cut-1-2"]')).toBeVisible();
  return page.frame('microsim-teaser')!;
}

/** Cuts off the leader, and waits out the election timeout. */
async function makeTwoLeaders(cluster: Frame, way: 'click' | 'tap' = 'click'): Promise<void> {
  for (const link of ['cut-1-2', 'cut-1-3']) await target(cluster, link)[way]();
  await expect.poll(() => cluster.evaluate(() => microsim.state())).toMatchObject({ split: true });
  await advance(cluster, 11);
}

for (const viewport of [PHONE, LAPTOP]) {
  test.describe(() => {
    test.use({ viewport, hasTouch: viewport === PHONE });

    test(`at ${viewport.width} px, the cluster can be broken on the first screen, and then leads on to its sim`, async ({ page }) => {
      const errors = complaints(page);
      const cluster = await openCluster(page);
      const boxes = () => Promise.all([page.locator('#sims'), cluster.locator('#canvas'), cluster.locator('.card')].map((part) => part.boundingBox()));
      const before = await boxes();
      // A phone's first screen ends within the sentence under the scene.
      const firstScreen = viewport === PHONE ? [cluster.locator('.question'), cluster.locator('#canvas')] : [page.locator('.hero iframe')];
      for (const part of firstScreen) await expect(part).toBeInViewport({ ratio: 1 });
      expect(await cluster.locator('.page').evaluate((figure) => figure.scrollHeight - figure.clientHeight)).toBe(0);
      await expect(cluster.locator('#sentence')).toContainText(splitBrain.split_task);
      await expect(cluster.locator('.views')).toBeHidden();
      await expect(cluster.locator('.stops')).toBeHidden();

      await makeTwoLeaders(cluster, viewport === PHONE ? 'tap' : 'click');
      await expect(storyAction(cluster)).toHaveText([story.story_full_sim]);
      expect(await boxes()).toEqual(before);
      expect(await cluster.locator('.words').evaluate((words) => words.scrollHeight - words.clientHeight)).toBe(0);

      // The step counts, but the reader has opened no sim that could be continued.
      await expect(page.locator('#split-brain-scenario')).toHaveClass(/played/);
      await expect(page.locator('#continue')).toHaveText(site['gallery.start']);
      await expect(page.locator('#resume')).toBeHidden();

      await storyAction(cluster).click();
      await expect(page).toHaveURL(/\/sims\/split-brain-scenario\/main\.html/);
      await untilReady(page);
      const { current, steps } = await page.evaluate(() => microsim.story());
      expect([current, steps[0]!.done]).toEqual([1, true]);
      await expect(page.locator('.stops:visible, .route:visible')).toHaveCount(1);
      expect(errors).toEqual([]);
    });
  });

  test(`at ${viewport.width} px, the first screen has the cluster and Start`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('/index.html');
    await expect(page.frameLocator('.hero iframe').locator('#canvas')).toHaveAttribute('width');
    if (viewport === LAPTOP) await expect(page.getByRole('searchbox')).toBeInViewport({ ratio: 1 });
    const start = page.getByRole('link', { name: site['gallery.start'], exact: true });
    await expect(start).toBeInViewport({ ratio: 1 });
    await start.click();
    await expect(page).toHaveURL('/sims/replication-lag/main.html?task=vanish');
  });

  test(`at ${viewport.width} px, the first screen leads to the five figures and the chapter, in every language`, async ({ page }) => {
    await page.setViewportSize(viewport);
    for (const suffix of ['.de', '.es', '.zh', '']) {
      await page.goto(`/index${suffix}.html`);
      for (const url of [`chapter${suffix}.html`, ...SPECIFIED.map((id) => `sims/${id}/main.html`)])
        await expect(page.locator(`.hero a[href^="${url}"]:not(#continue)`)).toBeInViewport({ ratio: 1 });
    }
    await page.locator('.figures').getByRole('link', { name: 'Quorum' }).click();
    await expect(page.locator('.as-figure h1')).toHaveText(quorum.title);
  });

  test(`at ${viewport.width} px, every sim has a station, and every picture is sharp on a dense screen`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('/#begin');
    await expect(page.locator('[data-sim] img')).toHaveCount(SIMS.length);
    for (const image of await page.locator('img').all()) {
      await image.scrollIntoViewIfNeeded();
      await expect.poll(() => image.evaluate((each: HTMLImageElement) => each.naturalWidth / each.width)).toBeGreaterThanOrEqual(2);
    }
  });
}

test('the stations of the five, and no others, are marked with a link to their figure', async ({ page }) => {
  await page.goto('/');
  await expect(page.locator('.path .figure')).toHaveCount(SPECIFIED.length);
  for (const id of SPECIFIED)
    await expect(page.locator(`#${id}`).getByRole('link', { name: site['gallery.figure'] })).toHaveAttribute('href', `sims/${id}/main.html`);
});

test('the cluster follows the theme and language of the page, and so does its sim', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const cluster = await openCluster(page, '/index.de.html');
  expect(await isDark(cluster)).toBe(true);
  await expect(cluster.locator('html')).toHaveAttribute('lang', 'de');
  await makeTwoLeaders(cluster);
  await expect(storyAction(cluster)).toHaveClass('primary');
  await storyAction(cluster).click();
  await expect(page).toHaveURL(/main\.html/);
  await expect(page.locator('html')).toHaveAttribute('lang', 'de');
});

test('the cluster works on a page that is opened from disk', async ({ page }) => {
  const cluster = await openCluster(page, pathToFileURL(join(ROOT, 'dist/index.html')).href);
  await makeTwoLeaders(cluster);
  await cluster.getByRole('button', { name: story.story_full_sim }).click();
  await expect(page).toHaveURL(/offline\.html/);
  await expect(page.locator('#sentence')).toContainText('$600');
});

test('the incidents, the glossary and the lesson plans are one link away, and their anchors still lead to them', async ({ page }) => {
  await page.goto('/');
  for (const [key, id] of [['incidents', 'begin'], ['terms', 'concepts'], ['to_teachers', 'teachers']] as const) {
    await expect(page.locator(`#${id}`)).toBeHidden();
    await page.getByRole('navigation').getByRole('link', { name: site[`gallery.${key}`] }).click();
    await expect(page.locator(`#${id} h2`)).toBeInViewport();
    expect((await new AxeBuilder({ page }).exclude('iframe').analyze()).violations).toEqual([]);
  }
  await page.locator('#teachers').getByRole('link', { name: quorum.title }).click();
  await expect(page).toHaveURL('/sims/quorum-calculator/index.html');
  for (const id of ['cloudflare', 'topic-practice', 'paxos']) {
    await page.goto(`/#${id}`);
    await expect(page.locator(`#${id}`)).toBeInViewport();
  }
});

test('each incident plays its scenario', async ({ page }) => {
  for (const { id, sim, run } of incidents) {
    const { runs } = JSON.parse(readFileSync(join(ROOT, 'sims', sim.replaceAll('-', '_'), 'about.json'), 'utf8')) as { runs: { id: string; name: string }[] };
    await page.goto('/#begin');
    await page.locator(`#${id}`).click();
    await untilReady(page);
    await expect(page.locator('.story')).toContainText(runs.find((each) => each.id === run)!.name);
    const now = await page.evaluate(() => microsim.now);
    await expect.poll(() => page.evaluate(() => microsim.now), { timeout: 20_000 }).not.toBe(now);
  }
});

test('the real incidents cite their sources', async ({ page }) => {
  await page.goto('/');
  for (const id of ['github', 'cloudflare']) await expect(page.locator(`#${id} .source a`)).toHaveAttribute('href', new RegExp(`^https://.*${id}`));
});

test('gallery and chapter work if the browser stores nothing', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('refused', 'SecurityError');
        },
      });
    }
  });
  await openSim(page);
  await page.locator('#canvas').click({ position: { x: 5, y: 5 } });
  await page.goto('/');
  await expect(page.locator('#played')).toBeHidden();
  await page.goto('/chapter.html');
  await page.locator('.puzzle summary').first().click();
  await expect(page.locator('progress')).not.toHaveJSProperty('value', 0);
  expect(errors).toEqual([]);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: PHONE });

  test('a term leads to its definition and its picture, both on the first screen', async ({ page }) => {
    for (const term of ['quorum', 'fencing token', 'tombstone', 'virtual node']) {
      await page.goto('/#concepts');
      await page.getByRole('link', { name: term, exact: true }).click();
      await expect(page).toHaveURL(`/concepts/${term.replace(' ', '-')}.html`);
      await expect(page.locator('.means')).toHaveText(glossary.find((entry) => entry.term === term)!.means);
      await expect(page.getByRole('img')).toBeInViewport({ ratio: 1 });
      await expect(page.getByRole('img')).toHaveJSProperty('naturalWidth', 800);
    }
  });
});

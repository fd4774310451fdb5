// Which language a sim takes, what that costs, and that it is whole and fits.

import { expect, test, type Frame, type Page } from './shared-tab';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openDialog, openHelp, openHost, openRecap, openSim, openStory, QUORUM, SIMS, slowFor, SITE, takeTurn, untilReady } from './sim';

const read = (path: string) => JSON.parse(readFileSync(join(__dirname, '../..', path), 'utf8'));
const table = (tag: string, name: string): Record<string, string> => read(`dist/sims/shared/languages/${tag}/${name}.json`);
const TRANSLATED_TAGS = Object.keys(read('languages/languages.json')).filter((tag) => tag !== 'en');

/** A sentence as the page shows it: in English unless it has a current translation. */
const shown = (tag: string, name: string, key: string) => table(tag, name)[key] || table('en', name)[key]!;
const write = (page: Page | Frame, tag: string) => page.getByRole('button', { name: shown(tag, 'quorum-calculator', 'simulate_write'), exact: true });
const element = (attributes: string) => `<script src="${SITE}/sims/shared/embed.js"></script><micro-sim name="quorum-calculator" ${attributes}></micro-sim>`;

test.describe('in a German browser', () => {
  test.use({ locale: 'de-AT' });

  test('a page by itself is German, and the address has the last word', async ({ page }) => {
    for (const [query, tag] of [['', 'de'], ['?lang=en', 'en'], ['#w=2&lang=ES-mx', 'es'], ['?lang=zh-Hans-CN', 'zh'], ['?lang=xx', 'en']] as const) {
      await page.goto('about:blank');
      await openSim(page, query);
      await expect(page.locator('html')).toHaveAttribute('lang', tag);
      await expect(write(page, tag)).toBeVisible();
    }
    await expect(page.locator('.notice')).toContainText('en, de, es');
  });

  test('a frame that is told nothing stays English', async ({ page }) => {
    for (const html of [`<iframe src="${SITE}${QUORUM}" width="700" height="700"></iframe>`, element('')]) {
      await expect(write(await openHost(page, `<html lang="de">${html}`), 'en')).toBeVisible();
    }
  });

  test('the menu changes the language, keeps the moment, and is remembered', async ({ page }) => {
    await openSim(page, '?w=2&do=simulate-write@0&at=1');
    const link = await page.evaluate(() => microsim.link('moment'));
    await openDialog(page, 'language');
    await Promise.all([page.waitForEvent('load'), page.locator('select:has([value=es])').selectOption('es')]);
    await untilReady(page);
    expect((await page.evaluate(() => microsim.link('moment'))).replace('&lang=es', '')).toBe(link);
    await openSim(page);
    await expect(write(page, 'es')).toBeVisible();
  });
});

test('the element takes its own language, or follows its page', async ({ page }) => {
  await expect(write(await openHost(page, `<html lang="de">${element('lang="zh"')}`), 'zh')).toBeVisible();
  await expect(write(await openHost(page, `<html lang="de"><div lang="es">${element('lang="auto"')}</div>`), 'es')).toBeVisible();
  const frame = await openHost(page, `<html lang="fi">${element('lang="auto"')}`);
  await expect(write(frame, 'en')).toBeVisible();
  await expect(frame.locator('.notice')).toHaveCount(0);
  await page.evaluate(() => (document.documentElement.lang = 'de-CH'));
  await expect(write(frame, 'de')).toBeVisible();
});

test('the early words are in the language before the module has come', async ({ page }) => {
  await page.route(/\.wasm$|\/languages\//, () => {});
  await page.goto(`${QUORUM}?lang=de`, { waitUntil: 'domcontentloaded' });
  await expect(page.locator('h1')).toHaveText(table('de', 'quorum-calculator').title!);
  await expect(write(page, 'de')).toBeVisible();
  await expect(page.locator('.loading')).toContainText(shown('de', 'shared', 'page.early_loading'));
});

test('English fetches no table, and Chinese fetches no font of its own', async ({ page }) => {
  let asked: string[] = [];
  page.on('request', (request) => asked.push(request.url().replace(/.*\/shared\//, '')));
  await openSim(page);
  expect(asked.filter((name) => name.includes('language'))).toEqual([]);
  const english = asked;
  asked = [];
  await openSim(page, '?lang=zh');
  const more = asked.filter((name) => !english.includes(name) && !name.includes('main.html'));
  expect(more.filter((name) => !/^translation-file\.\w+\.js$|^languages\/zh\/.*json$/.test(name))).toEqual([]);
});

test('a changed file shows after a reload, and a mistake in it is named', async ({ page }) => {
  let content = JSON.stringify({ ...table('de', 'quorum-calculator'), simulate_write: 'Schreib!', simulate_read: 'Lies {x}' });
  await page.route('**/languages/de/quorum-calculator.json', (route) => route.fulfill({ body: content }));
  await openSim(page, '?lang=de');
  await expect(page.getByRole('button', { name: 'Schreib!' })).toBeVisible();
  await expect(page.locator('.notice')).toContainText("'simulate_read' has no value {x}");
  content = '{"simulate_write": "Schreib!",}';
  await openSim(page, '?lang=de');
  await expect(page.locator('.notice')).toContainText('shared/languages/de/quorum-calculator.json');
  await expect(write(page, 'en')).toBeVisible();
});

test('the offline page has all languages', async ({ page }) => {
  await page.goto(`file://${join(__dirname, '../../dist/sims/quorum-calculator/offline.html')}?lang=zh`);
  await untilReady(page);
  await expect(write(page, 'zh')).toBeVisible();
});

test('rtl turns the page round', async ({ page }) => {
  await openSim(page, '?lang=rtl');
  const [title, menu] = await Promise.all(['h1', '.dots'].map((each) => page.locator(each).boundingBox()));
  expect(menu!.x).toBeLessThan(title!.x);
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
});

/** What is wrong with the page as it stands: English outside of the marks of `long`, and words that do not fit. */
const faultsOn = (page: Page) =>
  page.evaluate(() => {
    const faults: string[] = [];
    const outsideOfMarks = (text: string): string => (/⟦[^⟦⟧]*⟧/.test(text) ? outsideOfMarks(text.replace(/⟦[^⟦⟧]*⟧/g, '')) : text);
    const copy = document.querySelector('main')!.parentElement!.cloneNode(true) as HTMLElement;
    // Code, the names of languages and of the site, the English word beside a term, and the English image for print.
    for (const each of copy.querySelectorAll('script, noscript, kbd, code, pre, .editor, [lang], [translate=no], .unstyled, .home, .still')) each.remove();
    const attributes = [...copy.querySelectorAll('*')].flatMap((each) => ['aria-label', 'title', 'aria-description', 'aria-valuetext', 'placeholder', 'alt'].map((name) => each.getAttribute(name) ?? ''));
    for (const each of copy.querySelectorAll('*')) each.append(' ');
    if (document.documentElement.dataset.language === 'long') {
      for (const text of [copy.textContent!, ...attributes, microsim.describe()]) faults.push(...(outsideOfMarks(text).match(/[A-Za-z]?[a-z]{3,}/g) ?? []));
    }
    for (const each of document.querySelectorAll('button, .label, [role=radiogroup] span')) {
      const { left, right, width } = each.getBoundingClientRect();
      if (width <= 1 || each.closest('.spots, .targets, .marks') || !each.checkVisibility({ visibilityProperty: true })) continue;
      const isCut = each.scrollWidth > each.clientWidth + 1 || (each.tagName === 'BUTTON' && each.scrollHeight > each.clientHeight + 3);
      if (isCut || left < 0 || right > innerWidth) faults.push(`cut: ${each.textContent}`);
    }
    if (document.documentElement.scrollWidth > innerWidth) faults.push('the page is wider than its window');
    return faults;
  });

/** Names of products and algorithms, which are the same in every language. */
const NAMES = /^(Paxos|Dynamo|Cassandra|Riak|Table|Base|Volt|Mongo)$/;

for (const id of SIMS) {
  const path = `/sims/${id}/main.html`;

  test(`${id}: with long words at 320 px no button is cut, and no English is left`, slowFor(id), async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 700 });
    const faults = new Set<string>();
    const look = async () => {
      await page.waitForTimeout(150); // the page follows the sim ten times a second
      for (const fault of await faultsOn(page)) faults.add(fault);
    };
    await openSim(page, `${read(`sims/${id.replaceAll('-', '_')}/about.json`).runs[0].link}&lang=long`, path);
    await look();
    for (const tab of await page.locator('.tabs button:not([hidden])').all()) {
      await tab.dispatchEvent('click');
      await look();
    }
    await page.evaluate(() => microsim.controls().some(({ id }) => id === 'question') && (microsim.set('question', 'all'), microsim.set('explore', true)));
    await look();
    for (const opener of await page.locator('.extras > .textual:visible').all()) {
      await opener.click();
      await look();
      await page.keyboard.press('Escape');
    }
    await openHelp(page);
    await page.locator('dialog[open] dl').first().waitFor({ state: 'attached' });
    await look();
    await openSim(page, '?guide=1&lang=long', path);
    await page.locator('[data-story-action]').first().waitFor();
    await look();
    expect([...faults].filter((fault) => !NAMES.test(fault))).toEqual([]);
  });

  test(`${id}: on a phone, no translated label is cut off during the story`, { tag: '@thorough' }, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 390, height: 664 });
    const faults = new Set<string>();
    for (const tag of TRANSLATED_TAGS) {
      await openStory(page, `?lang=${tag}`, path);
      for (let turn = 0; turn < 50 && !(await page.evaluate(() => microsim.story().finished)); turn++) {
        await takeTurn(page);
        for (const fault of await faultsOn(page)) faults.add(`${tag}, ${fault}`);
      }
    }
    expect([...faults]).toEqual([]);
  });

  test(`${id}: a link to a moment means the same in every language`, slowFor(id), async ({ page }) => {
    const { link } = read(`sims/${id.replaceAll('-', '_')}/about.json`).runs.at(-1);
    const seen = [];
    for (const tag of ['en', ...TRANSLATED_TAGS]) {
      await openSim(page, `${link}&lang=${tag}`, path);
      await expect(page.locator('.notice')).toHaveCount(0);
      seen.push(
        await page.evaluate(() => ({
          link: microsim.link('moment').replace(/&lang=\w+/, ''),
          marks: microsim.history().map(({ at, kind, id }) => [at, kind, id]),
          // Without the members that are prose.
          state: JSON.stringify(microsim.state(), (key, value) => (/words$|^(label|note|witness|scorecard|contents)$/i.test(key) ? undefined : value)),
        })),
      );
    }
    for (const other of seen.slice(1)) expect(other).toEqual(seen[0]);
  });
}

test('on a phone, sliders in one row line up even if a label wraps', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const tag of TRANSLATED_TAGS) {
    await openSim(page, `?lang=${tag}`);
    const tracks = page.locator('.controls > .slider input');
    await expect(tracks).toHaveCount(3);
    const tops = await tracks.evaluateAll((inputs) => inputs.map((input) => input.getBoundingClientRect().top));
    expect(Math.max(...tops) - Math.min(...tops), tag).toBeLessThan(1);
  }
});

test('the punctuation that the page adds is Chinese in Chinese', async ({ page }) => {
  await openStory(page, '?lang=zh&task=crash');
  await takeTurn(page);
  await takeTurn(page);
  expect(await page.locator('.verdict').evaluate((verdict) => getComputedStyle(verdict, '::after').content)).toContain('。');
  await openRecap(page);
  await expect(page.getByText(shown('zh', 'shared', 'page.recap_terms')).locator('..')).toContainText(/、.+、/);
});

// The examples for authors, built and used as by readers: a book of MkDocs Material, slides of reveal.js, and
// a plain page.

import { expect, test, type Frame, type Page } from '@playwright/test';
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { settle, SIMS, SPECIFIED, untilReady, widget } from './sim';
import { isDark, ROOT } from './site';

const BOOK = 'http://book.test';

// In one worker, so that the book is built once. The browser's own theme applies, as frames get it from their
// host page.
test.describe.configure({ mode: 'default' });
test.use({ colorScheme: null, viewport: { width: 1200, height: 900 } });

/** The frames that the lessons of the specified sims offer for copying, with URLs in this book. */
const SNIPPETS = Object.keys(SPECIFIED).flatMap((id) =>
  [...readFileSync(join(ROOT, `dist/sims/${id}/index.html`), 'utf8').matchAll(/&lt;iframe.*/g)].map(([frame]) =>
    frame.replace(/&(lt|gt|quot|amp);/g, (_, name: string) => ({ lt: '<', gt: '>', quot: '"', amp: '&' })[name]!).replace(/src=".*?\/sims\//, 'src="../sims/'),
  ),
);

let folder: string;
test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'book-'));
  cpSync(join(ROOT, 'examples/book'), folder, { recursive: true });
  symlinkSync(join(ROOT, 'dist/sims'), join(folder, 'docs/sims'));
  writeFileSync(join(folder, 'docs/snippets.md'), ['# Snippets', ...SNIPPETS].join('\n\n'));
  if (/ 1\.[0-4]\./.test(execFileSync('mkdocs', ['--version']).toString())) {
    // This version does not know the setting, and accepts the Markdown by itself.
    const settings = join(folder, 'mkdocs.yml');
    writeFileSync(settings, readFileSync(settings, 'utf8').replace(/^exclude_docs.*\n/m, ''));
  }
  // A dead link, or Markdown that MkDocs does not understand, fails the build.
  execFileSync('mkdocs', ['build', '--quiet', '--strict'], { cwd: folder });
});
test.afterAll(() => rmSync(folder, { recursive: true }));

/** Answers for a site: each file comes from the first of these folders that has it. */
async function serve(page: Page, site: string, ...folders: string[]): Promise<void> {
  await page.route(`${site}/**`, (route) => {
    const path = decodeURIComponent(new URL(route.request().url()).pathname).replace(/\/$/, '/index.html');
    const found = folders.map((each) => join(each, path)).find(existsSync);
    return found ? route.fulfill({ path: found }) : route.fulfill({ status: 404 });
  });
}

const openChapter = async (page: Page, path = '') => {
  await serve(page, BOOK, join(folder, 'site'));
  await page.goto(`${BOOK}/${path}`);
};

const frameOf = (page: Page, name: string, index = 0) =>
  page.frames().filter((frame) => frame.url().includes(`/sims/${name}/main.html`))[index];

/** The sim with that name, once it has drawn; scrolls to it first. */
async function simIn(page: Page, name: string, index = 0): Promise<Frame> {
  const element = page.locator(`micro-sim[name=${name}], iframe[src*="${name}/main.html"], iframe[src="main.html"]`);
  await element.nth(index).scrollIntoViewIfNeeded();
  await expect.poll(() => frameOf(page, name, index)?.evaluate(() => window.microsim?.frames > 0)).toBe(true);
  await frameOf(page, name, index)!.evaluate(() => microsim.ready);
  return frameOf(page, name, index)!;
}

/** Expects a frame as high as its sim and as wide as the text, in which nothing can be scrolled. */
async function expectFit(frame: Frame, what: string): Promise<void> {
  const rest = () =>
    frame.evaluate(() => {
      const { scrollHeight, scrollWidth, clientWidth } = document.querySelector('.page')!;
      const asked = Number.parseInt(document.querySelector<HTMLMetaElement>('[name=microsim-height]')!.content);
      return [Math.max(0, asked - innerHeight), scrollHeight - innerHeight, scrollWidth - clientWidth];
    });
  await expect.poll(rest, what).toEqual([0, 0, 0]);
}

const CHAPTERS = {
  'sharding/': ['sharding-strategies', 'consistent-hash-ring'],
  'quorums/': ['quorum-calculator'],
  'split-brain/': ['split-brain-scenario'],
  'gossip/': ['gossip-protocol-spread'],
};

test('the sims of a chapter have their height at any width, also with Experiments open', async ({ page }) => {
  for (const [path, names] of Object.entries(CHAPTERS)) {
    await page.setViewportSize({ width: 1200, height: 900 });
    await openChapter(page, path);
    for (const name of names) {
      const sim = await simIn(page, name);
      for (const width of [1200, 700, 400]) {
        await page.setViewportSize({ width, height: 900 });
        await expectFit(sim, `${name} at ${width} px`);
      }
      await sim.evaluate(() => microsim.set('explore', true));
      await expectFit(sim, `${name}, exploring`);
    }
  }
});

/** An iPhone 14, whose browser leaves 664 px to the page. */
const PHONE = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 }, contextOptions: { screen: { width: 390, height: 844 } } };

for (const [device, options, windows] of [
  ['a desktop', {}, [{ width: 1366, height: 700, column: 688 }, { width: 1680, height: 900, column: 757 }]],
  ['a phone', PHONE, [{ ...PHONE.viewport, column: 358 }]],
] as const) {
  test.describe(() => {
    test.use(options);
    test(`on ${device}, the lessons’ snippets clip nothing without embed.js, and fit the screen with it`, async ({ page }) => {
      test.slow();
      await serve(page, BOOK, join(folder, 'site'));
      await page.route('**/embed.js', (route) => route.abort(), { times: 1 });
      await page.goto(`${BOOK}/snippets/`);
      const frames = page.frames().slice(1);
      expect(frames).toHaveLength(15);
      for (const frame of frames) await untilReady(frame);
      for (const hasScript of [false, true]) {
        if (hasScript) await page.addScriptTag({ url: `${BOOK}/sims/shared/embed.js` });
        await expect(page.locator('iframe[style*=height]')).toHaveCount(hasScript ? frames.length : 0);
        for (const { column, ...size } of windows) {
          await page.setViewportSize(size);
          await expect.poll(() => page.locator('iframe').first().evaluate((frame: HTMLElement) => frame.offsetWidth)).toBe(column);
          const room = hasScript ? size.height - (await page.locator('.md-header').boundingBox())!.height : Infinity;
          const faults = async () => (await Promise.all(frames.map((frame) => frame.evaluate(misfits, room)))).flat();
          await expect.poll(faults, `${column} px wide, ${hasScript ? 'with' : 'without'} embed.js`).toEqual([]);
        }
      }
    });
  });
}

/** Says how a sim fails to fit its frame, or its frame the `room` on the screen. */
function misfits(room: number): string[] {
  const faults = [...document.querySelectorAll('.page, .words, .question')]
    .filter((part) => part.scrollHeight > part.clientHeight || part.scrollWidth > part.clientWidth)
    .map((part) => `.${part.classList[0]} needs ${part.scrollWidth} × ${part.scrollHeight} px`);
  if (innerHeight > room) faults.push(`the frame is ${innerHeight} px high`);
  return faults.map((fault) => `${location.href}: ${fault}`);
}

test('sims do not take over a chapter: focus, scroll position, wheel and Tab; sims out of sight sleep', async ({ page }) => {
  await openChapter(page, 'sharding/');
  const sim = await simIn(page, 'sharding-strategies');
  expect(await page.evaluate(() => document.activeElement === document.body)).toBe(true);
  await settle(sim);

  const below = await simIn(page, 'consistent-hash-ring');
  await page.evaluate(() => scrollTo(0, 0));
  await settle(below);
  const drawn = await below.evaluate(() => (microsim.press('add-node'), microsim.frames));
  await page.waitForTimeout(500);
  expect(await below.evaluate(() => [microsim.frames, microsim.now])).toEqual([drawn, 0]);

  const box = (await page.locator('iframe.microsim').boundingBox())!;
  await page.mouse.move(box.x + 100, box.y + 100);
  await page.mouse.wheel(0, 300);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(200);

  // Tab moves from the text before the sim, through it, to the text after it.
  await page.getByRole('link', { name: 'What copies are good for' }).focus();
  const seen = new Set<string>();
  for (let presses = 0; presses < 80 && !seen.has('IFRAME'); ++presses) {
    await page.keyboard.press('Shift+Tab');
    seen.add(await page.evaluate(() => document.activeElement!.tagName));
  }
  expect([...seen]).toContain('MICRO-SIM');
  expect([...seen]).toContain('IFRAME');
});

test('sims in folded blocks and tabs draw at once; sims follow the dark switch and instant navigation', async ({ page }) => {
  await openChapter(page, 'quorums/');
  const quorum = await simIn(page, 'quorum-calculator');
  await page.getByText('Is W = N the safest choice?').click();
  await expectFit(await simIn(page, 'quorum-calculator', 1), 'unfolded');

  expect(await isDark(quorum)).toBe(false);
  await page.locator('label[for=__palette_2]').click();
  for (const frame of page.frames().slice(1)) await expect.poll(() => isDark(frame)).toBe(true);

  await page.evaluate(() => Object.assign(window, { same: true }));
  await page.getByRole('article').getByRole('link', { name: 'When the network is cut' }).click();
  const split = await simIn(page, 'split-brain-scenario');
  expect(await page.evaluate(() => 'same' in window)).toBe(true);
  await expectFit(split, 'after instant navigation');
  await expect.poll(() => isDark(split)).toBe(true);

  await split.locator('[data-story-action]').first().click();
  await split.evaluate(() => microsim.advance(60));
  expect(await split.evaluate(() => microsim.story().steps[0])).toMatchObject({ done: true });
  await expectFit(split, 'with the outcome of a step');

  await openChapter(page, 'replication/');
  await simIn(page, 'replication-topology-comparison');
  for (const [tab, name] of [['What a reader misses', 'replication-lag'], ['How much they can do', 'read-replica-load']] as const) {
    await page.getByText(tab).click();
    await expectFit(await simIn(page, name), tab);
  }
});

test('the lessons are pages of the book, with their sims and without their answers', async ({ page }) => {
  await openChapter(page, `sims/${SIMS[0]}/`);
  await expectFit(await simIn(page, SIMS[0]!), 'in its lesson');
  await expect(page.getByRole('heading', { name: 'Lesson Plan' })).toBeVisible();
  await expect(page.locator('details.answer')).toHaveCount(0);
  await page.goto(`${BOOK}/sims/${SIMS[0]}/answers.html#assessment`);
  await expect(page.getByRole('heading', { name: 'Assessment' })).toBeInViewport();
  const answer = page.locator('details.answer').first();
  await answer.locator('summary').click();
  await expect(answer.locator('p')).toBeVisible();
});

test('slides of reveal.js: a sim scales with its slide and works by mouse, and the deck keeps its keys', async ({ page }) => {
  await serve(page, 'http://deck.test', join(ROOT, 'examples'), join(ROOT, 'dist'), ROOT);
  await page.setViewportSize({ width: 1280, height: 960 }); // slides are 960 x 700: a third larger
  await page.goto('http://deck.test/slides.html');
  await page.keyboard.press('ArrowRight');
  const sim = await simIn(page, 'split-brain-scenario');
  await expectFit(sim, 'on a slide');
  await expect.poll(() => isDark(sim)).toBe(true);
  const frame = (await page.locator('micro-sim').boundingBox())!;
  const scale = frame.width / (await sim.evaluate(() => innerWidth));
  expect(scale).toBeGreaterThan(1.1);
  const { left, top, width, height } = await widget(sim, 'partition').evaluate((button) => button.getBoundingClientRect());
  await page.mouse.click(frame.x + scale * (left + width / 2), frame.y + scale * (top + height / 2));
  await expect.poll(() => sim.evaluate(() => (microsim.state() as { split: boolean }).split)).toBe(true);
  await page.keyboard.press('PageDown');
  await expect(page.locator('section.present')).toContainText('At most one side');
  await page.keyboard.press('ArrowLeft');
  await expect(page.locator('section.present micro-sim')).toBeVisible();
});

test('a plain page', async ({ page }) => {
  await serve(page, 'http://plain.test', join(ROOT, 'examples'), join(ROOT, 'dist'));
  for (const width of [1200, 700, 400]) {
    await page.setViewportSize({ width, height: 900 });
    await page.goto('http://plain.test/page.html');
    const sim = await simIn(page, 'quorum-calculator');
    expect(await sim.evaluate(() => microsim.state())).toMatchObject({ w: 2, r: 2 });
    await expectFit(sim, `${width} px`);
  }
});

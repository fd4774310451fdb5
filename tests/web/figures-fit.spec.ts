// The five figures where people read them: in a wide window, half scrolled into one, on a sideways phone and on paper.

import { expect, test, type Frame, type Page } from './shared-tab';
import texts from '../../web/controls/texts.json';
import { openDialog, openHost, openPlain, openSettings, openTab, pressAndAdvance, SITE, SPECIFIED } from './sim';

const WHOLE = { ratio: 0.99 }; // an edge may fall between two pixels

/** Opens a book on another origin, with a plain iframe `top` pixels down the page. */
const openInBook = (page: Page, id: string, top = 0): Promise<Frame> =>
  openHost(
    page,
    `<meta name="viewport" content="width=device-width"><body style="margin: ${top}px 16px 1000px">
     <iframe src="${SITE}/sims/${id}/main.html" width="100%" height="642" frameborder="0"></iframe>`,
  );

async function expectControlsBesideScene(sim: Page | Frame): Promise<void> {
  await expect(sim.locator('#canvas')).toBeInViewport(WHOLE);
  const scene = (await sim.locator('#canvas').boundingBox())!;
  for (const part of await sim.locator('.controls > .control, .words').all()) {
    await expect(part).toBeInViewport(WHOLE);
    expect((await part.boundingBox())!.x).toBeGreaterThanOrEqual(scene.x + scene.width);
  }
}

const printout = (page: Page) =>
  page.evaluate(() => {
    dispatchEvent(new Event('beforeprint'));
    const paper = document.querySelector<HTMLCanvasElement>('.paper')!;
    dispatchEvent(new Event('afterprint'));
    return { shape: paper.height / paper.width, pixels: paper.toDataURL() };
  });

const MAIN_BUTTONS = {
  'consistent-hash-ring': 'add-node',
  'gossip-protocol-spread': 'start',
  'quorum-calculator': 'simulate-write',
  'replication-topology-comparison': 'simulate-write',
  'split-brain-scenario': 'partition',
};

const places = (page: Page) =>
  page.locator('#canvas, .controls > *').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));

const overflowOf = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluate((each) => [each.scrollWidth - each.clientWidth, each.scrollHeight - each.clientHeight]);

/** The labels that don't fit in their controls. A list doesn't report that, so its longest option is measured. */
const cutLabels = (page: Page) =>
  page.locator('.page :is(h1, .views button, .control, .control :is(button, select, span))').evaluateAll((all) => {
    const neededWidth = (box: Element) => {
      if (!box.matches('select')) return box.scrollWidth;
      const free = box.cloneNode(true) as HTMLElement;
      free.style.cssText = 'position: fixed; width: auto; min-width: 0; max-width: none';
      box.after(free);
      const width = free.clientWidth;
      free.remove();
      return width;
    };
    const isCut = (box: Element) =>
      neededWidth(box) > box.clientWidth + 1 ||
      box.getBoundingClientRect().right > innerWidth + 0.5 ||
      (box.matches('h1') && box.scrollHeight > box.clientHeight + 2);
    return all
      .filter((box) => box.checkVisibility() && box.clientWidth && !box.closest('.spots') && isCut(box))
      .map((box) => box.textContent);
  });

for (const [id, button] of Object.entries(MAIN_BUTTONS)) {
  test(`in a wide window, ${id} has its words and controls beside a scene that keeps its place`, async ({ page }) => {
    for (const [width, height] of [
      [1366, 700],
      [1920, 1080],
      [1280, 585],
    ] as const) {
      await page.setViewportSize({ width, height });
      await openPlain(page, '', `/sims/${id}/main.html`);
      await expectControlsBesideScene(page);
      const [scene, column] = [
        (await page.locator('#canvas').boundingBox())!,
        (await page.locator('.controls').boundingBox())!,
      ];
      expect(column.x + column.width - scene.x).toBeGreaterThan(0.9 * width);
      expect(scene.width).toBeGreaterThan(0.66 * width);

      const [before, opening] = [await places(page), await page.locator('#sentence').textContent()];
      await pressAndAdvance(page, button, 60);
      await expect(page.locator('#sentence')).not.toHaveText(opening!);
      expect(await places(page)).toEqual(before);
      for (const part of ['.page', '.words'])
        expect(await overflowOf(page, part), `${part} at ${width} px`).toEqual([0, 0]);

      await openSettings(page);
      await expect(page.locator('#settings')).toBeInViewport(WHOLE);
      expect(await page.locator('#canvas').boundingBox()).toEqual(scene);
      const [words, settings] = [
        (await page.locator('#sentence').boundingBox())!,
        (await page.locator('#settings').boundingBox())!,
      ];
      expect(settings.x).toBeGreaterThanOrEqual(scene.x + scene.width);
      expect(settings.y).toBeGreaterThanOrEqual(words.y + words.height);
    }
  });

  test(`with WCAG's text spacing, ${id} cuts off no label`, async ({ page }) => {
    await openPlain(page, '', `/sims/${id}/main.html`);
    await page.evaluate(() => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(
        '* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important } p { margin-bottom: 2em !important }',
      );
      document.adoptedStyleSheets = [sheet];
    });
    for (const [width, height] of [
      [1366, 700],
      [1093, 560],
      [688, 642],
      [844, 390],
      [390, 664],
      [320, 640],
    ] as const) {
      await page.setViewportSize({ width, height });
      expect.soft(await cutLabels(page), `at ${width} px`).toEqual([]);
      await openSettings(page);
      expect.soft(await cutLabels(page), `in Settings at ${width} px`).toEqual([]);
      await page.keyboard.press('Escape');
    }
  });
}

test.describe('on a sideways phone', () => {
  const size = { width: 844, height: 390 };
  test.use({ hasTouch: true, isMobile: true, viewport: size, contextOptions: { screen: size } });

  for (const id of Object.keys(SPECIFIED)) {
    test(`${id} has its controls beside its scene, in a book and by itself`, async ({ page }) => {
      await expectControlsBesideScene(await openInBook(page, id));
      await openPlain(page, '', `/sims/${id}/main.html`);
      await expectControlsBesideScene(page);
      await page.setViewportSize({ width: 667, height: 375 });
      await expectControlsBesideScene(page);
      await openSettings(page);
      await expect(page.locator('#settings')).toBeInViewport(WHOLE);
    });
  }
});

for (const top of [300, 590]) {
  test(`whatever the menu opens can be seen in a frame that starts ${top} px down the window`, async ({ page }) => {
    await page.setViewportSize({ width: 720, height: 657 });
    const frame = await openInBook(page, 'replication-topology-comparison', top);
    const openers = {
      '#settings': () => openSettings(frame),
      '#help': () => openDialog(frame, 'share'),
      '.timeline': () => frame.locator('.timeline-toggle').click(),
      '#experiments': () => openTab(frame, 'experiments'),
    };
    for (const [opened, open] of Object.entries(openers)) {
      await page.evaluate(() => scrollTo(0, 0));
      await frame.locator('.dots').click();
      await expect(frame.locator('#menu')).toBeInViewport(WHOLE);
      await open();
      await expect(frame.locator(opened)).toBeInViewport(WHOLE);
      await page.keyboard.press('Escape');
    }
  });
}

test('the keyboard keeps its place after Settings and after the story', async ({ page }) => {
  await openPlain(page);
  await page.locator('.dots').press('Enter');
  await page.locator('.settings-opener').press('Enter');
  await expect(page.getByRole('button', { name: texts.close_settings })).toBeFocused();
  await page.getByRole('button', { name: texts.close_settings }).press('Enter');
  await expect(page.locator('#settings')).toBeHidden();
  await expect(page.locator('.dots')).toBeFocused();

  await page.locator('button[data-view=story]').press('Enter');
  await page.locator('button[data-view=simulation]').press('Enter');
  await expect(page.locator('button[data-view=story]')).toBeFocused();
});

for (const [id, query, presses] of [
  ['consistent-hash-ring', '', ['add-node']],
  ['gossip-protocol-spread', '?fanout=3', ['start']],
  ['quorum-calculator', '?w=2', ['simulate-write', 'simulate-read']],
  ['replication-topology-comparison', '', ['test-conflicts']],
  ['split-brain-scenario', '', ['partition']],
] as const) {
  test(`untouched, ${id} prints a result of its own settings that fills its frame`, async ({ page }) => {
    await openPlain(page, query, `/sims/${id}/main.html`);
    const before = await page.evaluate(() => microsim.link('moment'));
    const untouched = await printout(page);
    expect(Math.abs(untouched.shape / (642 / 688) - 1)).toBeLessThan(0.08);
    expect(await page.evaluate(() => microsim.link('moment'))).toBe(before);
    await page.evaluate((presses) => {
      for (const id of presses) {
        microsim.press(id);
        microsim.advance(120);
      }
    }, presses);
    expect((await printout(page)).pixels === untouched.pixels).toBe(true);
  });
}

test('in a low, narrow window, a figure fits below the header whatever height its frame starts with', async ({
  page,
}) => {
  for (const [windowHeight, start] of [
    [553, 642],
    [553, 450],
    [620, 642],
    [620, 450],
  ] as const) {
    await page.setViewportSize({ width: 375, height: windowHeight });
    const frame = await openHost(
      page,
      `<script src="${SITE}/sims/shared/embed.js"></script><body style="margin: 16px">
       <iframe src="${SITE}/sims/quorum-calculator/main.html" width="100%" height="${start}" frameborder="0"></iframe>`,
    );
    await expect(page.locator('iframe[style*=height]')).toHaveCount(1);
    await expect
      .poll(() => frame.evaluate(() => innerHeight), `from ${start} px`)
      .toBeLessThanOrEqual(windowHeight - 48);
    await expect(frame.locator('.controls')).toBeInViewport(WHOLE);
  }
});

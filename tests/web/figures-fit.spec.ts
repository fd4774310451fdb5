// The five figures where people read them: half scrolled into a window, on a sideways phone and on paper.

import { expect, test, type Frame, type Page } from './shared-tab';
import texts from '../../web/controls/texts.json';
import { openDialog, openHost, openPlain, openSettings, openTab, SITE, SPECIFIED } from './sim';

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

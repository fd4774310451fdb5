// The page fits narrow windows and large text, and the scene stays sharp. story.spec.ts checks that nothing moves.

import { expect, test, type Page } from './shared-tab';
import { FRAME, frames, openHost, openSettings, openSim, picture, settle, showTimeline, SIMS, widget } from './sim';
import { complaints } from './site';
import texts from '../../sims/quorum_calculator/texts.json';

type Size = readonly [width: number, height: number];

/** Returns when the scene is drawn in its new size. */
async function resize(page: Page, [width, height]: Size): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.waitForFunction((wanted) => {
    const { width, height, clientWidth, clientHeight } = document.querySelector<HTMLCanvasElement>('#canvas')!;
    return innerWidth === wanted && Math.abs(width - clientWidth) <= 1 && Math.abs(height - clientHeight) <= 1;
  }, width);
}

/** What reaches beyond the sides of the window, and what is too small to be pressed. */
const misfits = (page: Page) =>
  page.evaluate(() => {
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
    const outside = shown('.page :is(h1, .waits, #sentence, .pane, .control, .figure > *, button, .clock)').filter((each) => {
      const { left, right } = each.getBoundingClientRect();
      // The scene clips the buttons over it.
      return !each.closest('.spots, .targets') && (left < -0.5 || right > innerWidth + 0.5);
    });
    const small = shown('.page :is(a, button, input, select)').filter((each) => {
      const { width, height } = each.getBoundingClientRect();
      return Math.min(width, height) < 23.5;
    });
    const named = (each: Element) => (each.closest('.control') ?? each).outerHTML.slice(0, 80);
    const scrolls = document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : [];
    return [...scrolls, ...outside.map((each) => `outside: ${named(each)}`), ...small.map((each) => `small: ${named(each)}`)];
  });

async function expectEveryViewToFit(page: Page, where: string): Promise<void> {
  for (const tab of await page.locator('[role=tab]:not([hidden])').all()) {
    await tab.dispatchEvent('click');
    expect.soft(await misfits(page), `${await tab.textContent()} ${where}`).toEqual([]);
  }
  for (const { value } of await page.locator('.picker option').evaluateAll((all) => all.slice(1).map((each) => ({ value: each.getAttribute('value')! })))) {
    await page.locator('.picker select').selectOption(value);
    expect.soft(await misfits(page), `${value} ${where}`).toEqual([]);
  }
  await page.locator('#scene-tab').dispatchEvent('click');
  await showTimeline(page);
  for (const popover of await page.locator('#settings, #more, #menu, .tries:not([hidden])').all()) {
    await popover.evaluate((each: HTMLElement) => each.showPopover());
    expect.soft(await misfits(page), `${await popover.evaluate(({ id, className }) => id || className)} ${where}`).toEqual([]);
    await page.keyboard.press('Escape');
  }
}

for (const id of SIMS) {
  test(`${id} fits from 320 px on`, async ({ page }) => {
    const said = complaints(page, /./);
    await page.setViewportSize({ width: 320, height: 640 });
    await openSim(page, '', `/sims/${id}/main.html`);
    await expectEveryViewToFit(page, 'at 320 px');
    // As in the browser's settings.
    await (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } });
    await resize(page, [640, 1280]);
    await expect(page.locator('body')).toHaveCSS('font-size', '32px');
    await expect.poll(() => misfits(page), 'with text at 200%').toEqual([]);
    expect(said).toEqual([]);
  });
}

test("below 320 px a story's board keeps its smallest size, and only the board scrolls sideways", async ({ page }) => {
  await page.setViewportSize({ width: 305, height: 640 });
  await openSim(page, '?story=1');
  await settle(page);
  const overflow = (selector: string) => page.locator(selector).evaluate((each) => each.scrollWidth - each.clientWidth);
  expect((await page.locator('#canvas').boundingBox())!.width).toBe(320);
  expect([await overflow('.page'), await overflow('html')]).toEqual([0, 0]);
  await page.locator('.stage').hover();
  // A real wheel sends a series of events, so keep turning it until the board has scrolled.
  await expect(async () => {
    await page.mouse.wheel(50, 0);
    expect((await page.locator('#canvas').boundingBox())!.x).toBeLessThanOrEqual(-15);
  }).toPass();
});

test('in a low frame the scene gives way, not the sentence or the buttons', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 800 });
  const frame = await openHost(page, `<style>iframe { border: 0 }</style>${FRAME}`);
  const heightOf = async (selector: string) => (await frame.locator(selector).boundingBox())!.height;
  const [scene, sentence] = [await heightOf('#canvas'), await heightOf('#sentence')];
  await page.locator('iframe').evaluate((frame) => frame.setAttribute('height', '520'));
  await expect.poll(() => heightOf('.layout')).toBe(520);
  expect(await heightOf('#canvas')).toBeLessThan(scene);
  expect(await heightOf('#sentence')).toBe(sentence);
  for (const each of await frame.getByRole('button').all()) await expect(each).toBeInViewport({ ratio: 1 });
});

test('a browser’s translation reaches every word outside the scene, and stays while the text is the same', async ({ page }) => {
  await openSim(page, '?question=availability&do=w=2@0,simulate-write@0&at=4&paused=1');
  await expect(page.locator('#happened')).toContainText(texts.simulate_write);
  // As Chrome does it: each text becomes an element.
  const translated = await page.evaluate(() => {
    const walker = document.createTreeWalker(document.querySelector('.page')!, NodeFilter.SHOW_TEXT);
    const texts: Text[] = [];
    while (walker.nextNode()) texts.push(walker.currentNode as Text);
    return texts.filter(({ data, parentElement }) => data.trim() && parentElement!.translate).map((text) => {
      text.replaceWith(Object.assign(document.createElement('font'), { textContent: '¤' }));
      return text.data;
    });
  });
  const english = async () => (await page.locator('.page').innerText()).split(/[¤\n\t]/).map((text) => text.trim()).filter(Boolean);
  expect(await english()).toEqual([]);

  await page.evaluate(() => microsim.set('node-availability', 90));
  await expect(widget(page, 'node-availability')).toContainText('90');
  await expect(page.locator('#happened')).toContainText('90');
  await expect(widget(page, 'simulate-write')).toHaveText('¤');
  await expect(page.locator('#sentence')).toHaveText(/^[¤ ]+$/);
  // Single words and numbers may be new in their place.
  expect((await english()).filter((text) => / \D/.test(text) && translated.includes(text))).toEqual([]);
});

test('with forced colors, the chosen option and the timeline’s icons can be seen', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openSim(page, '?paused=1');
  await openSettings(page);
  const colors = async (selector: string, pseudo?: string) =>
    page.locator(selector).first().evaluate((each, pseudo) => getComputedStyle(each, pseudo).backgroundColor.match(/\d+/g)!.slice(0, 3), pseudo);
  const paper = await colors('body');
  expect(await colors('[role=radiogroup] :checked + span')).not.toEqual(paper);
  expect(await colors('[role=radiogroup] :not(:checked) + span')).toEqual(paper);
  expect(await colors('.pause', '::before')).not.toEqual(paper);
});

for (const deviceScaleFactor of [1.5, 3]) {
  test.describe(() => {
    test.use({ deviceScaleFactor });
    test(`at ${deviceScaleFactor} device pixels per pixel the picture is sharp`, async ({ page }) => {
      await openSim(page);
      await settle(page);
      const lacking = await page.locator('#canvas').evaluate(({ width, height, clientWidth, clientHeight }: HTMLCanvasElement) =>
        [width - clientWidth * devicePixelRatio, height - clientHeight * devicePixelRatio].map(Math.abs),
      );
      expect(Math.max(...lacking)).toBeLessThanOrEqual(1);
    });
  });
}

test('the picture follows the width of its window and of its container', async ({ page }) => {
  await page.setViewportSize({ width: 500, height: 800 });
  await openSim(page);
  await settle(page);
  const fresh = await picture(page);
  await resize(page, [700, 800]);
  await page.evaluate(() => (document.body.style.width = '500px'));
  await expect.poll(async () => (await picture(page)).equals(fresh)).toBe(true);
});

test('in a page of another width everything is in its place at once, without an animation', async ({ page }) => {
  await openSim(page, '?paused=1', '/sims/replication-topology-comparison/main.html');
  await settle(page);
  const before = await frames(page);
  await resize(page, [640, 800]);
  await settle(page);
  // The animation takes a quarter of a second: fifteen frames if nothing else uses the machine.
  expect((await frames(page)) - before).toBeLessThan(8);
});

test('a window that moves to a screen with another pixel ratio stays sharp', async ({ page }) => {
  await openSim(page);
  const width = () => page.locator('#canvas').evaluate((canvas: HTMLCanvasElement) => canvas.width);
  const before = await width();
  const client = await page.context().newCDPSession(page);
  await client.send('Emulation.setDeviceMetricsOverride', { width: 700, height: 801, deviceScaleFactor: 2, mobile: false });
  await expect.poll(width).toBe(2 * before);
});

test('the header links home, and its menu to the next figure and the student page', async ({ page }) => {
  await openSim(page);
  await page.locator('.dots').click();
  const paths = await page.locator('header a:visible').evaluateAll((all) => all.map((each) => (each as HTMLAnchorElement).pathname));
  expect(paths).toEqual(['/index.html', '/sims/split-brain-scenario/main.html', '/sims/quorum-calculator/students.html']);
});

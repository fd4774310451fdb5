// One sentence, one scene, one button: the first screen fits, nothing on it jumps, and its words are text.

import { expect, test, type Page } from '@playwright/test';
import { button, FRAME, frames, openHost, openSim, picture, pixels, settle, SIMS, widget } from './sim';
import { complaints } from './site';
import texts from '../../sims/quorum_calculator/texts.json';

type Size = readonly [width: number, height: number];

const LAPTOP: Size = [1000, 600];
const COURSE: Size = [760, 512];
const PHONE: Size = [390, 640];
const SLIDE: Size = [760, 456];

/** Returns when the scene is drawn in its new size. */
async function resize(page: Page, [width, height]: Size): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.waitForFunction((wanted) => {
    const { width, height, clientWidth, clientHeight } = document.querySelector<HTMLCanvasElement>('#canvas')!;
    return innerWidth === wanted && Math.abs(width - clientWidth) <= 1 && Math.abs(height - clientHeight) <= 1;
  }, width);
}

/** What can be pressed outside the scene; a choice counts once. */
const pressable = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('a[href], button, select, input:not([type=radio]), [role=radiogroup]')]
      .filter((each) => each.checkVisibility({ visibilityProperty: true }) && !each.closest('.scene, :disabled, [aria-disabled=true]'))
      .map((each) => each.ariaLabel ?? (each.closest('.control') ?? each).textContent),
  );

/** Does what the sentence says a dozen times, from the beginning, and returns what was wrong on the way. */
const followHints = (page: Page) =>
  page.evaluate(async () => {
    const faults = new Set<string>();
    const part = (selector: string) => document.querySelector(selector)!;
    const said = () => part('#sentence').textContent!.trim();
    const find = (id?: string) => microsim.controls().find((each) => each.id === id);
    const inSight = ({ left, top, right, bottom }: DOMRect) =>
      left >= 0 && top + scrollY >= 0 && right <= innerWidth && bottom + scrollY <= innerHeight + 0.5;
    const places = new Map<Element, string>();
    microsim.reset();
    microsim.pause();
    for (let step = 0; step < 12; ++step) {
      const { words, control: id, value } = microsim.hint();
      const patience = performance.now() + 5000;
      do await new Promise(requestAnimationFrame);
      while (said() !== words && performance.now() < patience);
      if (said() !== words) return [`the sentence is not “${words}”`];
      await new Promise(requestAnimationFrame); // the scene says where its parts are

      for (const each of ['#sentence', '#canvas']) {
        if (!inSight(part(each).getBoundingClientRect())) faults.add(`${each} is out of sight`);
      }
      const control = find(id);
      const scene = part('#canvas').getBoundingClientRect();
      const [x, y, width, height] = control?.rect ?? [-Infinity, 0, 0, 0];
      if (control && !inSight(new DOMRect(scene.x + x, scene.y + y, width, height))) faults.add(`${id} is out of sight: ${words}`);
      if (innerWidth >= 700 && part('.first').clientHeight > 520) faults.add(`higher than 520 px: ${words}`);
      for (const each of document.querySelectorAll('.controls > .control :is(button, input, select), .first :is(.disclosure, .round, .sign)' + (innerWidth < 700 ? '' : ', .tabs button'))) {
        const { left, top } = each.getBoundingClientRect();
        const place = `${Math.round(left)}, ${Math.round(top + scrollY)}`;
        const before = places.get(each) ?? place;
        if (place !== before) faults.add(`${each.ariaLabel ?? each.textContent} moves from ${before} to ${place}: ${part('#sentence').textContent}`);
        places.set(each, place);
      }

      if (!control?.enabled || id === 'pause') {
        // Watch until there is another sentence.
        for (let seconds = 0.01; seconds < 100 && microsim.hint().words === words; seconds *= 1.5) microsim.advance(seconds);
      } else if (control.kind === 'button') {
        microsim.press(control.id);
        if (id === 'find') microsim.advance(0); // finishes the search, whose sentence changes with each run
      } else {
        const others = control.options ?? (control.kind === 'toggle' ? [true, false] : [control.max!, control.min!]);
        microsim.set(control.id, value ?? others.find((other) => other !== control.value)!);
      }
    }
    return [...faults];
  });

/** What reaches beyond the sides of the window, and what is too small to be pressed. */
const misfits = (page: Page) =>
  page.evaluate(() => {
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
    const outside = shown('.page :is(h1, .waits, #sentence, .pane, .control, .figure *, button, .clock)').filter((each) => {
      const { left, right } = each.getBoundingClientRect();
      return left < -0.5 || right > innerWidth + 0.5;
    });
    const small = shown('.page :is(a, button, input, select)').filter((each) => {
      const { width, height } = each.getBoundingClientRect();
      return Math.min(width, height) < 23.5;
    });
    const named = (each: Element) => (each.closest('.control') ?? each).outerHTML.slice(0, 80);
    const scrolls = document.documentElement.scrollWidth > innerWidth ? ['the page scrolls sideways'] : [];
    return [...scrolls, ...outside.map((each) => `outside: ${named(each)}`), ...small.map((each) => `small: ${named(each)}`)];
  });

async function expectPanelsToFit(page: Page, where: string): Promise<void> {
  for (const tab of await page.locator('.tabs button:visible').all()) {
    if ((await tab.getAttribute('aria-expanded')) === 'false') await tab.dispatchEvent('click');
    if ((await tab.getAttribute('aria-controls')) === 'experiments') {
      await page.evaluate(() => microsim.set('question', 'all'));
      await expect(page.locator('#experiments [aria-expanded=false]')).toHaveCount(0);
    }
    expect.soft(await misfits(page), `${await tab.textContent()} ${where}`).toEqual([]);
  }
}

for (const id of SIMS) {
  test(`${id} fits from 320 px on, and the control that the sentence names is in sight`, async ({ page }) => {
    const said = complaints(page, /./);
    await openSim(page, '', `/sims/${id}/main.html`);
    const isSpecified = (await page.locator('.specified').count()) > 0;
    const ofEditor = id === 'write-a-node' ? 5 : 0; // Task, Hint, Pieces, Output, Download
    const things = await pressable(page);
    expect.soft(things.length, things.join(', ')).toBeLessThanOrEqual(isSpecified ? 12 : 9 + ofEditor);
    expect.soft((await page.locator('.first').boundingBox())!.height, 'at 700 px').toBeLessThanOrEqual(520);
    const { data } = await pixels(page);
    expect(new Set(new Uint32Array(data.buffer, data.byteOffset, data.length / 4)).size, 'colours').toBeGreaterThan(100);

    await resize(page, SLIDE);
    expect.soft((await page.locator('.first').boundingBox())!.height, 'on a slide').toBeLessThanOrEqual(SLIDE[1]);
    expect.soft((await page.locator('#canvas').boundingBox())!.height).toBeGreaterThanOrEqual(isSpecified ? 150 : 240);

    for (const size of [LAPTOP, COURSE, PHONE]) {
      await resize(page, size);
      expect.soft(await followHints(page), size.join(' × ')).toEqual([]);
    }

    await resize(page, [320, 640]);
    await expectPanelsToFit(page, 'at 320 px');
    // As in the browser's settings.
    await (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } });
    await resize(page, [640, 800]);
    await expect(page.locator('body')).toHaveCSS('font-size', '32px');
    await expectPanelsToFit(page, 'with text at 200 %');
    expect(said).toEqual([]);
  });
}

test('in a low frame the scene gives way, not the sentence or the buttons', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 800 });
  const frame = await openHost(page, `<style>iframe { border: 0 }</style>${FRAME.replace('quorum-calculator', 'replication-lag')}`);
  const heightOf = async (selector: string) => (await frame.locator(selector).boundingBox())!.height;
  const [scene, sentence] = [await heightOf('#canvas'), await heightOf('#sentence')];
  await page.locator('iframe').evaluate((frame) => frame.setAttribute('height', '456'));
  await expect.poll(() => heightOf('.first')).toBe(456);
  expect(await heightOf('#canvas')).toBeLessThan(scene);
  expect(await heightOf('#sentence')).toBe(sentence);
  for (const each of await frame.getByRole('button').all()) await expect(each).toBeInViewport({ ratio: 1 });
  await frame.getByRole('button', { name: 'Experiments' }).click();
  await expect(frame.locator('#experiments button').first()).toBeInViewport({ ratio: 1 });
});

test('a browser’s translation reaches every word outside the scene, and stays while the text is the same', async ({ page }) => {
  await openSim(page, '?explore=true&do=simulate-write@0&at=4&paused=1');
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

test('with forced colours the next step, the chosen option and the signs of the timeline can be seen', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openSim(page, '?paused=1', '/sims/sharding-strategies/main.html');
  await expect(page.locator('.controls .next button')).toHaveCSS('outline-style', 'double');
  const colours = async (selector: string, pseudo?: string) =>
    page.locator(selector).first().evaluate((each, pseudo) => getComputedStyle(each, pseudo).backgroundColor.match(/\d+/g)!.slice(0, 3), pseudo);
  const paper = await colours('body');
  expect(await colours('[role=radiogroup] :checked + span')).not.toEqual(paper);
  expect(await colours('[role=radiogroup] :not(:checked) + span')).toEqual(paper);
  for (const sign of ['.pause', '.tabs button']) expect(await colours(sign, '::before')).not.toEqual(paper);
  // The focus looks different from the next step.
  await button(page, 'Play').focus();
  await expect(button(page, 'Play')).toHaveCSS('outline-style', 'solid');
  await page.locator('.controls .next button').focus();
  await expect(page.locator('.controls .next button')).toHaveCSS('outline-style', 'solid');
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

test('the back link is visible in a tab, and hidden in a frame', async ({ page }) => {
  await openSim(page);
  await expect(page.getByRole('link', { name: 'Back to the lesson plan' })).toBeVisible();
  const frame = await openHost(page, FRAME);
  await expect(frame.getByRole('link', { name: 'Back to the lesson plan' })).toBeHidden();
});

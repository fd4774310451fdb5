// How large a sim is drawn: on a projector, in a slide, in a page with zoom.

import { expect, test, type Frame, type Locator, type Page } from './shared-tab';
import { FRAME, openHost, openSim, settle, showChips, state, target } from './sim';
import controlTexts from '../../web/controls/texts.json';

const WITH_TOOLTIPS = '/sims/gossip-protocol-spread/main.html';

const heightOf = async (page: Page | Frame, selector: string) => (await page.locator(selector).first().boundingBox())!.height;
const buttonHeight = (page: Page | Frame) => heightOf(page, '.controls .button');

/** Expects the keyboard's control of a node where `rect` says, and the node itself there for the mouse. */
async function expectAligned(page: Page): Promise<void> {
  await settle(page);
  const scene = (await page.locator('#canvas').boundingBox())!;
  const { x, y, width, height } = (await target(page, 'node-5-down').boundingBox())!;
  const { rect, value } = await page.evaluate(() => {
    const node = microsim.controls().find(({ id }) => id === 'node-5-down')!;
    return { rect: node.rect!, value: node.value };
  });
  [x - scene.x, y - scene.y, width, height].forEach((length, i) => expect(Math.abs(length - rect[i]!)).toBeLessThan(1.5));
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect.poll(async () => (await state(page)).nodes[4]).toMatchObject({ down: !value });
}

async function resizeCanvas(page: Page, width: number, height: number, canvas = '#canvas'): Promise<void> {
  const size = { width: `${width}px`, height: `${height}px` };
  await page.locator(canvas).evaluate(({ style }, size) => void Object.assign(style, size), size);
  await settle(page);
}

/** Expects a focused details slider to be where focusing it again puts it, and no longer at `before`. */
async function expectFollowed(details: Locator, before: unknown): Promise<void> {
  const followed = await details.boundingBox();
  await details.blur();
  await details.focus();
  expect(followed).toEqual(await details.boundingBox());
  expect(followed).not.toEqual(before);
}

test('a sim alone in a large window fills it, including text and controls', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await openSim(page);
  await showChips(page);
  expect((await page.locator('#canvas').boundingBox())!.width).toBeGreaterThan(0.65 * 1920);
  expect(await heightOf(page, '.layout')).toBe(1080);
  expect(await heightOf(page, 'main')).toBeLessThanOrEqual(1080);
  await expectAligned(page);
  // It follows the size of the window, but does not shrink below its normal size. A 4:3 projector gets a low frame's
  // layout, whose buttons are 38 px high.
  for (const [width, height, button] of [[2720, 1440, 80], [1280, 720, 40], [1024, 768, 1.25 * 38], [700, 1400, 40]] as const) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => buttonHeight(page)).toBe(button);
  }
});

/**
 * To a page, zooming is a smaller window with a higher pixel ratio. Chromium keeps the sizes of the screen and the outer
 * window, and Firefox divides them too.
 */
async function emulateZoom(page: Page, browser: 'Chromium' | 'Firefox', width: number, height: number) {
  await page.setViewportSize({ width, height });
  await page.addInitScript(([width, height, dividesAll]) => {
    const size = (pixels: number) => ({ get: () => Math.round(pixels / (dividesAll ? devicePixelRatio : 1)) });
    Object.defineProperties(window, { outerWidth: size(width), outerHeight: size(height + 90) });
    Object.defineProperty(screen, 'width', size(width));
  }, [width, height, browser === 'Firefox'] as const);
  const client = await page.context().newCDPSession(page);
  return async (zoom: number) => {
    const size = { width: Math.round(width / zoom), height: Math.round(height / zoom) };
    await client.send('Emulation.setDeviceMetricsOverride', { ...size, deviceScaleFactor: zoom, mobile: false });
    await settle(page);
  };
}

const inDevicePixels = (page: Page) =>
  page.evaluate(() => ({
    text: devicePixelRatio * parseFloat(getComputedStyle(document.documentElement).fontSize),
    sceneWidth: devicePixelRatio * document.querySelector('#canvas')!.clientWidth,
    sceneHeight: devicePixelRatio * document.querySelector('#canvas')!.clientHeight,
  }));

for (const [browser, width, height] of [['Chromium', 1920, 1080], ['Firefox', 1920, 1080], ['Chromium', 1366, 700]] as const) {
  test(`at ${width} px, ${browser}'s zoom enlarges a figure's text and scene, and a reload keeps it`, async ({ page }) => {
    const zoomTo = await emulateZoom(page, browser, width, height);
    await openSim(page);
    const before = await inDevicePixels(page);
    await zoomTo(1.25);
    expect((await inDevicePixels(page)).sceneWidth / before.sceneWidth).toBeGreaterThan(1.05);
    await expect(page.locator('.controls')).toBeInViewport({ ratio: 0.99 });

    await zoomTo(1.5);
    const { sceneWidth, sceneHeight } = await inDevicePixels(page);
    expect(Math.min(sceneWidth / before.sceneWidth, sceneHeight / before.sceneHeight)).toBeGreaterThan(1.1);

    for (const zoom of [1.5, 0.8]) {
      await zoomTo(zoom);
      const zoomed = await inDevicePixels(page);
      expect(zoomed.text / before.text).toBeCloseTo(zoom);
      await openSim(page);
      expect(await inDevicePixels(page), `reloaded at ${zoom}`).toEqual(zoomed);
    }
  });
}

test('in a frame a sim is as large as its address says', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  const high = FRAME.replace(/height="\d+"/, 'height="900"');
  const plain = await openHost(page, high);
  expect(await buttonHeight(plain)).toBe(40);
  const large = await openHost(page, high.replace('main.html', 'main.html?scale=1.5'));
  expect(await buttonHeight(large)).toBe(60);
  expect(await large.evaluate(() => microsim.link('settings'))).toContain('&scale=1.5');
});

test('a larger text size in the browser also applies to the picture', async ({ page }) => {
  await page.setViewportSize({ width: 500, height: 600 });
  await openSim(page);
  await showChips(page);
  const node = await heightOf(page, '[data-target]');
  await (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await page.setViewportSize({ width: 1000, height: 1200 });
  await expectAligned(page);
  expect(await buttonHeight(page)).toBe(80);
  expect((await heightOf(page, '[data-target]')) / node).toBeCloseTo(2, 1);
});

test('if the scene grows without changing its layout, the buttons over it follow', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 1200 });
  await openSim(page);
  await showChips(page);
  // A canvas this short shows the scene scaled down, so doubling it changes only the scale.
  await resizeCanvas(page, 300, 100);
  await resizeCanvas(page, 600, 200);
  await expectAligned(page);
});

for (const [change, width, height] of [['scale', 600, 200], ['layout', 640, 360]] as const) {
  test(`if a resize changes the scene's ${change}, the focus ring of its details follows`, async ({ page }) => {
    await page.setViewportSize({ width: 1000, height: 1200 });
    await openSim(page, '?nodes=16', WITH_TOOLTIPS);
    const details = page.getByRole('slider', { name: controlTexts.picture_details });
    await resizeCanvas(page, 300, 100);
    await details.focus();
    const before = await details.boundingBox();
    await resizeCanvas(page, width, height);
    await expectFollowed(details, before);
    expect((await details.boundingBox())!.width).toBeGreaterThan(before!.width);
  });
}

test('if a chart is resized, the focus ring of its details follows', async ({ page }) => {
  await openSim(page);
  await page.evaluate(() => {
    microsim.press('simulate-write');
    microsim.advance(20);
    microsim.set('diagram', true);
  });
  const details = page.locator('#messages .details input');
  await details.waitFor({ state: 'attached' });
  await settle(page);
  await details.focus();
  await page.keyboard.press('End');
  const before = await details.boundingBox();
  await resizeCanvas(page, 400, 240, '#messages canvas');
  await expectFollowed(details, before);
});

test('a tooltip that was dismissed with Escape stays closed when the scene is resized', async ({ page }) => {
  await openSim(page, '?nodes=16', WITH_TOOLTIPS);
  await settle(page);
  await page.getByRole('slider', { name: controlTexts.picture_details }).focus();
  await expect(page.getByRole('tooltip')).toBeVisible();
  await page.keyboard.press('Escape');
  await resizeCanvas(page, 500, 300);
  await expect(page.getByRole('tooltip')).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('tooltip')).toBeVisible();
});

test('an invalid scale is ignored, with one line of explanation', async ({ page }) => {
  for (const scale of ['7', '0.5', '1e0']) {
    await openSim(page, `?scale=${scale}`);
    await expect(page.locator('.notice p')).toHaveText(`Ignored “scale=${scale}”: expected a number from 1 to 2.`);
    expect(await buttonHeight(page)).toBe(40);
  }
});

test('if styles zoom the page or enlarge its text, the picture and its controls stay aligned', async ({ page }) => {
  await page.setViewportSize({ width: 1000, height: 1200 });
  await openSim(page, '?scale=1');
  await showChips(page);
  for (const style of [{ fontSize: '200%' }, { fontSize: '', zoom: '1.5' }]) {
    await page.evaluate((style) => void Object.assign(document.documentElement.style, style), style);
    await expectAligned(page);
  }
});

// A sim in a book on a phone: scrolling, stopping a scroll and pinching make no move, and a double tap makes one. All sims
// share this code, so each test uses the one that shows the fault best.

import { expect, test, type Frame, type Page } from '@playwright/test';
import { centerOf, line, moved, Pointer } from './pointers';
import { commands, openHost, openPlain, settle, SITE, target } from './sim';
import stage from '../../sims/stage/texts.json';

test.use({ hasTouch: true, viewport: { width: 400, height: 800 } });

const ORIGINS = { 'its own site': '', 'another site': SITE };
const LINKS = 'split-brain-scenario/main.html?task=split';
const ENVELOPES = 'paxos/main.html?story=1';
const MOVABLE = 'consistency-levels/main.html?task=own&do=post@0&at=70';

/** The frame is tall enough to have nothing of its own to scroll. */
async function openInBook(page: Page, path: string, origin = SITE): Promise<Frame> {
  const iframe = `<iframe src="${origin}/sims/${path}" width="360" height="680"></iframe>`;
  const frame = await openHost(page, `${iframe}<p style="height: 9000px">The chapter goes on.</p>`);
  await page.evaluate(() => scrollTo(0, 0)); // a reload restores the position
  await settle(frame);
  return frame;
}

const scrolled = (page: Page) => page.evaluate(() => scrollY);

for (const [kind, path] of [
  ['link', LINKS],
  ['envelope', ENVELOPES],
  ['drag', MOVABLE],
] as const) {
  test(`a flick that starts on a target of the kind ${kind} scrolls the book and makes no move`, async ({ page }) => {
    const frame = await openInBook(page, path);
    const before = await commands(frame);
    const start = await centerOf(frame.locator(`[data-kind=${kind}]`).first());
    await (await Pointer.on(page, 'finger')).flick(line(start, 0, -60));
    await expect.poll(() => scrolled(page)).toBeGreaterThan(0);
    expect(await commands(frame)).toBe(before);
    await expect(frame.getByRole('tooltip')).toBeHidden();
  });
}

test('a finger that rests on an envelope can drag it up or down', async ({ page }) => {
  const frame = await openInBook(page, ENVELOPES);
  const [finger, before] = [await Pointer.on(page, 'finger'), await commands(frame)];
  const start = await centerOf(frame.locator('[data-kind=envelope]').first());
  await finger.flick(line(start, 0, -60), 300);
  await expect(frame.locator('#news')).toHaveText(stage.touch_wrong_way);
  await finger.flick(line(start, 0, 60), 300);
  await expect.poll(() => commands(frame)).toBe(before + 1);
  expect(await scrolled(page)).toBe(0);
});

for (const [site, origin] of Object.entries(ORIGINS)) {
  test(`in a book from ${site}, a touch that stops a scroll makes no move, and the next one does`, async ({ page }) => {
    const frame = await openInBook(page, 'quorum-calculator/main.html?story=0', origin);
    // The frame stays in place while the book moves, so that a busy machine can't miss the target.
    await page.addStyleTag({ content: 'body { height: 90000px } iframe { position: sticky; top: 8px }' });
    await frame.locator('.chips-toggle').dispatchEvent('click');
    await settle(frame);
    const finger = await Pointer.on(page, 'finger');
    for (const thing of [target(frame, 'node-3-down'), frame.locator('[data-id=n] input')]) {
      const [before, at] = [await commands(frame), moved(await centerOf(thing), 15, 0)];
      const top = await scrolled(page);
      await finger.flick(line({ x: 385, y: 700 }, 0, -600));
      await page.waitForFunction((flicked) => scrollY > flicked, top + 650);
      await finger.swipe(at);
      await settle(frame);
      expect(await commands(frame)).toBe(before);
      await finger.swipe(moved(at, -2, 0));
      await expect.poll(() => commands(frame)).toBe(before + 1);
    }
  });

  test(`in a book from ${site}, a pinch with one finger on the scene makes no move`, async ({ page }) => {
    const frame = await openInBook(page, LINKS, origin);
    const [before, link] = [await commands(frame), await centerOf(target(frame, 'cut-1-2'))];
    await (await Pointer.on(page, 'finger')).spread(moved(link, 24, 0), { x: 345, y: 740 });
    await settle(frame);
    expect(await commands(frame)).toBe(before);
  });

  test(`in a book from ${site}, a tap on the book closes the menu`, async ({ page }) => {
    const frame = await openInBook(page, LINKS, origin);
    for (const press of [page.touchscreen.tap.bind(page.touchscreen), page.mouse.click.bind(page.mouse)]) {
      await frame.locator('.dots').press('Enter');
      await frame.locator('#menu button:visible').first().focus();
      await press(200, 760);
      await expect(frame.locator('#menu')).toBeHidden();
      await expect(page.locator('iframe')).not.toBeFocused();
    }
  });
}

test('a sideways slice cuts a link even where touch-action does not hold the swipe, as in WebKit', async ({ page }) => {
  const frame = await openInBook(page, LINKS);
  // Now Chromium too takes any swipe that the page doesn't refuse to scroll.
  await frame.evaluate(() => {
    for (const each of document.querySelectorAll<HTMLElement>('#canvas, [data-target]'))
      each.style.touchAction = 'auto';
  });
  const start = moved(await centerOf(target(frame, 'cut-1-2')), 40, 24);
  await (await Pointer.on(page, 'finger')).flick(line(start, -80, -48, 8));
  await expect.poll(() => frame.evaluate(() => microsim.link('moment'))).toContain('cut-1-2@');
  expect(await scrolled(page)).toBe(0);
});

for (const device of ['finger', 'mouse'] as const) {
  test(`a double tap with a ${device} makes one move, except on a button or a stepper`, async ({ page }) => {
    const pointer = await Pointer.on(page, device);
    for (const [path, selector, moves] of [
      [LINKS, '[data-target=cut-1-2]', 1],
      ['replication-lag/main.html?story=0', '.controls [type=checkbox]', 1],
      ['quorum-calculator/main.html?task=shrink', '[data-target="r-"]', 2],
      ['consistent-hash-ring/main.html?story=0', '.controls [data-id=add-node] button', 2],
    ] as const) {
      await openPlain(page, '&paused=1', `/sims/${path}`);
      await settle(page);
      const before = await commands(page);
      await pointer.doubleTap(await centerOf(page.locator(selector)));
      await settle(page);
      expect((await commands(page)) - before, selector).toBe(moves);
    }
  });
}

// Chromium does neither of these, so the events are made up.
for (const [kind, drift, lastEvent] of [
  ['that drifts sideways, and so gets no click,', 2, undefined],
  ['that iOS takes for hovering', 0, 'mousemove'],
] as const) {
  test(`a tap ${kind} makes its move`, async ({ page }) => {
    const frame = await openInBook(page, LINKS);
    const before = await commands(frame);
    const link = frame.locator('[data-kind=link]').first();
    const isScrollRefused = await link.evaluate(
      (link, [drift, lastEvent]) => {
        const { x, y, width, height } = link.getBoundingClientRect();
        const at = (dx: number) => ({ clientX: x + width / 2 + dx, clientY: y + height / 2, bubbles: true });
        const point = (type: string, dx: number, buttons = 1) =>
          link.dispatchEvent(new PointerEvent(type, { ...at(dx), buttons, pointerType: 'touch', isPrimary: true }));
        point('pointerdown', 0);
        point('pointermove', drift);
        const isAllowed = link.dispatchEvent(new TouchEvent('touchmove', { bubbles: true, cancelable: true }));
        point('pointerup', drift, 0);
        if (lastEvent) link.dispatchEvent(new MouseEvent(lastEvent, at(0)));
        return !isAllowed;
      },
      [drift, lastEvent] as const,
    );
    expect(isScrollRefused).toBe(drift > 0);
    await expect.poll(() => commands(frame)).toBe(before + 1);
  });
}

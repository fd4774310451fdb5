// The five specified sims as figures in a book: what they show at first, and how they fit into their host.

import { expect, test, type Frame, type Page } from './shared-tab';
import { PNG } from 'pngjs';
import texts from '../../web/controls/texts.json';
import { commands, openHost, openPlain, openSettings, QUORUM, settle, showChips, SITE, SPECIFIED, state, target, untilReady, widget } from './sim';
import { isDark } from './site';

const LINE_OF_TEXT = 24;

/** The height of the tallest run of rows in which every pixel has the page's color. */
async function tallestBlankBand(page: Page): Promise<number> {
  const { width, height, data } = PNG.sync.read(await page.screenshot());
  const blank = Buffer.alloc(4 * width, 255);
  let [run, tallest] = [0, 0];
  for (let y = 0; y < height; ++y) {
    run = blank.equals(data.subarray(4 * width * y, 4 * width * (y + 1))) ? run + 1 : 0;
    tallest = Math.max(tallest, run);
  }
  return tallest;
}

/** Opens a page of the sims' own origin, and returns the sim in its frame. */
async function openBook(page: Page, html: string): Promise<Frame> {
  await page.route(`${SITE}/book.html`, (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html>${html}` }));
  await page.goto('/book.html');
  await untilReady(page.frames()[1]!);
  return page.frames()[1]!;
}

const frameOf = (query = '', attributes = '') => `<iframe src="${SITE}${QUORUM}${query}" width="688" height="642" ${attributes}></iframe>`;

for (const [id, specified] of Object.entries(SPECIFIED)) {
  test(`${id} fills its frame, with one menu, one goal, one link to the story and at most one control of ours`, async ({ page }) => {
    await page.setViewportSize({ width: 688, height: 642 });
    await openPlain(page, '', `/sims/${id}/main.html`);
    await settle(page);
    // The status line has room for a second line, which is one more line of text.
    expect(await tallestBlankBand(page)).toBeLessThanOrEqual(LINE_OF_TEXT + 12);
    await expect(page.locator('.page button:visible:not(.control *, [data-target], .goals *)')).toHaveCount(2);
    await expect(page.locator('.goals button:visible')).toHaveCount(2); // Start, and another goal
    const shown = await page.locator('.controls > .control').evaluateAll((all) => all.map(({ dataset }) => dataset.id!));
    // The Quorum Calculator's specification implies buttons to write and to read, without naming them.
    const ours = shown.filter((each) => !specified.includes(each) && !/^(simulate-write|simulate-read|reset)$/.test(each));
    expect(ours.length).toBeLessThanOrEqual(1);

    await openSettings(page);
    await expect(page.locator('#settings')).toBeInViewport({ ratio: 1 });
    expect((await page.locator('#canvas').boundingBox())!.width, 'Settings leaves room for the narrow board').toBeGreaterThan(360);
    await page.setViewportSize({ width: 940, height: 642 }); // wider than the figure grows
    await expect(page.locator('#settings')).toBeInViewport({ ratio: 1 });
  });
}

test('chips appear after a tap on a node, a Tab into the scene or a choice in the menu, and with only=', async ({ page }) => {
  const chip = target(page, 'node-2-down');
  const isChip = async () => (await chip.boundingBox())!.height < 50;
  // A node's hidden chips all have their targets on it.
  const tapNode = () => chip.click({ force: true });
  for (const reach of [tapNode, () => chip.press('Shift'), () => showChips(page)]) {
    await openPlain(page);
    expect(await isChip()).toBe(false);
    await reach();
    await expect.poll(isChip).toBe(true);
    expect(await commands(page)).toBe(0);
  }
  await chip.click();
  await expect.poll(() => commands(page)).toBe(1);
  await showChips(page);
  await expect.poll(isChip).toBe(false);

  await openPlain(page, '?only=node-2-down');
  expect(await isChip()).toBe(true);
});

test('a specified button returns from Experiments to the scene that it animates', async ({ page }) => {
  await openPlain(page, '?explore=true');
  await widget(page, 'simulate-write').click();
  await expect(page.locator('#canvas')).toBeVisible();
});

test.describe(() => {
  test.use({ colorScheme: 'dark' });

  test('with no script, a same-origin frame follows its host, unless its URL names a theme', async ({ page }) => {
    const frame = await openBook(page, frameOf());
    expect(await isDark(frame)).toBe(false);
    await page.evaluate(() => (document.body.dataset.mdColorScheme = 'slate'));
    await expect.poll(() => isDark(frame)).toBe(true);
    await page.evaluate(() => delete document.body.dataset.mdColorScheme);
    await expect.poll(() => isDark(frame)).toBe(false);

    expect(await isDark(await openBook(page, `<body style="color: white">${frameOf()}`))).toBe(true);
    expect(await isDark(await openBook(page, frameOf('?theme=dark')))).toBe(true);
  });
});

test('Full Screen is offered where the frame allows it, and keeps the run', async ({ page }) => {
  const forbidden = await openHost(page, frameOf());
  await forbidden.locator('.dots').click();
  await expect(forbidden.locator('.opens-share')).toBeVisible();
  await expect(forbidden.locator('.full-screen')).toHaveCount(0);
  const frame = await openHost(page, frameOf('', 'allow="fullscreen"'));
  await frame.evaluate(() => microsim.set('n', 7));
  for (const [name, isFull] of [[texts.full_screen, true], [texts.exit_full_screen, false]] as const) {
    await frame.locator('.dots').click();
    await frame.getByRole('button', { name, exact: true }).click();
    await expect.poll(() => page.evaluate(() => !!document.fullscreenElement)).toBe(isFull);
    expect(await state(frame)).toMatchObject({ n: 7 });
  }
});

test('a menu that first opens in full screen offers to exit it', async ({ page }) => {
  const frame = await openHost(page, frameOf('', 'allow="fullscreen"'));
  await frame.evaluate(() => document.documentElement.requestFullscreen());
  await frame.locator('.dots').click();
  await expect(frame.locator('.full-screen')).toHaveText(texts.exit_full_screen);
});

test("a figure doesn't build its menu, its settings or a puzzle's help until they are opened", async ({ page }) => {
  await openPlain(page);
  await expect(page.locator('.opens-help, #settings *, .hints, .rules, .tries')).toHaveCount(0);
  await openSettings(page);
  await expect(page.locator('.opens-help')).toHaveCount(1);
  await expect(page.locator('#settings .control').first()).toBeVisible();
});

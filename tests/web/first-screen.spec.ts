// What a page shows before its module is there, and what happens to a person's actions meanwhile.

import { expect, test, type Page } from '@playwright/test';
import { button, QUORUM, SIMS, state, storyAction, switchTo, untilReady, widget } from './sim';
import { plain } from '../sentence.mjs';
import texts from '../../sims/quorum_calculator/texts.json';

const MODULE = /\.wasm$/;

/** Holds back files. Returns a function that lets them through. */
async function holdBack(page: Page, files: RegExp): Promise<() => void> {
  let come = () => {};
  const coming = new Promise<void>((resolve) => (come = resolve));
  await page.route(files, (route) => coming.then(() => route.continue()).catch(() => {})); // the page may be gone
  return come;
}

/** Opens a page, and waits only for its first script. */
async function begin(page: Page, address: string): Promise<void> {
  await page.goto(address, { waitUntil: 'commit' });
  await page.locator('main .page').waitFor();
}

const shownControls = (page: Page) =>
  page.locator('.controls > .control:visible').evaluateAll((all) => all.map(({ dataset }) => dataset.id));

test('every file has an empty main, and without the module its page has title, sentence and a button', async ({ page, request }) => {
  await holdBack(page, MODULE);
  for (const id of SIMS) {
    expect(await (await request.get(`/sims/${id}/main.html`)).text(), id).toContain('<main></main>');
    await begin(page, `/sims/${id}/main.html`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(await page.title());
    await expect(page.locator('#sentence:visible'), id).toHaveText(/\w+ \w+/);
    await expect(storyAction(page).first(), id).toBeVisible();
  }
});

test('title and sentence need no script, and buttons come with the first one that can keep a press', async ({ page }) => {
  const come = await holdBack(page, /\.(js|wasm)$/);
  await page.goto(QUORUM, { waitUntil: 'commit' });
  await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length);
  await expect(page.getByRole('heading', { name: texts.title, exact: true, level: 1 })).toBeVisible();
  await expect(page.locator('#sentence:visible')).toHaveText(/\w+ \w+/);
  await expect(page.locator('.loading')).toBeVisible();
  expect(await shownControls(page)).toEqual([]);
  come();
  await untilReady(page);
  await expect(page.locator('.loading')).toHaveCount(0);
});

test('a sim loads its own module and no other', async ({ page }) => {
  const modules: string[] = [];
  page.on('request', (request) => modules.push(...(/sims\/[\w-]+(?=\/[\w.-]+\.wasm$)/.exec(request.url()) ?? [])));
  await page.goto(QUORUM);
  await untilReady(page);
  expect(modules).toEqual(['sims/quorum-calculator']);
});

for (const [what, files] of [['the main script', /page\.\w+\.js$/], ['the module', MODULE]] as const) {
  test(`what a person does before ${what} is there is done once, and the focus stays`, async ({ page }) => {
    const come = await holdBack(page, files);
    await begin(page, QUORUM);
    await widget(page, 'w').getByRole('slider').press('ArrowRight');
    await button(page, texts.simulate_write).click();
    come();
    await untilReady(page);
    const done = () => page.evaluate(() => microsim.history().filter(({ kind }) => kind === 'command'));
    expect(await done()).toMatchObject([{ id: 'w', value: 4 }, { id: 'simulate-write' }]);
    await expect(button(page, texts.simulate_write)).toBeFocused();
    await page.evaluate(() => microsim.advance(60));
    await widget(page, 'r').getByRole('slider').press('ArrowLeft');
    expect((await done()).slice(2)).toMatchObject([{ id: 'r', value: 2 }]);
  });
}

test('the story’s button works before the module has loaded, and nothing moves when it has', async ({ page }) => {
  const come = await holdBack(page, MODULE);
  await page.setViewportSize({ width: 1366, height: 700 });
  await begin(page, `${QUORUM}?story=1`);
  await expect(page.locator('#sentence')).toContainText(plain(texts.write_setup, { dev: texts.dev, n: 5 }));
  const places = () => page.locator('.stage, #canvas, .card, .controls').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
  await storyAction(page).dblclick();
  const before = await places();
  come();
  await untilReady(page);
  await page.evaluate(() => microsim.advance(60));
  expect(await page.evaluate(() => microsim.story().steps.map(({ done }) => done).slice(0, 2))).toEqual([true, false]);
  await expect(page.locator('.card h2')).toBeFocused();
  expect(await places()).toEqual(before);
});

test('the switch works before the module has loaded', async ({ page }) => {
  const come = await holdBack(page, MODULE);
  await begin(page, QUORUM);
  await switchTo(page, 'story');
  come();
  await untilReady(page);
  await expect(page.locator('.card .title')).toHaveText(texts.write_title);
  expect(await page.evaluate(() => microsim.story().steps[0]!.done)).toBe(false);
});

for (const [width, height] of [[1366, 700], [690, 520], [390, 664]] as const) {
  test(`at ${width} px, the Simulation view keeps its layout when the module has loaded`, async ({ page }) => {
    const come = await holdBack(page, MODULE);
    await page.setViewportSize({ width, height });
    await begin(page, QUORUM);
    await expect(widget(page, 'w')).toBeVisible();
    const places = () => page.locator('#canvas, .views, .controls > *').evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
    const before = await places();
    come();
    await untilReady(page);
    expect(await places()).toEqual(before);
  });
}

test('a slider stays in the hand that drags it while the module comes', async ({ page }) => {
  const come = await holdBack(page, MODULE);
  await begin(page, QUORUM);
  const { x, y, width, height } = (await widget(page, 'w').getByRole('slider').boundingBox())!;
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2);
  come();
  await untilReady(page);
  await page.mouse.up();
  expect(await state(page)).toMatchObject({ w: 5 });
});

for (const query of ['do=simulate-write@0', 'at=0', 'only=w', 'guide=own']) {
  test(`?${query} shows no button that it may take away`, async ({ page }) => {
    const come = await holdBack(page, MODULE);
    await begin(page, `${QUORUM}?${query}`);
    expect(await shownControls(page)).toEqual([]);
    come();
    await expect.poll(() => shownControls(page)).toContain('w');
  });
}

test('an English page starts without loading the locale data', async ({ page }) => {
  await page.addInitScript(() => {
    const refuse = () => {
      throw new Error('Intl was used');
    };
    Object.assign(Number.prototype, { toLocaleString: refuse });
    Object.assign(Intl, { NumberFormat: refuse, PluralRules: refuse });
  });
  for (const id of SIMS) {
    await page.goto(`/sims/${id}/main.html`);
    expect(await page.evaluate(() => microsim.ready.then(() => 'ready', String)), id).toBe('ready');
  }
});

test('a link to a moment shows no sentence of the start while its module loads', async ({ page }) => {
  const come = await holdBack(page, MODULE);
  await page.goto(`${QUORUM}?seed=1&do=simulate-write@0&at=4`);
  await expect(page.locator('.loading')).toBeVisible();
  await expect(page.locator('#sentence')).toBeHidden();
  come();
  await untilReady(page);
  expect(await page.evaluate(() => microsim.now)).toBe(4);
});

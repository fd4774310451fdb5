// The sims for every reader, by WCAG 2.2: what people find who use a screen reader, a keyboard, larger text,
// system colors or more contrast. Native tests cover the spoken words for every control of every sim
// (tests/sims/all_sims.cpp), and the contrast of the pictures (tests/sims/stage/draw/theme.cpp).

import AxeBuilder from '@axe-core/playwright';
import { expect, test, type Locator, type Page } from './shared-tab';
import { advance, button, controls, followStory, LAG, openDialog, openHelp, openLinks, openSettings, openSim, openStory, openTab, picture, settle, SIMS, state, storyAction, switchTo, tabTo, takeTurn, target, untilReady, widget } from './sim';
import { fill, sentence, plain } from '../sentence.mjs';
import gossip from '../../sims/gossip_protocol_spread/texts.json';
import texts from '../../sims/quorum_calculator/texts.json';
import split from '../../sims/split_brain_scenario/texts.json';
import stage from '../../sims/stage/texts.json';
import controlTexts from '../../web/controls/texts.json';
import manual from '../../web/page/help/manual.texts.json';
import reader from '../../web/reader/texts.json';

const violations = async (page: Page) =>
  (await new AxeBuilder({ page }).setLegacyMode().analyze()).violations.map(({ id, nodes }) => ({
    id,
    where: nodes.map(({ html }) => html),
  }));

const GOSSIP = '/sims/gossip-protocol-spread/main.html';
const SPLIT = '/sims/split-brain-scenario/main.html';

SIMS.forEach((id, i) => {
  test(`axe finds nothing in ${id}, during its story and in Experiments`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: i % 2 ? 'dark' : 'light' });
    await openStory(page, '', `/sims/${id}/main.html`);
    await takeTurn(page);
    await page.evaluate(() => microsim.pause());
    await settle(page);
    expect(await violations(page)).toEqual([]);
    await switchTo(page, 'simulation');
    if (!(await page.locator('#experiments-tab:not([hidden])').count())) return;
    await openTab(page, 'experiments');
    expect(await violations(page)).toEqual([]);
  });
});

test('axe finds nothing in Settings, Messages, the menu and its dialogs', async ({ page }) => {
  await openSim(page, '?paused=1');
  await button(page, texts.simulate_write).click();
  await openTab(page, 'messages');
  await page.locator('.in-flight summary').click();
  const openers = {
    Settings: () => openSettings(page),
    menu: () => page.locator('.dots').click(),
    Share: () => openLinks(page),
    Help: () => openHelp(page),
    Language: () => openDialog(page, 'language'),
  };
  for (const [name, open] of Object.entries(openers)) {
    await open();
    await page.locator('dialog[open], :popover-open').waitFor();
    expect(await violations(page), name).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

test('axe finds nothing in what a phone folds away', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openSim(page, '', LAG);
  for (const opener of ['.tries-opener', '.more-opener', 'button[data-view=story]', '.route']) {
    await page.locator(opener).click();
    expect(await violations(page), opener).toEqual([]);
    await page.keyboard.press('Escape');
  }
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`axe finds nothing in the story column: a prediction, its verdict, a puzzle and the recap, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width: 1366, height: 700 });
    await openStory(page);
    for (const turns of [6, 2, 5, 2, 40]) {
      await followStory(page, turns);
      await page.mouse.move(0, 0);
      expect(await violations(page)).toEqual([]);
    }
  });

  test(`axe finds nothing around the sims and in one without its picture, ${colorScheme}`, async ({ page }) => {
    test.slow(); // the chapter is a whole book
    await page.emulateMedia({ colorScheme });
    for (const path of ['/', '/chapter.html', '/concepts/quorum.html', '/sims/shared/licences.html']) {
      await page.goto(path);
      expect(await violations(page)).toEqual([]);
    }
    await openSim(page, '?w=9&renderer=none');
    expect(await violations(page)).toEqual([]);
  });
}

test('every control is there for screen readers, with its name, value and range, and only once', async ({ page }) => {
  await openSim(page, '?paused=1');
  await openSettings(page);
  const w = page.getByRole('slider', { name: texts.w, exact: true });
  await expect(w).toHaveAttribute('min', '1');
  await expect(w).toHaveAttribute('max', '5');
  await expect(w).toHaveValue('3');
  const roles = { button: 'button', slider: 'slider', toggle: 'checkbox', choice: 'combobox' } as const;
  for (const { id, kind, label, enabled, rect } of await controls(page)) {
    if (['pause', 'explore', 'question', 'diagram'].includes(id)) continue; // buttons that say what they will do
    const name = { name: label, exact: true };
    const named = page.getByRole(roles[kind], name).or(page.getByRole('radiogroup', name));
    // A target in the scene replaces the control's widget, and is named for its effect.
    if (await target(page, id).count()) {
      await expect(target(page, id), id).toHaveAccessibleName(/\w/);
      await expect(named.and(page.locator(`:not([data-target="${id}"])`)), id).toHaveCount(0);
      continue;
    }
    // What is not shown is hidden from everybody.
    await expect(named, id).toHaveCount(rect ? 1 : 0);
    if (rect && id !== 'reset') await expect(named, id).toHaveAttribute('aria-disabled', `${!enabled}`);
  }
});

test('values and ranges follow the sim, and the focused element stays the same', async ({ page }) => {
  await openSim(page);
  const w = page.getByRole('slider', { name: texts.w, exact: true });
  await w.focus();
  await w.evaluate((element) => element.setAttribute('data-same', 'yes'));
  await page.evaluate(() => microsim.set('n', 7));
  await expect(w).toHaveAttribute('max', '7');
  await page.evaluate(() => microsim.set('w', 7));
  await expect(w).toHaveValue('7');
  await page.evaluate(() => microsim.set('n', 3));
  await expect(w).toHaveValue('3');
  await expect(w).toBeFocused();
  await expect(w).toHaveAttribute('data-same', 'yes');
});

/** Returns what the page's live regions say from now on. */
async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const heard: string[] = ((window as { heard?: string[] }).heard = []);
    for (const region of document.querySelectorAll('[role=status], [aria-live]')) {
      new MutationObserver(() => heard.push(region.textContent!)).observe(region, { childList: true });
    }
  });
  return () => page.evaluate(() => (window as { heard?: string[] }).heard!);
}

test('each new sentence of a story is announced once, and the first one is not announced', async ({ page }) => {
  await openStory(page);
  await expect(page.locator('#narration')).toBeEmpty();
  const heard = await listen(page);
  await takeTurn(page);
  await page.waitForTimeout(1000); // the sim's own announcements follow within half a second
  for (const text of [plain(texts.write_waiting, { dev: texts.dev, answers: 0, w: 3 }), plain(texts.write_result, { dev: texts.dev, w: 3, n: 5 })])
    expect((await heard()).filter((each) => each.includes(text)), text).toHaveLength(1);
  await expect(page.getByRole('table', { name: reader.figures }).getByRole('row', { name: texts.write_tolerance })).toContainText('2');
});

test('every sim announces what a control does, briefly', async ({ page }) => {
  test.slow(); // one page per sim
  for (const id of SIMS) {
    await openSim(page, '?renderer=none&only=first', `/sims/${id}/main.html`);
    const heard = await listen(page);
    await page.locator('.controls .button [aria-disabled=false]').first().press('Enter');
    await advance(page, 100);
    await expect.poll(async () => (await heard()).length, id).toBeGreaterThan(0);
    for (const words of await heard()) expect(words.length, words).toBeLessThanOrEqual(200);
  }
});

test('a dragged slider is announced once', async ({ page }) => {
  await openSim(page);
  const heard = await listen(page);
  await page.evaluate(async () => {
    for (const w of [1, 2, 4]) {
      microsim.set('w', w);
      await new Promise(requestAnimationFrame);
    }
  });
  await expect.poll(heard).toHaveLength(1);
  expect((await heard())[0]).toMatch(/\b[47]\b/); // W, or W + R
  await page.waitForTimeout(700);
  expect(await heard()).toHaveLength(1);
});

test('a new user learns what the sim is, what it shows, what can be done and what to try', async ({ page }) => {
  await openStory(page);
  const summary = page.locator('.summary');
  const about = (await page.locator('meta[name=description]').getAttribute('content'))!;
  await expect(summary.getByRole('paragraph')).toHaveText(about);
  await expect(summary.getByRole('heading')).toHaveText(fill(reader.summary, { sim: texts.title }));
  expect((await summary.getByRole('listitem').allTextContents()).join(' ')).toBe(await page.evaluate(() => microsim.describe()));
  await expect(storyAction(page)).toHaveAccessibleName(stage.task_do_it);
  await expect(target(page, 'deliver-1')).toHaveAccessibleName(fill(texts.deliver_price, { price: '$5', number: 1 }));
  await expect(page.getByRole('img', { name: texts.title, exact: true })).toHaveAccessibleDescription(''); // or the summary would be read twice
  await expect(page.getByRole('main')).toHaveCount(1);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(texts.title);
  await switchTo(page, 'simulation');
  await expect(page.getByRole('group', { name: 'Controls' }).getByRole('slider')).toHaveCount(3);
});

const centerOf = async (locator: Locator) => {
  const { x, y, width, height } = (await locator.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
};

const downBox = (page: Page, number: number) => target(page, `node-${number}-down`);
const tip = (number: number) => fill(stage.click_to_stop, { node: `Node ${number}` });

test('the keyboard can stop the nodes that a mouse can stop', async ({ page }) => {
  await openSim(page);
  const node = downBox(page, 3);
  await tabTo(page, target(page, 'write-1'));
  for (const id of ['ask-1', 'node-1-down', 'write-2', 'ask-2', 'node-2-down', 'write-3', 'ask-3', 'node-3-down']) {
    await settle(page); // the focused node's chips move off it
    await page.keyboard.press('ArrowRight');
    await expect(target(page, id)).toBeFocused();
  }
  await expect(node).toHaveAccessibleName(tip(3));
  await page.keyboard.press('Space');
  await expect.poll(async () => (await state(page)).nodes[2]).toMatchObject({ down: true });
  await settle(page);
  const { x, y } = await centerOf(node);
  await page.mouse.click(x, y); // the native control lies over the node's chip
  await expect.poll(async () => (await state(page)).nodes[2]).toMatchObject({ down: false });
});

test('the keyboard can show the tooltips that a mouse can show', async ({ page }) => {
  await openSim(page, '?nodes=16', GOSSIP);
  await settle(page);
  const unaware = (number: number) => fill(gossip.tip_unknown, { node: `Node ${number}` });
  const details = page.getByRole('slider', { name: controlTexts.picture_details });
  const tooltip = page.getByRole('tooltip');
  await details.focus();
  await expect(tooltip).toContainText(unaware(1));
  await page.keyboard.press('ArrowRight');
  await expect(tooltip).toContainText(unaware(2));
  expect(await details.getAttribute('aria-valuetext')).toContain(unaware(2));
  const { x, y } = await centerOf(details);
  await page.keyboard.press('Escape');
  await expect(tooltip).toBeHidden();
  await page.keyboard.press('ArrowRight');
  await expect(tooltip).toContainText(unaware(3));
  await widget(page, 'fanout').getByRole('slider').focus();
  await expect(tooltip).toBeHidden();
  await page.mouse.move(x, y); // the focus ring was on the node that it described
  await expect(tooltip).toContainText(unaware(2));
});

test('the details slider describes the scene as it is now', async ({ page }) => {
  await openSim(page, '?nodes=24', GOSSIP);
  await settle(page);
  const details = page.getByRole('slider', { name: controlTexts.picture_details });
  await details.focus();
  const first = (await details.getAttribute('aria-valuetext'))!;
  await page.keyboard.press('End');
  await expect(details).not.toHaveAttribute('aria-valuetext', first);
  const last = (await details.getAttribute('aria-valuetext'))!;
  await details.blur();
  await page.evaluate(() => microsim.set('nodes', 16));
  await settle(page);
  await details.focus();
  await expect(details).not.toHaveAttribute('aria-valuetext', last);
  await expect(page.getByRole('tooltip')).toHaveText((await details.getAttribute('aria-valuetext'))!);
});

test('if nothing in the scene has a tooltip, Tab skips the details slider, and it says so to a screen reader', async ({ page }) => {
  await openStory(page);
  await settle(page);
  const details = page.getByRole('slider', { name: controlTexts.picture_details });
  await expect(tabTo(page, details)).rejects.toThrow('Tab never came');
  await details.focus();
  await expect(details).toHaveAttribute('aria-valuetext', controlTexts.no_details);
  const [ring, scene] = [await centerOf(details.locator('..')), await centerOf(page.locator('#canvas'))];
  expect(Math.hypot(ring.x - scene.x, ring.y - scene.y)).toBeLessThan(2);
});

test('a notice does not hide the part of the scene that has the focus', async ({ page }) => {
  await openSim(page, '?w=9');
  await expect(page.locator('.notice')).toBeVisible();
  await tabTo(page, target(page, 'write-1'));
  await expect(page.locator('.notices')).toHaveCSS('opacity', '0');
  await tabTo(page, button(page, texts.simulate_write));
  await expect(page.locator('.notices')).toHaveCSS('opacity', '1');
});

for (const query of ['?paused=1', '?paused=1&renderer=none']) {
  test(`a screen reader user can restart the clock that ${query} has stopped`, async ({ page }) => {
    await openSim(page, `${query}&only=first`, SPLIT);
    const heard = await listen(page);
    await button(page, split.partition).focus();
    await page.keyboard.press('Enter');
    await expect.poll(heard).toEqual([expect.stringContaining('play button')]);
    expect(await page.evaluate(() => microsim.now)).toBe(0);
    await button(page, 'Play').press('Space');
    await expect(button(page, 'Pause')).toBeFocused();
    await expect.poll(() => page.evaluate(() => microsim.now)).toBeGreaterThan(0.5);
  });
}

test('the figures of Experiments are there in words while it is open', async ({ page }) => {
  await openSim(page);
  const figures = page.locator('#explored');
  const closed = await page.evaluate(() => microsim.describe());
  await page.evaluate(() => microsim.set('explore', true));
  await expect(figures).toHaveText(/./);
  expect(await page.evaluate(() => microsim.describe())).toBe(`${closed} ${await figures.textContent()}`);
  await openTab(page, 'scene');
  await expect(figures).toBeHidden();
});

test('without a canvas the sim works in words', async ({ page }) => {
  await page.addInitScript(() => {
    HTMLCanvasElement.prototype.getContext = () => null;
  });
  await page.goto('/sims/quorum-calculator/main.html');
  await expect(page.evaluate(() => microsim.ready)).rejects.toThrow(/canvas/);
  await expect(page.locator('#words')).toBeVisible();
});

test('a person can switch from the picture to words, keeps the chosen speed, and can switch back', async ({ page }) => {
  await openSim(page, '?w=1');
  await openLinks(page);
  await Promise.all([page.waitForEvent('load'), page.getByRole('link', { name: manual.without_picture }).click()]);
  await expect(page).toHaveURL(/renderer=none/);
  await page.evaluate(() => microsim.ready);
  await expect(page.locator('#canvas')).toBeHidden();
  await openTab(page, 'experiments');
  await page.locator('#experiments .picker select').selectOption('fresh');
  await expect(page.locator('#experiments .control').first()).toBeVisible();
  await button(page, texts.simulate_write).click();
  await button(page, texts.simulate_stale_read).click();
  await expect(page.locator('#words')).toContainText(sentence(texts.told_read_stale));
  await openTab(page, 'scene');
  await page.locator('.spots [data-id="node-2-down"]').getByRole('checkbox').check();
  await expect(page.locator('#words')).toContainText(fill(texts.told_down, { count: 1, numbers: 2 }));
  await openLinks(page);
  await page.getByRole('link', { name: manual.with_picture }).click();
  await expect(page.locator('#canvas')).toBeVisible();
  await untilReady(page);
  expect((await state(page)).nodes[1]).toMatchObject({ down: true });

  await openSim(page, '?speed=5&renderer=none', SPLIT);
  // Time passes in steps of a quarter of a second.
  const firstStep = await page.evaluate(async () => {
    microsim.press('partition');
    while (!microsim.now) await new Promise((next) => setTimeout(next));
    return microsim.now;
  });
  expect(firstStep).toBeGreaterThan(1);
});

/** The text of a page that is cut off or runs out of its box. */
const cutTexts = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a, p, h2, h3, td, th, dt, dd, label, .label')]
      .filter((box) => box.checkVisibility() && !box.closest(':root:not(.in-words) :is(.summary, .spots, #happened, #explored), .unseen, .home, .marks'))
      .filter((box) => getComputedStyle(box).clipPath === 'none' && box.scrollWidth > box.clientWidth + 1 && getComputedStyle(box).display !== 'inline')
      .map((box) => box.textContent),
  );

test('the pages work with wider text spacing, and at 200% and 400%', async ({ page }) => {
  const spaced = () =>
    page.evaluate(() => {
      // WCAG 1.4.12
      const sheet = new CSSStyleSheet();
      sheet.replaceSync('* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important } p { margin-bottom: 2em !important }');
      document.adoptedStyleSheets = [sheet];
    });
  // 1280 x 1024 at 200% and at 400%.
  for (const [width, height] of [[640, 512], [320, 256]] as const) {
    await page.setViewportSize({ width, height });
    for (const query of ['', '?renderer=none']) {
      await openSim(page, query);
      await spaced();
      await openHelp(page);
      await page.getByRole('dialog').waitFor();
      expect(await cutTexts(page), `${query} at ${width} px`).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      expect(await page.locator('dialog').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    }
  }
});

test('the picture follows the setting for more contrast', async ({ page }) => {
  await openSim(page);
  await settle(page);
  const usual = await picture(page);
  await page.emulateMedia({ contrast: 'more' });
  await expect.poll(async () => (await picture(page)).equals(usual)).toBe(false);
});

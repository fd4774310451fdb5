import { expect, test, type Page } from './shared-tab';
import { button, controls, FRAME, frames, LAG, middleOf, openHost, openSim, settle, state, tab, tabTo } from './sim';
import texts from '../../sims/quorum_calculator/texts.json';
import lag from '../../sims/replication_lag/texts.json';
import stage from '../../sims/stage/texts.json';
import controlTexts from '../../web/controls/texts.json';
import manual from '../../web/page/help/manual.texts.json';

const slider = (page: Page, name: string) => page.getByRole('slider', { name, exact: true });

/** Tabs to the next control, past the move that a goal may just have invited. */
async function tabOn(page: Page): Promise<void> {
  await page.keyboard.press('Tab');
  if (await page.locator('[data-invited]:focus').count()) await page.keyboard.press('Tab');
}

test('the specification can be played through by keyboard alone', async ({ page }) => {
  await openSim(page);
  await tabTo(page, slider(page, texts.n));
  await page.keyboard.press('End');
  expect((await state(page)).n).toBe(7);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  expect((await state(page)).n).toBe(5);

  await tabOn(page);
  await expect(slider(page, texts.w)).toBeFocused();
  await page.keyboard.press('ArrowLeft');
  await tabOn(page);
  await expect(slider(page, texts.r)).toBeFocused();
  await page.keyboard.press('Home');
  expect(await state(page)).toMatchObject({ n: 5, w: 2, r: 1, consistent: false });

  await tabOn(page);
  await expect(button(page, texts.simulate_write)).toBeFocused();
  await page.keyboard.press('Space');
  expect((await state(page)).nodes.filter(({ wrote }) => wrote)).toHaveLength(2);

  await tabOn(page);
  await expect(button(page, texts.simulate_read)).toBeFocused();
  await page.keyboard.press('Enter');
  expect((await state(page)).nodes.filter(({ read }) => read)).toHaveLength(1);

  await tabOn(page);
  await expect(button(page, texts.simulate_stale_read)).toBeFocused();
  await page.keyboard.press('Enter');
  expect((await state(page)).lastRead).toMatchObject({ stale: true });

  await tabTo(page, button(page, 'Reset'));
  await page.keyboard.press('Enter');
  expect(await state(page)).toMatchObject({ n: 5, w: 2, r: 1, lastRead: null });
});

test('a click shows no ring, and the next key shows it where the click was', async ({ page }) => {
  await openSim(page);
  const write = button(page, texts.simulate_write);
  const ring = () => write.evaluate((element) => getComputedStyle(element).outlineStyle);
  const { x, y } = await middleOf(page, 'simulate-write');
  await page.mouse.click(x, y);
  await expect(write).toBeFocused();
  expect(await ring()).toBe('none');
  await page.keyboard.press('Shift');
  expect(await ring()).toBe('solid');
});

for (const [scheme, around] of [['light', [255, 255, 255]], ['dark', [17, 23, 31]]] as const) {
  test(`the focused control has a ring, which stands out from the ${scheme} page by 3 to 1`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: scheme });
    await openSim(page);
    await tabTo(page, slider(page, texts.w));
    await expect(slider(page, texts.w)).toHaveCSS('outline', /solid 3px/);
    const color = await slider(page, texts.w).evaluate((e) => getComputedStyle(e).outlineColor);
    const ring = color.match(/\d+(\.\d+)?/g)!.slice(0, 3).map(Number);
    expect(contrast(ring, [...around])).toBeGreaterThanOrEqual(3);
  });
}

test('a disabled control keeps the focus, says why it is disabled and does nothing', async ({ page }) => {
  await openSim(page);
  const stale = button(page, texts.simulate_stale_read);
  await expect(stale).toBeDisabled();
  const before = await state(page);
  const { why } = (await controls(page)).find(({ id }) => id === 'simulate-stale-read')!;
  await tabTo(page, stale);
  await expect(stale).toHaveAccessibleDescription(why!);
  await page.keyboard.press('Enter');
  await expect(page.locator('#news')).toHaveText(why!);
  await expect(page.getByRole('tooltip')).toHaveText(why!);
  expect(await state(page)).toEqual(before);
  await page.evaluate(() => microsim.set('w', 1));
  await expect(stale).toBeEnabled();
  await expect(stale).toBeFocused();
});

test('at a decisive moment the clock waits for a person who uses the keyboard, however long that takes', async ({ page }) => {
  await openSim(page, '?only=first', '/sims/replication-lag/main.html');
  await page.locator('.controls [data-id=write] button').press('Enter');
  await expect(page.locator('.waits')).toHaveText(stage.time_waits, { timeout: 30_000 });
  await settle(page);
  const [still, now] = [await frames(page), await page.evaluate(() => microsim.now)];
  await expect(page.locator('#news')).toContainText(`${stage.time_waits}. ${lag.step_in}`);
  expect(await frames(page)).toBe(still);
  await tabTo(page, button(page, controlTexts.play));
  await page.keyboard.press('Space');
  await expect.poll(() => page.evaluate(() => microsim.now)).toBeGreaterThan(now);
});

test('the question mark opens help while the sim has the focus, Escape closes it and gives the focus back', async ({ page }) => {
  await openSim(page);
  const dialog = page.getByRole('dialog', { name: texts.title, exact: true });
  await page.keyboard.press('?');
  await expect(dialog).toBeHidden();
  const write = button(page, texts.simulate_write);
  await tabTo(page, write);
  await page.keyboard.press('?');
  await expect(dialog).toBeVisible();
  await expect(dialog.getByRole('heading', { name: manual.keys, exact: true })).toBeVisible();
  await expect(dialog.getByRole('link', { name: manual.licences })).toBeVisible();
  await dialog.getByRole('checkbox', { name: manual.has_key }).uncheck();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await expect(write).toBeFocused();
  await page.keyboard.press('?'); // people who use speech input may have switched it off
  await expect(dialog).toBeHidden();
});

test('after a notice is closed, the menu’s button has the focus', async ({ page }) => {
  await openSim(page, '?w=9');
  await button(page, 'Dismiss this notice').press('Enter');
  await expect(button(page, controlTexts.menu)).toBeFocused();
});

test('Shift+Tab leads from the stage’s tabs back into the one that is open', async ({ page }) => {
  await openSim(page, '', LAG);
  for (const name of [stage.diagram, stage.explore, controlTexts.scene]) {
    await tab(page, name).press('Enter');
    const inPanel = page.getByRole('tabpanel', { name }).locator(':focus');
    for (let i = 0; i < 20 && !(await inPanel.count()); ++i) await page.keyboard.press('Shift+Tab');
    await expect(inPanel).toHaveCount(1);
  }
});

for (const direction of ['Tab', 'Shift+Tab']) {
  test(`Tab moves through the sim and out of it (${direction})`, async ({ page }) => {
    await openHost(page, `<button id="before">Before</button>${FRAME}<button id="after">After</button>`);
    const [from, to] = direction === 'Tab' ? ['#before', '#after'] : ['#after', '#before'];
    await page.locator(from!).focus();
    const seen = new Set<string>();
    for (let i = 0; i < 40; ++i) {
      await page.keyboard.press(direction);
      const inside = await page.frames()[1]!.evaluate(() => document.activeElement?.textContent ?? '');
      seen.add(inside);
      if (await page.locator(to!).evaluate((e) => e === document.activeElement)) break;
    }
    await expect(page.locator(to!)).toBeFocused();
    expect(seen).toContain(texts.simulate_write);
  });
}

test('keys work right after a click', async ({ page }) => {
  await openSim(page);
  const { x, y } = await middleOf(page, 'w');
  await page.mouse.click(x, y);
  const before = (await state(page)).w;
  await page.keyboard.press(before > 1 ? 'ArrowLeft' : 'ArrowRight');
  expect((await state(page)).w).not.toBe(before);
  await page.keyboard.press('Tab');
  await expect(slider(page, texts.r)).toBeFocused();
});

test('the browser keeps its own keys while the picture has the focus', async ({ page }) => {
  await openSim(page);
  await page.locator('#canvas').focus();
  const prevented = await page.evaluate(() => {
    const keys = ['Tab', 'F5', 'End', ' ', 'ArrowDown', 'r', 'l'];
    return keys.filter((key) => {
      const event = new KeyboardEvent('keydown', {
        key, code: key, ctrlKey: key.length === 1 && key !== ' ', bubbles: true, cancelable: true,
      });
      return !document.querySelector('canvas')!.dispatchEvent(event);
    });
  });
  expect(prevented).toEqual([]);
});

/** WCAG 2.2, relative luminance and contrast ratio. */
function contrast(a: number[], b: number[]): number {
  const luminance = (rgb: number[]) => {
    const [r, g, bl] = rgb.map((value) => {
      const part = value / 255;
      return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r! + 0.7152 * g! + 0.0722 * bl!;
  };
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light! + 0.05) / (dark! + 0.05);
}

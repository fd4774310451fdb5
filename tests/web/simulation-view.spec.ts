// What all Simulation views share: one run, and one place for each control.

import { expect, test } from './shared-tab';
import splitBrain from '../../sims/split_brain_scenario/texts.json';
import stage from '../../sims/stage/texts.json';
import texts from '../../web/controls/texts.json';
import {
  button,
  chooseBy,
  commands,
  LAG,
  openSettings,
  openSim,
  openTab,
  pressAndAdvance,
  QUORUM,
  reveal,
  tab,
  widget,
} from './sim';

const RETRIES = '/sims/retries-and-idempotency/main.html';

for (const [width, height] of [
  [1366, 700],
  [688, 642],
  [390, 664],
] as const) {
  test(`at ${width} px, Settings covers neither the scene nor the status line`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const path of [LAG, QUORUM]) {
      await openSim(page, '', path);
      await openSettings(page);
      await expect(page.locator('#settings')).toBeInViewport({ ratio: 1 });
      const settings = (await page.locator('#settings').boundingBox())!;
      for (const part of ['#canvas', '#sentence']) {
        const box = (await page.locator(part).boundingBox())!;
        const isClear =
          box.x + box.width <= settings.x || box.y + box.height <= settings.y || box.y >= settings.y + settings.height;
        expect(isClear, `${path} ${part}`).toBe(true);
      }
    }
  });
}

test('a setting says that it replayed the moves or started over, and Reset keeps it', async ({ page }) => {
  await openSim(page, '', RETRIES);
  const chosen = widget(page, 'dedupe').locator(':checked');
  await pressAndAdvance(page, 'pay', 60);
  await chooseBy(page, 'mouse', 'dedupe', 'key');
  await expect(page.locator('#sentence')).toContainText(stage.setting_replayed);
  expect(await commands(page)).toBe(1);
  await openSettings(page);
  await page.getByRole('group', { name: texts.settings_restart }).getByRole('radio').last().click();
  await expect(page.locator('#sentence')).toContainText(stage.setting_started_over);
  expect(await commands(page)).toBe(0);
  await page.keyboard.press('Escape');
  await pressAndAdvance(page, 'pay', 60);
  await expect(page.locator('#sentence')).not.toContainText(stage.setting_started_over);
  await button(page, stage.reset).click();
  await expect(chosen).toHaveValue('key');
  await openSettings(page);
  await button(page, texts.restore_defaults).click();
  await expect(chosen).not.toHaveValue('key');
});

test('Undo and Ctrl+Z take back Reset, a replay and a move', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openSim(page, '', RETRIES);
  const undo = button(page, texts.undo);
  const chosen = widget(page, 'dedupe').locator(':checked');
  await expect(undo).toBeDisabled();
  await pressAndAdvance(page, 'pay', 60);
  await chooseBy(page, 'mouse', 'dedupe', 'key');
  await button(page, stage.reset).click();
  await undo.click();
  await expect(page.locator('#sentence')).toContainText(stage.undone);
  expect(await commands(page)).toBe(1);
  await expect(chosen).toHaveValue('key');
  await page.keyboard.press('Control+z');
  await expect(chosen).not.toHaveValue('key');
  await page.keyboard.press('Control+z');
  await expect(undo).toBeDisabled();
  expect(await commands(page)).toBe(0);
});

test('each drag of a slider is one Undo, also by keyboard and on a Cyrillic layout', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openSim(page, '', '/sims/read-replica-load/main.html');
  await reveal(page, 'read-share');
  const slider = widget(page, 'read-share').locator('input');
  const values = [await slider.inputValue()];
  for (const share of [0.3, 0.6]) {
    await slider.hover();
    const { x, y, width, height } = (await slider.boundingBox())!;
    await page.mouse.down();
    await page.mouse.move(x + share * width, y + height / 2, { steps: 3 });
    await page.mouse.up();
    values.push(await slider.inputValue());
  }
  for (let repeat = 0; repeat < 3; ++repeat) await page.keyboard.down('ArrowLeft');
  await page.keyboard.up('ArrowLeft');
  await expect(slider).toHaveValue(`${Number(values[2]) - 3}`);
  for (const value of values.reverse()) {
    await slider.dispatchEvent('keydown', { key: 'я', code: 'KeyZ', ctrlKey: true });
    await expect(slider).toHaveValue(value);
  }
});

test('a figure has Undo in its menu', async ({ page }) => {
  await openSim(page, '', QUORUM);
  await pressAndAdvance(page, 'simulate-write', 60);
  await expect(button(page, texts.undo)).toBeHidden();
  await page.locator('.dots').click();
  await button(page, texts.undo).click();
  expect(await commands(page)).toBe(0);
});

test('Messages stays on offer in a sim that leaves it out, once the URL has asked for it', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openSim(page, '', RETRIES);
  await expect(tab(page, texts.scene)).toBeVisible();
  await expect(tab(page, stage.diagram)).toHaveCount(0);
  await openSim(page, '?diagram=true', RETRIES);
  await openTab(page, 'scene');
  await expect(tab(page, stage.diagram)).toBeVisible();
});

test('Messages leaves the timeline alone, and an experiment replaces the words about the scene', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openSim(page, '', LAG);
  await openTab(page, 'messages');
  await expect(button(page, texts.timeline)).toHaveAttribute('aria-expanded', 'false');
  await openTab(page, 'experiments');
  await expect(page.locator('#sentence')).toHaveText((await page.locator('.picker option:checked').textContent())!);
  await expect(page.locator('.tries')).toBeHidden();
});

test("a figure's timeline drops the results of a run that has been replaced", async ({ page }) => {
  await openSim(page, '?paused=1', '/sims/split-brain-scenario/main.html');
  for (const id of ['partition', 'heal']) await pressAndAdvance(page, id, 60);
  const conflict = page.locator('.timeline').getByText(splitBrain.moment_conflict, { exact: true });
  await expect(conflict).toBeVisible();
  await chooseBy(page, 'mouse', 'promotion', 'majority');
  await expect(conflict).toBeHidden();
});

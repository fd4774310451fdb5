// A figure's goal card, played in the Quorum Calculator. tests/sims/goals.cpp has what holds for all five.

import quorum from '../../sims/quorum_calculator/texts.json';
import texts from '../../web/page/story/story.texts.json';
import { expect, type Page, test } from './shared-tab';
import { commands, openPlain, settle, target, untilReady, widget } from './sim';

const card = (page: Page) => page.locator('.goals');
const cardButton = (page: Page, name: string) =>
  page.locator('.goal-actions').getByRole('button', { name, exact: true });

async function finish(page: Page): Promise<void> {
  await page.evaluate(() => microsim.advance(10));
  await settle(page);
}

async function writeAndRead(page: Page): Promise<void> {
  for (const id of ['simulate-write', 'simulate-read']) {
    await widget(page, id).click();
    await finish(page);
  }
}

test("a book's column offers one goal at a time, and the last leads to the puzzles", async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 642 });
  await openPlain(page);
  await cardButton(page, texts.goal_start).click();
  await expect(page.locator('.goal-task')).toHaveText(quorum.goal_read_back_aim);
  const scene = await page.locator('#canvas').boundingBox();
  await writeAndRead(page);
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  expect(await page.locator('#canvas').boundingBox(), 'a verdict leaves the scene in place').toEqual(scene);

  await cardButton(page, texts.goal_next).click();
  await finish(page);
  await page.evaluate(() => microsim.set('r', 2));
  const { nodes } = await page.evaluate(() => microsim.state() as unknown as { nodes: { wrote: boolean }[] });
  for (const [index, { wrote }] of nodes.entries()) {
    if (wrote) continue;
    await settle(page);
    await target(page, `ask-${index + 1}`).click();
  }
  await finish(page);
  await cardButton(page, texts.goal_next).click();
  await page.evaluate(() => {
    microsim.set('w', 3);
    microsim.set('r', 3);
  });
  for (const node of [1, 2]) {
    await settle(page);
    await target(page, `node-${node}-down`).click();
  }
  await writeAndRead(page);
  await cardButton(page, texts.goal_puzzles).click();
  await expect(page.locator('.story')).toHaveClass(/in-puzzle/);
  await expect(card(page)).toBeHidden();
});

test('a phone can skip to any goal, and leave it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openPlain(page);
  for (let skips = 0; skips < 2; ++skips) await cardButton(page, texts.goal_another).click();
  expect(await commands(page)).toBe(0);
  await cardButton(page, texts.goal_start).click();
  await expect(page.locator('.goal-task')).toHaveText(quorum.goal_survive_aim);
  await expect(widget(page, 'reset')).toBeInViewport({ ratio: 1 });
  await cardButton(page, texts.goal_leave).click();
  await expect(card(page)).toHaveAttribute('data-state', 'offer');
});

test('a wide window lists all three, and free play gets the first one’s verdict', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openPlain(page);
  const goals = page.locator('.goal-list button');
  await expect(goals).toHaveCount(3);
  await writeAndRead(page);
  await expect(goals.locator('.done')).toHaveCount(1);
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  await expect(page.locator('.goal-note')).not.toBeEmpty();
  await cardButton(page, texts.goal_leave).click();
  await expect(goals.nth(1)).toContainText(texts.goal_start);
  await goals.nth(2).click();
  const moves = await commands(page);
  await goals.nth(2).click();
  expect(await commands(page), 'the started goal is not started again').toBe(moves);
});

for (const height of [500, 553]) {
  test(`in a frame ${height} px high, free play’s verdict neither covers nor moves the scene`, async ({ page }) => {
    await page.setViewportSize({ width: 343, height });
    await openPlain(page);
    const before = (await page.locator('#canvas').boundingBox())!;
    await writeAndRead(page);
    await expect(card(page)).toHaveAttribute('data-state', 'won');
    const verdict = (await page.locator('.goal-card').boundingBox())!;
    expect(verdict.y + verdict.height).toBeLessThanOrEqual(before.y);
    expect((await page.locator('#canvas').boundingBox())!.y).toBe(before.y);
  });
}

test('a finger’s tap on a replica does what its one chip does', async ({ browser }) => {
  const context = await browser.newContext({ viewport: { width: 390, height: 664 }, hasTouch: true });
  const page = await context.newPage();
  await openPlain(page);
  await page.evaluate(() => microsim.press('goal-survive'));
  await finish(page);
  const chip = (await target(page, 'node-1-down').boundingBox())!;
  const [x, y] = [chip.x + chip.width / 2, chip.y - 45];
  expect(await page.evaluate(([x, y]) => document.elementFromPoint(x!, y!)!.id, [x, y])).toBe('canvas');
  const moves = await commands(page);
  await page.touchscreen.tap(x, y);
  await expect.poll(() => commands(page)).toBe(moves + 1);
  await context.close();
});

test('a goal is spoken, and Tab reaches the way on from its verdict', async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 642 });
  await openPlain(page);
  await cardButton(page, texts.goal_start).press('Enter');
  await expect(card(page).getByRole('heading')).toBeFocused();
  await expect(page.locator('#news')).toContainText(quorum.goal_read_back_aim);
  for (const id of ['simulate-write', 'simulate-read']) {
    await widget(page, id).getByRole('button').press('Enter');
    await finish(page);
  }
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  await expect(page.locator('#news')).toContainText((await page.locator('.goal-note').textContent())!);
  await page.keyboard.press('Tab');
  await expect(cardButton(page, texts.goal_next)).toBeFocused();
});

test('a page with only some controls has no goals', async ({ page }) => {
  await openPlain(page, '?only=first');
  await expect(card(page)).toBeHidden();
});

test('goals=0 takes away the goals, and nothing else', async ({ page }) => {
  const controls = () => page.locator('.controls > .control').allTextContents();
  await openPlain(page);
  const usual = await controls();
  await openPlain(page, '?goals=0');
  expect(await controls()).toEqual(usual);
  await writeAndRead(page);
  await expect(card(page)).toBeHidden();
});

test('within a goal, a double click or a held key makes one move', async ({ page }) => {
  await openPlain(page);
  await cardButton(page, texts.goal_start).click();
  const [before, write] = [await commands(page), widget(page, 'simulate-write').getByRole('button')];
  await write.dblclick();
  expect(await commands(page)).toBe(before + 1);
  await finish(page);
  await write.focus();
  for (let repeats = 0; repeats < 4; ++repeats) await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  expect(await commands(page)).toBe(before + 2);
});

test('a reload keeps an attempt at a goal, with the settings that Reset kept', async ({ page }) => {
  await openPlain(page);
  await page.evaluate(() => microsim.set('w', 4));
  await cardButton(page, texts.goal_start).click();
  await widget(page, 'reset').click();
  await widget(page, 'simulate-write').click();
  await finish(page);
  const state = await page.evaluate(() => microsim.state());
  await page.reload();
  await untilReady(page);
  await expect(card(page)).toHaveClass(/started/);
  expect(await page.evaluate(() => microsim.state())).toEqual(state);
});

// A figure's goal card, played in the Quorum Calculator. tests/sims/goals.cpp has what holds for all five.

import quorum from '../../sims/quorum_calculator/texts.json';
import early from '../../web/page/boot/early.texts.json';
import texts from '../../web/page/story/story.texts.json';
import { expect, type Page, test } from './shared-tab';
import { button, commands, openDialog, openPlain, settle, state, switchTo, untilReady, widget } from './sim';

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

const inGoal = (page: Page) => page.locator('.page.in-goal');

async function startThirdGoal(page: Page): Promise<void> {
  for (let skips = 0; skips < 2; ++skips) await cardButton(page, texts.goal_another).click();
  await cardButton(page, texts.goal_start).click();
  await expect(inGoal(page)).toBeVisible();
}

/** Solves the task on screen with a script's commands, which count as the reader's own. */
async function solve(page: Page, task: string): Promise<void> {
  await page.evaluate((moves) => {
    for (const move of moves) {
      if (typeof move === 'number') microsim.advance(move);
      else if (move.value === undefined) microsim.press(move.id);
      else microsim.set(move.id, move.value);
    }
  }, SOLUTIONS[task]!);
  if (task === 'survive') await button(page, texts.story_attack).click();
  await page.evaluate(() => microsim.advance(60));
}

const SOLUTIONS: Record<string, ({ id: string; value?: number } | number)[]> = {
  survive: [
    { id: 'n', value: 7 },
    { id: 'w', value: 4 },
    { id: 'r', value: 4 },
  ],
  rewind: [{ id: 'deliver-1' }, 9, { id: 'ask-1' }, { id: 'ask-2' }, 9, { id: 'ask-2' }, { id: 'ask-3' }],
};

test("a book's column offers one goal at a time, the last leads to the story, and all are remembered", async ({
  browser,
}) => {
  const page = await browser.newPage({ viewport: { width: 688, height: 642 } });
  await openPlain(page);
  const scene = await page.locator('#canvas').boundingBox();
  await cardButton(page, texts.goal_start).click();
  await expect(page.locator('.goal-task')).toHaveText(quorum.goal_read_back_aim);
  await writeAndRead(page);
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  expect(await page.locator('#canvas').boundingBox(), 'the card leaves the scene in place').toEqual(scene);

  await cardButton(page, texts.goal_next).click();
  await solve(page, 'survive');
  await button(page, texts.goal_next).click();
  await solve(page, 'rewind');
  await page.locator('.card .primary', { hasText: early.story_play }).click();
  await expect(inGoal(page)).toHaveCount(0);
  await expect(page.locator('.card .title')).toHaveText(quorum.write_title);

  await openPlain(page, '?n=3');
  await expect(card(page)).toHaveAttribute('data-state', 'finished');
  await openDialog(page, 'results');
  await expect(page.locator('.goals-met')).toContainText(quorum.goal_read_back);
  await page.goto('/sims/shared/results.html');
  await expect(page.locator('.goals-met')).toContainText('3 of 3');
  await page.close();
});

for (const viewport of [
  { width: 390, height: 664 },
  { width: 688, height: 642 },
  { width: 1366, height: 700 },
]) {
  test(`at ${viewport.width} px, a goal takes the frame, and leaving it brings back the figure`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPlain(page, '?n=7&w=2');
    await widget(page, 'simulate-write').click();
    await finish(page);
    const figure = await page.evaluate(() => microsim.link('moment'));
    if (viewport.width > 1000) await page.locator('.goal-list button').last().click();
    else await startThirdGoal(page);
    await expect(page.locator('.question')).toHaveText(/./);
    for (const name of [texts.story_undo, texts.story_try_again, texts.story_hint, texts.goal_leave])
      await expect(page.getByText(name, { exact: true }).locator('visible=true')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.controls > :visible, .stops:visible, .route:visible, .views:visible')).toHaveCount(0);
    expect(await page.locator('.page').evaluate((all) => all.scrollHeight - all.clientHeight)).toBe(0);
    await button(page, texts.goal_leave).click();
    expect(await page.evaluate(() => microsim.link('moment'))).toBe(figure);
    await expect(card(page).locator(':focus')).toHaveCount(1);
  });
}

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

test('the first goal keeps its verdict when the figure moves on', async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 642 });
  await openPlain(page);
  await cardButton(page, texts.goal_start).click();
  await writeAndRead(page);
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  const verdict = (await page.locator('.goal-note').textContent())!;
  await widget(page, 'simulate-write').click();
  await finish(page);
  await expect(card(page)).toHaveAttribute('data-state', 'won');
  await expect(page.locator('.goal-note')).toHaveText(verdict);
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

test('a goal outlasts a reload, and its attempt a change of language', async ({ browser }) => {
  const page = await browser.newPage({ viewport: { width: 688, height: 642 } });
  await openPlain(page, '?n=7');
  await startThirdGoal(page);
  await page.reload();
  await untilReady(page);
  await expect(inGoal(page)).toBeVisible();

  await page.evaluate(() => microsim.press('deliver-1'));
  await finish(page);
  const moves = await commands(page);
  await openDialog(page, 'language');
  await Promise.all([page.waitForEvent('load'), page.locator('.language select').selectOption('de')]);
  await untilReady(page);
  await expect(inGoal(page)).toBeVisible();
  expect(await commands(page)).toBe(moves);
  await page.evaluate(() => {
    for (const pair of [
      [1, 2],
      [2, 3],
    ]) {
      for (const node of pair) microsim.press(`ask-${node}`);
      microsim.advance(9);
    }
  });
  expect(await page.evaluate(() => microsim.story().puzzles.find(({ id }) => id === 'rewind')!.solved)).toBe(true);
  await page.locator('.goal-exit').click();
  expect((await state(page)).n).toBe(7);
  await switchTo(page, 'story');
  expect(await page.evaluate(() => microsim.story().current)).toBe(0);
  await page.close();
});

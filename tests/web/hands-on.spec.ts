// A hands-on story in the page, played on the Quorum Calculator. The native tests check what each story says.

import { expect, test, type Page } from './shared-tab';
import { advance, button, commands, frames, openRecap, openSim, openStory, openTask, picture, QUORUM, settle, state, storyAction, switchTo, tab, tabTo, takeTurn, target, untilReady, widget } from './sim';
import { singleTaps } from './single-taps';
import { plain } from '../sentence.mjs';
import quorum from '../../sims/quorum_calculator/texts.json';
import stage from '../../sims/stage/texts.json';
import texts from '../../web/page/story/story.texts.json';

const story = (page: Page) => page.evaluate(() => microsim.story());
const sentence = (page: Page) => page.locator('#sentence');
const stop = (page: Page, id: string) => page.locator(`[data-task="${id}"]`);

/** The whole story: `id` is a target, `answer 1` a prediction, and `...` lets the model come to rest. */
const SOLUTIONS = [
  'deliver-2,deliver-3,deliver-5,...',
  'ask-1,ask-4,ask-5,...',
  'r-,ask-1,ask-4,...',
  'answer 1,node-1-down,node-2-down,simulate-write,...',
  'answer 1,simulate-write,...,ask-1,ask-3,...',
  'n+,n+,n+,n+,w+,w+,r+,r+,attack,...',
  'w+,r-,ask-3,ask-5,...',
  'deliver-1,...,ask-1,ask-2,...,ask-2,ask-3,...',
];

for (const way of ['mouse', 'touch', 'keyboard'] as const) {
  test.describe(() => {
    test.use({ hasTouch: way === 'touch', viewport: way === 'touch' ? { width: 390, height: 664 } : { width: 1366, height: 700 } });
    test(`every step and puzzle can be solved by ${way} alone`, { tag: '@thorough' }, async ({ page }) => {
      test.slow();
      await openStory(page);
      const finger = singleTaps(page);
      const reach = async (element: ReturnType<Page['locator']>) => {
        const isFocused = () => element.evaluate((each) => each === document.activeElement);
        if (await isFocused()) return;
        if (!(await element.getAttribute('data-target'))) return tabTo(page, element);
        if (!(await page.locator('[data-target]:focus').count())) await tabTo(page, page.locator('[data-target][tabindex="0"]'));
        for (let presses = 0; presses < 30 && !(await isFocused()); ++presses) await page.keyboard.press('ArrowRight');
      };
      const press = async (element: ReturnType<Page['locator']>) => {
        if (way !== 'keyboard') return way === 'mouse' ? element.click() : finger.tap(element);
        await reach(element);
        await page.keyboard.press('Enter');
      };
      for (const solution of SOLUTIONS) {
        for (const move of solution.split(',')) {
          const [id, value] = move.split(' ') as [string, string?];
          if (id === '...') await advance(page, 60);
          else if (id === 'answer') await press(storyAction(page).nth(Number(value)));
          else if (id === 'attack') await press(button(page, texts.story_attack));
          else {
            await settle(page);
            const before = await commands(page);
            await press(target(page, id));
            await expect.poll(() => commands(page), move).toBe(before + 1);
          }
        }
        await press(page.locator('.primary[data-story-action]'));
      }
      const { finished, puzzles } = await story(page);
      expect({ finished, solved: puzzles.map(({ solved }) => solved) }).toEqual({ finished: true, solved: [true, true, true] });
      await expect(page.locator('[data-story-recap]')).toBeVisible();
    });
  });
}

test('the page loads untouched, and hides what the first step does not need', async ({ page }) => {
  await openStory(page);
  expect(await page.evaluate(() => [microsim.now, microsim.history()])).toEqual([0, []]);
  await page.locator('.dots').click();
  await expect(tab(page, stage.diagram)).toBeHidden();
  await page.keyboard.press('Escape');
  await target(page, 'deliver-1').click();
  await expect.poll(() => commands(page)).toBe(1);
  await switchTo(page, 'simulation');
  await page.locator('.dots').click();
  await expect(tab(page, stage.diagram)).toBeVisible();
  await expect(widget(page, 'reset')).toBeVisible();
  expect(await commands(page)).toBe(0);
});

test('Restart in a puzzle clears the moves and stays in the puzzle', async ({ page }) => {
  await openStory(page, '?task=resize');
  const place = () => page.evaluate(() => microsim.progress());
  const [before, start] = [await place(), await commands(page)];
  await page.evaluate(() => microsim.set('w', 4));
  await button(page, texts.story_restart_puzzle).click();
  expect(await commands(page)).toBe(start);
  expect(await place()).toBe(before);
});

test('a wrong move gets a reason, Undo takes it back, and a result is announced', async ({ page }) => {
  await openStory(page, '?task=shrink');
  await page.evaluate(() => (['ask-1', 'ask-3', 'ask-5'].forEach((id) => microsim.press(id)), microsim.advance(9)));
  await expect(page.locator('#narration')).toHaveText(plain(quorum.shrink_overlaps, { sum: 6 }));
  const before = await commands(page);
  await button(page, texts.story_undo).click();
  expect(await commands(page)).toBe(before - 1);
  await button(page, texts.story_restart).click();
  expect(await commands(page)).toBe(before - 3);
  await page.evaluate(() => (microsim.set('r', 2), microsim.press('simulate-stale-read'), microsim.advance(9)));
  const next = plain(stage.story_next, { title: await page.evaluate(() => microsim.story().steps[3]!.title) });
  await expect(page.locator('#narration')).toHaveText(`${plain(quorum.shrink_result, { name: 'Ann', old: '$4', sum: 5 })} ${next}`);
});

test('a reload keeps the place, Reset keeps finished steps, and a new tab keeps them and solved puzzles', async ({ page, context }) => {
  await openStory(page);
  await takeTurn(page);
  await openTask(page, 'resize');
  await page.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2), microsim.press('ask-3'), microsim.press('ask-5'), microsim.advance(9)));
  await expect(sentence(page)).toContainText(texts.story_solved);
  await page.reload();
  await untilReady(page);
  await expect(stop(page, 'resize')).toHaveAttribute('aria-current', 'step');
  await page.evaluate(() => microsim.reset());
  expect(await story(page)).toMatchObject({ current: 0, steps: [{ done: true }, { done: false }, {}, {}, {}] });

  const other = await context.newPage();
  await openStory(other);
  expect(await story(other)).toMatchObject({ current: 0, steps: [{ done: true }, { done: false }, {}, {}, {}], puzzles: [{ solved: false }, { solved: true }, {}] });
});

test('a link names its task and earns nothing, and an unknown task opens the Simulation view with a notice', async ({ page }) => {
  await openStory(page, '?task=resize');
  for (let hint = 0; hint < 2; ++hint) await storyAction(page).click();
  await button(page, stage.task_show_solution).click();
  await advance(page, 60);
  await page.goto(await page.evaluate(() => microsim.link('moment')));
  await untilReady(page);
  await expect(sentence(page)).toContainText(plain(quorum.resize_result));
  expect((await story(page)).puzzles.some(({ solved }) => solved)).toBe(false);

  await openStory(page, '?task=nothing');
  await expect(page.locator('.notice')).toContainText('task=nothing');
  await page.locator('.dots').click();
  await expect(tab(page, stage.diagram)).toBeVisible();
});

test('the second tap on Next lands neither on help nor on an answer', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ hasTouch: true, viewport: { width: 390, height: 664 } });
  await page.clock.install();
  await openStory(page, '?task=shrink', baseURL + QUORUM);
  await page.evaluate(() => (microsim.set('r', 2), microsim.press('simulate-stale-read'), microsim.advance(9)));
  const { x, y, width, height } = (await page.locator('.primary[data-story-action]').boundingBox())!;
  await page.clock.pauseAt(Date.now() + 60_000);
  // Two taps that are too far apart to count as a double click.
  for (const offset of [-60, 60]) await page.touchscreen.tap(x + width / 2 + offset, y + height / 2);
  await expect(storyAction(page)).toHaveText([quorum.crash_answer_1, quorum.crash_answer_2, quorum.crash_answer_3]);
  await page.close();
});

test('pointing at a colored noun highlights its objects, and no frames are drawn at rest', async ({ page }) => {
  await openStory(page, '?task=shrink');
  await page.locator('.targets').evaluate(({ style }) => (style.visibility = 'hidden'));
  await settle(page);
  const before = await picture(page);
  await page.locator('[data-noun=read]').hover();
  await expect.poll(async () => (await picture(page)).equals(before)).toBe(false);
  await page.mouse.move(0, 0);
  await expect.poll(async () => (await picture(page)).equals(before)).toBe(true);
  await settle(page);
  const drawn = await frames(page);
  await settle(page);
  expect(await frames(page)).toBe(drawn);
});

test('the recap can be opened at any time, and counts only the predictions that were made', async ({ page }) => {
  await openStory(page, '?task=crash');
  await button(page, quorum.crash_answer_2).click();
  await openRecap(page);
  await expect(page.locator('[data-story-recap] .eyebrow')).toHaveText(plain(texts.recap_score_of_visit, { right: 1, count: 1 }));
  await openTask(page, 'crash');
  expect(await story(page)).toMatchObject({ current: 3, finished: false });
  expect(await state(page)).toMatchObject({ w: 4 });
});

test('a clicker goes through the story and back, but solves no puzzle', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openStory(page);
  for (let press = 0; press < 13; ++press) {
    await page.keyboard.press('PageDown');
    await advance(page, 60);
  }
  await expect(page.locator('[data-story-recap]')).toBeVisible();
  const { steps, puzzles } = await story(page);
  expect([steps.every(({ done }) => done), puzzles.some(({ solved }) => solved)]).toEqual([true, false]);
  for (let press = 0; press < 4; ++press) await page.keyboard.press('PageUp');
  await expect(stop(page, 'failed')).toHaveAttribute('aria-current', 'step');
});

test('the keys of a clicker keep their meaning in a slider, on a scored page and on a page that scrolls', async ({ page }) => {
  await openSim(page);
  await widget(page, 'w').getByRole('slider').press('PageDown');
  expect([(await state(page)).w, await commands(page)]).toEqual([2, 1]);
  for (const [query, height] of [['?score=puzzles', 800], ['?seed=2', 300]] as const) {
    await page.setViewportSize({ width: 700, height });
    await openStory(page, query);
    await page.keyboard.press('PageDown');
    expect(await commands(page), query).toBe(0);
  }
});

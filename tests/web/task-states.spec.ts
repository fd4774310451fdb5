// How the page shows each state of a task, at the three sizes that it is designed for.

import { expect, test, type Page } from './shared-tab';
import { advance, button, LAG, openPlain, openRecap, openStory, openTask, settle, SIMS, storyAction, switchTo, takeTurn } from './sim';
import { fill, plain } from '../sentence.mjs';
import locks from '../../sims/coordination_service/texts.json';
import quorum from '../../sims/quorum_calculator/texts.json';
import early from '../../web/page/boot/early.texts.json';
import stage from '../../sims/stage/texts.json';
import texts from '../../web/page/story/story.texts.json';

const SIZES = { laptop: { width: 1366, height: 700 }, frame: { width: 690, height: 520 }, phone: { width: 390, height: 664 } };
const LOCKS = '/sims/coordination-service/main.html';

const column = (page: Page) => page.locator('.story');
const goal = (page: Page) => page.locator('#sentence .question');
const hints = (page: Page) => page.locator('.hints li > span');
const hintKey = (page: Page) => page.locator('.actions .key');
/** Hints that are folded away have the button for the next one at their foot. */
const askForHint = (page: Page) => page.locator(':is(.actions .key, .another):visible').click();
const play = (page: Page, ...ids: string[]) =>
  page.evaluate((ids) => ids.forEach((id) => (microsim.press(id), microsim.advance(60))), ids);

/** Solves the Quorum Calculator's second puzzle. */
const solveResize = (page: Page) =>
  page.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2), microsim.press('ask-3'), microsim.press('ask-5'), microsim.advance(9)));

for (const [name, viewport] of Object.entries(SIZES)) {
  test.describe(`on a ${name}`, () => {
    test.use({ viewport, hasTouch: name === 'phone' });

    test('the goal stays on screen through a wrong move, and gets its check mark', async ({ page }) => {
      await openStory(page, '?task=shrink');
      const [words, { y }] = [(await goal(page).textContent())!, (await goal(page).boundingBox())!];
      await page.evaluate(() => (['ask-1', 'ask-3', 'ask-5'].forEach((id) => microsim.press(id)), microsim.advance(9)));
      await expect(page.locator('.verdict')).toHaveText(texts.story_not_yet);
      await expect(page.locator('.reason')).toBeVisible();
      await expect(goal(page)).toHaveText(words);
      await takeTurn(page);
      await expect(column(page)).toHaveAttribute('data-state', 'won');
      await expect(goal(page)).toHaveText(words);
      expect((await goal(page).boundingBox())!.y).toBe(y);
      await expect(page.locator('[role=tooltip]:visible, :popover-open, details[open]')).toHaveCount(0);
    });

    test('Next names the next step only where every title has room', async ({ page }) => {
      await openStory(page);
      await takeTurn(page);
      await expect(storyAction(page)).toHaveText(name === 'laptop' ? fill(stage.story_next, { title: quorum.read_title }) : texts.story_next_step);
    });

    test('the recap is all in view, and has a picture only at a legible size', async ({ page }) => {
      await openStory(page);
      await openRecap(page);
      for (const part of await page.locator('.recap :is(h2, summary, .actions)').all()) await expect(part).toBeInViewport({ ratio: 1 });
      const still = page.locator('.stills canvas');
      if (name === 'phone') return expect(still).toBeHidden();
      const { width, height } = (await still.boundingBox())!;
      expect(Math.min(width, height)).toBeGreaterThanOrEqual(330);
    });

    test('hints pile up, and the solution has a button of its own and earns no check mark', async ({ page }) => {
      await openStory(page, '?task=resize');
      await expect(page.locator('.solution')).toBeHidden();
      for (let press = 0; press < 2; ++press) await askForHint(page);
      await expect(page.locator('.setup')).toBeVisible(); // it has the puzzle's rules
      await expect(hints(page)).toHaveText([plain(quorum.resize_hint_1), plain(quorum.resize_hint_2)]);
      await expect(hintKey(page)).toHaveAttribute('aria-disabled', 'true');
      await expect(column(page)).toHaveAttribute('data-state', 'open');
      await expect(storyAction(page)).toHaveText(stage.task_show_solution);
      await page.evaluate(() => microsim.set('w', 4));
      await expect(hints(page)).toHaveCount(2);

      await storyAction(page).click();
      await advance(page, 60);
      await expect(page.locator('.verdict')).toHaveText(texts.story_watched);
      expect(await goal(page).evaluate((each) => getComputedStyle(each, '::before').content)).not.toContain('✓');
    });

    test('a lost puzzle gives its reason and Try Again once a hint is opened', async ({ page }) => {
      await openStory(page, '?task=unfenced', LOCKS);
      await play(page, 'lock-a', 'write-a');
      await expect(column(page)).toHaveAttribute('data-state', 'open');
      await hintKey(page).click();
      await expect(column(page)).toHaveAttribute('data-state', 'lost');
      await expect(hints(page)).toHaveText([plain(locks.unfenced_hint_1)]);
      await expect(page.locator('.reason')).toBeVisible();
      await expect(hints(page)).toBeInViewport({ ratio: 1 });
      await button(page, texts.story_try_again).click();
      await expect(column(page)).toHaveAttribute('data-state', 'open');
      if (await button(page, texts.story_hints).isVisible()) await button(page, texts.story_hints).click();
      await expect(hints(page)).toBeVisible();
    });

    test('a lost puzzle keeps its reason, its rules and its hints while the learner plays on', async ({ page }) => {
      await openStory(page, '?task=unfenced', LOCKS);
      const rules = (await page.locator('.setup').textContent())!;
      await play(page, 'lock-a', 'write-a');
      await hintKey(page).click();
      await page.keyboard.press('Escape');
      const reason = (await page.locator('.reason').textContent())!;
      await play(page, 'lock-b');
      await settle(page);
      await expect(page.locator('.verdict')).toHaveText(texts.story_was_lost);
      await expect(page.locator('.reason')).toHaveText(reason);
      await expect(page.locator('.card .key:visible')).toBeInViewport({ ratio: 1 });
      if (await button(page, texts.story_rules).isVisible()) await button(page, texts.story_rules).click();
      await expect(page.locator('.rules')).toBeInViewport();
      await expect(page.locator('.rules')).toHaveText(rules);
    });

    test('after a loss, the learner plays on and can still read the reason', async ({ page }) => {
      await openStory(page, '?task=race', '/sims/cap-theorem/main.html');
      await play(page, 'read-a', 'write-a');
      await expect(page.locator('.verdict')).toHaveText(texts.story_lost);
      const reason = (await page.locator('.reason').textContent())!;
      await page.locator('[data-target=read-b]').click();
      await expect(page.locator('.verdict')).toHaveText(texts.story_free_play);
      await expect(page.locator('.reason')).not.toHaveText(reason);
      await expect(button(page, texts.story_try_again)).toBeInViewport({ ratio: 1 });
      await page.locator('.why summary').click();
      await expect(page.locator('.why p')).toContainText(reason);
    });

    test('a puzzle counts its moves in pips, and solving it earns a star', async ({ page }) => {
      await openStory(page, '?task=resize');
      await expect(page.locator('.budget')).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.budget i')).not.toHaveCount(0);
      await expect(page.locator('.budget .used')).toHaveCount(0);
      await solveResize(page);
      await expect(page.locator('.burst')).toBeInViewport({ ratio: 1 });
      await expect(page.locator('.stars')).toHaveText(fill(texts.story_stars, { solved: 1, count: 3 }));
      await expect(page.locator('[data-task=resize]')).toHaveClass(/\bdone\b/);
    });

    test('every station is large enough for a finger, and leads to its task', async ({ page }) => {
      await openStory(page);
      if (name !== 'laptop') await button(page, texts.story_route).click();
      for (const station of await page.locator('.stops button').all()) {
        const { width, height } = (await station.boundingBox())!;
        expect(Math.min(width, height)).toBeGreaterThanOrEqual(40);
      }
      await openTask(page, 'crash');
      await expect(column(page)).toHaveAttribute('data-state', 'predict');
      await expect(page.locator(':popover-open')).toHaveCount(0);
      expect((await page.locator('#canvas').boundingBox())!.height).toBeGreaterThan(0.57 * viewport.height);
    });

    test('the Simulation view suggests three things and invites to the story', async ({ page }) => {
      await openPlain(page, '?story=0', LAG);
      if (name !== 'laptop') await button(page, texts.story_try_this).click();
      await expect(page.locator('.tries li:visible')).toHaveCount(3);
      await page.getByRole('button', { name: early.story_play }).click();
      await expect(page.locator('button[data-view=story]')).toHaveAttribute('aria-pressed', 'true');
      await expect(goal(page)).toBeVisible();
      await switchTo(page, 'simulation');
      await expect(goal(page)).toHaveCount(0);
    });

    test('a figure has its goal above the scene, its result below, and no navigation', async ({ page }) => {
      await openStory(page, '?figure=1&task=resize');
      const top = async (selector: string) => (await page.locator(selector).boundingBox())!.y;
      expect(await top('.question')).toBeLessThan(await top('#canvas'));
      await solveResize(page);
      await advance(page, 60);
      await expect(column(page)).toHaveAttribute('data-state', 'solved');
      expect(await top('.prize')).toBeGreaterThan(await top('#canvas'));
      await expect(page.locator('.prize')).toBeInViewport({ ratio: 1 });
      await expect(page.locator(':is(header, .stops, .route, [data-story-action]):visible')).toHaveCount(0);
      await openStory(page, '?task=resize&figure=1');
      await expect(page.locator('.verdict'), 'a later visit still says so').toHaveText(texts.story_solved);
    });
  });
}

test('a figure in a low, narrow frame shows all of a long goal', async ({ page }) => {
  await page.setViewportSize({ width: 343, height: 470 });
  await openStory(page, '?figure=1&task=survive');
  await expect.poll(() => page.locator('.question').evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0);
  const { y, height } = (await page.locator('.question').boundingBox())!;
  expect(y + height).toBeLessThanOrEqual((await page.locator('#canvas').boundingBox())!.y + 1);
});

test('hints that a phone has no room for open from a button, with the solution at their foot', async ({ page }) => {
  await page.setViewportSize(SIZES.phone);
  await openStory(page, '?task=erase', '/sims/leader-election/main.html');
  for (let press = 0; press < 2; ++press) await askForHint(page);
  await expect(page.locator('.solution')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(hints(page).first()).toBeHidden();
  await button(page, texts.story_hints).click();
  await expect(hints(page).first()).toBeInViewport({ ratio: 1 });
  await page.locator('.solution').click();
  await expect(page.locator(':popover-open')).toHaveCount(0);
});

test('no puzzle shows Reset, or a control that it locks', async ({ page }) => {
  test.slow();
  await page.setViewportSize(SIZES.laptop);
  for (const id of SIMS) {
    await openStory(page, '', `/sims/${id}/main.html`);
    for (const puzzle of await page.evaluate(() => microsim.story().puzzles)) {
      await openTask(page, puzzle.id);
      const stranded = page.locator('[data-id=reset]:visible, .controls .slider [aria-disabled=true]');
      await expect.soft(stranded, `${id}, ${puzzle.id}`).toHaveCount(0, { timeout: 500 });
    }
  }
});

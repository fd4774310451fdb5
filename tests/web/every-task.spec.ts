// Before a release: every task is finished in the text-only view, and every puzzle is replayed from the text that is handed in.

import { expect, test } from '@playwright/test';
import replay from '../../web/page/guide/replay.texts.json';
import results from '../../web/page/results/results.texts.json';
import story from '../../web/page/story/story.texts.json';
import { advance, button, openPlain, openTask, SIMS, storyAction } from './sim';
import { solutionsOf } from './solutions';

// Write a Node's moves are made in its editor. homework.spec.ts covers its challenge.
for (const sim of SIMS.filter((id) => id !== 'write-a-node')) {
  test(`${sim} can be finished in the text-only view, and its puzzles replayed`, { tag: '@thorough' }, async ({ page, browser }) => {
    test.slow();
    page.setDefaultTimeout(20_000);
    const solutions = solutionsOf(sim);
    await page.addInitScript(() => (navigator.clipboard.writeText = async (text) => void sessionStorage.setItem('copied', text)));
    await openPlain(page, '?story=1&seed=1&renderer=none&paused=1', `/sims/${sim}/main.html`);
    for (const { task, canAttack, moves } of solutions) {
      await openTask(page, task);
      if (await page.locator('.answer[data-story-action]').count()) await storyAction(page).first().click();
      const isDone = () => page.evaluate((task) => new RegExp(`_${task}\\.[a-z]*d`).test(microsim.progress()), task);
      for (const { id, value, wait } of moves) {
        await advance(page, wait);
        if (await isDone()) break;
        if (id === 'drop') {
          await page.locator(`.scene [data-message="${value}"] .drop`).press('Space');
          continue;
        }
        const widget = page.locator(`.control[data-id="${id}"]:visible:has([aria-disabled=false])`);
        await widget.waitFor();
        if (typeof value === 'number') await widget.locator('input').fill(`${value}`);
        else if (typeof value !== 'string') await widget.locator('button, input').press('Space');
        else if (await widget.locator('select').count()) await widget.locator('select').selectOption(value);
        else await widget.locator(`input[value="${value}"]`).press('Space');
      }
      if (canAttack) await button(page, story.story_attack).press('Enter');
      await advance(page, 200);
      await expect(page.locator('.story'), task).toHaveAttribute('data-state', /won|solved/);
    }

    await page.goto('/sims/shared/results.html');
    await button(page, results.results_copy).click();
    const urls = (await page.evaluate(() => sessionStorage.getItem('copied')!)).match(/http\S+/g)!;
    expect(urls).toHaveLength(solutions.filter(({ isPuzzle }) => isPuzzle).length);
    for (const url of urls) {
      const teacher = await browser.newPage();
      await teacher.goto(`${url}&paused=1`);
      await expect(teacher.getByText(replay.replay_start).first(), url).toBeVisible();
      while (await button(teacher, replay.replay_next).count()) await button(teacher, replay.replay_next).press('Enter');
      await expect(teacher.locator('.verdict'), url).toHaveText(story.story_solved);
      await teacher.close();
    }
  });
}

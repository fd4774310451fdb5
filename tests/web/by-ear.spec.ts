// Where the focus goes, and what is spoken on the way. tests/golden/announcements has each figure's exact words.

import { expect, test, type Page } from './shared-tab';
import { advance, button, openPlain, openStory, settle, storyAction, target } from './sim';
import { plain } from '../sentence.mjs';
import quorum from '../../sims/quorum_calculator/texts.json';
import split from '../../sims/split_brain_scenario/texts.json';

const heading = (page: Page) => page.locator('.card h2');
const control = (page: Page, id: string) => page.locator(`.controls [data-id="${id}"] button`);

async function finishAnimation(page: Page): Promise<void> {
  await advance(page, 60);
  await settle(page);
}

test('Enter twice never answers a question unheard, and a result does not repeat the instruction', async ({ page }) => {
  await openStory(page, '?task=shrink');
  const spoken = page.locator('#narration');
  await storyAction(page).press('Enter');
  await expect(heading(page)).toBeFocused();
  await expect(spoken).not.toBeEmpty();
  expect(await spoken.textContent()).not.toContain(plain(quorum.shrink_task));
  await finishAnimation(page);
  await page.keyboard.press('Tab');
  await expect(storyAction(page)).toBeFocused();

  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await expect(heading(page)).toBeFocused();
  await expect(page.locator('.story')).toHaveAttribute('data-state', 'predict');
  await expect(spoken).toContainText((await page.locator('#sentence .question').textContent())!);
  await page.keyboard.press('Tab');
  await expect(storyAction(page).first()).toBeFocused();
  await expect(page.getByRole('status')).toHaveCount(0);
});

test('a question is spoken, and Tab visits its answers and then goes on from where it was', async ({ page }) => {
  await openPlain(page, '', '/sims/split-brain-scenario/main.html');
  await control(page, 'partition').press('Enter');
  await expect(control(page, 'partition')).toBeDisabled();
  await expect(control(page, 'partition'), 'a successful press sounds like a refusal').toHaveAccessibleDescription('');
  await finishAnimation(page);
  await control(page, 'heal').press('Enter');
  await finishAnimation(page);
  await expect(control(page, 'partition')).toHaveAccessibleDescription(/./);
  await expect(page.locator('#news')).toContainText(split.which_wins);
  for (const answer of ['resolve-lww', 'resolve-manual']) {
    await page.keyboard.press('Tab');
    await expect(target(page, answer)).toBeFocused();
  }
  await page.keyboard.press('Tab');
  await expect(page.locator('.controls [data-id=heal] + .control :focus')).toHaveCount(1);

  await target(page, 'resolve-manual').press('Enter');
  await expect(target(page, 'manual-balance+')).toBeFocused();
  await target(page, 'resolve-lww').press('Enter');
  await expect(heading(page)).toBeFocused();
});

test('a tour can be followed to its invitation with Tab and Enter, and each offer is spoken', async ({ page }) => {
  await openPlain(page);
  const [link, spoken] = [page.locator('.idea'), page.locator('#news')];
  await button(page, quorum.simulate_write).press('Enter');
  await finishAnimation(page);
  do {
    await expect(spoken).toContainText((await link.textContent())!);
    await page.keyboard.press('Tab');
    await expect(link).toBeFocused();
    await page.keyboard.press('Enter');
    await finishAnimation(page);
    await expect(heading(page)).toBeFocused();
  } while (await link.count());
  await expect(spoken).toContainText((await page.locator('#sentence .question').textContent())!);
  await page.keyboard.press('Tab');
  await expect(page.locator('[data-invited]')).toBeFocused();

  const crash = await page.evaluateHandle(() => document.activeElement!);
  await page.keyboard.press('Enter');
  await expect.poll(() => crash.evaluate(({ isConnected }) => isConnected), 'Restart is a new button').toBe(false);
  await expect(page.locator('[data-target]:focus')).toHaveCount(1);
});

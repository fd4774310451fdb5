// Input that a person didn't mean changes nothing. Scrolling with a finger is in touch.spec.ts, and canceling a
// gesture on a board is in one-touch.spec.ts.

import { expect, test, type Page } from '@playwright/test';
import { centerOf, INTERRUPTIONS, Pointer } from './pointers';
import { advance, commands, middleOf, openDialog, openSim, openStory, settle, state, storyAction, switchTo, target } from './sim';

/** A double click whose two halves may land on different things, as they do when the first one changes the page. */
async function secondClickAt(page: Page, { x, y }: { x: number; y: number }): Promise<void> {
  await page.mouse.move(x, y);
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
}

test('the second half of a double click, or a held Enter, does not reach another control', async ({ page }) => {
  await openStory(page, '?task=shrink');
  const current = () => page.evaluate(() => microsim.story().current);
  await storyAction(page).focus();
  await page.keyboard.down('Enter');
  await advance(page, 60);
  await storyAction(page).focus();
  await page.keyboard.down('Enter'); // repeats
  await page.keyboard.up('Enter');
  expect(await current()).toBe(2);

  await storyAction(page).dblclick(); // the second click lands where Next was
  await expect(storyAction(page)).toHaveCount(3);
  await switchTo(page, 'simulation');
  await settle(page);
  const before = await state(page);
  await secondClickAt(page, await middleOf(page, 'node-3-down'));
  const slider = await middleOf(page, 'n');
  await secondClickAt(page, { ...slider, x: slider.x + 60 });
  await settle(page);
  expect(await state(page)).toEqual(before);
});

test('Escape, a right click or a lost pointer cancels a drag, and Escape puts down what was picked up', async ({ page }) => {
  await openStory(page, '?task=own', '/sims/consistency-levels/main.html');
  await target(page, 'post').click();
  await advance(page, 70);
  await settle(page);
  const [mouse, before] = [await Pointer.on(page, 'mouse'), await commands(page)];
  const from = await centerOf(target(page, 'reload-0'));
  await mouse.swipe(from);
  const to = await centerOf(target(page, 'read-a-3'));
  await page.keyboard.press('Escape');
  await expect(target(page, 'read-a-3')).toHaveCount(0);
  for (const how of INTERRUPTIONS.mouse) {
    await mouse.hold(from, to);
    await mouse.interrupt(how);
    await mouse.release();
    await settle(page);
    expect(await commands(page), how).toBe(before);
  }
  await mouse.swipe(from, to);
  await expect.poll(() => commands(page)).toBe(before + 1);
});

test('arrow keys browse the list of languages, and Enter or the button switches', async ({ page }) => {
  for (const confirm of ['select', 'button']) {
    await openSim(page, '?lang=en');
    await openDialog(page, 'language');
    const list = page.locator('.language select');
    await list.press('ArrowDown');
    await list.press('ArrowDown');
    await expect(page.locator('.language button')).toContainText('Español');
    await expect(page).toHaveURL(/lang=en/);
    await page.locator(`.language ${confirm}`).press('Enter');
    await expect(page).toHaveURL(/lang=es/);
  }
});

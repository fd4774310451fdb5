// The default tier's only browser test: every sim loads, draws, and responds to the story's button.

import { expect, test } from './shared-tab';
import { openStory, pixels, SIMS, storyAction } from './sim';

for (const id of SIMS) {
  test(`${id} opens, draws its scene and responds to its first step`, { tag: '@smoke' }, async ({ page }) => {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => ['error', 'warning'].includes(message.type()) && errors.push(message.text()));
    await openStory(page, '', `/sims/${id}/main.html`);
    const { data } = await pixels(page);
    expect(new Set(new Uint32Array(data.buffer, data.byteOffset, data.length / 4)).size).toBeGreaterThan(50);

    const state = () => page.evaluate(() => [microsim.state(), microsim.story()]);
    const asksQuestion = (await storyAction(page).count()) > 1;
    if (asksQuestion) await storyAction(page).first().click();
    const before = await state();
    await storyAction(page).first().click();
    await page.evaluate(() => microsim.advance(60));
    expect(await state()).not.toEqual(before);
    expect(errors).toEqual([]);
  });
}

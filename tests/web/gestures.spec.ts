// Dragging an envelope. one-touch.spec.ts covers each board's other gestures, and hands-on.spec.ts the story around a task.

import { expect, test } from './shared-tab';
import { centerOf, moved, Pointer } from './pointers';
import { commands, openStory, settle } from './sim';
import stage from '../../sims/stage/texts.json';

/** A sim with waiting messages, and a direction in which its first one is headed. */
const ENVELOPES = [
  ['paxos', 1, 0],
  ['two-phase-commit', 0, 1],
  ['retries-and-idempotency', 1, 0],
] as const;

for (const [sim, dx, dy] of ENVELOPES) {
  test(`${sim}: dragging an envelope toward its destination delivers it, and dragging it away says why not`, async ({ page }) => {
    await openStory(page, '', `/sims/${sim}/main.html`);
    await settle(page);
    const [mouse, before] = [await Pointer.on(page, 'mouse'), await commands(page)];
    const start = await centerOf(page.locator('[data-kind=envelope]').first());
    await mouse.swipe(start, moved(start, -40 * dx, -40 * dy));
    await expect(page.getByRole('tooltip')).toHaveText(stage.touch_wrong_way);
    expect(await commands(page)).toBe(before);
    await mouse.swipe(start, moved(start, 40 * dx, 40 * dy));
    await expect.poll(() => commands(page)).toBe(before + 1);
    await expect(page.getByRole('tooltip')).toBeHidden();
  });
}

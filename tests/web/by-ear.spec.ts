// Where the focus goes, and what is spoken on the way. tests/golden/announcements has each figure's exact words.

import { expect, test, type Page } from './shared-tab';
import { advance, commands, openPlain, openStory, settle, storyAction, target } from './sim';
import { plain } from '../sentence.mjs';
import quorum from '../../sims/quorum_calculator/texts.json';
import controls from '../../web/controls/texts.json';
import split from '../../sims/split_brain_scenario/texts.json';

const RING = '/sims/consistent-hash-ring/main.html';
const SPLIT_BRAIN = '/sims/split-brain-scenario/main.html';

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

test('a crash by keyboard leaves the focus on a new Restart button', async ({ page }) => {
  await openPlain(page);
  await target(page, 'node-3-down').press('Shift');
  await settle(page);
  const crash = await page.evaluateHandle(() => document.activeElement!);
  await page.keyboard.press('Enter');
  await expect.poll(() => crash.evaluate(({ isConnected }) => isConnected), 'Restart is a new button').toBe(false);
  await expect(page.locator('[data-target]:focus')).toHaveCount(1);
});

test('a used-up target hands the focus to no other, and Tab or an arrow key reaches the next', async ({ page }) => {
  await openStory(page);
  await target(page, 'deliver-1').focus();
  for (const key of ['Tab', 'ArrowDown']) {
    const before = await commands(page);
    await page.keyboard.press('Enter');
    await finishAnimation(page);
    await expect(page.locator('.targets')).toBeFocused();
    await page.keyboard.press('Enter');
    await settle(page);
    expect(await commands(page)).toBe(before + 1);
    await page.keyboard.press(key);
    await expect(page.locator('[data-target^=deliver]:focus')).toBeEnabled();
  }
});

test('after a write, Tab reaches a read that was disabled while the write ran', async ({ page }) => {
  await openStory(page, '?task=failed');
  await storyAction(page).nth(1).press('Enter');
  await target(page, 'simulate-write').press('Enter');
  await expect(page.locator('.targets')).toBeFocused();
  await finishAnimation(page);
  await page.keyboard.press('Tab');
  await expect(page.locator('[data-target^=ask]:focus')).toBeEnabled();
});

for (const [view, open] of [
  ['story', openStory],
  ['figure', openPlain],
] as const) {
  test(`a ${view} speaks its opening when Tab first reaches it`, async ({ page }) => {
    await open(page);
    await expect(page.locator('#narration')).toBeEmpty();
    await page.keyboard.press('Tab');
    await expect(page.locator('#narration')).toContainText(
      view === 'story' ? 'Deliver the new price' : 'will a read see it?',
    );
  });
}

test('the arrow keys visit only a node that was picked up and the places where it can go', async ({ page }) => {
  await openPlain(page, '', RING);
  await control(page, 'add-node').press('Enter');
  await finishAnimation(page);
  const node = page.locator('[data-kind=drag]:not([aria-disabled])').first();
  await node.press('Enter');
  const spots = page.locator('[data-kind=spot]');
  await expect(spots.first()).toBeFocused();
  const names = await spots.evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel!));
  const angles = names.map((name) => Number(/(\d+)°/.exec(name)![1]) || 360);
  expect(angles, 'clockwise').toEqual([...angles].sort((a, b) => a - b));
  for (const stop of [...(await spots.all()).slice(1), node, spots.first()]) {
    await page.keyboard.press('ArrowRight');
    await expect(stop).toBeFocused();
  }
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-kind=drag]:focus')).toHaveCount(1);
});

test("Shift+Tab retraces the way through a goal's verdict", async ({ page }) => {
  await openPlain(page, '', RING);
  const [add, link, remove] = [
    control(page, 'add-node'),
    page.locator('.goal-actions .plain'),
    control(page, 'remove-node'),
  ];
  await page.locator('.goals button:visible').first().press('Enter');
  await add.press('Enter');
  await finishAnimation(page);
  for (const [key, stop] of [
    ['Tab', link],
    ['Tab', remove],
    ['Shift+Tab', link],
    ['Shift+Tab', add],
    ['Tab', link],
  ] as const) {
    await page.keyboard.press(key);
    await expect(stop).toBeFocused();
  }
});

/** Presses a key several times, and returns where the focus was before the first press and after each. */
async function walk(page: Page, key: string, presses: number): Promise<string[]> {
  const focused = () =>
    page.evaluate(() => {
      const each = document.activeElement!;
      return each.ariaLabel ?? (each.closest('label') ?? each).textContent!;
    });
  const stops = [await focused()];
  for (let i = 0; i < presses; ++i) {
    await page.keyboard.press(key);
    stops.push(await focused());
  }
  return stops;
}

async function expectRetraced(page: Page, presses: number): Promise<void> {
  const forward = await walk(page, 'Tab', presses);
  expect(new Set(forward).size, `every Tab reaches something new: ${forward.join(', ')}`).toBe(presses + 1);
  expect(await walk(page, 'Shift+Tab', presses)).toEqual([...forward].reverse());
  expect(await walk(page, 'Tab', presses)).toEqual(forward);
}

test('Shift+Tab retraces any number of Tabs past an offer, also from a row of sliders', async ({ page }) => {
  await openPlain(page);
  await target(page, 'node-3-down').focus();
  await page.evaluate(() => microsim.press('simulate-write'));
  await finishAnimation(page);
  await expectRetraced(page, 5);
});

test('from the heading, Tab visits the scene once, and Shift+Tab leads back', async ({ page }) => {
  await openStory(page, '?task=failed');
  await storyAction(page).nth(1).press('Enter');
  await expect(heading(page)).toBeFocused();
  await settle(page);
  await expectRetraced(page, 4);
});

test("Tab doesn't visit an offer again when it comes to the offer's own place", async ({ page }) => {
  await openPlain(page, '', '/sims/replication-topology-comparison/main.html');
  await page.evaluate(() =>
    document.body.append(Object.assign(document.createElement('button'), { textContent: 'End' })),
  );
  await control(page, 'simulate-write').press('Enter');
  await finishAnimation(page);
  const stops = await walk(page, 'Tab', 8);
  const toEnd = stops.slice(0, stops.indexOf('End') + 1);
  expect(toEnd.length).toBeGreaterThan(2);
  expect(new Set(toEnd).size, toEnd.join(', ')).toBe(toEnd.length);
});

test('after a cut, an arrow key goes to another link instead of offering to heal this one', async ({ page }) => {
  await openPlain(page, '', SPLIT_BRAIN);
  await target(page, 'cut-1-2').press('Enter');
  await expect(page.locator('.targets')).toBeFocused();
  await settle(page);
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('[data-target^=cut]:focus')).toHaveCount(1);
});

test('an object to drag says which keys move it', async ({ page }) => {
  await openPlain(page, '?seed=1&do=add-node@0,vnodes=50@5,vnodes=1@5&at=5', RING);
  await expect(target(page, 'place-6')).toHaveAccessibleDescription(controls.how_to_move);
  await target(page, 'place-6').press('Enter');
  await expect(page.locator('[data-kind=spot]:focus')).toHaveCount(1);
});

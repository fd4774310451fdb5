// A story on a phone that is held sideways. figures-fit.spec.ts has the five figures.

import { expect, test, type Frame, type Page } from './shared-tab';
import { openHost, openRecap, openStory, SIMS, SITE, storyAction, switchTo, takeTurn } from './sim';

// What a browser's bars leave of a large phone's screen, and of a small one's.
const SIZES = [
  { width: 844, height: 340 },
  { width: 667, height: 331 },
];

test.use({
  hasTouch: true,
  isMobile: true,
  viewport: SIZES[0]!,
  contextOptions: { screen: { width: 844, height: 390 } },
});

async function expectOnScreen(sim: Page | Frame, selectors: string): Promise<void> {
  for (const part of await sim.locator(selectors).filter({ visible: true }).all())
    await expect(part).toBeInViewport({ ratio: 0.99 });
}

const expectStepOnScreen = (sim: Page | Frame) =>
  expectOnScreen(sim, '#canvas, .card .words, .card button:not(.term), .dots');

// Write a Node has no board, and its words are above its editor.
for (const id of SIMS.filter((id) => id !== 'write-a-node')) {
  const tag = id === 'paxos' ? [] : ['@thorough'];
  test(`${id} shows its task, its scene and Next together`, { tag }, async ({ page }) => {
    await openStory(page, '', `/sims/${id}/main.html`);
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await expectStepOnScreen(page);
      await takeTurn(page);
      await expect(storyAction(page).first()).toBeInViewport({ ratio: 0.99 });
    }
    await openRecap(page);
    await expectOnScreen(page, '.recap .primary');
    await switchTo(page, 'simulation');
    await expectOnScreen(page, '#canvas, .card .words');
  });
}

test('in a book, a story uses only as much of its frame as fits on the screen', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  const head = '<meta name="viewport" content="width=device-width">';
  const frame = await openHost(
    page,
    `${head}<iframe src="${SITE}/sims/paxos/main.html" width="800" height="642"></iframe>`,
  );
  await takeTurn(frame);
  await expectStepOnScreen(frame);
});

// A scored story: its predictions with guide=1, and its puzzles with score=puzzles. own-guide.spec.ts covers authors' guides.

import { expect, type Frame, type Page } from '@playwright/test';
import { advance, followStory, FRAME, openDialog, openHost, openRecap, openStory, openTask, QUORUM, SITE, storyAction, switchTo, takeTurn, untilReady } from './sim';
import { test } from './site';
import { fill } from '../sentence.mjs';
import manual from '../../web/page/help/manual.texts.json';
import storyTexts from '../../web/page/story/story.texts.json';

const LISTENING = `<script>
  heard = [];
  onmessage = ({ data }) => (data.type === 'microsim-guide' || data.subject === 'SPLICE.reportScoreAndState') && heard.push(data);
</script>`;
const story = (page: Page | Frame) => page.evaluate(() => microsim.story());
const openScored = (page: Page, query: string) => openHost(page, LISTENING + FRAME.replace('main.html', `main.html${query}`));
const scores = (page: Page) => page.evaluate('heard.flatMap(({ score }) => score ?? [])');
const solveResize = (frame: Frame) =>
  frame.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2), microsim.press('ask-3'), microsim.press('ask-5'), microsim.advance(9)));

for (const query of ['#guide=1', '#guide=1&only=first']) {
  test(`${query} reports each step of the story, and the score after the last`, async ({ page }) => {
    const frame = await openScored(page, query);
    await followStory(frame, 6);
    await storyAction(frame).nth(1).click(); // the first prediction, correctly
    await followStory(frame);
    const end = { step: 5, steps: 5, right: 1, predictions: 2 };
    await expect.poll(() => page.evaluate('heard')).toMatchObject([{ step: 1, right: 0 }, { step: 2 }, { step: 3 }, { step: 4, right: 1 }, end, { score: 1 / 2, state: end }]);
  });
}

test('jumping ahead, or doing a step again, earns nothing', async ({ page }) => {
  const frame = await openScored(page, '#guide=1');
  for (let time = 0; time < 2; ++time) {
    await openTask(frame, 'failed');
    await followStory(frame, 2);
  }
  await expect.poll(() => page.evaluate('heard')).toMatchObject([{ step: 1, steps: 5, predictions: 2 }]);
});

test('with guide=1, only= still limits the controls', async ({ page }) => {
  const shown = page.locator('.controls > .control');
  await openStory(page, '?guide=1', '/sims/consistent-hash-ring/main.html');
  await switchTo(page, 'simulation');
  await expect(shown).toHaveCount(4);
  await openStory(page, '?guide=1&only=remove-node', '/sims/consistent-hash-ring/main.html');
  await expect(storyAction(page).first()).toBeVisible();
  await expect(shown.and(page.locator(':not([data-id=remove-node])'))).toHaveCount(0);
});

test('an unscored story reports nothing, and loads no guide', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await followStory(await openScored(page, '#story=1'));
  expect(await page.evaluate('heard')).toEqual([]);
  expect(requested.filter((url) => url.includes('guide'))).toEqual([]);
});

test('only the first answer counts, after Reset and after a reload too', async ({ page }) => {
  await openStory(page, '?guide=1');
  await openTask(page, 'crash');
  await storyAction(page).first().click(); // wrong
  await page.evaluate(() => microsim.reset());
  await page.reload();
  await untilReady(page);
  await openTask(page, 'crash');
  await storyAction(page).nth(1).click();
  await takeTurn(page);
  await expect(page.locator('.verdict')).toHaveText(storyTexts.story_correct);
  await expect(page.locator('.remark')).toContainText(storyTexts.story_first_try);
  await openRecap(page);
  await expect(page.locator('[data-story-recap]')).toContainText(fill(storyTexts.recap_score, { right: 0, count: 1 }));

  await page.goto('about:blank');
  await openStory(page, '?guide=1');
  expect(await story(page)).toMatchObject({ current: 0 });
});

test('score=puzzles reports once the steps are done, and again after each puzzle that was not given away', async ({ page }) => {
  const frame = await openScored(page, '#score=puzzles');
  await followStory(frame, 11);
  await expect.poll(() => scores(page)).toEqual([0]);
  await openTask(frame, 'resize');
  await solveResize(frame);
  await expect.poll(() => scores(page)).toEqual([0, 1 / 3]);

  await openTask(frame, 'survive');
  await followStory(frame, 3); // two hints and the solution
  await openTask(frame, 'survive');
  await frame.evaluate(() => (microsim.set('n', 7), microsim.set('w', 4), microsim.set('r', 4)));
  await frame.getByRole('button', { name: storyTexts.story_attack }).click();
  await advance(frame, 60);
  expect((await story(frame)).puzzles.map(({ solved }) => solved)).toEqual([true, true, false]);
  await expect.poll(() => scores(page)).toEqual([0, 1 / 3, 1 / 3]);
  // The screen agrees with the score.
  await expect(frame.locator('.verdict')).toHaveText(storyTexts.story_no_point);
  await expect(frame.locator('.stars')).toHaveCount(0);
  await expect(frame.locator('.stops .puzzle.done')).toHaveCount(1);
});

/** Does something that loads the frame again, and waits for the new sim. */
async function reopen(page: Page, action: () => Promise<unknown>): Promise<Frame> {
  const loadedAt = () => page.frames()[1]?.evaluate(() => performance.timeOrigin).catch(() => before) ?? before;
  const before: number = await page.frames()[1]!.evaluate(() => performance.timeOrigin);
  await action();
  await expect.poll(loadedAt).not.toBe(before);
  await untilReady(page.frames()[1]!);
  return page.frames()[1]!;
}
const stepsDone = async (frame: Frame) => (await story(frame)).steps.filter(({ done }) => done).length;

for (const mode of ['guide=1', 'score=puzzles']) {
  test(`${mode} goes on scoring after every link that reloads the frame, the Simulation view and a reload`, async ({ page }) => {
    const frame = await openScored(page, `#${mode}`);
    await followStory(frame, 6);
    await storyAction(frame).nth(1).click();
    await followStory(frame, 2);
    // A new link that stays in the frame has to be added to this test.
    for (const [dialog, links] of [['help', []], ['language', []], ['share', [manual.without_picture]]] as const) {
      await openDialog(frame, dialog);
      await frame.locator('#help[open]').waitFor();
      await expect(frame.locator('a[href]:not([target=_blank]):visible')).toHaveText([...links]);
      if (!links.length) await page.keyboard.press('Escape');
    }
    await reopen(page, () => frame.getByRole('link', { name: manual.without_picture }).click());
    await openDialog(frame, 'language');
    await reopen(page, () => frame.locator('.language select').selectOption('de'));
    await expect(frame.locator('html.in-words')).toHaveAttribute('lang', 'de');
    await openDialog(frame, 'share');
    await reopen(page, () => frame.locator('#help a:not([target])').click());
    await expect(frame.locator('html:not(.in-words)')).toHaveAttribute('lang', 'de');
    await switchTo(frame, 'simulation');
    await frame.evaluate(() => microsim.reset());
    await reopen(page, () => frame.evaluate(() => location.reload()));
    await followStory(frame);
    await expect.poll(() => page.evaluate('heard.find(({ state }) => state)')).toMatchObject({
      activity_id: `${SITE}${QUORUM}#${mode}`,
      state: { step: 5, right: 1 },
    });
  });
}

test("in another site's page, the next student inherits no score, even by the same link within seconds", async ({ page, site }) => {
  site.files['/course.html'] = FRAME.replace('main.html', 'main.html#score=puzzles');
  await site.open('<a href="course.html">Course</a>');
  const enter = () => reopen(page, () => page.getByRole('link').click());
  await takeTurn(await enter());
  await page.goBack();
  expect(await stepsDone(await enter())).toBe(0);
});

test("a host page's reload keeps the score on its own origin, and the place in an unscored story on any", async ({ page, site }) => {
  await site.open(`<iframe src="${QUORUM}#score=puzzles" width="690" height="686"></iframe>`);
  await untilReady(page.frames()[1]!);
  await takeTurn(page.frames()[1]!);
  expect(await stepsDone(await reopen(page, () => page.reload()))).toBe(1);
  await openTask(await openScored(page, '#story=1'), 'shrink');
  expect(await story(await reopen(page, () => page.reload()))).toMatchObject({ current: 2 });
});

test("Write a Node's challenge says that help costs the point", async ({ page }) => {
  await openStory(page, '?score=puzzles', '/sims/write-a-node/main.html');
  await openTask(page, (await story(page)).steps.at(-1)!.id);
  await expect(storyAction(page)).toContainText(fill(storyTexts.story_costly, { action: '' }).trim());
  await takeTurn(page);
  await expect(page.locator('.verdict')).toHaveText(storyTexts.story_no_point);
});

test('a scored page says that a solution costs the point, until it has', async ({ page }) => {
  const solution = page.locator('.solution');
  await openStory(page, '?score=puzzles');
  await openTask(page, 'resize');
  await followStory(page, 2);
  await expect(solution).toHaveAccessibleDescription(storyTexts.story_solution_cost);
  await takeTurn(page);
  await openTask(page, 'resize');
  await expect(solution).toHaveAccessibleDescription('');
});

test('progress() carries the place and the achievements to another device', async ({ page, browser }) => {
  const frame = await openScored(page, '#score=puzzles');
  await openTask(frame, 'resize');
  await solveResize(frame);
  await openTask(frame, 'shrink');
  const progress = await frame.evaluate(() => microsim.progress());
  await expect.poll(() => page.evaluate('heard.at(-1)')).toMatchObject({ solved: 1, puzzles: 3, progress });
  const other = await browser.newPage();
  expect(await story(await openScored(other, `#score=puzzles&progress=${progress}`))).toEqual(await story(frame));
  await other.close();
});

for (const [release, place, right] of [
  ['0.4.0', { at: 1, done: false, before: [], answers: { 0: { right: true } } }, 1],
  ['0.5.1', { results: [false, true] }, 1],
] as const) {
  test(`progress that ${release} stored keeps its run and its score`, async ({ page }) => {
    await openStory(page, '', '/sims/paxos/main.html');
    await page.evaluate((place) => {
      sessionStorage.setItem('microsims-guide-paxos', JSON.stringify({ when: 0, what: { place, run: 'propose-a@0', instant: '2' } }));
      history.replaceState(null, '', '?guide=1');
    }, place);
    await page.reload();
    await untilReady(page);
    expect(await page.evaluate(() => microsim.history().some(({ id }) => id === 'propose-a'))).toBe(true);
    await switchTo(page, 'story');
    await openRecap(page);
    await expect(page.locator('[data-story-recap]')).toContainText(fill(storyTexts.recap_score, { right, count: 1 }));
  });
}

test('if the browser stores nothing, a reload starts over', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.addInitScript(() =>
    Object.defineProperty(window, 'sessionStorage', {
      get() {
        throw new DOMException('refused', 'SecurityError');
      },
    }),
  );
  await openStory(page, '?guide=1');
  await followStory(page, 2);
  await page.reload();
  await untilReady(page);
  expect(await story(page)).toMatchObject({ current: 0 });
  expect(errors).toEqual([]);
});

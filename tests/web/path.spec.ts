// The learning path: its order, the progress that the front page shows along it, and Clear progress.

import { expect, type Page, test } from './shared-tab';
import { advance, commands, openHost, openPlain, openRecap, openStory, storyAction, takeTurn, target, untilReady } from './sim';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { fill } from '../sentence.mjs';
import path from '../../shell-html/data/path.json';
import site from '../../shell-html/texts.json';
import story from '../../web/page/story/story.texts.json';

const PATH = path.flatMap(({ sims }) => sims);

const stored = (page: Page, list: string) => page.evaluate((list) => localStorage.getItem(`microsims-${list}`), list);
function clear(page: Page): Promise<void> {
  page.once('dialog', (question) => question.accept());
  return page.getByRole('button', { name: site['gallery.clear'] }).click();
}
const isFirstStepDone = (page: Page) => page.evaluate(() => microsim.ready.then(() => microsim.story().steps[0]!.done));

async function finishFirstStep(page: Page): Promise<void> {
  await takeTurn(page);
  await expect.poll(() => stored(page, 'finished')).toBe('quorum-calculator/write');
}

/** Opens the front page with these lists in the browser's storage. */
async function openWith(page: Page, lists: Record<string, string[]>, url = '/'): Promise<void> {
  await page.goto(url);
  await page.evaluate((lists) => {
    for (const [name, entries] of Object.entries(lists)) localStorage.setItem(`microsims-${name}`, entries.join(' '));
  }, lists);
  await page.reload();
}

/** Every step or puzzle of the front page's stations, as storage names it. */
const allTasks = (page: Page, kind: 'steps' | 'puzzles') =>
  page.locator('#outlines').evaluate((script, kind) => {
    const outlines: { id: string; steps: string[]; puzzles: { id: string }[] }[] = JSON.parse(script.textContent!);
    return outlines.flatMap(({ id: sim, steps, puzzles }) => (kind === 'steps' ? steps : puzzles.map(({ id }) => id)).map((id) => `${sim}/${id}`));
  }, kind);

test('the stations are numbered in the order of the path', async ({ page }) => {
  await page.goto('/');
  await expect(page.locator('.path i')).toHaveText(PATH.map((_, i) => `${i + 1}`));
  await expect(page.locator('.path .question')).toHaveText(PATH.map(({ question }) => question));
});

test('each recap ends with the problem that the next sim solves, and leads there', { tag: '@thorough' }, async ({ page }) => {
  test.slow();
  for (const [i, { id, nextProblem }] of PATH.entries()) {
    await openStory(page, '', `/sims/${id}/main.html`);
    await openRecap(page);
    await expect(page.locator('.next-up > p')).toHaveText(`${story.recap_up_next} ${nextProblem}`);
    const next = PATH[i + 1];
    await expect(page.locator('.next-up a')).toHaveAttribute('href', next ? `../${next.id}/main.html?story=1` : '../shared/results.html');
  }
});

for (const [width, height] of [[1366, 700], [390, 664]] as const) {
  test(`at ${width} px, each figure leads to the class plan's next one in the reader's language, and the last one to the chapter`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`/sims/${SPECIFIED[0]}/main.html?lang=de`);
    for (const id of SPECIFIED) {
      await expect(page).toHaveURL(`/sims/${id}/main.html?lang=de`);
      await untilReady(page);
      if (width === 390) await page.locator('.dots').click();
      await page.locator('header').getByRole('link', { name: /^Weiter/ }).click();
    }
    await expect(page).toHaveURL('/chapter.de.html');
  });
}

test('neither a story nor a figure in a frame leads to the next figure', async ({ page, baseURL }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openStory(page);
  await page.locator('.dots').click();
  await expect(page.locator('.next:visible')).toHaveCount(0);
  const frame = await openHost(page, `<iframe src="${baseURL}/sims/quorum-calculator/main.html" width="1000" height="642"></iframe>`);
  await frame.locator('.as-figure .dots').click();
  await expect(frame.locator('#menu')).toBeVisible();
  await expect(frame.locator('.next:visible')).toHaveCount(0);
});

test('a finished step shows on the front page, and Continue opens the next one', async ({ page }) => {
  await openStory(page);
  await finishFirstStep(page);
  await page.locator('.home').click();
  await expect(page.locator('.played .marks')).toHaveText([fill(site['gallery.script.steps'], { done: 1, count: 5 })]);
  await expect(page.locator('.path [aria-current]')).toHaveId('quorum-calculator');
  await expect(page.locator('#resume')).toHaveText('4. Quorum Calculator Step 2 of 5');
  await page.getByRole('link', { name: site['gallery.script.continue'] }).click();
  await untilReady(page);
  expect(await page.evaluate(() => microsim.story().current)).toBe(1);
  expect(await isFirstStepDone(page)).toBe(true);
});

test('a step that is finished in a figure counts too', async ({ page }) => {
  await openStory(page, '?figure=1');
  await storyAction(page).click();
  await advance(page, 200);
  await expect.poll(() => stored(page, 'finished')).toBe('quorum-calculator/write');
});

test('Continue goes on to the next sim, then to the puzzles that are left, then to the results', async ({ page }) => {
  await page.goto('/');
  const [steps, puzzles] = [await allTasks(page, 'steps'), await allTasks(page, 'puzzles')];
  const cases: [Record<string, string[]>, string][] = [
    [{ finished: [(await page.locator('.hero iframe').getAttribute('data-step'))!] }, steps[0]!],
    [{ finished: steps.filter((step) => step.startsWith('quorum-calculator/')) }, steps.find((step) => step.startsWith('consistency-levels/'))!],
    [{ finished: steps.slice(0, -1) }, steps.at(-1)!],
    [{ finished: steps, solved: puzzles.slice(0, 1) }, puzzles[1]!],
  ];
  for (const [lists, task] of cases) {
    await openWith(page, lists);
    await page.locator('#continue').click();
    await untilReady(page);
    const opened = await page.evaluate(() => `${microsim.id}/${microsim.progress().split(/[_.]/)[1]}`);
    expect(opened).toBe(task);
  }
  await openWith(page, { finished: steps, solved: puzzles });
  await expect(page.locator('#continue')).toHaveAttribute('href', /shared\/results\.html#all$/);
});

test('Continue keeps the language of the page', async ({ page }) => {
  await openWith(page, { finished: ['quorum-calculator/write'] }, '/index.de.html');
  await expect(page.locator('#continue')).toHaveAttribute('href', /quorum-calculator\/main\.html\?task=read&lang=de$/);
});

test('a solved puzzle fills its star', async ({ page }) => {
  await openStory(page, '?task=resize');
  await page.evaluate(() => (microsim.set('w', 4), microsim.set('r', 2)));
  const before = await commands(page);
  for (const replica of ['ask-3', 'ask-5']) await target(page, replica).click();
  await expect.poll(() => commands(page)).toBe(before + 2); // the scene handles a click in a later frame
  await advance(page, 60);
  await expect(page.locator('.verdict')).toHaveText(story.story_solved);
  await page.goto('/');
  await expect(page.locator('#quorum-calculator .stars')).toHaveAccessibleName(fill(site['gallery.script.solved'], { solved: 1, count: 3 }));
  await expect(page.locator('.path .star.full')).toHaveCount(1);
  await clear(page);
  await expect(page.locator('.path .star.full')).toHaveCount(0);
});

test('a glance at a recap or at a link to a result earns nothing', async ({ page }) => {
  await page.goto('/concepts/stale-read.html');
  await page.locator('figure a').click();
  await untilReady(page);
  await openRecap(page);
  await page.locator('.recap h2').click();
  await page.goto('/');
  await expect(page.locator('#continue')).toHaveText(site['gallery.start']);
  await expect(page.locator('.played')).toHaveCount(0);
  await expect(page.locator('#played')).toBeHidden();
});

test('the progress that earlier releases stored is all there', async ({ page }) => {
  await openWith(page, { played: ['paxos', 'cap-theorem'], solved: ['quorum-calculator/removed-puzzle', 'quorum-calculator/resize'], finished: ['quorum-calculator/write'] });
  await expect(page.locator('.played .marks')).toHaveText(['1 of 5 steps', site['gallery.script.played'], site['gallery.script.played']]);
  await expect(page.locator('#tally')).toHaveText(/^1 of /);
  await clear(page);
  await expect(page.locator('.played')).toHaveCount(0);
});

test('cleared progress stays cleared after Back', async ({ page }) => {
  await openStory(page);
  await finishFirstStep(page);
  await page.locator('.home').click();
  await clear(page);
  await page.goBack();
  await expect.poll(() => isFirstStepDone(page).catch(() => 'loading')).toBe(false);
  await page.goForward();
  await expect(page.locator('#continue')).toHaveText(site['gallery.start']);
  await expect(page.locator('.played')).toHaveCount(0);
});

test('cleared progress stays cleared with a sim open in another tab, where it can be earned again', async ({ page, context }) => {
  const home = await context.newPage();
  await home.goto('/');
  await openStory(page);
  await finishFirstStep(page);
  await expect(home.locator('.played')).toHaveCount(1);
  await clear(home);
  await expect.poll(() => isFirstStepDone(page).catch(() => 'loading')).toBe(false);
  expect(await stored(page, 'finished')).toBeNull();
  await finishFirstStep(page);
});

test("a figure in another tab loses its first goal's tick when the progress is cleared", async ({ page, context }) => {
  const home = await context.newPage();
  await openWith(home, { finished: ['quorum-calculator/goal-read-back'], played: ['paxos'] });
  await openPlain(page);
  const progress = () => page.evaluate(() => microsim.ready.then(() => microsim.progress())).catch(() => 'read-back');
  expect(await progress()).toContain('read-back');
  await clear(home);
  await expect.poll(progress).not.toContain('read-back');
});

test('a scored page keeps its score when the progress is cleared, and stores only what is done afterward', async ({ page, context }) => {
  await openStory(page, '?score=puzzles');
  await finishFirstStep(page);
  const home = await context.newPage();
  await home.goto('/');
  await clear(home);
  await page.getByRole('button', { name: story.story_restart }).click();
  expect(await isFirstStepDone(page)).toBe(true);
  expect(await stored(page, 'finished')).toBeNull();
  await finishFirstStep(page);
});

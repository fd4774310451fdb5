// Following a story. hands-on.spec.ts has the moves within a task, and the native
// tests check what each story says (tests/sims).

import { expect, test, type Page } from './shared-tab';
import { button, followStory, FRAME, openHost, openStory, openTask, settle, SIMS, storyAction, switchTo, tabTo, takeTurn, untilReady } from './sim';
import { complaints } from './site';
import { fill, plain } from '../sentence.mjs';
import languages from '../../languages/languages.json';
import glossary from '../../sims/glossary.json';
import quorum from '../../sims/quorum_calculator/texts.json';
import node from '../../sims/write_a_node/texts.json';
import texts from '../../web/page/story/story.texts.json';

const LAPTOP = { width: 1366, height: 700 };
const WRITE_A_NODE = '/sims/write-a-node/main.html';
const FRAMED = { width: 690, height: 520 };
const PHONE = { width: 390, height: 664 };

const story = (page: Page) => page.evaluate(() => microsim.story());
const sentence = (page: Page) => page.locator('#sentence');
const recap = (page: Page) => page.locator('[data-story-recap]');

/** Stops where the step ends, as the page does. */
const skipToResult = (page: Page) =>
  page.evaluate(() => {
    const { current } = microsim.story();
    for (let i = 0; i < 3000 && !microsim.story().steps[current]!.done; ++i) microsim.advance(0.02);
  });

/** Presses the story's button until the story is finished, and returns what moved, overflowed or was out of reach. */
const problemsAlongStory = (page: Page) =>
  page.evaluate(async () => {
    const problems = new Set<string>();
    const find = (selector: string) => document.querySelector<HTMLElement>(selector)!;
    const places = new Map<Element, string>();
    let task: string | undefined;
    let next: DOMRect | undefined;
    const inspect = () => {
      const text = find('#sentence').textContent;
      // A hands-on task shows only the controls that it needs, so the next one may have another row.
      const current = find('.stops [aria-current]')?.dataset.task;
      if (task !== current && find('.hands-on'))
        for (const part of document.querySelectorAll('.card, .stage, #canvas, .controls, .controls > *')) places.delete(part);
      task = current;
      for (const part of document.querySelectorAll('.layout > header, .views, header nav, .card, .stage, #canvas, .controls, .controls > *, .foot > *')) {
        const { x, y, width, height } = part.getBoundingClientRect();
        const place = [x, y, width, height].map(Math.round).join();
        if (place !== (places.get(part) ?? place)) problems.add(`${part.outerHTML.slice(0, 60)} moved at “${text}”`);
        places.set(part, place);
      }
      if (find('.page').scrollHeight > innerHeight) problems.add('the page scrolls');
      if (find('.recap') && find('.recap').scrollWidth > find('.recap').clientWidth) problems.add('the recap scrolls sideways');
      if (find('.recap') && find('.recap-text').scrollHeight > find('.recap-text').clientHeight + 1 && document.documentElement.lang === 'en')
        problems.add('the recap scrolls');
      if (!find('.words').checkVisibility({ visibilityProperty: true })) return;
      if (microsim.story().steps.length && find('.words').scrollHeight > find('.words').clientHeight + 2) problems.add(`“${text}” overflows`);
      if (parseFloat(getComputedStyle(find('#sentence')).fontSize) < (innerWidth > 1000 ? 16 : 13.5)) problems.add(`“${text}” is too small`);
      for (const action of document.querySelectorAll('[data-story-action]')) {
        const { left, top, right, bottom } = action.getBoundingClientRect();
        const isOnTop = [top + 1, bottom - 1].every((y) => action.contains(document.elementFromPoint((left + right) / 2, y)));
        if (!isOnTop || action.scrollWidth > action.clientWidth + 1) problems.add(`“${action.textContent}” is cut off or out of view`);
        const isOnNext = next && left < next.right && right > next.left && top < next.bottom && bottom > next.top;
        if (isOnNext && !action.matches('.primary')) problems.add(`“${action.textContent}” is where Next was`);
      }
      next = find('.card .primary[data-story-action]')?.getBoundingClientRect() ?? next;
    };
    // A sim without a story has a button for each hint instead, and no end.
    const turns = microsim.story().steps.length ? 50 : 4;
    for (let turn = 0; turn < turns && !microsim.story().finished; ++turn) {
      inspect();
      find('[data-story-action]')?.click();
      if (microsim.story().finished) places.clear(); // the recap has the whole stage
      inspect();
      // Stop where the step ends, as the page does. Running on could leave the story.
      const done = () => microsim.story().steps.filter((step) => step.done).length;
      const [before, isPlaying] = [done(), !find('[data-story-action]')];
      if (isPlaying && find('.hands-on')) microsim.advance(100);
      else for (let i = 0; isPlaying && i < 3000 && done() === before; ++i) microsim.advance(0.02);
      if (!microsim.story().steps.length) microsim.advance(200);
      await new Promise((next) => setTimeout(next, 110)); // the page follows a script ten times a second
    }
    inspect();
    if (microsim.story().steps.length && !microsim.story().finished) problems.add('the story never ends');
    return [...problems];
  });

for (const id of SIMS) {
  test(`following the story of ${id} moves nothing and needs no scrolling`, async ({ page }) => {
    const errors = complaints(page, /./);
    // Write a Node has an editor beside its stage.
    const hasEditor = id === 'write-a-node';
    for (const [i, size] of [LAPTOP, FRAMED, PHONE].entries()) {
      await page.setViewportSize(size);
      // Another URL, so that the story starts over.
      await openStory(page, `?seed=1${'&seed=1'.repeat(i)}`, `/sims/${id}/main.html`);
      expect.soft(await problemsAlongStory(page), `${size.width} × ${size.height}`).toEqual([]);
      if (size !== LAPTOP) continue;
      const { width, height } = (await page.locator(hasEditor ? '.editor' : '.stage').boundingBox())!;
      if (hasEditor) expect(height).toBeGreaterThan(0.8 * size.height);
      else expect((width * height) / (size.width * size.height)).toBeGreaterThanOrEqual(0.45);
    }
    expect(errors).toEqual([]);
  });
}

for (const tag of Object.keys(languages).filter((tag) => tag !== 'en')) {
  test(`every story fits a frame and a phone in ${tag}`, { tag: '@translated' }, async ({ context }) => {
    test.setTimeout(300_000);
    // Following a story is mostly waiting, so several pages share the work.
    const jobs = [FRAMED, PHONE].flatMap((size) => SIMS.map((id) => ({ size, id })));
    const problems: string[] = [];
    const work = async () => {
      const page = await context.newPage();
      for (let job = jobs.pop(); job; job = jobs.pop()) {
        const { size, id } = job;
        await page.setViewportSize(size);
        await openStory(page, `?lang=${tag}`, `/sims/${id}/main.html`);
        for (const problem of await problemsAlongStory(page)) problems.push(`${id} at ${size.width} px: ${problem}`);
      }
    };
    await Promise.all([work(), work(), work(), work()]);
    expect(problems).toEqual([]);
  });
}

test('a step goes from its setup through a prediction to its result, and Tab then reaches Next', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openStory(page, '', WRITE_A_NODE);
  expect(await story(page)).toMatchObject({ current: 0, finished: false, puzzles: [] });
  expect((await story(page)).steps[0]).toMatchObject({ id: 'restart', title: node.restart_title, done: false });
  await expect(storyAction(page)).toHaveText([node.restart_answer_1, node.restart_answer_2]);
  await button(page, node.restart_answer_2).press('Enter');
  await expect(sentence(page)).toContainText(plain(node.restart_task));
  await expect(page.locator('.card h2')).toBeFocused();
  await storyAction(page).press('Enter');
  await skipToResult(page);
  await expect(sentence(page).locator('.verdict')).toHaveText(texts.story_correct);
  await expect(page.locator('#narration')).toContainText(plain(node.restart_result));
  await page.keyboard.press('Tab');
  await expect(storyAction(page)).toBeFocused();
});

test('a later step can be opened, and Play does not run past its question', async ({ page }) => {
  await openStory(page, '', WRITE_A_NODE);
  await openTask(page, 'partition');
  await expect(sentence(page)).toContainText(node.partition_question);
  const before = await page.evaluate(() => (microsim.resume(), microsim.now));
  await settle(page);
  expect(await page.evaluate(() => microsim.now)).toBe(before);
  expect(await story(page)).toMatchObject({ current: 1, steps: [{ done: false }, {}, {}, {}, {}, {}] });
});

test('a term shows its definition by mouse and by keyboard, and the pointer can move onto it', async ({ page }) => {
  await openStory(page);
  await takeTurn(page);
  const term = sentence(page).getByRole('button', { name: 'write quorum' });
  const { means } = glossary.find(({ term, also }) => [term, ...also].includes('write quorum'))!;
  await term.hover();
  await expect(page.getByRole('tooltip')).toHaveText(means);
  const { x, y } = (await page.getByRole('tooltip').boundingBox())!;
  await page.mouse.move(x + 20, y + 10);
  await page.waitForTimeout(600); // longer than the definition waits for the pointer
  await expect(page.getByRole('tooltip')).toBeVisible();
  await page.mouse.move(0, 0);
  await expect(page.getByRole('tooltip')).toBeHidden();
  await term.hover();
  await expect(page.getByRole('tooltip')).toBeVisible();
  await page.keyboard.press('Escape');
  await term.hover({ position: { x: 3, y: 8 } });
  await expect(page.getByRole('tooltip')).toBeHidden();
  await page.mouse.move(0, 0);
  await tabTo(page, term);
  await expect(term).toHaveAccessibleDescription(means);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tooltip')).toBeHidden();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tooltip')).toHaveText(means);
});

test('a program can be edited and run in a step, which stays on screen', async ({ page }) => {
  await openStory(page, '', WRITE_A_NODE);
  await storyAction(page).first().click();
  await page.evaluate(() => microsim.program('solution'));
  await button(page, node.run).click();
  await page.evaluate(() => microsim.advance(60));
  await expect(page.locator('#sentence')).toContainText(plain(node.restart_fixed));
  expect(await story(page)).toMatchObject({ current: 0 });
});

test('the recap takes the whole stage, hides its answer, leads to the next sim and can be closed', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openStory(page, '?theme=dark');
  await followStory(page);
  await expect(recap(page).locator('h2')).toBeFocused();
  await expect(recap(page)).toContainText(plain(quorum.recap_rule));
  await expect(page.locator('#canvas')).toBeHidden();
  expect((await recap(page).boundingBox())!.width).toBeGreaterThan(0.9 * LAPTOP.width);
  const pictures = new Set<string>();
  for (const number of [1, 2, 3]) {
    await expect(recap(page).locator('figcaption')).toContainText(fill(texts.recap_example_of, { number, count: 3 }));
    pictures.add(await recap(page).locator('canvas[width]').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL()));
    await button(page, texts.recap_next_example).click();
  }
  expect(pictures.size).toBe(3);
  for (const [label, text] of [[texts.recap_show_answer, quorum.recap_answer], [texts.recap_more, quorum.recap_fine_print]]) {
    const folded = recap(page).getByText(plain(text!));
    await expect(folded).toBeHidden();
    await recap(page).getByText(label!).click();
    await expect(folded).toBeVisible();
  }
  await expect(recap(page).getByText(texts.recap_hide_answer)).toBeVisible();
  await button(page, texts.recap_close).click();
  await expect(page.locator('#canvas')).toBeVisible();
  await switchTo(page, 'story');
  await recap(page).locator('a.primary').click();
  await page.waitForURL(/(?<!quorum-calculator)\/main\.html\?story=1&theme=dark$/);
});

test('a reload returns to the recap', async ({ page }) => {
  await openStory(page, '', '/sims/replica-repair/main.html');
  await followStory(page);
  await page.reload();
  await untilReady(page);
  await expect(recap(page)).toBeVisible();
});

test('a framed sim leads neither home nor to another sim', async ({ page }) => {
  const frame = await openHost(page, FRAME);
  await followStory(frame);
  await expect(frame.locator('[data-story-recap]')).toBeVisible();
  await expect(frame.locator('a[href*="main.html"]:visible, header a:visible')).toHaveCount(0);
});

test('with only=, the page shows the hint and no story', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openStory(page, '?only=first', '/sims/paxos/main.html');
  expect(await story(page)).toEqual({ steps: [], puzzles: [], current: 0, finished: false });
  await expect(sentence(page)).toHaveText(await page.evaluate(() => microsim.hint().words));
  await expect(storyAction(page)).toHaveCount(0);
  expect((await page.locator('.stage').boundingBox())!.width).toBeGreaterThan(1300);
});

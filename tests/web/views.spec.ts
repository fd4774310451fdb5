// Which view a URL opens, and what scripts, links and stored progress can rely on across the two views.

import { expect, test, type Frame, type Page } from './shared-tab';
import type { View } from '../../web/module/engine';
import { FRAME, openHost, openTask, QUORUM, SITE, state, storyAction, switchTo, takeTurn, untilReady } from './sim';
// The stories of the five specified sims. Stored progress and links name their steps and puzzles.
import stories from './plain-load.json';

async function open(page: Page, query = '', path = QUORUM): Promise<void> {
  await page.goto('about:blank');
  await page.goto(path + query);
  await untilReady(page);
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await untilReady(page);
}

const expectView = (page: Page | Frame, view: View) => expect(page.locator('.page')).toHaveAttribute('data-view', view);
const viewSwitch = (page: Page | Frame) => page.locator('button[data-view]:visible');
const story = (page: Page | Frame) => page.evaluate(() => microsim.story());
const place = (page: Page | Frame) => page.evaluate(() => microsim.progress().split(/[_.]/)[1]);

for (const [id, expected] of Object.entries(stories)) {
  const path = `/sims/${id}/main.html`;

  test(`${id}: a plain URL opens the Simulation view, and scripts see its story`, async ({ page }) => {
    await open(page, '', path);
    await expectView(page, 'simulation');
    expect(await story(page)).toMatchObject(expected);

    await storyAction(page).first().click();
    await expectView(page, 'story');
    expect(await story(page)).toMatchObject(expected);
  });

  test(`${id}: the Simulation view is in the HTML, and story=1 opens the story`, async ({ page, request }) => {
    expect(await (await request.get(path)).text()).toMatch(/class="page[^>]* data-view="simulation"/);
    await open(page, '?story=1', path);
    await expectView(page, 'story');
    expect(await place(page)).toBe(expected.steps[0]!.id);
  });
}

test('the other sims still open their story', async ({ page }) => {
  for (const id of ['paxos', 'write-a-node']) {
    await open(page, '', `/sims/${id}/main.html`);
    await expectView(page, 'story');
    await open(page, '?story=0', `/sims/${id}/main.html`);
    await expectView(page, 'simulation');
  }
});

for (const [query, view, task] of [
  ['#story=1', 'story', 'write'],
  ['?task=shrink', 'story', 'shrink'],
  ['?score=puzzles', 'story', 'write'],
  ['?guide=1', 'story', 'write'],
  ['?progress=1_read_write.d', 'story', 'read'],
  ['?progress=1__write.d', 'story', 'write'],
  ['?progress=1_read.f_write.d', 'simulation', 'read'],
  ['?seed=7&theme=dark', 'simulation', 'write'],
  ['?story=1&n=7', 'story', 'write'],
] as const) {
  test(`${query} opens the ${view} view`, async ({ page }) => {
    await open(page, query);
    await expectView(page, view);
    expect(await place(page)).toBe(task);
    await expect(viewSwitch(page)).toHaveCount(view === 'story' ? 2 : 1); // a figure has only a link to the story
  });
}

test("the manual's script gives its result, and finishes no step", async ({ page }) => {
  await open(page);
  const result = await page.evaluate(() => {
    microsim.set('w', 2);
    microsim.press('simulate-write');
    microsim.advance(5);
    const wrote = microsim.state().nodes.filter((node: { wrote: boolean }) => node.wrote).length;
    const done = microsim.story().steps.filter((step) => step.done);
    microsim.seek(0.5);
    return { wrote, done, link: microsim.link('moment') };
  });
  expect(result).toEqual({ wrote: 2, done: [], link: expect.stringMatching(/&seed=1&do=w=2@0,simulate-write@0&at=0\.5$/) });
});

test('each view keeps its run, and Reset stays in the Simulation view', async ({ page }) => {
  await open(page);
  await page.evaluate(() => microsim.set('n', 7));
  await switchTo(page, 'story');
  expect(await state(page)).toMatchObject({ n: 5 });
  await openTask(page, 'shrink');
  await page.evaluate(() => microsim.set('r', 1));
  await openTask(page, 'survive');
  await switchTo(page, 'simulation');
  expect(await state(page)).toMatchObject({ n: 7, r: 3 });
  await page.evaluate(() => microsim.reset());
  expect(await state(page)).toMatchObject({ n: 5 });
  await expectView(page, 'simulation');
  await switchTo(page, 'story');
  expect(await place(page)).toBe('survive');
  await openTask(page, 'shrink');
  expect(await state(page)).toMatchObject({ r: 1 });
});

for (const [query, other] of [['', 'story'], ['?story=1', 'simulation'], ['?task=shrink', 'simulation']] as const) {
  test(`a reload of "${query}" returns to the view that was open`, async ({ page }) => {
    await open(page, query);
    for (const view of [other, other === 'story' ? 'simulation' : 'story'] as const) {
      await switchTo(page, view);
      await reload(page);
      await expectView(page, view);
    }
  });
}

test('the browser remembers finished steps, but a scored page starts without them', async ({ page }) => {
  await open(page, '?story=1');
  await takeTurn(page);
  await expect.poll(() => page.evaluate(() => localStorage.getItem('microsims-finished'))).toBe('quorum-calculator/write');
  for (const [query, done] of [['', true], ['?score=puzzles', false]] as const) {
    await open(page, query);
    expect((await story(page)).steps[0], query).toMatchObject({ done });
  }
});

for (const [query, view, task] of [
  ['?figure=1', 'story', 'write'],
  ['?figure=1&task=survive', 'story', 'survive'],
  ['?figure=1&task=shrink&only=r', 'story', 'shrink'],
  ['?only=first', 'simulation', ''],
] as const) {
  test(`${query} has no switch and no other steps`, async ({ page }) => {
    await open(page, query);
    await expectView(page, view);
    expect(await place(page)).toBe(task);
    await expect(viewSwitch(page)).toHaveCount(0);
    await expect(page.locator('[data-task]:visible')).toHaveCount(0);
  });
}

test('<micro-sim> takes figure and task as attributes, and follows a change of task', async ({ page }) => {
  const frame = await openHost(
    page,
    `<script src="${SITE}/sims/shared/embed.js" defer></script><micro-sim name="quorum-calculator" figure="1" task="shrink"></micro-sim>`,
  );
  expect(await place(frame)).toBe('shrink');
  await expect(viewSwitch(frame)).toHaveCount(0);
  await page.locator('micro-sim').evaluate((sim) => sim.setAttribute('task', 'crash'));
  await expect.poll(() => place(page.frames()[1]!).catch(() => '')).toBe('crash');
});

test('a scored page ignores the Simulation view, and goes on scoring after it', async ({ page }) => {
  const listening = `<script>heard = []; onmessage = ({ data }) => data.type === 'microsim-guide' && heard.push(data.step);</script>`;
  const frame = await openHost(page, listening + FRAME.replace('main.html', 'main.html#guide=1'));
  await switchTo(frame, 'simulation');
  await frame.evaluate(() => (microsim.press('simulate-write'), microsim.advance(60)));
  await switchTo(frame, 'story');
  expect((await story(frame)).steps[0]).toMatchObject({ done: false });
  await takeTurn(frame);
  await expect.poll(() => page.evaluate('heard')).toEqual([1]);
});

test("the site's links to a sim open its story", async ({ page }) => {
  await page.goto('/');
  await expect(page.locator('.hero iframe')).toHaveAttribute('src', /\?story=1$/);
  await page.locator('#gossip-protocol-spread').click();
  await untilReady(page);
  await expectView(page, 'story');
});

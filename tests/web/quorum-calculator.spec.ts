// The parts of the Quorum Calculator's specification. specified.spec.ts plays it from start to finish.

import { expect, test, type Page } from './shared-tab';
import {
  advance, commands, controls, described, middleOf, openPlain, paint, pressAndAdvance, simPage, tabTo, target, widget,
  type Part, type QuorumState,
} from './sim';
import { sentence } from '../sentence.mjs';
import colors from '../../sims/colors.json';
import texts from '../../sims/quorum_calculator/texts.json';
import story from '../../web/page/story/story.texts.json';

const { open, state } = simPage<QuorumState>('quorum-calculator');
const many = (nodes: { wrote: boolean; read: boolean; overlap: boolean }[]) => ({
  wrote: nodes.filter(({ wrote }) => wrote).length,
  read: nodes.filter(({ read }) => read).length,
  overlap: nodes.filter(({ overlap }) => overlap).length,
});

const color = (hex: string) => Number.parseInt(hex.slice(1), 16);
const [, , ORANGE, BLUE, GREEN, RED] = colors.light.pieces.map(({ fill, text }) => ({ fill: color(fill), text: color(text) }));

/** The middle of each node, which is where the target of its hidden Crash chip is. */
const placesOfNodes = async (page: Page): Promise<Part[]> =>
  (await controls(page)).flatMap(({ id, rect }) =>
    /^node-\d-down$/.test(id) && rect ? [[rect[0] + rect[2] / 4, rect[1] + rect[3] / 4, rect[2] / 2, rect[3] / 2].map(Math.round) as unknown as Part] : [],
  );

test('three sliders: N from 3 to 7, W and R from 1 to N, and lowering N lowers them', async ({ page }) => {
  await open(page);
  for (const [key, n] of [['End', 7], ['Home', 3]] as const) {
    await page.getByRole('slider', { name: texts.n, exact: true }).press(key);
    expect((await state(page)).nodes).toHaveLength(n);
    for (const name of [texts.w, texts.r]) {
      const slider = page.getByRole('slider', { name, exact: true });
      await expect(slider).toHaveAttribute('min', '1');
      await expect(slider).toHaveAttribute('max', `${n}`);
      if (n === 7) await slider.press('End');
      await expect(slider).toHaveValue(`${n}`);
    }
    expect(await state(page)).toMatchObject({ n, w: n, r: n });
  }
});

test('a mouse drags a slider, also when it leaves the track', async ({ page }) => {
  await open(page);
  const { x, y } = await middleOf(page, 'n');
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 60, y, { steps: 5 });
  await page.mouse.move(x + 120, y + 60, { steps: 5 });
  await page.mouse.up();
  expect((await state(page)).n).toBe(7);
});

test('nodes with the write glow orange, nodes that were read blue, and nodes in both sets green', async ({ page }) => {
  let nodes: Part[] = [];
  const discs = async () => {
    const count = await paint(page);
    const seen = (color: number) => nodes.filter((node) => count(color, node) > (node[2] * node[3]) / 4).length;
    return { orange: seen(ORANGE!.fill), blue: seen(BLUE!.fill), green: seen(GREEN!.fill) };
  };
  await open(page, '?paused=1&w=2&r=2');
  nodes = await placesOfNodes(page);
  expect(await discs()).toEqual({ orange: 0, blue: 0, green: 0 });
  await pressAndAdvance(page, 'simulate-stale-read', 60);
  expect(await discs()).toEqual({ orange: 2, blue: 2, green: 0 });

  await open(page, '?paused=1');
  await pressAndAdvance(page, 'simulate-write', 60);
  expect(await discs()).toEqual({ orange: 3, blue: 0, green: 0 });
  await pressAndAdvance(page, 'simulate-read', 60);
  const { overlap, wrote, read } = many((await state(page)).nodes);
  expect(await discs()).toEqual({ orange: wrote - overlap, blue: read - overlap, green: overlap });
});

test('below the nodes W + R is red up to N and green above', async ({ page }) => {
  await open(page, '?paused=1');
  const { width, height } = (await page.locator('#canvas').boundingBox())!;
  const [, top, , size] = (await placesOfNodes(page))[0]!;
  const below: Part = [0, top + 3 * size, Math.floor(width), Math.floor(height) - top - 3 * size];
  for (const [w, right, wrong, guaranteed] of [[2, RED!.text, GREEN!.text, 'NO'], [3, GREEN!.text, RED!.text, 'YES']] as const) {
    await page.getByRole('slider', { name: texts.w, exact: true }).fill(`${w}`);
    const count = await paint(page);
    expect(count(right, below)).toBeGreaterThan(100);
    expect(count(wrong, below)).toBe(0);
    expect(await described(page)).toMatch(sentence(w === 3 ? texts.told_more : texts.told_not_more, { sum: w + 3 }));
    expect(await described(page)).toContain(`${texts.consistent}: ${guaranteed}`);
  }
});

test('a write goes to all nodes; the delayed writes arrive when they are delivered', async ({ page }) => {
  await open(page, '?paused=1');
  await pressAndAdvance(page, 'simulate-write', 10);
  const versions = async () => (await state(page)).nodes.map(({ version }) => version).sort();
  expect(await versions()).toEqual([1, 1, 2, 2, 2]);
  await page.evaluate(() => microsim.press('let-them-arrive'));
  await advance(page, 10);
  expect(await versions()).toEqual([2, 2, 2, 2, 2]);
});

test('the disabled Simulate Stale Read says what to lower, without covering the sliders', async ({ page }) => {
  await openPlain(page);
  for (const width of [688, 390]) {
    await page.setViewportSize({ width, height: 642 });
    await widget(page, 'simulate-stale-read').click({ force: true });
    await expect(page.getByRole('tooltip')).toHaveText(texts.no_read_can_miss);
    const tip = (await page.getByRole('tooltip').boundingBox())!;
    for (const id of ['n', 'w', 'r']) expect(tip.y + tip.height).toBeLessThanOrEqual((await widget(page, id).boundingBox())!.y);
  }
});

for (const [way, activate] of [
  ['with taps', (page: Page, id: string) => target(page, id).click()],
  ['by keyboard', async (page: Page, id: string) => {
    await tabTo(page, page.locator('[data-target][tabindex="0"]'));
    for (let presses = 0; presses < 20 && (await page.locator(':focus').getAttribute('data-target')) !== id; ++presses) {
      await page.keyboard.press('ArrowRight');
    }
    await expect(target(page, id)).toBeFocused();
    await page.keyboard.press('Enter');
  }],
] as const) {
  test(`the second and third goals are won ${way}`, async ({ page }) => {
    const play = async (...ids: string[]) => {
      for (const id of ids) {
        const before = await commands(page);
        await activate(page, id);
        await expect.poll(() => commands(page)).toBe(before + 1);
      }
      await advance(page, 10);
    };
    await page.setViewportSize({ width: 1366, height: 700 });
    await openPlain(page);
    const verdict = page.locator('.verdict');

    await page.getByRole('button', { name: texts.survive_title }).click();
    await play('n+', 'n+', 'n+', 'n+', 'w+', 'w+', 'r+', 'r+');
    await page.getByRole('button', { name: story.story_attack }).press('Enter');
    await advance(page, 60);
    await expect(verdict).toHaveText(story.story_solved);

    await page.getByRole('button', { name: story.goal_next }).click();
    await play('deliver-2');
    await play('ask-1', 'ask-2');
    await expect(page.getByText(sentence(texts.rewind_first_new)).first()).toBeVisible();
    await play('ask-1', 'ask-3');
    await expect(verdict).toHaveText(story.story_solved);
  });
}

// Consistency Levels: the specification, played through on its page.

import { expect, test, type Page } from '@playwright/test';
import { button, described, partOf, settle, simPage, tabTo } from './sim';
import { fill, sentence } from '../sentence.mjs';
import texts from '../../sims/consistency_levels/texts.json';

interface State {
  level: string;
  nodes: { id: string; value: number }[];
  history: { client: string; kind: string; value: number | null; node: string; call: number; answer: number | null }[];
  levels: Record<string, boolean>;
  witness: string | null;
  latency: number | null;
  answersAlone: boolean | null;
  draft: { operations: number; levels: Record<string, boolean>; witness: string | null };
}
const { open, state } = simPage<State>('consistency-levels');
const MISSED = fill(texts.witness_missed_write, { reader: texts.ben, value: 0, other: texts.ann, newer: 1 });

test('a read at another node misses the write, and the levels say so', async ({ page }) => {
  await open(page, '?lag=400'); // so that the write is on its way for a long time
  await button(page, texts.write).click();
  await expect.poll(async () => (await state(page)).history[0]?.answer).toBe(10);
  await settle(page);
  // Ben's phone stands opposite Ann's, which is the chosen one.
  const [left, top, width] = await partOf(page, 'client');
  const scene = (await page.locator('#canvas').boundingBox())!;
  await page.locator('#canvas').click({ position: { x: scene.width - left - width / 2, y: top + 40 } });
  await expect(page.getByRole('combobox', { name: texts.client, exact: true })).toHaveValue('b');
  await page.getByRole('radio', { name: '3' }).check();
  await button(page, texts.read).click();
  await expect.poll(async () => (await state(page)).witness).toBe(MISSED);
  const { history, levels, latency, answersAlone } = await state(page);
  expect(history[1]).toMatchObject({ client: 'b', kind: 'read', value: 0, node: 'node-3' });
  expect(levels).toMatchObject({ linearizable: false, sequential: true, causal: true, pram: true, eventual: true });
  expect([latency, answersAlone]).toEqual([10, true]);
});

test('the keyboard chooses a level and writes; the clock waits, and then the sim comes to rest', async ({ page }) => {
  await open(page);
  await button(page, 'Settings').press('Enter');
  await tabTo(page, page.getByRole('radio', { name: texts.eventual, exact: true }));
  await page.keyboard.press('ArrowUp');
  expect((await state(page)).level).toBe('causal');
  await button(page, texts.write).press('Enter');
  // The clock waits while no other node has the write.
  await expect.poll(async () => (await state(page)).history[0]?.answer).toBe(10);
  expect(await page.evaluate(() => microsim.hint())).toMatchObject({ control: 'node', value: '3' });
  await button(page, 'Play').press('Enter');
  await expect.poll(async () => (await state(page)).nodes[2]!.value, { timeout: 20_000 }).toBe(1);
  await settle(page);
  expect(await described(page)).toContain(texts.question);
});

test('a click in the picture chooses a node', async ({ page }) => {
  await open(page);
  const { width, height } = (await page.locator('#canvas').boundingBox())!;
  // Node 2 stands in the middle, above its post.
  await page.locator('#canvas').click({ position: { x: width / 2, y: height - 80 } });
  await expect(page.getByRole('radio', { name: '2' })).toBeChecked();
});

test.describe('in the question about histories', () => {
  test.use({ viewport: { width: 700, height: 1200 } }); // all of it is in view
  test.beforeEach(({ page }) => open(page, '?question=history'));

  /** The read is in the middle one of three rows, and begins at time 4; the write lasts from 0 to 1. */
  async function pointAtRead(page: Page, time: number): Promise<void> {
    const { x, y, height } = (await page.locator('#question-history canvas').boundingBox())!;
    await page.mouse.move(x + 94 + 26 * time, y + height / 2, { steps: 3 });
  }

  test('an operation can be dragged in time, and a click lets it read another value', async ({ page }) => {
    const slider = (name: string) => page.locator('#question-history').getByRole('slider', { name, exact: true });
    await expect(page.locator('#question-history')).toContainText(MISSED);
    await pointAtRead(page, 4);
    await page.mouse.down();
    await expect(slider(texts.operation)).toHaveValue('2');
    await pointAtRead(page, 1);
    await page.mouse.up();
    await expect(slider(texts.begins)).toHaveValue('1');
    expect((await state(page)).draft).toMatchObject({ levels: { linearizable: true }, witness: null });
    for (const [before, after] of [['0', '1'], ['1', '0']] as const) {
      await expect(slider(texts.reads)).toHaveValue(before);
      await pointAtRead(page, 1);
      await page.mouse.down();
      await page.mouse.up();
      await expect(slider(texts.reads)).toHaveValue(after);
    }
  });

  test('the picture stays under the pointer when the verdict changes', async ({ page }) => {
    const top = async () => (await page.locator('#question-history canvas').boundingBox())!.y;
    await page.getByRole('slider', { name: texts.operation, exact: true }).fill('2');
    const before = await top();
    await page.getByRole('slider', { name: texts.begins, exact: true }).fill('1');
    await expect(page.locator('#question-history')).not.toContainText(sentence(texts.witness_missed_write, { reader: texts.ben, value: 0 }));
    expect(await top()).toBe(before);
  });

  test('two levels give a history that keeps only the first, unless it implies the second', async ({ page }) => {
    await page.getByRole('slider', { name: texts.is, exact: true }).fill('4');
    await page.getByRole('slider', { name: texts.is_not, exact: true }).fill('3');
    expect((await state(page)).draft.levels).toMatchObject({ pram: true, causal: false });
    await page.getByRole('slider', { name: texts.is_not, exact: true }).fill('5');
    expect((await state(page)).draft.operations).toBe(0);
    await expect(page.locator('#question-history')).toContainText(fill(texts.none, { level: texts.level_pram, other: texts.level_own_writes }));
  });
});

test('the question about baseball counts the scores that each level allows', async ({ page }) => {
  await open(page, '?question=baseball');
  await expect(page.getByRole('main')).toContainText(sentence(texts.told_score, { reader: texts.reader_prefix, count: 8 }));
});

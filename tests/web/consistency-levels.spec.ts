// Consistency Levels: the scene, the controls and the experiments on its page.

import { expect, test, type Page } from './shared-tab';
import { PNG } from 'pngjs';
import { centerOf } from './pointers';
import { advance, controls, LIGHT, pressAndAdvance, settle, simPage, target } from './sim';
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

test('a read from another node misses the write, and the checkers report it', async ({ page }) => {
  await open(page, '?paused=1');
  await pressAndAdvance(page, 'write', 1);
  await page.evaluate(() => {
    microsim.set('client', 'b');
    microsim.set('node', '3');
  });
  await pressAndAdvance(page, 'read', 1);
  const { history, levels, latency, answersAlone, witness } = await state(page);
  expect(witness).toBe(MISSED);
  expect(history[1]).toMatchObject({ client: 'b', kind: 'read', value: 0, node: 'node-3' });
  expect(levels).toMatchObject({ linearizable: false, sequential: true, causal: true, pram: true, eventual: true });
  expect([latency, answersAlone]).toEqual([10, true]);
  await advance(page, 10);
  expect((await state(page)).nodes.map(({ value }) => value)).toEqual([1, 1, 1]);
});

test('the arrow keys move to the next stronger level', async ({ page }) => {
  await open(page);
  await page.getByRole('radio', { name: texts.eventual, exact: true }).press('ArrowRight');
  await expect.poll(async () => (await state(page)).level).toBe('session');
});

test("clicking a person selects that client", async ({ page }) => {
  await open(page, '?paused=1&only=client,write,read');
  const { x, y } = await centerOf(target(page, 'client=b'));
  await page.mouse.click(x, y);
  await expect.poll(async () => (await controls(page)).find(({ id }) => id === 'client')!.value).toBe('b');
});

test.describe('in the question about histories', () => {
  test.use({ viewport: { width: 700, height: 1200 } }); // all of it is in view
  test.beforeEach(({ page }) => open(page, '?question=history'));

  const figure = (page: Page) => page.locator('#experiments .figure');
  const chart = (page: Page) => figure(page).locator('canvas:visible');

  /** Finds the read, which is the only blue bar and starts at time 4. Returns a function that points along its row. */
  async function findRead(page: Page): Promise<(time: number) => Promise<void>> {
    await settle(page);
    const { width, height, data } = PNG.sync.read(await chart(page).screenshot());
    const row = Math.floor(height / 2);
    const left = [...Array(width).keys()].findIndex((x) => data.readUIntBE(4 * (row * width + x), 3) === LIGHT.blue);
    expect(left).toBeGreaterThan(0);
    const { x, y } = (await chart(page).boundingBox())!;
    const pixelsPerTick = 26;
    return (time) => page.mouse.move(x + left + 10 + pixelsPerTick * (time - 4), y + row, { steps: 3 });
  }

  test('an operation can be dragged in time, and a click lets it read another value', async ({ page }) => {
    const slider = (name: string) => figure(page).getByRole('slider', { name, exact: true });
    const pointAtRead = await findRead(page);
    await expect(figure(page)).toContainText(MISSED);
    await pointAtRead(4);
    await page.mouse.down();
    await expect(slider(texts.operation)).toHaveValue('2');
    await pointAtRead(1);
    await page.mouse.up();
    await expect(slider(texts.begins)).toHaveValue('1');
    expect((await state(page)).draft).toMatchObject({ levels: { linearizable: true }, witness: null });
    for (const [before, after] of [['0', '1'], ['1', '0']] as const) {
      await expect(slider(texts.reads)).toHaveValue(before);
      await pointAtRead(1);
      await page.mouse.down();
      await page.mouse.up();
      await expect(slider(texts.reads)).toHaveValue(after);
    }
  });

  test('the picture stays under the pointer when the verdict changes', async ({ page }) => {
    const top = async () => (await chart(page).boundingBox())!.y;
    await page.getByRole('slider', { name: texts.operation, exact: true }).fill('2');
    const before = await top();
    await page.getByRole('slider', { name: texts.begins, exact: true }).fill('1');
    await expect(figure(page)).not.toContainText(sentence(texts.witness_missed_write, { reader: texts.ben, value: 0 }));
    expect(await top()).toBe(before);
  });

  test('two levels give a history that keeps only the first, unless it implies the second', async ({ page }) => {
    await page.getByRole('slider', { name: texts.is, exact: true }).fill('4');
    await page.getByRole('slider', { name: texts.is_not, exact: true }).fill('3');
    expect((await state(page)).draft.levels).toMatchObject({ pram: true, causal: false });
    await page.getByRole('slider', { name: texts.is_not, exact: true }).fill('5');
    expect((await state(page)).draft.operations).toBe(0);
    await expect(figure(page)).toContainText(fill(texts.none, { level: texts.level_pram, other: texts.level_own_writes }));
  });
});

test('the question about baseball counts the scores that each level allows', async ({ page }) => {
  await open(page, '?question=baseball');
  await expect(page.getByRole('main')).toContainText(sentence(texts.told_score, { reader: texts.reader_prefix, count: 8 }));
});

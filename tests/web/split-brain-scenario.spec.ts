// Plays through the Split-Brain Scenario's specification on its page.

import { expect, test } from './shared-tab';
import { advance, button, commands, paint, pressAndAdvance, settle, simPage, target } from './sim';
import { singleTaps } from './single-taps';
import colors from '../../sims/colors.json';
import { fill } from '../sentence.mjs';
import texts from '../../sims/split_brain_scenario/texts.json';

interface SplitBrainState {
  phase: 'healthy' | 'partitioned' | 'elected' | 'conflict' | 'resolved';
  nodes: { id: string; role: string; balance: number; log: string[] }[];
  resolution: string | null;
}

const { open, state } = simPage<SplitBrainState>('split-brain-scenario');

const fillOf = (piece: number): number => Number.parseInt(colors.light.pieces[piece]!.fill.slice(1), 16);
const [GOLD, RED] = [fillOf(1), fillOf(5)];

const logEntry = (write: string, amount: number): string => fill(texts.write_of, { write, balance: fill(texts.money, { amount }) });

test.beforeEach(({ page }) => open(page, '?paused=1'));

test('the second goal can be won by keyboard', async ({ page }) => {
  await open(page, '?paused=1&task=rivals');
  for (const id of SOLUTIONS.rivals) {
    expect(await page.evaluate(() => microsim.story().puzzles.at(-1))).toMatchObject({ solved: false });
    const before = await commands(page);
    await target(page, id).press('Enter');
    await expect.poll(() => commands(page)).toBe(before + 1);
    await advance(page, 60);
  }
  expect(await page.evaluate(() => microsim.story().puzzles.at(-1))).toMatchObject({ id: 'rivals', solved: true });
});

test('an author sets the balance in the URL', async ({ page }) => {
  await open(page, '?paused=1&balance=1000');
  await pressAndAdvance(page, 'partition', 20);
  expect((await state(page)).nodes).toMatchObject([{ balance: 900 }, { balance: 1150 }, { balance: 1150 }]);
});

test('one stroke across both of the links of Node 1 partitions the network', async ({ page }) => {
  await open(page, '?paused=1&task=split');
  const middleOf = async (id: string) => {
    const { x, y, width, height } = (await page.locator(`[data-target="${id}"]`).boundingBox())!;
    return { x: x + width / 2, y: y + height / 2 };
  };
  const [first, second] = [await middleOf('cut-1-2'), await middleOf('cut-1-3')];
  const along = (share: number) => [first.x + share * (second.x - first.x), first.y + share * (second.y - first.y)] as const;
  await page.mouse.move(...along(-0.4));
  await page.mouse.down();
  await page.mouse.move(...along(1.4), { steps: 20 });
  await page.mouse.up();
  await expect.poll(async () => (await state(page)).phase).toBe('partitioned');
  await advance(page, 11);
  expect(await page.evaluate(() => microsim.story().steps[0])).toMatchObject({ id: 'split', done: true });
});

test('tapping a cut link heals that link, and the leaders sync once both are healed', async ({ page }) => {
  await pressAndAdvance(page, 'partition', 20);
  await target(page, 'heal-1-2').click();
  await expect(target(page, 'cut-1-2')).toHaveCount(1);
  await target(page, 'heal-1-3').click();
  await expect.poll(() => commands(page)).toBe(3);
  await advance(page, 5);
  expect((await state(page)).phase).toBe('conflict');
});

test('Ann writes at the first tap, and a cut continues the run', async ({ page }) => {
  await target(page, 'write-a').click();
  await expect.poll(() => commands(page)).toBe(1);
  await advance(page, 10);
  await target(page, 'cut-1-2').press('Enter');
  await expect.poll(() => commands(page)).toBe(2);
  await advance(page, 30);
  expect((await state(page)).nodes).toMatchObject([{ role: 'leader', balance: 500 }, { role: 'leader', balance: 500 }, { balance: 500 }]);
});

test('a red line cuts off Node 1, and Node 2 turns gold after 10 seconds', async ({ page }) => {
  const healthy = await paint(page);
  expect(healthy(RED)).toBe(0);
  await pressAndAdvance(page, 'partition', 9.9);
  const waiting = await paint(page);
  expect(waiting(RED)).toBeGreaterThan(100);
  await advance(page, 10);
  expect((await paint(page))(GOLD)).toBeGreaterThan(1.8 * waiting(GOLD));
});

test('the board asks "Which write wins?", and both logs show the chosen balance', async ({ page }) => {
  await pressAndAdvance(page, 'partition', 15);
  expect((await state(page)).nodes.slice(0, 2).map(({ log }) => log)).toEqual([[logEntry(texts.write_a, 500)], [logEntry(texts.write_b, 750)]]);
  await expect(target(page, 'resolve-manual')).toHaveCount(0);
  await pressAndAdvance(page, 'heal', 5);
  await expect(target(page, 'resolve-lww')).toHaveAccessibleName(texts.last_write_wins);
  await expect(page.locator('.prompt')).toBeHidden();
  await expect(target(page, 'manual-balance+')).toHaveCount(0);
  await target(page, 'resolve-manual').click();
  await expect(target(page, 'resolve-manual')).toHaveAccessibleName(fill(texts.save_balance, { balance: '$600' }));
  expect(await commands(page)).toBe(2);
  for (const count of [3, 4]) {
    await target(page, 'manual-balance+').click();
    await expect.poll(() => commands(page)).toBe(count);
  }
  await target(page, 'resolve-manual').press('Enter');
  await expect.poll(async () => (await state(page)).resolution).toBe('manual');
  for (const { log } of (await state(page)).nodes.slice(0, 2)) expect(log.at(-1)).toBe(logEntry(texts.decision, 650));
  await expect(target(page, 'resolve-manual')).toHaveCount(0);
});

// The targets that finish each step and puzzle.
const SOLUTIONS = {
  split: ['cut-1-2', 'cut-1-3'],
  diverge: ['write-a', 'write-b'],
  resolve: ['heal', 'resolve-manual', 'manual-balance+', 'manual-balance+', 'resolve-manual'],
  majority: ['cut-1-2', 'cut-1-3', 'write-a', 'write-b'],
  fence: ['cut-1-2', 'cut-1-3', 'write-a'],
  depose: ['cut-1-2', 'cut-1-3', 'cut-1-4', 'start-timeout'],
  triple: ['cut-1-2', 'cut-1-4', 'cut-2-4', 'start-timeout'],
  lose: ['cut-1-2', 'write-a', 'start-timeout', 'heal'],
  rivals: ['cut-1-4', 'heal-2-4', 'ask-2', 'heal-1-4'],
};

for (const way of ['mouse', 'touch', 'keyboard'] as const) {
  test.describe(way, () => {
    test.use(way === 'touch' ? { hasTouch: true, viewport: { width: 390, height: 664 } } : {});
    test('every step and puzzle can be finished on the board', { tag: '@thorough' }, async ({ page }) => {
      test.slow();
      const finger = singleTaps(page);
      for (const [task, moves] of Object.entries(SOLUTIONS)) {
        await open(page, `?task=${task}`);
        if (task === 'majority' || task === 'fence') await button(page, texts[`${task}_answer_2`]).press('Enter');
        for (const [i, id] of moves.entries()) {
          const before = await commands(page);
          const onlyAsks = id === 'resolve-manual' && moves[i + 1] === 'manual-balance+';
          await (way === 'keyboard' ? target(page, id).press('Enter') : way === 'touch' ? finger.tap(target(page, id)) : target(page, id).click());
          if (onlyAsks) await expect(target(page, 'manual-balance+')).toHaveCount(1);
          await expect.poll(() => commands(page), `${task}: ${id}`).toBe(onlyAsks ? before : before + 1);
          await advance(page, 30);
          await expect(page.locator('.controls .control:visible')).toHaveCount(0);
          await settle(page);
        }
        const { steps, puzzles } = await page.evaluate(() => microsim.story());
        expect([...steps.filter(({ done }) => done), ...puzzles.filter(({ solved }) => solved)].map(({ id }) => id)).toContain(task);
      }
    });
  });
}

// Sharding Strategies in the browser.

import { expect, test } from './shared-tab';
import { advance, button, commands, described, openStory, picture, pressAndAdvance, pressBy, settle, simPage, target } from './sim';
import { sentence } from '../sentence.mjs';
import texts from '../../sims/sharding_strategies/texts.json';

interface State {
  shards: { id: string; label: string; rows: number; nextHundred: number; contents: string }[];
  rows: { id: string; key: string; shard: string }[];
  moved: number;
  leastMoves: number;
  totalRows: number;
  beside: { strategy: string; moved: number };
  query: { kind: string; asked: string[]; found: number; slowestMs: number } | null;
}
const { open, state } = simPage<State>('sharding-strategies');

test('the table starts with 60 rows on four shards', async ({ page }) => {
  await open(page);
  const { shards, rows, totalRows, query, moved } = await state(page);
  expect(shards.map(({ id }) => id)).toEqual(['shard-1', 'shard-2', 'shard-3', 'shard-4']);
  expect(rows).toHaveLength(60);
  expect(rows[59]!.id).toBe('row-60');
  for (const { id, rows: count } of shards) {
    expect(rows.filter(({ shard }) => shard === id)).toHaveLength(count);
  }
  expect([totalRows, moved, query]).toEqual([60, 0, null]);
});

test('adding a shard moves rows', async ({ page }) => {
  await open(page);
  const before = await state(page);
  await button(page, texts.add_shard).click();
  await advance(page, 10);
  const after = await state(page);
  const moved = after.rows.filter(({ shard }, i) => shard !== before.rows[i]!.shard).length;
  expect(after.shards).toHaveLength(5);
  expect(after).toMatchObject({ moved, leastMoves: 12, beside: { strategy: 'range', moved: 7 } });
  expect(await described(page)).toMatch(sentence(texts.counter, { moved, rows: 60 }));
});

test('a query reports how many shards it visited', async ({ page }) => {
  for (const [strategy, query, asked] of [
    ['hash', 'one-key', 1],
    ['hash', 'range', 4],
    ['hash', 'country', 4],
    ['geographic', 'country', 1],
    ['hash', 'join', 4],
  ] as const) {
    await open(page, `?paused=1&strategy=${strategy}&query=${query}`);
    await pressAndAdvance(page, 'run-query', 10);
    const { query: last } = await state(page);
    expect(last!.kind).toBe(query);
    expect(last!.asked).toHaveLength(asked);
    expect(await described(page)).toMatch(sentence(texts.answered, { asked, shards: 4 }));
  }
  await open(page, '?paused=1&strategy=range&query=range');
  await page.evaluate(() => microsim.press('run-query'));
  expect((await state(page)).query!.asked.length).toBeLessThan(3);
});

test('crashing the directory in the scene makes lookups fail', async ({ page }) => {
  await open(page, '?paused=1&strategy=directory');
  await pressBy(page, 'mouse', 'directory-down');
  await expect(page.getByRole('button', { name: texts.bring_up, exact: true })).toBeVisible();
  await pressAndAdvance(page, 'run-query', 5);
  expect((await state(page)).query).toMatchObject({ asked: [], found: 0 });
});

test('100,000 rows move and are counted, but not listed', async ({ page }) => {
  await open(page, '?rows=100000&paused=1');
  await pressAndAdvance(page, 'add-shard', 10);
  const { moved, rows } = await state(page);
  expect(moved / 100_000).toBeCloseTo(0.8, 1);
  expect(rows).toEqual([]);
});

test('the keyboard follows one row after another, which makes no move', async ({ page }) => {
  await openStory(page, '', '/sims/sharding-strategies/main.html');
  await target(page, 'next-row').press('Enter');
  await settle(page);
  const before = await picture(page);
  await page.keyboard.press('Enter');
  await settle(page);
  expect(await picture(page)).not.toEqual(before);
  expect(await commands(page)).toBe(0);
});

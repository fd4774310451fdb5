// The run by keyboard and for screen readers: the bar, its events, the other run, what happened.

import { expect, test, type Page } from './shared-tab';
import { placeMarks } from '../../web/controls/timeline/marks';
import { button, controls, openHelp, openSim, pressAndAdvance, settle, showTimeline, state, tabTo } from './sim';
import texts from '../../sims/quorum_calculator/texts.json';
import stage from '../../sims/stage/texts.json';
import controlTexts from '../../web/controls/texts.json';
import manual from '../../web/page/help/manual.texts.json';
import reader from '../../web/reader/texts.json';
import { fill } from '../sentence.mjs';

const bar = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true });
const now = (page: Page) => page.evaluate(() => microsim.now);
const end = (page: Page) => page.evaluate(() => microsim.end);

/** A write, and 0.4 seconds later a read, until nothing moves. */
async function play(page: Page): Promise<void> {
  await openSim(page);
  await page.evaluate(() => {
    microsim.pause();
    microsim.press('simulate-write');
    microsim.advance(0.4);
    microsim.press('simulate-read');
    microsim.advance(60);
    microsim.resume();
  });
  await showTimeline(page);
  await expect(bar(page)).toHaveAttribute('aria-disabled', 'false');
}

test('the timeline is one press away, and opens by itself when the sim is paused', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await openSim(page, '', '/sims/paxos/main.html');
  const scene = await page.locator('#canvas').boundingBox();
  await expect(bar(page)).toBeHidden();
  await button(page, controlTexts.timeline).click();
  await expect(bar(page)).toBeVisible();
  expect(await page.locator('#canvas').boundingBox()).toEqual(scene);
  await button(page, controlTexts.timeline).click();
  await expect(bar(page)).toBeHidden();
  await page.evaluate(() => (microsim.press('propose-a'), microsim.pause()));
  await button(page, 'Play').click();
  await expect(bar(page)).toBeVisible();
});

test('the bar says in words which moment of the run is shown', async ({ page }) => {
  await play(page);
  await page.evaluate(() => microsim.seek(0));
  await expect(bar(page)).toHaveAttribute('aria-valuetext', /^0\ss, /);
  await page.evaluate(() => microsim.seek(0.4));
  await expect(bar(page)).toHaveAttribute('aria-valuetext', /^0.4\ss, after .+/);
  await expect(bar(page)).toHaveValue('0.4');
  await expect(bar(page)).toHaveAttribute('max', String(await end(page)));
  // Only the keys' own steps: the words are those that the control has for everybody.
  const time = (await controls(page)).find(({ id }) => id === 'time')!;
  await expect(bar(page)).toHaveAttribute('aria-valuetext', time.valueText!);
});

test('its keys move by events, by seconds, and to both ends', async ({ page }) => {
  await play(page);
  const last = await end(page);
  const states = new Map<number, object>();
  for (const time of [0, 0.4, last]) {
    await page.evaluate((time) => microsim.seek(time), time);
    states.set(time, await state(page));
  }
  await page.evaluate(() => microsim.seek(microsim.end));
  await tabTo(page, bar(page));
  await page.keyboard.press('Home');
  expect(await now(page)).toBe(0);
  expect(await state(page)).toMatchObject({ lastRead: null });
  expect((await state(page)).nodes.some(({ wrote }) => wrote)).toBe(false);
  await page.keyboard.press('End');
  expect(await now(page)).toBe(last);
  expect(await state(page)).toEqual(states.get(last));

  // Back through all events: never forward, and in the end to the beginning.
  const times = [last];
  for (let i = 0; i < 40 && (await page.evaluate(() => microsim.controls().find(({ id }) => id === 'time-back')!.enabled)); ++i) {
    await page.keyboard.press(i % 2 ? 'ArrowLeft' : 'ArrowDown');
    times.push(await now(page));
  }
  expect(times.at(-1)).toBe(0);
  expect(times).toContain(0.4);
  expect(times).toEqual([...times].sort((a, b) => b - a));
  for (let i = 0; i < 40 && (await now(page)) < 0.4; ++i) {
    await page.keyboard.press(i % 2 ? 'ArrowRight' : 'ArrowUp');
  }
  expect(await now(page)).toBe(0.4);

  await page.keyboard.press('PageUp');
  expect(await now(page)).toBe(Math.min(1.4, last));
  await page.keyboard.press('PageDown');
  expect(await now(page)).toBeCloseTo(Math.max(0, Math.min(1.4, last) - 1), 5);
  await page.keyboard.press('PageDown');
  expect(await now(page)).toBe(0);
  await expect(bar(page)).toBeFocused();
});

test('the mouse drags the bar to any moment', async ({ page }) => {
  await play(page);
  const { x, y, width, height } = (await bar(page).boundingBox())!;
  await page.mouse.move(x + 4, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 3 });
  await page.mouse.up();
  expect((await now(page)) / (await end(page))).toBeCloseTo(0.5, 1);
  await expect(button(page, 'Play')).toBeVisible();
});

test('marks and their labels never overlap', () => {
  const mark = (at: number, label: string) => ({ at, label, commands: 0, time: '' });
  const events = Array.from({ length: 50 }, (_, i) => mark(i / 5, `event ${i % 7}`));
  for (const length of [140, 400, 900]) {
    const placed = placeMarks(events, { from: 0, to: 10, length, overhang: 10, widthOf: () => 70 });
    expect(placed.length).toBeLessThanOrEqual(4);
    const gaps = (positions: number[]) => positions.slice(1).map((x, i) => x - positions[i]!);
    expect(Math.min(...gaps(placed.map(({ x }) => x)))).toBeGreaterThanOrEqual(24);
    expect(Math.min(...gaps(placed.map(({ labelLeft }) => labelLeft)))).toBeGreaterThan(70);
    for (const { labelLeft: left } of placed)
      expect(placed.filter(({ x }) => left < x && x < left + 70)).toHaveLength(1);
  }
});

test('the button says Play whenever time stands still, and replays a run that has come to rest', async ({ page }) => {
  await openSim(page);
  await showTimeline(page);
  await expect(button(page, 'Play')).toBeDisabled();
  await pressAndAdvance(page, 'simulate-write', 60);
  const last = await end(page);
  await button(page, 'Play').click();
  await expect(button(page, 'Pause')).toBeVisible();
  expect(await now(page)).toBeLessThan(last);
  await expect(button(page, 'Play')).toBeVisible();
  expect(await now(page)).toBe(last);
});

test('the space bar stops and restarts the clock', async ({ page }) => {
  await openSim(page, '?paused=1');
  await pressAndAdvance(page, 'simulate-write', 0.2);
  await expect(button(page, 'Play')).toBeVisible();
  await tabTo(page, bar(page));
  await page.keyboard.press('Space');
  await expect(button(page, 'Pause')).toBeVisible();
  await expect.poll(() => now(page)).toBeGreaterThan(0.2);
  await page.keyboard.press('Home');
  await expect(button(page, 'Play')).toBeVisible();
  await settle(page);
  expect(await now(page)).toBe(0);
});

test('other keys stay with the browser', async ({ page }) => {
  await play(page);
  const prevented = await bar(page).evaluate((element) =>
    [{ key: 'Tab' }, { key: 'F5' }, { key: '?' }, { key: 'ArrowLeft', altKey: true }, { key: 'Home', ctrlKey: true }]
      .filter((init) => !element.dispatchEvent(new KeyboardEvent('keydown', { ...init, cancelable: true })))
      .map(({ key }) => key),
  );
  expect(prevented).toEqual([]);
  expect(await now(page)).toBe(await end(page));
});

test('after going back and doing something else, the old run is kept as the other run', async ({ page }) => {
  await play(page);
  const other = button(page, stage.other_run);
  await expect(other).toHaveCount(0);
  const first = await page.evaluate(() => JSON.stringify([microsim.state(), microsim.link('moment')]));
  await page.evaluate(() => {
    microsim.seek(0.2);
    microsim.set('r', 1);
    microsim.advance(60);
  });
  const second = await page.evaluate(() => JSON.stringify([microsim.state(), microsim.link('moment')]));
  expect(second).not.toBe(first);
  expect(second).toContain('r=1@0.2');
  await expect(other).toHaveAttribute('aria-disabled', 'false');
  for (const expected of [first, second]) {
    await other.focus();
    await page.keyboard.press('Enter');
    expect(await page.evaluate(() => JSON.stringify([microsim.state(), microsim.link('moment')]))).toBe(expected);
  }
});

test('what happened is a table that a screen reader can walk through', async ({ page }) => {
  await openSim(page);
  const table = page.getByRole('table', { name: reader.happened });
  await expect(table).toHaveCount(0);
  await play(page);
  const history = await page.evaluate(() => microsim.history());
  await expect(table.getByRole('row')).toHaveCount(history.length + 1);
  expect(await table.getByRole('columnheader').allTextContents()).toEqual([reader.time, reader.what, reader.who]);
  const told = await table.locator('tbody tr').evaluateAll((rows) =>
    rows.map((row) => [...row.children].map((cell) => cell.textContent)),
  );
  expect(told).toEqual(
    history.map(({ at, words, kind, who }) => [`${at} s`, words, kind === 'command' ? reader.you : (who ?? '')]),
  );
  // Later events are marked; rows that stay true keep their elements.
  const row = table.locator('tbody tr').first();
  await row.evaluate((element) => element.setAttribute('data-same', 'yes'));
  await page.evaluate(() => microsim.seek(0.2));
  await expect(table.locator('tr.ahead').first()).toContainText('0.4 s');
  await expect(table.locator('tr[aria-current=time]')).toHaveCount(1);
  await page.evaluate(() => microsim.press('simulate-write'));
  await expect(table.locator('tbody tr').filter({ hasText: '0.4 s' })).toHaveCount(0);
  await expect(row).toHaveAttribute('data-same', 'yes');
  await page.evaluate(() => microsim.reset());
  await expect(table).toHaveCount(0);
});

test('a long history lists the last 200 entries, and says how many came before', async ({ page }) => {
  await openSim(page);
  await page.evaluate(() => {
    for (let i = 0; i < 250; ++i) microsim.set('w', 1 + (i % 3));
  });
  const rows = page.getByRole('table', { name: reader.happened }).locator('tbody tr');
  await expect(rows).toHaveCount(201);
  await expect(rows.first()).toHaveText(fill(reader.earlier, { count: 50 }));
  await page.evaluate(() => microsim.set('w', 5));
  await expect(rows.first()).toHaveText(fill(reader.earlier, { count: 51 }));
  await expect(rows).toHaveCount(201);
  await expect(rows.last()).toContainText('5');
});

test('a button of the timeline announces the new moment, the bar does so by its value', async ({ page }) => {
  await openSim(page);
  await showTimeline(page);
  await page.evaluate(() => {
    microsim.press('simulate-write');
    microsim.advance(60);
    const spoken: string[] = ((window as { spoken?: string[] }).spoken = []);
    const live = document.querySelector('#news')!;
    new MutationObserver(() => spoken.push(live.textContent!)).observe(live, { childList: true });
  });
  const spoken = () => page.evaluate(() => (window as { spoken?: string[] }).spoken!);
  await expect.poll(spoken).toHaveLength(1);
  await button(page, stage.time_back).focus();
  await page.keyboard.press('Enter');
  const time = (await controls(page)).find(({ id }) => id === 'time')!;
  await expect.poll(spoken).toHaveLength(2);
  expect((await spoken())[1]).toContain(`${time.valueText}.`);
  await bar(page).focus();
  await page.keyboard.press('ArrowRight');
  await page.waitForTimeout(1200);
  expect(await spoken()).toHaveLength(2);
});

test('while time runs, the focused bar does not announce each moment', async ({ page }) => {
  await openSim(page, '?speed=0.25&paused=1');
  await pressAndAdvance(page, 'simulate-write', 0.1);
  await tabTo(page, bar(page));
  await bar(page).evaluate((element) => {
    const changes: string[] = ((window as { changes?: string[] }).changes = []);
    new MutationObserver(() => changes.push(element.getAttribute('aria-valuetext')!)).observe(element, {
      attributeFilter: ['aria-valuetext'],
    });
  });
  await page.keyboard.press('Space');
  await expect.poll(() => now(page)).toBeGreaterThan(0.4);
  const changes = () => page.evaluate(() => (window as { changes?: string[] }).changes!.length);
  expect(await changes()).toBeLessThanOrEqual(1);
  await page.keyboard.press('Space');
  await expect(bar(page)).toHaveValue(String(await now(page)));
});

test('the help lists what happened, compares both runs and lists the keys of the bar', async ({ page }) => {
  await play(page);
  await page.evaluate(() => {
    microsim.seek(0);
    microsim.set('n', 7);
    microsim.advance(60);
  });
  await openHelp(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('region', { name: reader.happened }).getByRole('row')).toHaveCount(
    (await page.evaluate(() => microsim.history().length)) + 1,
  );
  await expect(dialog.getByRole('heading', { name: manual.timeline_keys })).toBeVisible();
  const both = dialog.getByRole('table').filter({ hasText: reader.other_run });
  const row = both.getByRole('row', { name: texts.write_tolerance });
  // N = 7 and W = 3 against N = 5 and W = 3.
  expect(await row.getByRole('cell').allTextContents()).toEqual([
    expect.stringMatching(/^4/), expect.stringMatching(/^2/),
  ]);
});

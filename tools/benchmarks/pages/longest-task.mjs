// Finds the longest tasks of each sim's main thread. A task's length is its CPU time, which a busy machine hardly changes.
// The sim is played at random in every view, and then every control is used after the longest run that a link holds.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { makeLongestLink, useEveryControl } from './long-run.mjs';
import { servePlain } from './sites.mjs';

/** @typedef {{ name: string, ph: string, pid: number, tid: number, ts: number, dur: number, tdur?: number }} TraceEvent */

const LIMIT_MS = 200;
const MARK = 'action: ';

/**
 * Runs in the page. Each action is a task of its own, and leaves a mark in the trace.
 * @type {(options: { seconds: number, seed: number, mark: string }) => Promise<void>}
 */
async function play({ seconds, seed, mark }) {
  /** @type {<Item>(list: Item[]) => Item} */
  const pick = (list) => {
    seed = (seed * 48271) % 2147483647;
    return list[seed % list.length];
  };
  let view = 'Simulation';
  /** @type {(words: string, action: () => void) => Promise<void>} */
  async function act(words, action) {
    performance.mark(`${mark}${view}: ${words}`);
    try {
      /** @type {import('../../../web/page/api/microsim-api').MicroSimApi} */ (microsim).forUser(action);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error; // a sim may refuse a move
    }
    await new Promise(requestAnimationFrame);
    await new Promise((done) => setTimeout(done, 20));
  }
  /** @type {(id: string, value: import('../../../web/microsim').Value) => Promise<void>} */
  const set = (id, value) => act(`${id}=${value}`, () => microsim.set(id, value));
  /** @param {HTMLElement} [button] */
  const click = (button) => button && act(`"${button.ariaLabel ?? button.textContent}"`, () => button.click());
  /** @type {(selector: string) => HTMLElement[]} */
  const find = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);
  /** @param {string} selector */
  const clickAny = (selector) => click(pick(find(selector).filter((button) => button.checkVisibility())));
  const offered = () =>
    microsim
      .controls()
      .filter(({ id, enabled, place }) => enabled && place !== 'parameter' && !['reset', 'explore'].includes(id));

  async function maximize() {
    for (const { id, kind, value, max = 0 } of offered())
      if (kind === 'slider' && id !== 'time' && value !== max) await set(id, max);
  }
  // A slider stays near its maximum, and a choice tries every option sooner or later.
  async function useControl() {
    const { id, kind, value, options = [], min = 0, max = 0, step = 0 } = pick(offered());
    if (kind === 'button') await act(id, () => microsim.press(id));
    else if (kind === 'toggle') await set(id, !value);
    else if (kind === 'choice') await set(id, pick(options));
    else await set(id, value === max ? (id === 'time' ? min : max - step) : max);
  }
  // Time passes in short stretches, because microsim.advance() doesn't yield, and no control calls it.
  // It would also go on with Write a Node's search.
  const wait = () => act('0.5 s pass', () => microsim.state().running || microsim.advance(0.5));

  await maximize();
  for (const end = performance.now() + 1000 * seconds; performance.now() < end; )
    await pick([useControl, useControl, useControl, useControl, () => clickAny('.scene button'), wait, maximize])();

  for (const question of microsim.controls().find(({ id }) => id === 'question')?.options ?? []) {
    view = `Experiments, ${question}`;
    await set('explore', true);
    await set('question', question);
    await maximize();
  }

  await click(find('[data-view=story]')[0]);
  const { steps, puzzles } = microsim.story();
  for (const { id } of [...steps, ...puzzles]) {
    view = `task=${id}`;
    await click(find(`[data-task="${id}"]`)[0]);
    for (const selector of ['.scene button', '.scene button', '[data-story-action]', '[data-story-action]'])
      await clickAny(selector);
  }
}

/**
 * The longest task of each action, longest first. A task belongs to the last action that began before it ended.
 * @type {(events: TraceEvent[]) => [action: string, ms: number][]}
 */
function longestTasks(events) {
  const marks = events.filter(({ name }) => name.startsWith(MARK)).sort((a, b) => b.ts - a.ts);
  const threads = new Set(marks.map(({ pid, tid }) => `${pid} ${tid}`));
  const longest = new Map();
  for (const { name, pid, tid, ts, dur, tdur } of events) {
    if (name !== 'RunTask' || !tdur || !threads.has(`${pid} ${tid}`)) continue;
    const action = marks.find((mark) => mark.ts <= ts + dur)?.name.slice(MARK.length) ?? 'Loading';
    longest.set(action, Math.max(longest.get(action) ?? 0, Math.round(tdur / 1000)));
  }
  return [...longest].sort((a, b) => b[1] - a[1]);
}

/** @type {(browser: import('@playwright/test').Browser, page: string, seconds: number, seed: number) => Promise<TraceEvent[]>} */
async function tracePlay(browser, page, seconds, seed) {
  const tab = await browser.newPage({ viewport: { width: 1366, height: 700 } });
  /** @param {string} url */
  async function open(url) {
    await tab.goto(url);
    await tab.evaluate(() => microsim.ready);
  }
  await open(`${page}?story=0`);
  const link = await tab.evaluate(makeLongestLink, seed);
  await tab.goto('about:blank');
  await browser.startTracing(tab, { categories: ['disabled-by-default-devtools.timeline', 'blink.user_timing'] });
  await open(`${page}?story=0`);
  await tab.evaluate(play, { seconds, seed, mark: MARK });
  await tab.addInitScript((mark) => performance.mark(`${mark}Opening the longest link`), MARK);
  await tab.goto('about:blank');
  await open(link);
  await tab.evaluate(useEveryControl, { seconds, mark: MARK });
  const { traceEvents } = JSON.parse(String(await browser.stopTracing()));
  await tab.close();
  return traceEvents;
}

/**
 * Prints each sim's longest task, and the next few if they are over the limit too. Returns whether none is.
 * @type {(folder: string, sims: string[], seconds: number, seed: number) => Promise<boolean>}
 */
export async function printLongestTasks(folder, sims, seconds, seed) {
  const built = readdirSync(join(folder, 'sims')).filter((id) => existsSync(join(folder, 'sims', id, 'main.html')));
  const unknown = sims.find((id) => !built.includes(id));
  if (unknown) throw new Error(`${join(folder, 'sims')} has no sim "${unknown}"`);
  const url = await servePlain(folder);
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-gpu'] });
  let isWithinLimit = true;
  try {
    console.log('| Sim | Longest task, ms | During or after |\n| --- | ---: | --- |');
    for (const id of sims.length ? sims : built) {
      const tasks = longestTasks(await tracePlay(browser, `${url}/sims/${id}/main.html`, seconds, seed));
      for (const [action, ms] of tasks.filter(([, ms], i) => i === 0 || (i < 5 && ms > LIMIT_MS)))
        console.log(`| ${id} | ${ms} | ${action} |`);
      isWithinLimit &&= tasks[0][1] <= LIMIT_MS;
    }
  } finally {
    await browser.close();
  }
  return isWithinLimit;
}

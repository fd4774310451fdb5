// Lets each sim play itself at random (web/page/monkey.ts), starting with every slider at its maximum, and prints the
// longest time for which its page was blocked. Fails if that is over the limit. It needs an otherwise idle machine.
//   tools/build && CHROMIUM=$(command -v chromium) node tools/benchmarks/pages/longest-task.mjs [SIM...]
//
//   --ours FOLDER  measures the build in FOLDER/sims (default: dist)
//   --seconds N    how long to play each sim (default: 20)
//   --seed N       of the monkey (default: 1)
//
// The monkey also calls microsim.advance(), which by design doesn't yield. Its action is then "… s pass".

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { serve } from './sites.mjs';

/** @typedef {{ ms: number, action: string }} Task */

const LIMIT_MS = 200;

/** Runs in the page, and returns its URL parameters. A slider that is disabled at first would only bring a notice. */
async function largestSettings() {
  await microsim.ready;
  return microsim
    .controls()
    .filter(({ kind, enabled, place }) => kind === 'slider' && enabled && (place === 'panel' || place === 'explore'))
    .map(({ id, max }) => `&${id}=${max}`)
    .join('');
}

/**
 * Runs in the page, whose browser reports only tasks of 50 ms or more.
 * @type {(seconds: number) => Promise<Task & { actions: number }>}
 */
async function watchTasks(seconds) {
  const monkey = /** @type {HTMLElement} */ (document.querySelector('#monkey'));
  const actions = [{ at: 0, words: 'Loading' }];
  const noteAction = () => actions.push({ at: performance.now(), words: monkey.lastChild?.textContent ?? '' });
  new MutationObserver(noteAction).observe(monkey, { attributes: true });
  /** @type {Task} */
  let longest = { ms: 0, action: '' };
  new PerformanceObserver((tasks) => {
    for (const { startTime, duration } of tasks.getEntries()) {
      // An action is noted at the end of its task, and durations are rounded.
      const [action] = actions.filter(({ at }) => at <= startTime + duration + 2).slice(-1);
      if (duration > longest.ms) longest = { ms: duration, action: action.words };
    }
  }).observe({ type: 'longtask', buffered: true });
  await new Promise((done) => setTimeout(done, 1000 * seconds));
  return { ...longest, actions: Number(monkey.dataset.actions) };
}

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      ours: { type: 'string', default: 'dist' },
      seconds: { type: 'string', default: '20' },
      seed: { type: 'string', default: '1' },
    },
  });
  const folder = join(values.ours, 'sims');
  const built = readdirSync(folder).filter((id) => existsSync(join(folder, id, 'main.html')));
  const unknown = positionals.find((id) => !built.includes(id));
  if (unknown) throw new Error(`${folder} has no sim "${unknown}"`);
  const seconds = Number(values.seconds);
  const seed = Number(values.seed);
  if (!(seconds >= 1 && seed >= 1)) throw new Error('--seconds and --seed take a number of at least 1');

  const { url } = await serve(values.ours);
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ['--disable-gpu'] });
  try {
    console.log('| Sim | Actions | Longest task, ms | During or after |\n| --- | ---: | ---: | --- |');
    for (const id of positionals.length ? positionals : built) {
      const tab = await browser.newPage({ viewport: { width: 1366, height: 700 } });
      tab.setDefaultTimeout(120_000); // the server compresses each file on its first request
      const page = `${url}/sims/${id}/main.html?story=0`;
      await tab.goto(page);
      await tab.waitForFunction(() => window.microsim?.frames > 0);
      await tab.goto(`${page}${await tab.evaluate(largestSettings)}&fuzz=${seed}`);
      await tab.waitForSelector('#monkey', { state: 'attached' });
      const { ms, action, actions } = await tab.evaluate(watchTasks, seconds);
      await tab.close();
      console.log(`| ${id} | ${actions} | ${ms || '< 50'} | ${action} |`);
      if (ms > LIMIT_MS) process.exitCode = 1;
    }
  } finally {
    await browser.close();
  }
}

try {
  await main();
} catch (error) {
  console.error(`longest-task: ${error.message}`);
  process.exitCode = 1;
}

// Measures a build and its baselines in turn, and prints a table for each baseline. Called by tools/bench-pages.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { root } from '../../../web/generator/common/files.mjs';
import { GESTURES, measureGesture, SCREENS } from './dragging.mjs';
import { timeUntilReady, timeUntilReadyOnBroadband, timeUntilTouch } from './loading.mjs';
import { printLongestTasks } from './longest-task.mjs';
import { measurePlay, PLAYS } from './playing.mjs';
import { P5, serve } from './sites.mjs';

/**
 * @typedef {import('./sites.mjs').Site} Site
 * @typedef {Record<string, number>} Round  one site's results, by the table's rows
 */

/** @type {Record<string, (site: Site, seconds: number) => Promise<Round>>} */
const PHASES = {
  async loading(site) {
    const { inView, all } = await inNewBrowser(site, (tab) => timeUntilReady(tab, site));
    return {
      'Until the sim in view is ready, ms': inView,
      'The same at 25 Mbit/s, ms': await inNewBrowser(site, (tab) => timeUntilReadyOnBroadband(tab, site)),
      'Until all five are ready, ms': all,
      'Until a touch works at 1.6 Mbit/s, ms': await inNewBrowser(site, (tab) => timeUntilTouch(tab, site)),
    };
  },
  playing: (site, seconds) =>
    inNewBrowser(site, async (tab) => {
      /** @type {Round} */
      const round = {};
      const frameRates = [];
      const changeRates = [];
      for (const [id, { title }] of Object.entries(PLAYS)) {
        const { cpu, frames, changes } = await measurePlay(tab, site.url, id, seconds);
        round[`CPU, ${title}, ms/s`] = cpu;
        frameRates.push(frames);
        changeRates.push(changes);
      }
      return {
        ...round,
        'CPU, geometric mean, ms/s': geometricMean(Object.values(round)),
        'Frames/s, geometric mean': geometricMean(frameRates),
        // The ports repaint everything in every frame.
        ...(site.isP5 ? {} : { 'Frames/s that change a pixel, geometric mean': geometricMean(changeRates) }),
      };
    }),
  async dragging(site, seconds) {
    /** @type {Round} */
    const round = {};
    if (site.isP5) return round; // the ports have nothing to drag
    for (const [name, gesture] of Object.entries(GESTURES)) {
      for (const [size, screen] of Object.entries(SCREENS)) {
        const { frames, lag } = await inNewBrowser(site, (tab) =>
          measureGesture(tab, site.url, gesture, screen, seconds),
        );
        round[`Slow ${size}, ${name}, frames/s`] = frames;
        round[`Slow ${size}, ${name}, ms behind the pointer`] = lag;
      }
    }
    return round;
  },
};

/**
 * The browser has empty caches, but has finished starting and has shown another page.
 * @type {<Result>(site: Site, work: (tab: import('@playwright/test').Page) => Promise<Result>) => Promise<Result>}
 */
async function inNewBrowser({ url }, work) {
  const context = await chromium.launchPersistentContext('', {
    executablePath: process.env.CHROMIUM,
    viewport: { width: 800, height: 700 },
    args: ['--disable-gpu'],
  });
  try {
    const [tab] = context.pages();
    await tab.goto(`${url}/other.html`);
    await tab.waitForTimeout(1000);
    return await work(tab);
  } finally {
    await context.close();
  }
}

/** @param {number[]} numbers */
const geometricMean = (numbers) => numbers.reduce((product, each) => product * each) ** (1 / numbers.length);

/** @param {number[]} numbers */
function median(numbers) {
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
}

/**
 * Each ratio is taken within a round, because a machine's speed drifts.
 * @type {(ours: Round[], theirs: Round[], baseline: string) => string}
 */
function table(ours, theirs, baseline) {
  const rows = Object.keys(ours[0]).map((row) => {
    /** @param {Round[]} rounds */
    const typical = (rounds) => median(rounds.map((round) => round[row])).toFixed(0);
    if (!(row in theirs[0])) return [row, typical(ours), '', '', ''];
    const ratios = ours.map((round, i) => round[row] / theirs[i][row]);
    const range = `${Math.min(...ratios).toFixed(2)}–${Math.max(...ratios).toFixed(2)}`;
    return [row, typical(ours), typical(theirs), median(ratios).toFixed(2), range];
  });
  const heading = [`Median of ${ours.length}`, 'Ours', baseline, 'Ratio', 'Range'];
  return [heading, ['---', '---:', '---:', '---:', '---:'], ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
}

function readOptions() {
  const { values, positionals: sims } = parseArgs({
    allowPositionals: true,
    options: {
      ours: { type: 'string' },
      against: { type: 'string', multiple: true, default: [P5] },
      rounds: { type: 'string', default: '5' },
      seconds: { type: 'string', default: '6' },
      only: { type: 'string', default: 'loading,playing' },
      'longest-task': { type: 'boolean' },
      seed: { type: 'string', default: '1' },
    },
  });
  const { ours, against, 'longest-task': findsLongestTask } = values;
  if (sims.length && !findsLongestTask) throw new Error('only --longest-task takes the ids of sims');
  const phases = values.only.split(',');
  if (!phases.every((phase) => phase in PHASES)) throw new Error(`--only takes ${Object.keys(PHASES).join(', ')}`);
  const rounds = Number(values.rounds);
  const seconds = Number(values.seconds);
  const seed = Math.floor(Number(values.seed));
  if (!(rounds >= 1 && seconds >= 1 && seed >= 1))
    throw new Error('--rounds, --seconds and --seed take a number of at least 1');
  return { ours, against, phases, rounds, seconds, findsLongestTask, sims, seed };
}

/** Builds what an author would put in a book, and returns its folder. */
function buildCopy() {
  const folder = join(root, 'build/bench/book');
  mkdirSync(folder, { recursive: true });
  execFileSync(join(root, 'tools/copy'), [folder, '--sims=specified', '--downgrade'], { stdio: 'inherit' });
  return folder;
}

/** @param {ReturnType<typeof readOptions>} options */
async function compare({ ours, against, phases, rounds, seconds }) {
  for (const folder of [ours, ...against])
    if (folder && folder !== P5 && !Object.keys(PLAYS).every((id) => existsSync(join(folder, 'sims', id, 'main.html'))))
      throw new Error(`${join(folder, 'sims')} doesn't have the five specified sims`);
  ours ??= buildCopy();
  const sites = await Promise.all([ours, ...against].map(serve));
  // The first visit isn't timed, because the server is still compressing.
  for (const site of sites) await inNewBrowser(site, (tab) => timeUntilReady(tab, site));
  /** @type {Round[][]} */
  const results = sites.map(() => []);
  for (let round = 0; round < rounds; ++round) {
    console.error(`    Round ${round + 1} of ${rounds}`);
    for (const phase of phases) {
      for (let turn = 0; turn < sites.length; ++turn) {
        const i = (round + turn) % sites.length; // each site goes first in turn
        results[i][round] = { ...results[i][round], ...(await PHASES[phase](sites[i], seconds)) };
      }
    }
  }
  for (const [i, baseline] of against.entries()) console.log(`\n${table(results[0], results[i + 1], baseline)}`);
}

try {
  const options = readOptions();
  const { ours = join(root, 'dist'), sims, seconds, seed } = options;
  if (!options.findsLongestTask) await compare(options);
  else if (!(await printLongestTasks(ours, sims, seconds, seed))) process.exitCode = 1;
} catch (error) {
  console.error(`bench-pages: ${error.message}`);
  process.exitCode = 1;
}

// Renders the site's images on all cores, with one job for each sim and language. Each worker thread runs this file too.

import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { reportProgress } from '../common/progress.mjs';
import { loadEngine } from '../engine/engine.mjs';
import { addFallbackFont } from '../engine/letters.mjs';
import { Locale } from '../i18n/locale.mjs';
import { cachedStory, draw } from './drawing.mjs';

/**
 * Draws every missing or outdated picture and returns how many there were.
 * @param {import('../site/pages.mjs').Site} site
 * @param {string[]} tags  the languages
 */
export async function drawAll(site, tags) {
  const jobs = tags.flatMap((tag) => site.sims.map((sim) => ({ sim, tag })));
  const drawing = { site, jobs, nextJob: new Int32Array(new SharedArrayBuffer(4)) };
  const counts = [];
  const threads = Array.from({ length: Math.min(jobs.length, availableParallelism()) }, () =>
    new Worker(new URL(import.meta.url), { workerData: { drawing } }).on('message', (count) => counts.push(count)),
  );
  const timer = setInterval(() => reportProgress('Illustrating the sims', counts.length, jobs.length), 1000);
  try {
    await Promise.all(threads.map((thread) => once(thread, 'exit'))); // rejects if a thread throws
  } finally {
    clearInterval(timer);
    for (const thread of threads) await thread.terminate();
  }
  return counts.reduce((sum, count) => sum + count, 0);
}

/** The body of a worker thread. It claims jobs from the shared counter `nextJob` until none are left. */
async function runJobs({ site, jobs, nextJob }) {
  for (let index = Atomics.add(nextJob, 0, 1); index < jobs.length; index = Atomics.add(nextJob, 0, 1)) {
    const { sim, tag } = jobs[index];
    const engine = await addFallbackFont(await loadEngine(site.buildFolder, sim.id));
    const locale = new Locale(tag);
    const count = draw(engine, site, sim, locale);
    cachedStory(engine, site, sim, locale);
    parentPort.postMessage(count);
  }
}

if (workerData?.drawing) await runJobs(workerData.drawing);

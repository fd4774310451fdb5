// Draws the pictures of all sims in all languages, in several threads. Each thread runs this file too.

import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { draw, stampOfTools } from './drawing.mjs';
import { engineIn } from './engine.mjs';
import { LANGUAGES } from './tables.mjs';

const MOST_THREADS = 4; // each compiles the module

/** @type {(sims: import('./path.mjs').Sim[], buildFolder: string) => Promise<void>} */
export async function drawAll(sims, buildFolder) {
  const tools = stampOfTools(buildFolder);
  const jobs = Object.keys(LANGUAGES).flatMap((tag) => sims.map(({ id }) => ({ id, tag, tools })));
  const work = { sims, buildFolder, jobs, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const threads = Array.from({ length: Math.min(MOST_THREADS, availableParallelism()) }, () => new Worker(new URL(import.meta.url), { workerData: work }));
  try {
    await Promise.all(threads.map((thread) => once(thread, 'exit')));
  } finally {
    for (const thread of threads) await thread.terminate();
  }
}

if (!isMainThread && workerData?.jobs) {
  const { sims, buildFolder, jobs, taken } = workerData;
  const engine = await engineIn(buildFolder);
  const next = () => jobs[Atomics.add(taken, 0, 1)];
  for (let job = next(); job; job = next()) draw(engine, sims, job);
}

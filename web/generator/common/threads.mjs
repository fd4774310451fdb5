// Spreads jobs over all cores. Each worker thread runs this file too.

import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { reportProgress } from './progress.mjs';

/**
 * Runs the jobs in worker threads. Each thread imports `url`, calls its export `factory` with `shared` once, and passes
 * jobs to the function that it gets back. Everything that goes in or out is copied with structured cloning.
 * @param {{ url: string, factory: string, shared?: unknown, activity: string }} worker  `activity` labels the progress lines
 * @param {unknown[]} jobs
 * @returns {Promise<any[]>} the results, in the order of the jobs
 */
export async function mapInThreads(worker, jobs) {
  const threadPool = { ...worker, jobs, nextJob: new Int32Array(new SharedArrayBuffer(4)) };
  const results = [];
  const threads = Array.from({ length: Math.min(jobs.length, availableParallelism()) }, () =>
    new Worker(new URL(import.meta.url), { workerData: { threadPool } }).on('message', ({ index, result }) => {
      results[index] = result;
    }),
  );
  const timer = setInterval(() => reportProgress(worker.activity, Object.keys(results).length, jobs.length), 1000);
  try {
    await Promise.all(threads.map((thread) => once(thread, 'exit'))); // rejects if a thread throws
  } finally {
    clearInterval(timer);
    for (const thread of threads) await thread.terminate();
  }
  return results;
}

/** The body of a worker thread. It claims jobs from the shared counter `nextJob` until none are left. */
async function runJobs({ url, factory, shared, jobs, nextJob }) {
  const run = await (await import(url))[factory](shared);
  for (let index = Atomics.add(nextJob, 0, 1); index < jobs.length; index = Atomics.add(nextJob, 0, 1)) {
    parentPort.postMessage({ index, result: await run(jobs[index]) });
  }
}

// No top-level await here: the imported module imports this one, and the two would wait for each other.
if (workerData?.threadPool) runJobs(workerData.threadPool);

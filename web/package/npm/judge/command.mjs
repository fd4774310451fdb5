// The `judge` command, which runs Write a Node's search on program files, with no browser.

import { setMaxListeners } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism, constants } from 'node:os';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import { FORMATS, formatSkipped, startProgress } from './report.mjs';
import { findSubmissions } from './submissions.mjs';

export const HELP = `distributed-data-microsims judge --challenge NAME [OPTIONS] FILE-OR-FOLDER...

Searches for a run that breaks each program, as the Write a Node page does. Prints each verdict, with a link to the
moment of the failure. In a folder, each file or subfolder is one student's submission, and gets one result.

  --challenge NAME   echo, unique-ids, broadcast, counter, register, or raft
  --json             print the results as a JSON array
  --csv              print the results as a table for a spreadsheet
  --trace            also print each failing run, step by step
  --seed N           the seed that the search starts from (default: 1)
  --seeds N          search from N consecutive seeds, and report the worst verdict (default: 5 for Raft, otherwise 1)
  --jobs N           how many programs to judge at once (default: one per core)
  --site URL         link to the sims at this URL, such as https://example.org/sims/ (default: this package's copy)

The exit status is 0 if every program passes, 1 if any doesn't, and 2 if the arguments are wrong.
Ctrl+C prints the results so far.`;

const RUNTIME = new URL('../../../../build/judge/runtime.mjs', import.meta.url);
const PACKAGE = new URL('../../../../package.json', import.meta.url);
const OFFLINE_PAGE = new URL('../../../../dist/sims/write-a-node/offline.html', import.meta.url);

/**
 * @typedef {import('./worker.mjs').Outcome} Outcome
 * @typedef {{ challenge: string, seed: number, seeds: number, version: string }} Settings  what a verdict
 *   depends on
 * @typedef {{ page: string, choosesSeeds: boolean, wantsTrace: boolean }} Extras  `page` is the URL that links point
 *   to. Unless it `choosesSeeds`, the judge makes the same search as the page.
 * @typedef {import('./submissions.mjs').Submission} Submission
 * @typedef {{ file: string, submission: string, warnings: string[] } & Outcome & Settings} Result
 */

const OPTIONS = {
  challenge: { type: 'string' },
  seed: { type: 'string' },
  seeds: { type: 'string' },
  jobs: { type: 'string' },
  site: { type: 'string' },
  json: { type: 'boolean' },
  csv: { type: 'boolean' },
  trace: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
};

class UsageError extends Error {}

/**
 * @param {string[]} args  the arguments after `judge`
 * @returns {Promise<number>} the exit status
 */
export async function judge(args) {
  try {
    const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
    if (!values.help) return await judgeAll(await requestOf(values, positionals));
    console.log(HELP);
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError || error.code?.startsWith('ERR_PARSE_ARGS'))) throw error;
    console.error(
      `distributed-data-microsims: ${error.message}\nFor usage, run: distributed-data-microsims judge --help`,
    );
    return 2;
  }
}

/** @type {(values: Record<string, string | boolean>, paths: string[]) => Promise<object>} */
async function requestOf(values, paths) {
  if (!existsSync(RUNTIME)) throw new UsageError('the judge has not been built yet; run tools/build');
  const challenges = Object.keys((await import(RUNTIME)).CHALLENGES);
  const { challenge, site, json, csv, trace = false } = values;
  if (!challenges.includes(challenge)) {
    const problem = challenge === undefined ? '--challenge is required' : `there is no challenge "${challenge}"`;
    throw new UsageError(`${problem}; choose one of ${challenges.join(', ')}`);
  }
  if (!paths.length) throw new UsageError('name at least one file or folder to judge');
  if (json && csv) throw new UsageError('choose either --json or --csv');
  if (site !== undefined && !(/^(https?|file):/.test(site) && URL.canParse(site)))
    throw new UsageError(`--site takes a URL such as https://example.org/sims/, not "${site}"`);
  const page = site ? new URL('write-a-node/main.html', site.replace(/\/?$/, '/')) : OFFLINE_PAGE;
  const seed = integerOption('seed', values.seed ?? '1', 0, 2 ** 32 - 1);
  const seeds = integerOption(
    'seeds',
    values.seeds ?? (challenge === 'raft' ? '5' : '1'),
    1,
    Math.min(100, 2 ** 32 - seed),
  );
  const jobs = values.jobs === undefined ? availableParallelism() : integerOption('jobs', values.jobs, 1, 256);
  const { version } = JSON.parse(readFileSync(PACKAGE, 'utf8'));
  /** @type {string[]} */
  const skipped = [];
  return {
    submissions: paths.flatMap((path) => findSubmissions(path, challenge, (file) => skipped.push(file))),
    skipped,
    jobs,
    format: await formatOf(values),
    settings: { challenge, seed, seeds, version },
    extras: { page: page.href, choosesSeeds: 'seed' in values || 'seeds' in values, wantsTrace: trace },
  };
}

async function formatOf({ json, csv }) {
  // It needs a library from the build, which the package's other commands can do without.
  if (csv) return (await import('./csv.mjs')).CSV;
  return json ? FORMATS.json : FORMATS.text;
}

/** @type {(name: string, text: string, min: number, max: number) => number} */
function integerOption(name, text, min, max) {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`--${name} takes an integer from ${min} to ${max}, not "${text}"`);
}

/**
 * All threads share these, because compiling and optimizing them again would take longer than many a search.
 * @returns {Promise<Record<string, WebAssembly.Module>>} by file name
 */
async function compileModules() {
  /** @param {string} name */
  const compile = async (name) => [name, await WebAssembly.compile(readFileSync(new URL(name, RUNTIME)))];
  return Object.fromEntries(await Promise.all(['sim.wasm', 'quickjs.wasm'].map(compile)));
}

/**
 * Judges the submissions in parallel, prints the results in their order, and returns the exit status.
 * @param {{ submissions: Submission[], skipped: string[], jobs: number, format: import('./report.mjs').Format, settings: Settings, extras: Extras }} request
 */
async function judgeAll({ submissions, skipped, jobs, format, settings, extras }) {
  /** @type {Result[]} */
  const results = [];
  const modules = await compileModules();
  const progress = startProgress(submissions.length);
  const interruption = watchForInterruption();
  let [started, printed] = [0, 0];
  async function work() {
    while (started < submissions.length) {
      const index = started++;
      const { file, submission, problem, warnings } = submissions[index];
      const onProgress = (runs) => progress.update(index, file, runs);
      const outcome = problem
        ? { status: 'error', message: problem }
        : await judgeInWorker({ file, modules, ...settings, ...extras }, onProgress, interruption);
      results[index] = {
        file,
        submission,
        status: outcome.status,
        inconclusive: false,
        ...outcome,
        warnings: [...(outcome.warnings ?? []), ...warnings],
        ...settings,
      };
      progress.finish(index, file, interruption.aborted);
      for (; format.row && results[printed]; printed++) console.log(format.row(results[printed]));
    }
  }
  if (format.start) console.log(format.start);
  await Promise.all(Array.from({ length: jobs }, work));
  if (format.end) console.log(format.end(results));
  if (skipped.length) console.error(formatSkipped(skipped));
  return interruption.reason ?? (results.every(({ status }) => status === 'passed') ? 0 : 1);
}

/** Notices Ctrl+C, and a reader such as `head` that has seen enough. The signal's `reason` is the exit status. */
function watchForInterruption() {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal); // each worker listens
  const stop = (signal) => controller.abort(128 + (constants.signals[signal] ?? 0));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, stop);
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error) => {
      if (error.code !== 'EPIPE') throw error;
      stop('SIGPIPE');
    });
  }
  return controller.signal;
}

/**
 * Each program gets a thread of its own, so that nothing it does can affect the others.
 * @type {(workerData: object, onProgress: (runs: number) => void, interruption: AbortSignal) => Promise<Outcome>}
 */
const judgeInWorker = (workerData, onProgress, interruption) =>
  new Promise((resolve) => {
    const giveUp = (message) => resolve({ status: 'error', message });
    const interrupted = 'The judge was interrupted before it had a verdict.';
    if (interruption.aborted) return giveUp(interrupted);
    const worker = new Worker(new URL('worker.mjs', import.meta.url), { workerData })
      .on('message', (message) => (typeof message === 'number' ? onProgress(message) : resolve(message)))
      .on('error', ({ message }) => giveUp(message))
      .on('exit', () => giveUp(interruption.aborted ? interrupted : 'The judge stopped without a verdict.'));
    interruption.addEventListener('abort', () => worker.terminate());
  });

// Judges one file. It makes the same calls on the sim's module as the page does when you start a search.
// It posts the number of runs so far now and then, and finally an Outcome. If the file can't be judged, it throws.

import { readFileSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { compileFunction } from 'node:vm';
import {
  asScript,
  install,
  packCompressed,
  traceText,
  unwrapDownload,
  withoutComments,
} from '../../../../build/judge/runtime.mjs';
import { attempt } from '../../../common/attempt.mjs';
import { startModule } from '../../../common/start-module.mjs';
import { problemWithName, readText, TYPESCRIPT } from './programs.mjs';

/**
 * @typedef {object} Outcome
 * @property {'passed' | 'failed' | 'error'} status  'error' means that the file couldn't be judged
 * @property {boolean} [inconclusive]  whether the error is that too many runs hit a resource limit
 * @property {string} message  the verdict, or the reason for the error
 * @property {string[]} [warnings]  what a grader should know, although it doesn't change the status
 * @property {string} [link]  opens the page at the moment of the failure
 * @property {string} [trace]  the failing run as text
 * @property {object} [verdict]  as in the page's `microsim.state()`, like `search` and `solved`
 * @property {{ runs: number, cutShort: number } | null} [search]
 * @property {{ meetsGoals: boolean } | null} [solved]
 */

const PROGRESS_INTERVAL_MS = 200;
/** As in sims/write_a_node/model/workspace.hpp. */
const MAX_PROGRAM_BYTES = 20_000;

const SCRIPT = new URL('../../../../build/judge/sim.js', import.meta.url);

/** @returns {Promise<import('../../../module/engine').Engine>} */
async function loadEngine() {
  const engine = await startModule({ wasm: modules['sim.wasm'], script: readFileSync(SCRIPT, 'utf8') });
  await install(engine, (name) => modules[name]);
  return engine;
}

/** Whether Node.js would accept the program's syntax. This doesn't run it. @param {string} text */
const isJavaScript = (text) => !!attempt(() => compileFunction(asScript(text).replace(/^#!.*/, '')));

/** Reads a program without the code that downloading it added. Strips its comments if it is over the size limit. */
function readProgram() {
  const problem = problemWithName(file);
  if (problem && problem !== TYPESCRIPT) throw new Error(problem);
  let text = unwrapDownload(readText(file)).program;
  if (!text.trim()) throw new Error('The program is empty. Ask for it again.');
  if (problem && !isJavaScript(text)) throw new Error(problem);
  for (const keepsIndentation of [true, false])
    if (Buffer.byteLength(text) > MAX_PROGRAM_BYTES) text = withoutComments(text, keepsIndentation);
  if (Buffer.byteLength(text) > MAX_PROGRAM_BYTES) {
    const [bytes, most] = [Buffer.byteLength(text), MAX_PROGRAM_BYTES].map((count) => count.toLocaleString('en-US'));
    throw new Error(
      `Even without comments, the program has ${bytes} bytes, and the limit is ${most}. Shorten it, for example with: npx esbuild FILE --minify`,
    );
  }
  // To the sim, the bare word "solution" means the built-in solution.
  return text === 'solution' ? `${text}\n` : text;
}

/** A browser never sends the part after # to the server, so that is where the run goes. @param {string} query */
const linkTo = (query) => `${page}#${query.replace(/(?<=&program=)[^&]*/, () => packCompressed(program))}`;

/** @param {{ runs: number, cutShort: number }} search */
function passedMessage({ runs, cutShort }) {
  const message = `No failure in ${(runs - cutShort).toLocaleString('en-US')} runs.`;
  if (!cutShort) return message;
  return `${message} Another ${cutShort} hit a resource limit with no failure up to that point.`;
}

const { file, challenge, seed, seeds, choosesSeeds, page, wantsTrace, modules } = workerData;
const program = readProgram();
const engine = await loadEngine();
const chosenSeeds = choosesSeeds ? `&seed=${seed}&seeds=${seeds}` : '';
const [warning] = engine.openLink(`challenge=${challenge}${chosenSeeds}`);
if (warning) throw new Error(warning);
engine.setProgram(program);
engine.press('find');
for (let reportedAt = 0; engine.continueWork(); ) {
  if (performance.now() - reportedAt < PROGRESS_INTERVAL_MS) continue;
  reportedAt = performance.now();
  parentPort.postMessage(engine.state().search.runs);
}

const { status, inconclusive, verdict, search, solved } = engine.state();
const outcome = { status, inconclusive, verdict, search, solved };
if (solved) {
  parentPort.postMessage({
    ...outcome,
    message: passedMessage(search),
    warnings: [...solved.warnings, ...verdict.remarks].map(({ words }) => words),
  });
} else {
  const query = engine.linkQuery('moment');
  const trace = engine.trace();
  const needsNotes = status === 'error' || search.missingHandlers.length > 0;
  parentPort.postMessage({
    ...outcome,
    message: needsNotes ? [trace.report.words, ...trace.report.notes].join(' ') : verdict.words,
    link: linkTo(query),
    ...(wantsTrace && { trace: traceText(trace) }),
  });
}

// The worker that judges replays with this copy's modules. A link can ask for a day of simulated time, and unlike a page,
// a worker can be stopped in the middle of it.

import { connect } from '../../module/connect.mjs';
import { type Engine, type ModuleFactory, runsPrograms } from '../../module/engine';
import type { Replay } from './compare';
import { judge } from './judge';
import type { Outcome } from './outcome';

/** The URLs are those of Emscripten's script, the sim's module and, only for a program, interpreter.ts. */
export type Job = { replay: Replay; scriptUrl: string; moduleUrl: string; interpreterUrl: string };
/** 'started' means that the downloads are over. An outcome follows. */
export type Report = 'started' | Outcome;

declare function installInterpreter(engine: Engine): Promise<void>;
declare function postMessage(report: Report): void;
declare const createMicroSims: ModuleFactory;

// loadSim() hides the global one.
const { importScripts } = self as unknown as { importScripts: (url: string) => void };

const enginesBySim = new Map<string, Engine>();

async function loadSim({ scriptUrl, moduleUrl }: Job): Promise<Engine> {
  const module = await WebAssembly.compile(await (await fetch(moduleUrl)).arrayBuffer());
  // Emscripten's script is built for a page, and a debug build checks that. It only needs one to draw.
  importScripts(scriptUrl);
  const document = { documentElement: { style: {} } }; // the interpreter's parser looks at any document that it finds
  Object.assign(self, { window: {}, document, importScripts: undefined, WorkerGlobalScope: undefined });
  return new Promise((resolve, reject) => {
    createMicroSims({
      instantiateWasm: (imports, done) => {
        WebAssembly.instantiate(module, imports).then(done).catch(reject);
        return {};
      },
    })
      .then(connect)
      .then(resolve, reject);
  });
}

addEventListener('message', async ({ data: job }: MessageEvent<Job>) => {
  try {
    const engine = enginesBySim.get(job.replay.sim) ?? (await loadSim(job));
    enginesBySim.set(job.replay.sim, engine);
    if (job.interpreterUrl && runsPrograms(engine) && !engine.interpreter) {
      importScripts(job.interpreterUrl);
      await installInterpreter(engine);
    }
    postMessage('started');
    postMessage(judge(engine, job.replay));
  } catch (error) {
    console.error(error);
    postMessage('cannot_run');
  }
});

// The worker that judges replays with this copy's module. A link can ask for a day of simulated time, and unlike a page,
// a worker can be stopped in the middle of it.

import type { Engine } from '../../module/engine';
import { FIRST_PART, partUrl, stagesOf } from '../../module/module';
import { Parts } from '../../module/parts';
import type { Replay } from './compare';
import { judge } from './judge';
import type { Outcome } from './outcome';

/** The URLs are those of Emscripten's script, the module's first part and, only for a program, interpreter.ts. */
export type Job = { replay: Replay; scriptUrl: string; moduleUrl: string; interpreterUrl: string };
/** 'started' means that the downloads are over. An outcome follows. */
export type Report = 'started' | Outcome;

declare function installInterpreter(engine: Engine): Promise<void>;
declare function postMessage(report: Report): void;
declare function createMicroSims(options: {
  instantiateWasm: (imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void) => object;
}): Promise<Engine>;

// loadSim() hides the global one.
const { importScripts } = self as unknown as { importScripts: (url: string) => void };

const download = async (url: string) => (await fetch(url)).arrayBuffer();

let engine: Engine | undefined;
let parts: Parts;

async function loadSim({ replay: { sim }, scriptUrl, moduleUrl }: Job): Promise<Engine> {
  const urlOf = (part: string) => partUrl(part, moduleUrl);
  // The parts for translations also have the code that a sim seldom calls.
  const missing = stagesOf(sim, true)
    .flat()
    .filter((part) => !parts?.has(part));
  const modules = await Promise.all(missing.map(async (part) => WebAssembly.compile(await download(urlOf(part)))));
  const addParts = () => missing.forEach((part, i) => parts.add(part, modules[i]!));
  if (engine) {
    addParts();
    return engine;
  }
  // Emscripten's script is built for a page, and a debug build checks that. It only needs one to draw.
  importScripts(scriptUrl);
  const document = { documentElement: { style: {} } }; // the interpreter's parser looks at any document that it finds
  Object.assign(self, { window: {}, document, importScripts: undefined, WorkerGlobalScope: undefined });
  return new Promise((resolve, reject) => {
    createMicroSims({
      instantiateWasm: (imports, done) => {
        // Every part that a sim can call is added before it starts, so none is left to load on demand.
        parts = new Parts(imports, () => []);
        const start = (instance: WebAssembly.Instance) => {
          addParts();
          done(instance);
        };
        parts.begin(modules[missing.indexOf(FIRST_PART)]!).then(start).catch(reject);
        return {};
      },
    }).then(resolve, reject);
  });
}

addEventListener('message', async ({ data: job }: MessageEvent<Job>) => {
  try {
    engine = await loadSim(job);
    if (job.interpreterUrl && !engine.interpreter) {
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

// The sims under Node, without a window, with the calls of the page contract:
//
//   const sim = (await sims())('quorum-calculator', '?w=2');
//   sim.press('simulate-write'); sim.advance(5); sim.state().latestVersion

import { existsSync, readdirSync } from 'node:fs';
import { bundle } from '../../web/generator/common/bundle.mjs';
import { loadEngine, loadEngines, openLink } from '../../web/generator/engine/engine.mjs';

// `tools/test SIM` builds only some modules, and quickly.
const { ONLY_SIMS, MODULES = 'build/web' } = process.env;

/** The ids of all sims that have a lesson. */
export const simIds =
  ONLY_SIMS?.split(',') ??
  readdirSync('sims')
    .filter((name) => existsSync(`sims/${name}/about.json`))
    .map((name) => name.replaceAll('_', '-'));

/** Imports a script of the pages. */
export const load = async (path) =>
  import(`data:text/javascript,${encodeURIComponent(await bundle(path, { minify: false, format: 'esm' }))}`);

export const newEngine = (id) => loadEngine(MODULES, id);

/** An engine for each sim, by its id. */
export const newEngines = () => loadEngines(MODULES, simIds);

export async function sims() {
  const engines = await newEngines();
  return (id, query = '') => {
    const engine = engines[id];
    openLink(engine, id, query);
    return {
      press: (control) => engine.press(control),
      set: (control, value) => engine.set(control, value),
      advance: (seconds) => engine.advance(seconds),
      /** Lets seconds of the wall clock pass: if the sim waits for a person, nothing happens. */
      wait: (seconds) => {
        while (engine.continueWork()); // a page searches between its frames
        engine.passTime(seconds);
      },
      get now() {
        return engine.now();
      },
      state: () => engine.state(),
      describe: () => `${engine.describe()} ${engine.experimentResults()}`,
      page: () => engine.page(),
      controls: () => engine.controls(),
    };
  };
}

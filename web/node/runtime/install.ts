// Connects the interpreter and the example programs to the sims' WebAssembly module, in the page or under Node.

import type { Engine } from '../../module/engine';
import { example } from '../programs';
import { QuickJs } from './quickjs';
import { ReleasedQuickJs } from './released/quickjs';
import { Runtimes } from './runtimes';
import { inEnglish, setTranslator, type Say } from '../words';

export { displayText } from './output';

export type InterpreterFile = 'quickjs.wasm' | 'quickjs-released.wasm';

/**
 * `load` returns the contents of a file. With `loadReleasedNow`, the interpreter of rules 1 and 2 isn't loaded until a
 * run needs it.
 */
export async function install(
  engine: Engine,
  load: (file: InterpreterFile) => BufferSource | Promise<BufferSource>,
  translator: Say = inEnglish,
  loadReleasedNow?: () => BufferSource,
): Promise<void> {
  setTranslator(translator);
  const [js, released] = await Promise.all([
    Promise.resolve(load('quickjs.wasm')).then(QuickJs.open),
    loadReleasedNow
      ? undefined
      : Promise.resolve(load('quickjs-released.wasm')).then((wasm) => WebAssembly.compile(wasm)),
  ]);
  const runtimes = new Runtimes(js, () => ReleasedQuickJs.open(released ?? new WebAssembly.Module(loadReleasedNow!())));
  Object.assign(engine, { interpreter: runtimes.handle, example });
}

// Connects the interpreter and the example programs to the sims' WebAssembly module, in the page or under Node.

import type { Engine } from '../../module/engine';
import { example } from '../programs';
import { Dispatcher } from './dispatcher';
import { QuickJs } from './quickjs';
import { inEnglish, setTranslator, type Say } from '../words';

export { displayText } from './output';

export type InterpreterFile = 'quickjs.wasm';

/** `load` returns the contents of a file, which it may have compiled. */
export async function install(
  engine: Engine,
  load: (file: InterpreterFile) => BufferSource | WebAssembly.Module | Promise<BufferSource>,
  translator: Say = inEnglish,
): Promise<void> {
  setTranslator(translator);
  const js = await QuickJs.open(await load('quickjs.wasm'));
  Object.assign(engine, { interpreter: new Dispatcher(js).handle, example });
}

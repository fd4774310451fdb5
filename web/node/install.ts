// Gives the module what it needs to run programs, in the page and under Node.

import type { Engine } from '../module/engine';
import { Interpreter } from './interpreter';
import { example } from './programs';

export async function install(engine: Engine, wasm: BufferSource): Promise<Interpreter> {
  const interpreter = await Interpreter.open(wasm, () => engine.program());
  Object.assign(engine, { interpreter: interpreter.handle, example });
  return interpreter;
}

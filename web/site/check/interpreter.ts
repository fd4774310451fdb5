// Gives the worker Write a Node's interpreter. It is a separate script, which a copy without that sim leaves out.

import { fetchSync } from '../../common/fetch-sync';
import type { Engine } from '../../module/engine';
import { type InterpreterFile, install } from '../../node/runtime/install';

declare const INTERPRETER_FILES: Record<InterpreterFile, string>;

const load = (file: InterpreterFile) => fetchSync(INTERPRETER_FILES[file]);

const installInterpreter = (engine: Engine) => install(engine, load);

Object.assign(self, { installInterpreter });

// Puts each sim's WebAssembly module into the sim's folder, exactly as Emscripten linked it.

import { transformSync } from 'esbuild';
import { list, put, remove } from '../common/files.mjs';
import { hashedName } from '../common/hashed-names.mjs';
import { readModule } from '../engine/engine.mjs';

/**
 * @typedef {object} Module
 * @property {Buffer} wasm
 * @property {string} moduleName  in the sim's folder
 * @property {string} script  Emscripten's. Sims whose scripts are the same share one file.
 * @property {string} scriptName  in the shared folder
 */

/** @type {(target: import('./shared-files.mjs').Target, id: string) => Module} */
export function writeModule({ buildFolder, dist, minify }, id) {
  const built = readModule(buildFolder, id);
  const moduleName = hashedName(`${id}.wasm`, built.wasm);
  const folder = `${dist}/sims/${id}`;
  put(`${folder}/${moduleName}`, built.wasm);
  for (const name of list(folder)) {
    if (name.endsWith('.wasm') && name !== moduleName) remove(`${folder}/${name}`);
  }
  const script = minify ? transformSync(built.script, { minify }).code : built.script;
  return { wasm: built.wasm, moduleName, script, scriptName: hashedName('microsims.js', script) };
}

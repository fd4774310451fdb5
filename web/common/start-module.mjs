// Starts a sim's WebAssembly module under Node.js, for the generator and the `copy` and `judge` commands.

import { connect } from '../module/connect.mjs';

/** @typedef {import('../module/engine').Engine} Engine */

/**
 * Runs Emscripten's script with stand-ins for a browser's globals, and returns its factory. It hides `process`, because a
 * build with assertions refuses to run if it detects Node.js.
 * @type {(script: string) => import('../module/engine').ModuleFactory}
 */
function evaluateScript(script) {
  /** @type {Record<PropertyKey, unknown>} */
  const globals = { window: {}, document: {}, process: undefined };
  // Recent versions of Emscripten look these up on globalThis.
  globals.globalThis = new Proxy({}, { get: (_, name) => Reflect.get(name in globals ? globals : globalThis, name) });
  return new Function(...Object.keys(globals), `${script}; return createMicroSims;`)(...Object.values(globals));
}

/**
 * A module that draws or measures needs the `font`.
 * @type {(files: { wasm: Buffer<ArrayBuffer> | WebAssembly.Module, script: string, font?: Buffer }) => Promise<Engine>}
 */
export async function startModule({ wasm, script, font }) {
  const compiled = wasm instanceof WebAssembly.Module ? wasm : await WebAssembly.compile(wasm);
  const module = await evaluateScript(script)({
    instantiateWasm: (imports, done) => {
      WebAssembly.instantiate(compiled, imports).then(done);
      return {};
    },
  });
  const engine = connect(module);
  if (font) engine.setFont(font);
  return engine;
}

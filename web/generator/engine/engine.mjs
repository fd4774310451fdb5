// Runs the WebAssembly module under Node.js, without a window (window.mjs simulates one). The "engine" is the module's
// JavaScript API, declared in the type Engine in web/module.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root, text } from '../common/files.mjs';
import { installInterpreter } from './interpreter.mjs';

/**
 * Runs microsims.js with stand-ins for a browser's globals, and returns its factory. It hides `process`, because a build
 * with assertions refuses to run if it detects Node.js.
 * @type {(script: string, browser?: Record<string, unknown>) => (options: object) => Promise<any>}
 */
export function evaluateGlue(script, browser = {}) {
  const globals = { window: {}, document: {}, process: undefined, ...browser };
  // Recent versions of Emscripten look these up on globalThis.
  globals.globalThis = new Proxy({}, { get: (_, name) => (name in globals ? globals[name] : globalThis[name]) });
  return new Function(...Object.keys(globals), `${script}; return createMicroSims;`)(...Object.values(globals));
}

/** Instantiates the engine from the text of microsims.js and the bytes of microsims.wasm. */
export async function openEngine(script, wasm) {
  const createMicroSims = evaluateGlue(script);
  const module = await WebAssembly.compile(wasm);
  const engine = await createMicroSims({
    instantiateWasm: (imports, done) => {
      WebAssembly.instantiate(module, imports).then(done);
      return {};
    },
  });
  await installInterpreter(engine);
  return engine;
}

/** Loads the engine from a CMake build folder. @param {string} buildFolder */
export const loadBuiltEngine = (buildFolder) =>
  openEngine(text(`${buildFolder}/web/microsims.js`), readFileSync(join(root, buildFolder, 'web/microsims.wasm')));

/** Starts a sim the way its page would with this query string, except that `story=0` also hides the story. */
export function openLink(engine, id, query) {
  // URLSearchParams writes a space as "+".
  const errors = JSON.parse(engine.openLink(id, query.replaceAll('+', '%20')));
  if (errors.length) throw new Error(`${id}?${query}: ${errors.join('; ')}`);
  if (new URLSearchParams(query).get('story') === '0') engine.pinStory(false);
}

/**
 * Expands a link from about.json to include all settings and the link version, as the sim itself would write it.
 * @param {import('../../module/engine').Engine} engine
 * @param {string} id
 * @param {string} link  such as "?w=2&do=simulate-write@0&at=4"
 * @param {{ play?: boolean }} options  whether to check the link's commands by playing them, which can be slow
 */
export function expandLink(engine, id, link, { play = true } = {}) {
  openLink(engine, id, play ? link : link.replace(/(?<=[?&])(?:do|at)=[^&]*/g, 'do='));
  const nameOf = (parameter) => parameter.split('=')[0];
  const settings = JSON.parse(engine.link('moment'))
    .query.split(/&(?:do|at)=/)[0]
    .split('&')
    .filter((parameter) => nameOf(parameter) !== 'task');
  const otherParameters = link
    .slice(1)
    .split('&')
    .filter((parameter) => !settings.map(nameOf).includes(nameOf(parameter)));
  return `?${[...settings, ...otherParameters].join('&')}`;
}

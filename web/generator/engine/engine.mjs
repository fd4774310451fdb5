// Runs a sim's WebAssembly module under Node.js, without a window. The "engine" is the module's JavaScript API, declared
// in the type Engine in web/module.

import { startModule } from '../../common/start-module.mjs';
import { bytesOf, text } from '../common/files.mjs';
import { installInterpreter } from './interpreter.mjs';

/**
 * @typedef {import('../../module/engine').Engine} Engine
 * @typedef {Record<string, Engine>} Engines  by the sim's id
 */

/**
 * What Emscripten wrote for a sim (add_module() in web/CMakeLists.txt).
 * @type {(buildFolder: string, id: string) => { wasm: Buffer, script: string }}
 */
export const readModule = (buildFolder, id) => ({
  wasm: bytesOf(`${buildFolder}/modules/${id}/sim.wasm`),
  script: text(`${buildFolder}/modules/${id}/sim.js`),
});

/** The scenes' font (cmake/fonts.cmake). @param {string} buildFolder */
export const readFont = (buildFolder) => bytesOf(`${buildFolder}/fonts/inter.ttc`);

/** @type {(buildFolder: string, id: string) => Promise<Engine>} */
export async function loadEngine(buildFolder, id) {
  const engine = await startModule({ ...readModule(buildFolder, id), font: readFont(buildFolder) });
  if (engine.setProgram) await installInterpreter(engine);
  return engine;
}

/** @type {(buildFolder: string, ids: string[]) => Promise<Engines>} */
export const loadEngines = async (buildFolder, ids) =>
  Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await loadEngine(buildFolder, id)])));

/** Opens a query in the sim, and throws an error that names `id` if it has a mistake. `story=0` also hides the story. */
export function openLink(engine, id, query) {
  // URLSearchParams writes a space as "+".
  const errors = engine.openLink(query.replaceAll('+', '%20'));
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
  const settings = engine
    .linkQuery('moment')
    .split(/&(?:do|at)=/)[0]
    .split('&')
    .filter((parameter) => nameOf(parameter) !== 'task');
  const otherParameters = link
    .slice(1)
    .split('&')
    .filter((parameter) => !settings.map(nameOf).includes(nameOf(parameter)));
  return `?${[...settings, ...otherParameters].join('&')}`;
}

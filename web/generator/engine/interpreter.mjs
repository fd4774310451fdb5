// Builds Write a Node's interpreter for the page, and loads the same code under Node for scripts and tests.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { parse } from 'node:path';
import { bundle, importBundled } from '../common/bundle.mjs';
import { list, text } from '../common/files.mjs';
import { addStepCounter } from './meter.mjs';

/** Wraps `compute` so that it runs only once. Callers omit `result`, which holds the cached value. */
const once = (compute, result) => () => (result ??= compute());

const readFolder = (folder) =>
  Object.fromEntries(list(folder).map((file) => [parse(file).name, text(`${folder}/${file}`)]));

const { resolve } = createRequire(import.meta.url);

/** 32 MB, in pages of 64 KB. */
const MEMORY_PAGES = 512;

/**
 * QuickJS, with step counting added.
 * @type {() => Record<import('../../node/runtime/install').InterpreterFile, Buffer>}
 */
export const interpreterFiles = once(() => ({
  'quickjs.wasm': addStepCounter(readFileSync(resolve('quickjs-wasi/quickjs.wasm')), MEMORY_PAGES),
}));

/** Values for the `declare const` names in web/node, which the bundler substitutes. */
export const constants = once(async () => ({
  SCRIPTS: {
    inside: await bundle('web/node/runtime/inside.ts', { minify: true }),
    nodeJs: await bundle('web/node/runtime/node-js.ts', { minify: true }),
  },
  PROGRAMS: readFolder('web/node/programs'),
  PIECES: readFolder('web/node/pieces'),
  MEMORY_PAGES,
}));

/** Bundles and imports a module of web/node. The module must not need a DOM. */
export const importEditorModule = async (name) => importBundled(`web/node/${name}.ts`, await constants());

const loadInstallModule = once(() => importEditorModule('runtime/install'));

/**
 * Enables an engine to run learners' programs.
 * @param {import('../../module/engine').Engine} engine
 * @param {import('../../node/words').Say} [words] a translation to use instead of English
 * @returns {Promise<void>}
 */
export const installInterpreter = async (engine, words) =>
  (await loadInstallModule()).install(engine, (file) => interpreterFiles()[file], words);

/**
 * What the Output panel shows for the lines of `state().log`.
 * @param {string[]} lines
 * @returns {Promise<string[]>}
 */
export async function displayedLines(lines) {
  const { displayText } = await loadInstallModule();
  return lines.map((line, index) => displayText(index, line));
}

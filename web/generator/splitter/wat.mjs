// Reads and writes the WebAssembly text format as Binaryen prints it, with one line for each import, export and so on.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {{ name: string, type: string, text: string }} Func  `type` is like "(param i32) (result i32)"
 * @typedef {{ head: string[], functions: Func[] }} Module  `head` has the lines before the first function
 */

/** Looks up a path in Emscripten's configuration. */
const emscriptenPath = (name) => execFileSync('em-config', [name], { encoding: 'utf8' }).trim();

/** Only what our browsers support. Given all features, a recent Binaryen uses encodings that they can't read. */
const FEATURES = [
  'bulk-memory',
  'multivalue',
  'mutable-globals',
  'nontrapping-float-to-int',
  'reference-types',
  'sign-ext',
  'simd',
];

let configuredBinaryen;
const runBinaryen = (tool, ...options) => {
  configuredBinaryen ??= emscriptenPath('BINARYEN_ROOT');
  const binaryen = process.env.EM_BINARYEN_ROOT ?? configuredBinaryen;
  const features = FEATURES.map((feature) => `--enable-${feature}`);
  execFileSync(join(binaryen, 'bin', tool), [...features, ...options], { stdio: ['ignore', 'ignore', 'pipe'] });
};

/** The relocations of an object file, as text. */
export function readRelocations(file) {
  const llvm = emscriptenPath('LLVM_ROOT');
  const tool = readdirSync(llvm).find((name) => /^llvm-objdump(-\d+)?$/.test(name)); // Debian adds the version to the name
  return execFileSync(join(llvm, tool), ['--reloc', file], { encoding: 'utf8', maxBuffer: Infinity });
}

/** Disassembles a .wasm file to the text format. */
export function disassemble(file) {
  const watFile = `${file}.wat`;
  runBinaryen('wasm-dis', file, '-o', watFile);
  const text = readFileSync(watFile, 'utf8');
  rmSync(watFile);
  return text;
}

/** Assembles the text format into a .wasm file, using the smallest encoding that leaves the functions unchanged. */
export function assemble(file, text) {
  const watFile = `${file}.wat`;
  // Alignment is only a hint, which engines don't rely on, and code compresses better when it's always the default.
  writeFileSync(watFile, text.replace(/^( +\(\w+\.(?:load|store)\w*(?: offset=\d+)?) align=\d+/gm, '$1'));
  runBinaryen('wasm-opt', watFile, '--shrink-level=2', '--generate-stack-ir', '--optimize-stack-ir', '-o', file);
  rmSync(watFile);
}

/** The worker factory for mapInThreads(). Each job is the [file, text] to assemble. */
export const createWriter = () => (job) => assemble(...job);

/** @returns {Module} */
export function parseWat(text) {
  const begin = text.indexOf('\n (func $') + 1;
  const functions = text.slice(begin, text.lastIndexOf('\n)')).split(/\n(?= \(func \$)/);
  return {
    head: text
      .slice(0, begin)
      .split('\n')
      .filter((line) => line.startsWith(' (')),
    functions: functions.map((text) => {
      const [signature] = text.split('\n');
      const results = /\(result [^)]*\)/.exec(signature);
      const parameters = [...signature.matchAll(/\(param \$\S+ (\w+)\)/g)].map(([, type]) => type);
      return { name: nameIn(signature), type: typeOf(parameters, results?.[0]), text };
    }),
  };
}

/** Extracts the name from a declaration, such as "$12" from " (func $12 (param $0 i32)". */
export const nameIn = (line) => /\(\w+ (\$[^\s()]+)/.exec(line)[1];

/**
 * Formats a function type, such as "(param i32) (result i32)".
 * @param {string[]} parameters
 */
export const typeOf = (parameters, result = '') =>
  [parameters.length && `(param ${parameters.join(' ')})`, result].filter(Boolean).join(' ');

const ESCAPED = { t: 9, n: 10, r: 13, '"': 34, "'": 39, '\\': 92 };

/** Decodes the contents of a string literal. */
export function decodeString(literal) {
  const bytes = [];
  for (const [, hex, escaped, plain] of literal.matchAll(/\\([0-9a-f]{2})|\\(.)|([^\\])/gs)) {
    bytes.push(hex ? parseInt(hex, 16) : escaped ? ESCAPED[escaped] : plain.charCodeAt(0));
  }
  return bytes;
}

/** @param {number[]} bytes */
export const encodeString = (bytes) => `"${bytes.map((byte) => `\\${byte.toString(16).padStart(2, '0')}`).join('')}"`;

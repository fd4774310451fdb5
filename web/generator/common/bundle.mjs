// Bundles the pages' TypeScript and CSS. Scripts default to classic (non-module) format so that pages work from file:
// URLs and in sandboxed iframes.

import { build } from 'esbuild';
import { basename, join } from 'node:path';
import { colorsPlugin } from './colors.mjs';
import { root } from './files.mjs';

const BROWSERS = ['chrome123', 'firefox126', 'safari17.5']; // we use CSS light-dark(), :has() and <dialog>

/**
 * The browser targets for scripts that run in the page that embeds a sim. These must also run in browsers that are too
 * old for the sims.
 */
export const HOST_BROWSERS = ['chrome92', 'firefox90', 'safari15']; // private methods

/**
 * Bundles a script or style sheet and returns the text. `define` has the values to substitute for `declare const`
 * names. `external` maps each lazily imported module to its separate output file. Syntax that `browsers` don't support
 * is transpiled.
 */
export async function bundle(path, { minify, format = 'iife', define = {}, external = {}, browsers = BROWSERS }) {
  const { outputFiles } = await build({
    entryPoints: [join(root, path)],
    bundle: true,
    write: false,
    format,
    charset: 'utf8',
    loader: { '.svg': 'dataurl' },
    target: browsers,
    minify,
    legalComments: 'none',
    define: Object.fromEntries(Object.entries(define).map(([name, value]) => [name, JSON.stringify(value)])),
    plugins: [externalModulesPlugin(external), colorsPlugin],
  });
  // web/page/failure.ts defines this function, so that no script that loads on demand can fail silently.
  return outputFiles[0].text.replace(/import\("\.\/([\w.-]+)"\)/g, 'microsimImport("$1")');
}

/** Imports a module of the browser's code, which must not need a DOM. */
export async function importBundled(path, define = {}) {
  const script = await bundle(path, { minify: false, format: 'esm', define });
  return import(`data:text/javascript,${encodeURIComponent(script)}`);
}

/** Keeps the lazily imported modules in `external` out of the bundle, and points their imports at their own files. */
const externalModulesPlugin = (external) => ({
  name: 'left out',
  setup({ onResolve }) {
    onResolve({ filter: /^/ }, ({ path, kind }) =>
      kind === 'dynamic-import' && basename(path) in external
        ? { path: external[basename(path)], external: true }
        : undefined,
    );
  },
});

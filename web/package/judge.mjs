// Collects what the terminal judge (npm/judge/) needs to run without a browser. tools/build calls this, and the npm
// package ships the result.
//
//   node web/package/judge.mjs BUILD_FOLDER

import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { bundle } from '../generator/common/bundle.mjs';
import { root } from '../generator/common/files.mjs';
import { constants, interpreterFiles } from '../generator/engine/interpreter.mjs';

const source = resolve(root, process.argv[2] ?? 'build/web', 'modules/write-a-node');
const target = join(root, 'build/judge');

mkdirSync(target, { recursive: true });
for (const name of ['sim.js', 'sim.wasm']) copyFileSync(join(source, name), join(target, name));
for (const [name, wasm] of Object.entries(interpreterFiles())) writeFileSync(join(target, name), wasm);
writeFileSync(
  join(target, 'runtime.mjs'),
  await bundle('web/node/terminal.ts', { minify: true, format: 'esm', define: await constants() }),
);
writeFileSync(
  join(target, 'csv-stringify.mjs'),
  await bundle('node_modules/csv-stringify/lib/sync.js', { minify: true, format: 'esm' }),
);
copyFileSync(join(root, 'node_modules/csv-stringify/LICENSE'), join(target, 'csv-stringify.LICENSE'));

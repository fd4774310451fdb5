// Collects what the terminal judge (npm/judge/) needs to run without a browser. tools/build calls this, and the npm
// package ships the result.
//
//   node web/package/judge.mjs BUILD_FOLDER

import { bundle } from '../generator/common/bundle.mjs';
import { bytesOf, put } from '../generator/common/files.mjs';
import { constants, interpreterFiles } from '../generator/engine/interpreter.mjs';

const moduleFolder = `${process.argv[2] ?? 'build/web'}/modules/write-a-node`;

const files = {
  'sim.js': bytesOf(`${moduleFolder}/sim.js`),
  'sim.wasm': bytesOf(`${moduleFolder}/sim.wasm`),
  ...interpreterFiles(),
  'runtime.mjs': await bundle('web/node/terminal.ts', { minify: true, format: 'esm', define: await constants() }),
  'csv.mjs': await bundle('web/common/csv.mjs', { minify: true, format: 'esm' }),
  'csv-stringify.LICENSE': bytesOf('node_modules/csv-stringify/LICENSE'),
};
for (const [name, content] of Object.entries(files)) put(`build/judge/${name}`, content);

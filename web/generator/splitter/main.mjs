// Splits FOLDER/microsims.wasm, and writes its parts to FOLDER/parts. split.mjs explains how.
//
//   node web/generator/splitter/main.mjs FOLDER

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withProgress } from '../common/progress.mjs';
import { mapInThreads } from '../common/threads.mjs';
import { checkParts } from './check.mjs';
import { parseDataObjects } from './data.mjs';
import { reachableSlots } from './pointers.mjs';
import {
  assignParts,
  completeParts,
  findIndirectCalls,
  FIRST_PART,
  offlinePartOf,
  splitModule,
  usedByScript,
} from './split.mjs';
import { instrument, measureUsage } from './usage.mjs';
import { assemble, disassemble, parseWat, readRelocations } from './wat.mjs';

const [, , folder = ''] = process.argv;
/** @param {string} extension */
const input = (extension) => join(folder, `microsims.${extension}`);
if (!existsSync(input('wasm'))) {
  console.error(`There is no ${input('wasm')}. Name the folder of a linked module, such as build/web/web.`);
  process.exit(1);
}

// The parts appear and disappear in one step, so an interrupted run never leaves only some of them.
const finished = join(folder, 'parts');
const unfinished = join(folder, 'parts-unfinished');
rmSync(unfinished, { recursive: true, force: true });
if (existsSync(finished)) renameSync(finished, unfinished);
makeEmptyFolder(unfinished);
try {
  await writeParts(unfinished);
} catch (error) {
  // A killed process or a full disk says nothing about the module, so the next build should try again.
  if (/^SIG(INT|TERM|HUP|KILL)$/.test(error.signal) || error.code === 'ENOSPC') throw error;
  console.warn(`warning: couldn't split the module: ${error.message.slice(0, 1000)}`);
  console.warn(
    'All sims will share one whole module instead, so the first page that a reader opens loads more slowly.',
  );
  makeEmptyFolder(unfinished);
  copyFileSync(input('wasm'), join(unfinished, `${FIRST_PART}.wasm`));
}
renameSync(unfinished, finished);
// Delete the linker's intermediate files, which are large.
for (const file of readdirSync(folder)) if (/\.wasm\..*(bc|txt)$/.test(file)) rmSync(join(folder, file));

/** @param {string} path */
function makeEmptyFolder(path) {
  rmSync(path, { recursive: true, force: true });
  mkdirSync(path);
}

/** @param {string} destination */
async function writeParts(destination) {
  const script = readFileSync(input('js'), 'utf8');
  const wat = disassemble(input('wasm'));
  const map = readFileSync(input('map'), 'utf8');
  const objects = parseDataObjects(map, readRelocations(input('wasm.lto.o')));
  const instrumented = join(destination, 'instrumented.wasm');
  assemble(instrumented, instrument(wat));
  const { uses, calledSlots } = await measureUsage(script, readFileSync(instrumented));
  rmSync(instrumented);

  const parts = assignParts(
    uses,
    parseWat(wat).functions,
    usedByScript(wat, calledSlots),
    findIndirectCalls(wat, objects),
  );
  const bySim = completeParts(parts, uses, wat, reachableSlots(readFileSync(input('wasm.lto.o')), map));
  const splits = [parts, ...[...bySim].map(([id, all]) => new Map([[offlinePartOf(id), all]]))];
  const files = [];
  for (const split of withProgress('Dividing the code', splits)) {
    for (const [part, text] of splitModule(wat, objects, split)) files.push([join(destination, `${part}.wasm`), text]);
  }
  const url = new URL('./wat.mjs', import.meta.url).href;
  await mapInThreads({ url, factory: 'createWriter', activity: 'Writing the parts' }, files);
  await checkParts(script, readFileSync(input('wasm')), destination, [...uses.keys()]);
}

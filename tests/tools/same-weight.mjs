// Fails if pages load more before their first picture than without the new sim: it may add only its id.
//   node tests/tools/same-weight.mjs DIST-BEFORE DIST-AFTER

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { firstFiles } from '../site/sizes.mjs';

// Average bytes: functions that several sims need may have moved between their own parts and the shared
// one. Also, when a first sim uses a piece of the stage, the shared part gets the names of what that piece calls.
const TOLERANCE = 200;

// Not compressed: renumbering the functions alone can change Brotli's output by more than the tolerance.
const sizeOf = (files) => files.reduce((sum, file) => sum + statSync(file).size, 0);

const [before, after] = process.argv.slice(2);
const ids = readdirSync(join(before, 'sims')).filter((id) => existsSync(join(before, 'sims', id, 'main.html')));
const added = ids.map((id) => sizeOf(firstFiles(after, id)) - sizeOf(firstFiles(before, id)));
const mean = added.reduce((sum, each) => sum + each, 0) / ids.length;
console.log(`Before their first pictures the other sims load ${mean.toFixed()} bytes more, at most ${TOLERANCE} are allowed`);
if (!(mean <= TOLERANCE)) process.exitCode = 1;

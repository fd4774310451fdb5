// Removes what an earlier build left in the output folder and this one won't replace.

import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './files.mjs';

/**
 * Removes the folders of the sims that this build leaves out, and the temporary files of a put() that was interrupted.
 * @type {(dist: string, leftOutIds: string[]) => void}
 */
export function removeLeftovers(dist, leftOutIds) {
  const folder = join(root, dist);
  if (!existsSync(folder)) return;
  for (const id of leftOutIds) rmSync(join(folder, 'sims', id), { recursive: true, force: true });
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (path.includes('.unfinished-')) rmSync(join(folder, path), { force: true });
  }
}

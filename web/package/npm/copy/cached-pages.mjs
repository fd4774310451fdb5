// A browser may still have a sim's page from before an upgrade, which asks for files under their old hashed names. Such a
// page reloads itself through shared/refresh.js. Up to 0.13.0, pages didn't load that script, so a copy serves it under
// the name of their first script. It also keeps their style sheet, whose loss they wouldn't notice.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isOurs } from './record.mjs';

const REFRESH_SCRIPT = 'shared/refresh.js';
const LEFTOVER = /^shared\/(begin\.\w{8}\.js|page\.\w{8}\.css)$/;

/**
 * Adds those two files to a copy's, and returns their paths for the record.
 * @type {(files: import('./plan.mjs').Files, target: string, earlier?: import('./record.mjs').Copy) => string[]}
 */
export function addLeftovers(files, target, earlier) {
  const script = files.get(REFRESH_SCRIPT);
  if (!earlier || !script) return [];
  const candidates = earlier.files.includes(REFRESH_SCRIPT) ? (earlier.leftovers ?? []) : earlier.files;
  const paths = candidates
    .filter((path) => LEFTOVER.test(path) && !files.has(path))
    .filter((path) => existsSync(join(target, path)) && isOurs(target, path, earlier));
  for (const path of paths) files.set(path, path.endsWith('.js') ? script : readFileSync(join(target, path)));
  return paths;
}

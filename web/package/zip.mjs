// Makes reproducible zips: the same files give the same bytes, at any time and on any machine.

import { zipSync } from 'fflate';
import { writeFileSync } from 'node:fs';

const UNIX = 3;
const READABLE_FILE = 0o100644 * 2 ** 16;

/**
 * Writes `files`, a Map from path to content, to the zip file `target`. Every file gets the release `date`, because
 * servers use modification times for caching and a new release must look newer than the last.
 */
export function writeZip(target, files, date) {
  // A zip stores local time. Without its Z, the UTC time is read as local in every time zone.
  const mtime = new Date(date.toISOString().replace('Z', ''));
  const entries = [...files.keys()].sort().map((path) => [path, Buffer.from(files.get(path))]);
  writeFileSync(target, zipSync(Object.fromEntries(entries), { level: 9, mtime, os: UNIX, attrs: READABLE_FILE }));
}

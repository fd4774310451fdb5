// The version of this package or clone, and the order of versions.

import { readFileSync } from 'node:fs';

/** @type {string} */
export const VERSION = JSON.parse(readFileSync(new URL('../../../../package.json', import.meta.url), 'utf8')).version;

/**
 * Compares number by number, so 0.10.0 is newer than 0.9.0.
 * @type {(version: string, other: string) => boolean}
 */
export const isNewer = (version, other) => version.localeCompare(other, 'en', { numeric: true }) > 0;

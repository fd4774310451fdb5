// Finds the class members that a minifier may rename. It can't tell by itself, because `private` is gone once the
// TypeScript has been compiled.

import { list, text } from './files.mjs';

const DECLARATION = /\bprivate (?:readonly |async )?(\w+)/g;
const OWN_USE = /\bthis\.\w+/g;

/**
 * The names that `source` only declares as private and reads from `this`. A name that also appears in any other way may
 * belong to the DOM, to the module's JSON or to another script.
 * @param {string} source
 */
export function privateNames(source) {
  const otherWords = new Set(source.replace(DECLARATION, '').replace(OWN_USE, '').match(/\w+/g));
  const declared = new Set([...source.matchAll(DECLARATION)].map(([, name]) => name));
  return [...declared].filter((name) => !otherWords.has(name));
}

/** Matches the private names of all browser code. */
export function privateNamePattern() {
  const files = list('web', { recursive: true });
  const sources = files.filter((file) => /\.(ts|mjs|json)$/.test(file)).map((file) => text(`web/${file}`));
  return new RegExp(`^(${privateNames(sources.join('\n')).join('|')})$`);
}

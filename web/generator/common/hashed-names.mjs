// Keeps caches from mixing files of different builds, by putting a hash of each file's content in its name.

import { createHash } from 'node:crypto';

const hash = (content) => createHash('sha256').update(content).digest('hex').slice(0, 8);

/** Adds a content hash to a file name: "page.js" becomes "page.1f0c93ab.js". */
export const hashedName = (name, content) => name.replace(/\.(?=\w+$)/, `.${hash(content)}.`);

/** Rewrites a page's references to shared files: "../shared/page.js" becomes "../shared/page.1f0c93ab.js". */
export const withHashedNames = (html, names) =>
  html.replace(/(?<= (?:src|href|content)="(?:(?:\.\.|sims)\/shared\/)?)[\w.-]+(?=")/g, (name) => names[name] ?? name);

/** Whether a file name contains a content hash. */
export const isHashedName = (name) => /\.[0-9a-f]{8}\.\w+$/.test(name);

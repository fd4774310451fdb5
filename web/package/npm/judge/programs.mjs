// Finds and reads the programs that the `judge` command is given.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const READ_ERRORS = { ENOENT: 'There is no such file.', EACCES: 'Permission to read this file was denied.' };

/**
 * The JavaScript files in a folder and its subfolders, sorted by name. Any other path is returned as it is, and so is a
 * folder that is empty or can't be read, so that it shows up in the results as an error.
 * @param {string} path
 * @param {(file: string) => void} onSkipped  called for every other file in the folder, except hidden ones
 * @returns {string[]}
 */
export function findPrograms(path, onSkipped) {
  const found = programsIn(path, onSkipped);
  return found.length ? found : [path];
}

/** @type {typeof findPrograms} */
function programsIn(folder, onSkipped) {
  let entries;
  try {
    entries = readdirSync(folder, { withFileTypes: true });
  } catch {
    return [folder];
  }
  return entries
    .filter(({ name }) => !/^(\.|node_modules$|__MACOSX$)/.test(name))
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return programsIn(path, onSkipped);
      if (/\.[cm]?js$/i.test(entry.name)) return [path];
      onSkipped(path);
      return [];
    });
}

/** Throws if the file can't be a program. @param {string} file */
export function readProgram(file) {
  let bytes;
  try {
    if (statSync(file).isDirectory() && readdirSync(file)) throw new Error('This folder has no JavaScript files.');
    bytes = readFileSync(file);
  } catch (error) {
    throw new Error(READ_ERRORS[error.code] ?? error.message);
  }
  // Windows PowerShell writes UTF-16 by default.
  const text = new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8').decode(bytes);
  if (text.includes('\0')) throw new Error('This is not a text file.');
  if (!text.trim()) throw new Error('The file is empty.');
  // To the sim, the bare word "solution" means the built-in solution.
  return text === 'solution' ? `${text}\n` : text.replace(/\r\n?/g, '\n');
}

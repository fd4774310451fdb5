// Gets the interpreter's WebAssembly module for the page.

import { missingFile } from '../../common/missing-file';
import type { InterpreterFile } from '../runtime/install';

/** The name under which the module is served. */
declare const INTERPRETER_FILES: Record<InterpreterFile, string>;

const urlOf = (file: InterpreterFile) => `../shared/${INTERPRETER_FILES[file]}`;

/** offline.html has the file in it. */
function inlined(file: InterpreterFile): Uint8Array<ArrayBuffer> | undefined {
  const base64 = document.getElementById(file)?.textContent;
  return base64 ? Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)) : undefined;
}

export async function loadInterpreterFile(file: InterpreterFile): Promise<BufferSource> {
  const download = async () => (await fetch(urlOf(file))).arrayBuffer();
  const bytes = inlined(file) ?? (await download().catch(() => {}));
  // Whatever a network sends in place of a module, it doesn't start with a zero.
  if (!bytes || new Uint8Array(bytes)[0] !== 0) throw missingFile(urlOf(file));
  return bytes;
}

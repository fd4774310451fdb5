// Gets the interpreters' WebAssembly modules for the page. Most visitors never need the one of rules 1 and 2.

import { fetchSync } from '../../common/fetch-sync';
import { missingFile } from '../../common/missing-file';
import type { InterpreterFile } from '../runtime/install';

/** The names under which the modules are served. */
declare const INTERPRETER_FILES: Record<InterpreterFile, string>;

const urlOf = (file: InterpreterFile) => `../shared/${INTERPRETER_FILES[file]}`;

/** offline.html has both files in it. */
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

/** Blocks the page, so it's only for a script that changes the rules and expects its verdict at once. */
export const loadReleasedInterpreterNow = (): BufferSource =>
  inlined('quickjs-released.wasm') ?? fetchSync(urlOf('quickjs-released.wasm'));

/** A link that a sim generated means rules 1 unless it names others ("Defaults" in sims/stage/README.md). */
export function needsOlderRules(query: string): boolean {
  const params = new URLSearchParams(query);
  const isGenerated =
    ['link-version', 'do', 'at'].some((name) => params.has(name)) || (params.has('speed') && params.has('seed'));
  return (params.get('rules') ?? (isGenerated ? '1' : '3')) !== '3' || /\brules\W[12]/.test(params.get('do') ?? '');
}

// Reads a translation file as a translator may have saved it. An English page doesn't need this to start, so it loads
// on demand.

import { decodeText } from './decode.mjs';
import { checkFileSize } from './limits';
import { parseTranslation } from './strict-json.mjs';

/** Throws if the file can't be used. `report` gets the problems that don't keep it from opening. */
export function readTranslationFile(bytes: Uint8Array, report: (problem: string) => void): Record<string, string> {
  checkFileSize(bytes.length);
  const { text, problem } = decodeText(bytes);
  if (problem) report(`it ${problem}; save it as UTF-8`);
  const { table, conflicts } = parseTranslation(text);
  conflicts.forEach(report);
  return table;
}

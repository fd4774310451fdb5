// How much the checker reads. docs/hosts.md lists the same numbers.

import { MAX_CODE_BYTES, MAX_PASTE_LENGTH } from '../../common/limits';

export const LIMITS = {
  characters: MAX_PASTE_LENGTH,
  handIns: 2_000,
  /** Hand-ins, sims, puzzles and answers together. */
  entries: 10_000,
  bytesPerCode: MAX_CODE_BYTES,
  bytesInAllCodes: 10_000_000,
  /** Levels of an email's parts, and of emails attached to emails. */
  mailDepth: 20,
  /** A browser's time to parse nested elements grows with the square of their number. */
  tagsPerEmail: 20_000,
};

export class LimitError extends Error {
  constructor(readonly limit: keyof typeof LIMITS) {
    super(`over the limit on ${limit}`);
  }
}

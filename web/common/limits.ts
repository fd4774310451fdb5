// The limits on what a page reads, which docs/embed.md lists. The module has its own for runs, progress and programs.

/** In characters. The longest link that a sim writes has about 36,000, and mail may encode it again. */
export const MAX_LINK_LENGTH = 200_000;

/** For a guide or a translation file. */
export const MAX_FILE_BYTES = 1_000_000;

/** For a written answer and a student's name, in characters. */
export const MAX_ANSWER_LENGTH = 20_000;
export const MAX_NAME_LENGTH = 200;

/** For what the checker reads at a time, in characters, and for one hand-in's unpacked code, in bytes. */
export const MAX_PASTE_LENGTH = 2_000_000;
export const MAX_CODE_BYTES = 1_000_000;

/** Throws a RangeError that continues a sentence about the file. */
export function checkFileSize(bytes: number): void {
  if (bytes > MAX_FILE_BYTES) throw new RangeError(`it has ${bytes} bytes, and the limit is ${MAX_FILE_BYTES}`);
}

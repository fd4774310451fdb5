// Turns the bytes of a hand-edited file into text. Every page and command that reads one uses it.

/** @type {Record<string, string>} The encodings that a byte order mark names. TextDecoder drops the mark, also UTF-8's. */
const MARKED = { '255,254': 'utf-16le', '254,255': 'utf-16be' };

/**
 * Reads UTF-8, or UTF-16 after a byte order mark. Any other bytes become U+FFFD, and `problem` is then a phrase to put
 * after the file's name: "is not in UTF-8 (line 3)".
 * @type {(bytes: Uint8Array) => { text: string, problem?: string }}
 */
export function decodeText(bytes) {
  const encoding = MARKED[bytes.subarray(0, 2).join()];
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    const text = new TextDecoder(encoding).decode(bytes);
    return { text, problem: `is not in UTF-8 (line ${lineAt(text, text.indexOf('\ufffd'))})` };
  }
}

/**
 * The number of the line that contains `index`, counting from 1.
 * @type {(text: string, index: number) => number}
 */
export const lineAt = (text, index) => text.slice(0, index).split('\n').length;

// Turns the bytes of a hand-edited file into text. Every page and command that reads one uses it.

/**
 * The encoding to guess for a file that isn't Unicode, by language. What Windows calls "ANSI" depends on the system's
 * language. Languages not listed here get Windows-1252.
 */
const LEGACY_ENCODINGS = /** @type {Record<string, string>} */ ({
  zh: 'gbk',
  ja: 'shift_jis',
  ko: 'euc-kr',
  ru: 'windows-1251',
  uk: 'windows-1251',
  pl: 'windows-1250',
  cs: 'windows-1250',
});

/**
 * Reads UTF-8 and UTF-16, with or without a byte order mark. Any other encoding can only be guessed, and `problem`
 * is then a phrase to put after the file's name, such as "is not in UTF-8 (line 3)".
 * Throws for UTF-32 and for binary data.
 * @param {Uint8Array} bytes
 * @param {string} [language] the tag of the file's language, which improves the guess
 * @returns {{ text: string, problem?: string }}
 */
export function decodeText(bytes, language = '') {
  const [a, b, c, d] = bytes;
  if ((a === 0 && b === 0) || (c === 0 && d === 0)) throw new Error('it is in UTF-32 or is not text; save it as UTF-8');
  // Our files start with an ASCII character, which has a zero byte in UTF-16.
  const mayBeWide = bytes.length % 2 === 0;
  if ((mayBeWide && b === 0) || (a === 0xff && b === 0xfe)) return { text: new TextDecoder('utf-16le').decode(bytes) };
  if ((mayBeWide && a === 0) || (a === 0xfe && b === 0xff)) return { text: new TextDecoder('utf-16be').decode(bytes) };
  const text = new TextDecoder().decode(bytes);
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return { text };
  } catch {
    const problem = `is not in UTF-8 (line ${lineAt(text, text.indexOf('\ufffd'))})`;
    // Keep a file as UTF-8 if it has only a few invalid bytes or starts with UTF-8's byte order mark (0xef). Another
    // encoding would garble all of its non-ASCII text.
    const isMostlyUtf8 = text.split(/[\x80-\ufffc]/).length > 2 * text.split('\ufffd').length;
    if (isMostlyUtf8 || a === 0xef) return { text, problem };
    const encoding = LEGACY_ENCODINGS[language.slice(0, 2)] ?? 'windows-1252';
    return { text: new TextDecoder(encoding).decode(bytes), problem: `${problem}, and looks like ${encoding}` };
  }
}

/**
 * The number of the line that contains `index`, counting from 1.
 * @type {(text: string, index: number) => number}
 */
export const lineAt = (text, index) => text.slice(0, index).split('\n').length;

// Undoes what mail programs do to plain text: transfer encoding, invisible characters and quoting.

/** The "·" of a hand-in's heading, or the seed of a link, in quoted-printable. */
const SIGN_OF_QUOTED_PRINTABLE = /=C2=B7| =B7 |&seed=3D/;

/** Returns the text with "\n" between its lines, and without any transfer encoding. */
export function decodeMail(pasted: string): string {
  // Only some of the pasted mails may be encoded. One that is has nothing but ASCII.
  return pasted
    .replace(/\r\n?|[\u2028\u2029]/g, '\n')
    .replace(/[\t\n -~]+/g, decodeIfEncoded)
    .replace(/[\u00ad\u200b\u2060\ufeff]/g, '')
    .replaceAll('\u00a0', ' ')
    .replace(/^(?:&gt; ?){1,20}/gm, (marks) => marks.replaceAll('&gt;', '>'));
}

function decodeIfEncoded(ascii: string): string {
  const lines = ascii.split(/(?<!=)\n/); // an "=" at the end continues a line
  const first = lines.findIndex((line) => SIGN_OF_QUOTED_PRINTABLE.test(line));
  if (first < 0) return ascii;
  const hasPlainEquals = (line: string) => /=(?!\n|[0-9A-F]{2})/.test(line);
  return lines.map((line, i) => (i < first || hasPlainEquals(line) ? line : decodeQuotedPrintable(line))).join('\n');
}

function decodeQuotedPrintable(line: string): string {
  return line.replaceAll('=\n', '').replace(/(?:=[0-9A-F]{2})+/g, (escapes) => {
    const bytes = Uint8Array.from(escapes.slice(1).split('='), (hex) => Number.parseInt(hex, 16));
    const text = new TextDecoder().decode(bytes);
    return text.includes('\ufffd') ? new TextDecoder('windows-1252').decode(bytes) : text;
  });
}

/** How many times a line has been quoted: 2 for both ">> a" and "> > a". */
export const quoteDepth = (line: string): number => /^[ \t>]*/.exec(line)![0].split('>').length - 1;

/** Removes up to `depth` levels of quoting. A line has fewer if it was wrapped after being quoted. */
export const unquote = (text: string, depth: number): string =>
  text.replace(new RegExp(`^(?:[ \\t]*> ?){0,${depth}}`, 'gm'), '');

/** Mail that turns each line into a paragraph comes back with a blank line after every line. */
export function singleSpaced(text: string): string {
  const tidy = text.replace(/^[ \t]+$/gm, '');
  const hasAdjacentLines = /.\n./.test(tidy);
  if (hasAdjacentLines) return tidy;
  // Only a longer run of line breaks was a blank line in the original.
  return tidy.replace(/\n+/g, (breaks) => (breaks.length > 2 ? '\n\n' : '\n'));
}

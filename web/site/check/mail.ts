// Undoes what mail programs do to plain text: transfer encoding, invisible characters and quoting.

/** The "·" of a hand-in's heading, or the seed of a link, in quoted-printable. */
const SIGN_OF_QUOTED_PRINTABLE = /=B7|&seed=3D/;

/** Returns the text with "\n" between its lines, and without any transfer encoding. */
export function decodeMail(pasted: string): string {
  let text = pasted.replace(/\r\n?|[\u2028\u2029]/g, '\n');
  if (SIGN_OF_QUOTED_PRINTABLE.test(text)) {
    // Only some of the pasted mails may be encoded, so decide line by line. An "=" at the end continues a line.
    const lines = text.split(/(?<!=)\n/);
    text = lines.map((line) => (isQuotedPrintable(line) ? decodeQuotedPrintable(line) : line)).join('\n');
  }
  return text
    .replace(/[\u00ad\u200b\u2060\ufeff]/g, '')
    .replaceAll('\u00a0', ' ')
    .replace(/^(?:&gt; ?){1,20}/gm, (marks) => marks.replaceAll('&gt;', '>'));
}

/** An answer such as "N=50" isn't, because nothing would encode a letter. */
const isQuotedPrintable = (line: string): boolean =>
  !/=(?!\n|3D|(?:09|20)$|[89A-F][0-9A-F])|[^\s!-~]/.test(line) && /=(\n|3D|[A-F])|(?<!\b\w)=20$/.test(line);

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
  return /.\n./.test(tidy) ? tidy : tidy.replace(/\n+/g, (breaks) => (breaks.length > 2 ? '\n\n' : '\n'));
}

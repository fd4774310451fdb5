// Undoes what mail programs do to the lines of a text.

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

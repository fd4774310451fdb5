// Finds the program in a file that the Download button saved (wrapForMaelstrom in ../programs.ts), in any release.
//
// The program may have syntax errors, so this looks for the text around it. The patterns allow for a formatter, and for
// comments in any language.

const COMMENTS = String.raw`(?:\s|//[^\n]*\n|/\*(?:[^*]|\*(?!/))*\*/)*`;
const HEAD = /^function program\s*\(\s*(?:require\s*)?\)\s*\{[ \t]*\n?/m;
const ADAPTER_START = String.raw`(?:async function connect\s*\(\s*\)|Promise\.all\(\s*\[\s*["']fs["'],\s*["']readline["'],\s*["']v8["'])`;
const TAIL = new RegExp(String.raw`^\}${COMMENTS}(?=${ADAPTER_START})`, 'gm');
/** The adapter's last line is the only one of its kind that isn't indented. */
const ADAPTER = /^[\s\S]*?\bnode_ids\b[\s\S]*?(?:^\}\);?$|(?![\s\S]))/m;

export interface Unwrapped {
  program: string;
  /** How many lines of the file come before the program. */
  skippedLines: number;
}

/** Returns any other text as it is. Code that was added before or after the wrapper is kept, and runs first. */
export function unwrapDownload(file: string): Unwrapped {
  const head = HEAD.exec(file);
  const tail = head && [...file.matchAll(TAIL)].at(-1);
  const unchanged = { program: file, skippedLines: 0 };
  if (!tail || tail.index < head.index) return unchanged;
  const adapterAt = tail.index + tail[0].length;
  const adapter = ADAPTER.exec(file.slice(adapterAt));
  if (!adapter?.[0].includes('NODE_DISK')) return unchanged;
  const start = head.index + head[0].length;
  // A download may have been pasted into the editor and downloaded again.
  const inner = unwrapDownload(file.slice(start, tail.index));
  const before = file.slice(0, head.index).replace(/^#!.*/, '');
  const hasCode = (text: string) => !new RegExp(`^${COMMENTS}$`).test(`${text}\n`);
  const [preamble, ending] = [before, file.slice(adapterAt + adapter[0].length)].map((text) =>
    hasCode(text) ? text : '',
  );
  const added = `${preamble}${ending}`;
  const skippedLines = added ? 0 : file.slice(0, start).split('\n').length - 1 + inner.skippedLines;
  return { program: added ? `${added}\n{\n${inner.program}}\n` : inner.program, skippedLines };
}

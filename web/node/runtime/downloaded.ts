// Finds the program in a file that the Download button saved (wrapForMaelstrom in ../programs.ts), in any release.
//
// The program may have syntax errors, so this looks for the text around it. The patterns allow for a formatter, and for
// comments in any language.

import { javascriptLanguage } from '@codemirror/lang-javascript';

const ONLY_COMMENTS = /^(?:\s|\/\/[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*$/;
const HEAD = /^function program\s*\(\s*(?:require\s*)?\)\s*\{[ \t]*\n?/m;
const ADAPTER_START =
  /^(?:async function connect\s*\(\s*\)|Promise\.all\(\s*\[\s*["']fs["'],\s*["']readline["'],\s*["']v8["'])/gm;
/** The adapter's last line is the only one of its kind that isn't indented. */
const ADAPTER = /^[\s\S]*?\bnode_ids\b[\s\S]*?(?:^\}\)?;?$|(?![\s\S]))/m;
const ADAPTER_CALL = /^connect\(\)[\s\S]*?^\}\);?$/m;

export interface Unwrapped {
  program: string;
  /** How many lines of the file come before the program. */
  skippedLines: number;
}

/** The position of the brace that closes the function at the start of `text`. After a syntax error, it's a guess. */
function closingBrace(text: string): number {
  const tree = javascriptLanguage.parser.parse(text);
  let hasErrors = false;
  tree.iterate({ enter: ({ type }) => void (hasErrors ||= type.isError) });
  return hasErrors ? text.lastIndexOf('\n}') + 1 : tree.topNode.firstChild!.to - 1;
}

/** Extracts the program if the text is a downloaded file. Code that the user added around it is kept, and runs first. */
export function unwrapDownload(file: string): Unwrapped {
  const head = HEAD.exec(file);
  const adapterAt = [...file.matchAll(ADAPTER_START)].at(-1)?.index ?? -1;
  const unchanged = { program: file, skippedLines: 0 };
  if (!head || adapterAt < head.index) return unchanged;
  const adapter = ADAPTER.exec(file.slice(adapterAt));
  const start = head.index + head[0].length;
  const end = head.index + closingBrace(file.slice(head.index, adapterAt));
  if (!adapter?.[0].includes('NODE_DISK') || end < start) return unchanged;
  // A download may have been pasted into the editor and downloaded again.
  const inner = unwrapDownload(file.slice(start, end));
  const added = [
    file.slice(0, head.index).replace(/^#!.*/, ''),
    file.slice(end + 1, adapterAt),
    file.slice(adapterAt + adapter[0].length).replace(ADAPTER_CALL, ''),
  ]
    .filter((text) => !ONLY_COMMENTS.test(`${text}\n`))
    .join('');
  const skippedLines = added ? 0 : file.slice(0, start).split('\n').length - 1 + inner.skippedLines;
  return { program: added ? `${added}\n{\n${inner.program}}\n` : inner.program, skippedLines };
}

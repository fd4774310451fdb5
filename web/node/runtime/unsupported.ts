// Tells the errors that come from what this runtime lacks from those that come from a bug. A program that needs Buffer,
// a package or a file of its own may be correct, so it gets no verdict.

import { sayInOneLine } from '../words';
import { isTypo } from './name-errors';
import { explainModuleSyntax, explainOtherLanguage, explainTypeScript } from './other-syntax';

/** What Node.js, Deno, Bun or a browser has. */
const FOREIGN_GLOBALS =
  /^(__(dir|file)name|Abort(Controller|Signal)|Blob|BroadcastChannel|Buffer|Bun|CustomEvent|Deno|document|Event(Target)?|fetch|Intl|(local|session)Storage|Message(Channel|Port)|navigator|(Readable|Transform|Writable)Stream|self|Text(De|En)coder(Stream)?|URL(SearchParams)?|WebAssembly|WebSocket|window|Worker|XMLHttpRequest)$/;
const OWN_LIBRARY = /\brequire\(\s*['"](\.\.?\/(?:[^'"]*\/)?node(?:\.c?js)?)['"]/;

/**
 * Returns what the program needs, or undefined if the error is its own fault. `missing` has the members that it has
 * looked for in vain, such as 'crypto.createHash'.
 */
export function explainUnsupported(
  message: string,
  program: string,
  line: number,
  missing: Set<string>,
): string | undefined {
  const code = program.split('\n')[line - 1] ?? '';
  const lacks = (name: string) => sayInOneLine('notAvailable', { name, line });
  const name = /^ReferenceError: (.*) is not defined$/.exec(message)?.[1];
  if (name) return FOREIGN_GLOBALS.test(name) ? lacks(name) : undefined;
  if (!message.startsWith('TypeError')) return undefined;

  const isCall = /not a (function|constructor)|must be constructor/.test(message);
  const timerMethod = isCall && /\.((un)?ref|hasRef|refresh)\(/.exec(code)?.[1];
  if (timerMethod) return lacks(`timer.${timerMethod}()`);
  const words = new Set(code.match(/[\w$]+/g));
  const used = [...missing].filter((path) => words.has(path.split('.').at(-1)!) && !isTypo(path));
  // A program may keep its own data on `node`.
  const member = used.find((path) => !path.startsWith('node.'));
  if (member) return lacks(member);
  const library = OWN_LIBRARY.exec(program)?.[1];
  const needsOwnLibrary = library && isCall && (used.length || /\b(new|extends)\s+[\w.]*Node\b/.test(code));
  return needsOwnLibrary ? sayInOneLine('ownLibrary', { name: library, line }) : undefined;
}

/** The same for a program that doesn't compile. */
export function explainUnsupportedSyntax(program: string, line: number): string | undefined {
  const usesImportMeta = /\bimport\.meta\b/.test(program.split('\n')[line - 1] ?? '');
  return (
    explainOtherLanguage(program) ??
    explainTypeScript(program) ??
    (usesImportMeta ? sayInOneLine('notAvailable', { name: 'import.meta', line }) : explainModuleSyntax(program, line))
  );
}

// QuickJS-ng notes the line of an expression statement or a call, but not that of a declaration, an `if` or a `return`.
// An error in `const a = b.c` would name an earlier line. So those statements get an empty expression before them.

import { javascriptLanguage } from '@codemirror/lang-javascript';

const LISTS = ['Script', 'Block', 'SwitchBody'];
const UNNOTED = /^(Variable|Class)Declaration$|^(If|For|While|Do|Switch|Return)Statement$/;

/** The same program, with the same lines. One with a syntax error stays as it is. */
export function withLinesNoted(program: string): string {
  const places: number[] = [];
  let isWhole = true;
  javascriptLanguage.parser.parse(program).iterate({
    enter({ type, node, from }) {
      if (type.isError) isWhole = false;
      if (UNNOTED.test(type.name) && LISTS.includes(node.parent!.name)) places.push(from);
    },
  });
  return isWhole ? [0, ...places].map((from, i) => program.slice(from, places[i])).join(';0;') : program;
}

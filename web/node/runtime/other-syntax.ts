// Advice for a program that isn't a plain script: an ES module, TypeScript, or another language altogether.

import { javascriptLanguage, typescriptLanguage } from '@codemirror/lang-javascript';
import { sayInOneLine } from '../words';

/** The other languages in which people solve Maelstrom's challenges, each with a line that gives it away. */
const LANGUAGES = {
  Go: /^package \w+\s*$/m,
  Rust: /^(use \w+::|(pub |async )*fn \w+)/m,
  Python: /^\s*(async )?def \w+\(.*:\s*$|^(import (json|sys|os)\b[\w, ]*|from [\w.]+ import .*)$/m,
  Ruby: /^\s*def \w+[^:\n]*$|^require(_relative)? ['"]/m,
  Java: /^(import java\.|public class )/m,
  'C or C++': /^#include\s*[<"]/m,
  'C#': /^using System\b/m,
  Elixir: /^defmodule \w/m,
  Clojure: /^\((ns|defn) \w/m,
};

/** The syntax nodes that only TypeScript has. */
const TYPE_SYNTAX = /^(Type(Annotation|ParamList|ArgList)|(Interface|TypeAlias|Enum|Ambient)Declaration|Privacy)$/;

export function explainOtherLanguage(program: string): string | undefined {
  const code = program.replace(/\/\*[\s\S]*?\*\/|`[^`]*`/g, '');
  const language = Object.entries(LANGUAGES).find(([, pattern]) => pattern.test(code))?.[0];
  return language && sayInOneLine('otherLanguage', { language });
}

export function explainTypeScript(program: string): string | undefined {
  let found: { from: number; to: number } | undefined;
  let hasErrors = false;
  typescriptLanguage.parser.parse(program).iterate({
    enter({ name, type, from, to, node }) {
      // Past a real syntax error, the parser may see types anywhere.
      hasErrors ||= type.isError;
      if (found || hasErrors) return;
      const isCast = name === 'as' && node.parent?.name === 'BinaryExpression';
      const isNonNull = name === 'PostfixExpression' && program[to - 1] === '!';
      if (TYPE_SYNTAX.test(name) || isNonNull || isCast) found = { from, to: isCast ? node.parent!.to : to };
    },
  });
  // Only TypeScript's grammar accepts the program, because of something small such as `abstract`.
  if (!found && !hasErrors) {
    javascriptLanguage.parser.parse(program).iterate({
      enter({ type, from }) {
        if (type.isError) found ??= { from: from - /\S*\s*$/.exec(program.slice(0, from))![0].length, to: from + 10 };
      },
    });
  }
  if (!found) return undefined;
  const sample = /[^\n{]{1,30}/.exec(program.slice(found.from, found.to))?.[0].trim() ?? '';
  return sayInOneLine('typeScript', { sample, line: program.slice(0, found.from).split('\n').length });
}

/** For an `export` that asScript() can't rewrite, such as `export * from './log.js'`. */
export function explainModuleSyntax(program: string, line: number): string | undefined {
  return /^\s*export\b/.test(program.split('\n')[line - 1] ?? '') ? sayInOneLine('noExport') : undefined;
}

// Replaces QuickJS's least helpful error messages with ones that name the cause.

import { javascriptLanguage } from '@codemirror/lang-javascript';
import { sayInOneLine } from '../words';
import { explainModuleSyntax, explainOtherLanguage, explainTypeScript } from './other-syntax';

/** Characters that JavaScript allows only in strings and comments. Zero-width joiners count only outside a name. */
const ILLEGAL_CHARACTERS = /[^\p{ID_Continue}\s!-?A-~]|@|(?<!\p{ID_Continue})\p{Cf}/gu;
const INVISIBLE = /[\p{Cc}\p{Default_Ignorable_Code_Point}]/u;
const TEXT_NODES = /^(String|TemplateString|RegExp|LineComment|BlockComment|Hashbang)$/;
/**
 * For each piece of ASCII syntax, the characters that a word processor or a keyboard may put in its place. It lists
 * those that Unicode normalization doesn't convert back.
 */
const LOOKALIKES = {
  '"': '“”„‟«»',
  "'": '‘’‚‛′´',
  '-': '‐‑‒–—−',
  '*': '×',
  '.': '。',
  ',': '、',
  '=>': '⇒',
  '<=': '≤',
  '>=': '≥',
  '!==': '≠',
};

export const formatCodePoint = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;

/** Returns a clearer message for a syntax error on this line, or undefined if we have none. */
export const explainSyntaxError = (message: string, program: string, line: number): string | undefined =>
  explainOtherLanguage(program) ??
  explainIllegalCharacter(program, line) ??
  explainTypeScript(program) ??
  explainModuleSyntax(program, line) ??
  explainMisplacedAwait(message, program, line) ??
  (message.endsWith("in expression: ''") ? sayInOneLine('unexpectedEnd') : undefined);

function explainIllegalCharacter(program: string, line: number): string | undefined {
  const tree = javascriptLanguage.parser.parse(program);
  const lineStart = program.split('\n', line - 1).reduce((sum, text) => sum + text.length + 1, 0);
  const text = program.split('\n')[line - 1] ?? '';
  const nodeAt = (index: number) => tree.resolveInner(lineStart + index, 1).name;
  const suspects = [...text.matchAll(ILLEGAL_CHARACTERS)];
  // If a curly quote closes a string, as in 'echo’, the parser takes it as part of the string, which then never ends.
  const replacesClosingQuote = (character: string) =>
    (['"', "'"] as const).some((quote) => LOOKALIKES[quote].includes(character) && text.split(quote).length % 2 === 0);
  const found =
    suspects.find(({ index }) => !TEXT_NODES.test(nodeAt(index))) ??
    suspects.find(({ 0: character, index }) => nodeAt(index) === 'String' && replacesClosingQuote(character));
  if (!found) return undefined;
  const [character] = found;
  const values = { character, code: formatCodePoint(character), column: found.index + 1 };
  if (INVISIBLE.test(character)) return sayInOneLine('invisibleCharacter', values);
  const plain =
    Object.entries(LOOKALIKES).find(([, forms]) => forms.includes(character))?.[0] ?? character.normalize('NFKC');
  return plain !== character && /^[!-~]+$/.test(plain)
    ? sayInOneLine('lookalikeCharacter', { ...values, plain })
    : sayInOneLine('illegalCharacter', values);
}

/**
 * Returns a clearer message if the error is an `await` outside an async function. There, `await` is an ordinary name,
 * so QuickJS only complains about the token after it.
 */
function explainMisplacedAwait(message: string, program: string, line: number): string | undefined {
  const lines = program.split('\n').slice(0, line);
  const functionHead = lines.filter((text) => /=>\s*\{|\bfunction\b/.test(text)).at(-1) ?? '';
  const text = lines.at(-1) ?? '';
  // A line that isn't indented is at the top level, whatever function came before it.
  const isMisplaced =
    /\bawait\b/.test(text) && (!/\basync\b/.test(functionHead) || /^(?!\s|.*\basync\b).*\bawait \w+[.(]/.test(text));
  const isAwaitError = /^SyntaxError: (expecting|.*await)/.test(message);
  return isMisplaced && isAwaitError ? sayInOneLine('needsAsync') : undefined;
}

// QuickJS-ng records a source position only for expression statements, calls and binary operators. An error anywhere
// else is reported at the last recorded position, which may be many lines away. So we add markers to the program that
// record a position and do nothing else.

import { javascriptLanguage } from '@codemirror/lang-javascript';
import { childrenOf, isFunction, type SyntaxNode } from './modules';

export interface MarkedProgram {
  code: string;
  /** For each line of `code`, counting from 1, the line of the original program. */
  sourceLines: number[];
}

const STATEMENT_LISTS = /^(Script|Block|SwitchBody)$/;
/** The statements for which QuickJS records no position. */
const UNRECORDED_STATEMENTS = /^(Variable|Class)Declaration$|^(If|For|While|Do|Switch|Return)Statement$/;
/**
 * Expressions that can throw and so need a marker. Literals can't throw. Functions and classes are left out because
 * wrapping one would change its inferred `name`.
 */
const FALLIBLE_EXPRESSIONS =
  /^(VariableName|TemplateString|(Member|Call|New|Unary|Binary|Conditional|Await|Assignment)Expression)$/;
/**
 * The syntax nodes whose children, except the first, are safe to wrap in a marker. Only their value matters, which
 * isn't true of a function being called or the target of an assignment.
 */
const VALUE_PARENTS =
  /^(ArgList|ArrowFunction|CaseLabel|ForSpec|Interpolation|Property|PropertyDeclaration|ReturnStatement|VariableDeclaration|(Array|Assignment|Binary|Conditional|Parenthesized|Sequence)Expression)$/;

function isPlainValue({ name, from, parent }: SyntaxNode): boolean {
  // Parentheses don't turn a reference into a value: `(a.b)()` still passes `this`, and `typeof (a)` still can't throw.
  if (parent!.name === 'ParenthesizedExpression' && /^(VariableName|MemberExpression)$/.test(name))
    return parent!.parent!.name.endsWith('Statement');
  return VALUE_PARENTS.test(parent!.name) && from > parent!.from;
}

const argumentsOf = (list: SyntaxNode): SyntaxNode[] => childrenOf(list).filter(({ name }) => !/^[(),]$/.test(name));

/** Text to insert around a range of the program. */
interface Marker {
  from: number;
  to: number;
  before: string;
  after: string;
  /** If `after` adds a line to the code, the line of the original program to report for it. */
  line?: number;
}

/** Adds the position markers to a program. A program that the editor's parser can't read is returned unchanged. */
export function addLineMarkers(program: string): MarkedProgram {
  const lineAt = new Uint32Array(program.length + 1);
  for (let i = 0, line = 1; i <= program.length; line += Number(program[i++] === '\n')) lineAt[i] = line;

  const markers: Marker[] = [];
  /** The line that QuickJS would report at this point of the current function. */
  let recordedLine = 1;
  /** The saved recordedLine of each enclosing function. */
  const outerRecordedLines: number[] = [];
  let hasErrors = false;

  // The `0+0` in these markers is never evaluated, but it's a binary operator, so the compiler records its position.
  const markBefore = ({ from, to }: SyntaxNode, line: number, key = '') => {
    markers.push({ from, to, before: `${key}(0?(0+0):`, after: ')' });
    recordedLine = line;
  };
  const markAfter = ({ from, to }: SyntaxNode, line: number) => {
    markers.push({ from, to, before: '(1?', after: ':\n(0+0)\n)', line });
    recordedLine = line;
  };
  const markStatement = ({ from }: SyntaxNode, before: string) =>
    markers.push({ from, to: program.length + 1, before, after: '' });

  function enter(node: SyntaxNode): void {
    const { name, parent } = node;
    const line = lineAt[node.from]!;
    hasErrors ||= node.type.isError;
    if (isFunction(node)) outerRecordedLines.push(recordedLine);
    if (UNRECORDED_STATEMENTS.test(name) && STATEMENT_LISTS.test(parent!.name)) {
      markStatement(node, ';0;');
      recordedLine = line;
    } else if (name === 'ExpressionStatement' || name === 'ThrowStatement' || isFunction(node)) {
      recordedLine = line;
    } else if (name === 'ArgList') {
      // QuickJS records a call at the token after the opening parenthesis. If that's on a later line, 0 forces a marker.
      recordedLine = lineAt[(argumentsOf(node)[0] ?? node).from] === line ? line : 0;
    } else if (line === recordedLine) {
      return;
    } else if (FALLIBLE_EXPRESSIONS.test(name) && isPlainValue(node)) {
      markBefore(node, line);
    } else if (name === 'Property' && /^(?!__proto__)[\w$]+$/.test(program.slice(node.from, node.to))) {
      markBefore(node, line, `${program.slice(node.from, node.to)}:`);
    } else if (name === 'PropertyName' && parent!.name === 'MemberExpression') {
      markObjectOf(parent!, line);
    }
  }

  /** Marks the object of a member access whose property is on a later line, as in a method chain. */
  function markObjectOf(member: SyntaxNode, line: number): void {
    const object = member.firstChild!;
    // Parentheses would end an optional chain early.
    if (object.name === 'super' || program.slice(object.from, object.to).includes('?.')) return;
    markAfter(object, line);
    let outermost = member;
    while (outermost.name !== 'ExpressionStatement' && outermost.parent?.from === member.from)
      outermost = outermost.parent;
    // The statement now starts with `(`. Add a semicolon, or it could be parsed as a call of the previous line.
    if (outermost.name === 'ExpressionStatement' && STATEMENT_LISTS.test(outermost.parent!.name))
      markStatement(outermost, ';');
  }

  function leave(node: SyntaxNode): void {
    if (isFunction(node)) recordedLine = outerRecordedLines.pop()!;
    if (node.name !== 'ArgList' || recordedLine === lineAt[node.from]) return;
    // An error thrown by the call itself belongs to the line of the call, not to that of its last argument.
    const lastArgument = argumentsOf(node).at(-1);
    if (lastArgument) markAfter(lastArgument, lineAt[node.from]!);
  }

  javascriptLanguage.parser.parse(program).iterate({ enter: (at) => enter(at.node), leave: (at) => leave(at.node) });
  return applyMarkers(program, hasErrors ? [] : markers, lineAt);
}

function applyMarkers(program: string, markers: Marker[], lineAt: Uint32Array): MarkedProgram {
  // Markers that share a position must nest: the wider one opens first and closes last.
  const outerFirst = markers.reverse().sort((a, b) => a.from - b.from || b.to - a.to);
  const insertions = [
    ...outerFirst.flatMap(({ to, after, line }) => (after ? [{ at: to, text: after, line }] : [])).reverse(),
    ...outerFirst.map(({ from, before }) => ({ at: from, text: before, line: undefined })),
    { at: program.length, text: '', line: undefined },
  ].sort((a, b) => a.at - b.at);

  const sourceLines = [0, 1];
  let [code, copied] = ['', 0];
  for (const { at, text, line } of insertions) {
    for (let next = lineAt[copied]! + 1; next <= lineAt[at]!; next++) sourceLines.push(next);
    if (line) sourceLines.push(line, lineAt[at]!);
    code += program.slice(copied, at) + text;
    copied = at;
  }
  return { code, sourceLines };
}

// Parses the JSON that authors write by hand: guides and wording.json. It may have comments and trailing commas.

import { parse, printParseErrorCode, visit } from 'jsonc-parser';

const MAX_DEPTH = 32;
const OPTIONS = { allowTrailingComma: true, allowEmptyContent: true };

/** @type {[RegExp, string][]} What a word processor or a chat leaves where the parser stops, each with a description. */
const COMMON_MISTAKES = [
  [/^```/, 'a Markdown code fence'],
  [/^[“”„']/, 'the wrong kind of quotation mark'],
  [/^[^\0-~]/, 'a special character outside quotation marks'],
];

/** @type {Record<string, string>} The parser's errors whose names wouldn't tell an author what to do. */
const ERRORS = {
  InvalidSymbol: 'text outside quotation marks',
  UnexpectedEndOfString: 'an unclosed quotation mark',
  UnexpectedEndOfComment: 'an unclosed comment',
  InvalidCharacter: 'a tab or a control character inside quotation marks',
  InvalidEscapeCharacter: 'a backslash that should be doubled',
  CommaExpected: 'an entry without a comma before it',
  ColonExpected: 'a key without a colon after it',
  CloseBraceExpected: 'a missing }',
  CloseBracketExpected: 'a missing ]',
};

/**
 * Throws a SyntaxError that names the line and the cause, or a RangeError that names the limit on nesting.
 * @param {string} text
 * @returns {unknown}
 */
export function parseJson(text) {
  let depth = 0;
  /** @type {(offset: number, length: number, line: number) => void} */
  const enter = (_offset, _length, line) => {
    if (++depth > MAX_DEPTH) throw new RangeError(`it is nested more than ${MAX_DEPTH} levels deep (line ${line + 1})`);
  };
  const leave = () => void depth--;
  /** @type {import('jsonc-parser').JSONVisitor['onError']} */
  const onError = (error, offset, length, line) => {
    const token = text.slice(offset, offset + length);
    if (/^[\s\u200b]+$/.test(token)) return; // indentation that was copied from a web page
    const mistake = COMMON_MISTAKES.find(([pattern]) => pattern.test(token))?.[1];
    const cause = mistake ?? ERRORS[printParseErrorCode(error)] ?? 'a missing or misplaced key or value';
    throw new SyntaxError(`line ${line + 1} has ${cause}`);
  };
  visit(text, { onObjectBegin: enter, onArrayBegin: enter, onObjectEnd: leave, onArrayEnd: leave, onError }, OPTIONS);
  const value = parse(text, [], OPTIONS);
  if (value === undefined) throw new SyntaxError('it is empty');
  return value;
}

/**
 * Every key that occurs again in the same object, with the line where it first does, and all the strings that it has.
 * @param {string} text JSON that parseJson() accepts
 * @returns {{ key: string, line: number, values: string[] }[]}
 */
export function repeatedKeys(text) {
  /** @typedef {{ key: string, line: number, values: string[] }} Member  `line` is 0 until the key is repeated. */
  /** @type {Map<string, Member>[]} */
  const openObjects = [];
  /** @type {Member[]} */
  const repeated = [];
  /** @type {Member | undefined} The member whose value comes next. */
  let current;
  /** @type {import('jsonc-parser').JSONVisitor} */
  const visitor = {
    onObjectBegin: () => void openObjects.unshift(new Map()),
    onObjectEnd: () => void openObjects.shift(),
    onObjectProperty(key, _offset, _length, line) {
      const earlier = openObjects[0].get(key);
      if (earlier && !earlier.line) repeated.push(Object.assign(earlier, { line: line + 1 }));
      current = earlier ?? { key, line: 0, values: [] };
      openObjects[0].set(key, current);
    },
    onArrayBegin: () => void (current = undefined),
    onLiteralValue(value) {
      if (typeof value === 'string') current?.values.push(value);
      current = undefined;
    },
  };
  visit(text, visitor, OPTIONS);
  return repeated;
}

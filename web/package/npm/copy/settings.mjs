// Parses a book's settings file, in YAML or TOML.

import { parse as parseToml, TomlError } from 'smol-toml';
import { CST, isCollection, isMap, Lexer, parseDocument, Parser } from 'yaml';
import { decodeText, lineAt } from '../../../common/decode.mjs';
import { LimitError, MAX_DEPTH, nestedTooDeeply, readLimited } from './limits.mjs';

/**
 * @typedef {Record<string, any>} Settings
 * @typedef {{ settings: Settings, lists: Record<string, List>, problem?: string }} Parsed  After a syntax error, it has
 *   whatever could be read.
 *
 * @typedef {object} List  how one of LISTS is written
 * @property {string} file
 * @property {'dashes' | 'mapping' | 'brackets' | 'braces' | 'toml'} style
 * @property {string} indent  of its entries
 * @property {boolean} [isRepeated]  whether the file has its key more than once
 */

/** The settings to which an author adds entries for the sims. */
const LISTS = ['nav', 'markdown_extensions', 'extra_javascript'];

/** A value with the tag !ENV, which MkDocs takes from the first of some environment variables that is set. */
export class FromEnvironment {
  /** @param {any} written  a variable's name, or a list of names that ends with a default */
  constructor(written) {
    /** @type {string[]} */
    this.names = [written].flat();
    const fallback = this.names.length > 1 ? this.names.pop() : null;
    /** The value in this process, which needn't be the value when the book is built. */
    this.value = this.names.map((name) => process.env[name]).find((each) => each !== undefined) ?? fallback;
  }
}

/** @type {(value: any) => boolean} */
export const isMapping = (value) =>
  typeof value === 'object' && value !== null && [Object, undefined].includes(value.constructor);

/**
 * As in MkDocs, "yes" and "off" are Booleans, and a key may repeat. Other tags, such as !!python/name, are ignored.
 * @type {import('yaml').ParseOptions & import('yaml').DocumentOptions & import('yaml').SchemaOptions}
 */
const YAML_OPTIONS = {
  version: '1.1',
  uniqueKeys: false,
  logLevel: 'error',
  prettyErrors: false,
  customTags: [
    { tag: '!ENV', resolve: (/** @type {string} */ name) => new FromEnvironment(name) },
    { tag: '!ENV', collection: 'seq', resolve: (names) => new FromEnvironment(names.toJSON()) },
  ],
};

/** Stops at the limit, whereas parseDocument() would read on for seconds. @param {string} text */
function checkYamlDepth(text) {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.filter(CST.isCollection).length > MAX_DEPTH) throw nestedTooDeeply();
  }
}

/** @type {(file: string, text: string, root: unknown) => Parsed['lists']} */
function describeYamlLists(file, text, root) {
  /** @type {Parsed['lists']} */
  const lists = {};
  for (const { key, value } of isMap(root) ? root.items : []) {
    const name = `${key}`;
    if (!LISTS.includes(name)) continue;
    /** @type {List} A key without a value gets the usual form. */
    const list = { file, style: 'dashes', indent: '  ', isRepeated: name in lists };
    if (isCollection(value) && value.flow) {
      Object.assign(list, { style: isMap(value) ? 'braces' : 'brackets', indent: '' });
    } else if (isCollection(value)) {
      const start = value.range?.[0] ?? 0;
      const indent = ' '.repeat(start - text.lastIndexOf('\n', start) - 1);
      Object.assign(list, { style: isMap(value) ? 'mapping' : 'dashes', indent });
    }
    lists[name] = list;
  }
  return lists;
}

/** @type {(file: string, text: string) => Parsed} */
function readYaml(file, text) {
  checkYamlDepth(text);
  const document = parseDocument(text, YAML_OPTIONS);
  const [error] = document.errors;
  return {
    settings: document.toJS({ maxAliasCount: 10_000 }) ?? {},
    lists: describeYamlLists(file, text, document.contents),
    problem: error && `line ${lineAt(text, error.pos[0])}: ${error.message}`,
  };
}

/** @type {(file: string, text: string) => Parsed} */
function readToml(file, text) {
  try {
    const tables = parseToml(text, { maxDepth: MAX_DEPTH });
    const settings = /** @type {Settings} */ (tables.project ?? tables);
    /** @type {List} */
    const list = { file, style: 'toml', indent: '' };
    return { settings, lists: Object.fromEntries(LISTS.filter((key) => key in settings).map((key) => [key, list])) };
  } catch (error) {
    if (error instanceof TomlError && error.message.includes('excessively nested')) throw nestedTooDeeply();
    throw error;
  }
}

/**
 * Throws only if the file exceeds a limit.
 * @type {(file: string) => Parsed}
 */
export function parseSettings(file) {
  try {
    const { text } = decodeText(readLimited(file));
    return file.endsWith('.toml') ? readToml(file, text) : readYaml(file, text.replace(/\r\n?/g, '\n'));
  } catch (error) {
    if (error instanceof LimitError) throw new LimitError(`${file} can't be used: ${error.message}`);
    return { settings: {}, lists: {}, problem: error.message.split('\n')[0] };
  }
}

// Formats a program's values the way util.inspect does in Node.js, but always on one line and without running any of the
// program's code.

import { HeapObject, type Property, type Value } from './values';

const DEFAULT_DEPTH = 2;
const MAX_ITEMS = 100;
/** Formatting stops after about this many characters, which is more than a line of output shows. */
const MAX_LENGTH = 1000;
const ESCAPES: Record<string, string> = { '\n': 'n', '\t': 't', '\r': 'r', '\b': 'b', '\f': 'f', '\\': '\\' };

export const inspect = (value: Value, depth = DEFAULT_DEPTH): string => new Inspector(depth).format(value);

/** "TypeError: message", as String(error) would give it. */
export function errorSummary(error: HeapObject): string {
  const [name, message] = [error.get('name'), error.get('message')];
  const title = typeof name === 'string' && name !== 'Error' ? name : (constructorName(error) ?? 'Error');
  return message ? `${title}: ${typeof message === 'string' ? message : inspect(message, -1)}` : title;
}

export const isIndex = (key: string | symbol): key is string =>
  typeof key === 'string' && /^(0|[1-9]\d{0,8})$/.test(key);

/** Lists an object's own enumerable properties in the order of Reflect.ownKeys: indexes, then strings, then symbols. */
export function enumerableProperties(object: HeapObject): Property[] {
  const rank = ({ key }: Property) => (isIndex(key) ? Number(key) : typeof key === 'string' ? 1e9 : 2e9);
  return object
    .properties()
    .filter(({ enumerable }) => enumerable)
    .sort((a, b) => rank(a) - rank(b));
}

function constructorName(object: HeapObject): string | undefined {
  const type = object.prototype?.get('constructor');
  return type instanceof HeapObject ? functionName(type) || 'Object' : object.prototype && 'Object';
}

function functionName(callable: HeapObject): string {
  const name = callable.own('name')?.value;
  return typeof name === 'string' ? name : '';
}

function quoted(text: string): string {
  const quote = ["'", '"', '`'].find((each) => !text.includes(each)) ?? "'";
  const hex = (character: string) => `x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`;
  const escaped = text.replace(/[\p{Cc}\\]/gu, (character) => `\\${ESCAPES[character] ?? hex(character)}`);
  return quote + escaped.replaceAll(quote, `\\${quote}`) + quote;
}

function formatPrimitive(value: Exclude<Value, HeapObject>): string {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'bigint') return `${value}n`;
  return Object.is(value, -0) ? '-0' : String(value);
}

const pluralize = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** How an object is shown, apart from its named properties. */
interface Layout {
  /** The text before the brackets, such as "Map(2)". */
  prefix: string;
  items?: Iterable<string>;
  brackets?: '[]';
  /** Whether the prefix stands alone when there are no properties, as for a function or a date. */
  standsAlone?: true;
}

class Inspector {
  /** The addresses of the objects being formatted, outermost first. */
  private readonly path: number[] = [];
  /** The addresses of objects that contain themselves. The first is printed as *1, the second as *2, and so on. */
  private readonly circular: number[] = [];
  /** Roughly how many characters have been produced so far. */
  private length = 0;

  constructor(private readonly depth: number) {}

  format(value: Value): string {
    const before = this.length;
    const text = value instanceof HeapObject ? this.formatObject(value) : formatPrimitive(value);
    this.length = before + text.length;
    return text;
  }

  private formatObject(object: HeapObject): string {
    const { path, circular } = this;
    const { address } = object;
    if (path.includes(address)) {
      if (!circular.includes(address)) circular.push(address);
      return `[Circular *${circular.indexOf(address) + 1}]`;
    }
    const name = constructorName(object);
    const { prefix, items = [], brackets = '{}', standsAlone } = this.layoutOf(object, name);
    const isTooDeep = path.length > this.depth;
    const parts: string[] = [];
    path.push(address);
    this.length += 2;
    for (const source of [items, this.namedProperties(object)]) {
      if (isTooDeep && parts.length) break;
      for (const part of source) {
        parts.push(part);
        this.length += 2;
        if (isTooDeep || this.length > MAX_LENGTH) break;
      }
    }
    path.pop();
    if (isTooDeep && parts.length) return `[${name ?? 'Object: null prototype'}]`;
    if (standsAlone && !parts.length) return prefix;
    const label = circular.includes(address) ? `<ref *${circular.indexOf(address) + 1}> ` : '';
    const body = parts.length ? `${brackets[0]} ${parts.join(', ')} ${brackets[1]}` : brackets;
    return `${label}${prefix && `${prefix} `}${body}`;
  }

  /** Formats a value inside an object, or returns '…' if the depth or length limit has been passed. */
  private nested(value: Value): string {
    return this.path.length > this.depth + 1 || this.length > MAX_LENGTH ? '…' : this.format(value);
  }

  private layoutOf(object: HeapObject, name = '[Object: null prototype]'): Layout {
    const { kind } = object;
    const alone = (prefix: string): Layout => ({ prefix, standsAlone: true });
    switch (kind) {
      case 'Array':
      case 'TypedArray': {
        const length = kind === 'Array' ? (object.get('length') as number) : object.elementCount;
        const prefix = name === 'Array' ? '' : `${name}(${length})`;
        return { prefix, items: this.elements(object, length), brackets: '[]' };
      }
      case 'Arguments':
        return { prefix: '[Arguments]', items: this.indexedArguments(object) };
      case 'Map':
      case 'Set':
        return { prefix: `${name}(${object.size})`, items: this.entries(object) };
      case 'Map Iterator':
      case 'Set Iterator':
        // The C API can look into an iterator only by advancing it.
        return { prefix: `[${kind}]`, items: ['<items unknown>'] };
      case 'Array Iterator':
      case 'Generator':
        return { prefix: `Object [${kind}]` };
      case 'WeakCollection':
        return { prefix: name, items: ['<items unknown>'] };
      case 'ArrayBuffer':
        return { prefix: name, items: [`byteLength: ${object.byteLength}`] };
      case 'Promise':
        return { prefix: name, items: this.promiseResult(object) };
      case 'Error':
        return alone(this.path.length ? `[${errorSummary(object)}]` : errorSummary(object));
      case 'Date':
        return alone(new Date(object.primitive as number).toJSON() ?? 'Invalid Date');
      case 'RegExp':
        return alone(object.regExpLiteral);
      case 'Boxed':
        return alone(`[${name}: ${inspect(object.primitive)}]`);
      case 'Object':
        return { prefix: name === 'Object' ? '' : name };
      default: {
        const ownName = functionName(object);
        if (!object.isClass) return alone(ownName ? `[${kind}: ${ownName}]` : `[${kind} (anonymous)]`);
        const base = object.prototype?.isClass || object.prototype?.own('prototype') ? object.prototype : undefined;
        return alone(`[class ${ownName || '(anonymous)'}${base ? ` extends ${functionName(base)}` : ''}]`);
      }
    }
  }

  private *elements(array: HeapObject, length: number): Generator<string> {
    let [next, shown] = [0, 0];
    for (const element of array.elements()) {
      if (shown++ >= MAX_ITEMS) break;
      next++;
      yield this.nested(element);
    }
    for (const property of enumerableProperties(array)) {
      if (!isIndex(property.key) || shown++ >= MAX_ITEMS) break;
      if (Number(property.key) > next) yield `<${pluralize(Number(property.key) - next, 'empty item')}>`;
      next = Number(property.key) + 1;
      yield this.propertyValue(property);
    }
    if (next === length) return;
    yield shown > MAX_ITEMS
      ? `... ${pluralize(length - next, 'more item')}`
      : `<${pluralize(length - next, 'empty item')}>`;
  }

  private *indexedArguments(object: HeapObject): Generator<string> {
    let index = 0;
    for (const element of object.elements()) yield `'${index++}': ${this.nested(element)}`;
  }

  private *entries(collection: HeapObject): Generator<string> {
    let shown = 0;
    for (const [key, value] of collection.entries()) {
      if (shown++ === MAX_ITEMS) return yield `... ${pluralize(collection.size - MAX_ITEMS, 'more item')}`;
      yield collection.kind === 'Map' ? `${this.nested(key)} => ${this.nested(value)}` : this.nested(key);
    }
  }

  private *promiseResult({ promise: { state, result } }: HeapObject): Generator<string> {
    if (state === 'pending') yield '<pending>';
    else yield (state === 'rejected' ? '<rejected> ' : '') + this.nested(result);
  }

  private *namedProperties(object: HeapObject): Generator<string> {
    const isError = object.kind === 'Error';
    for (const property of enumerableProperties(object)) {
      const { key } = property;
      if (object.kind === 'Array' && isIndex(key)) continue;
      if (isError && (key === 'name' || key === 'message' || key === 'stack')) continue;
      const label = typeof key === 'symbol' ? `[${String(key)}]` : /^[a-z_]\w*$/i.test(key) ? key : quoted(key);
      this.length += label.length;
      yield `${label}: ${this.propertyValue(property)}`;
    }
    for (const key of isError ? ['cause', 'errors'] : []) {
      const property = object.own(key);
      if (property && !property.enumerable) yield `[${key}]: ${this.propertyValue(property)}`;
    }
  }

  private propertyValue({ accessor, value }: Property): string {
    return accessor ? `[${accessor}]` : this.nested(value);
  }
}

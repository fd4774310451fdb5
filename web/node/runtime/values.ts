// A program's values as seen from outside the interpreter. Reading one never runs the program's code, so it can't
// trigger a getter, a proxy trap or toJSON.
//
// We release each value as soon as we get it from QuickJS's C API. The object that it came from keeps it alive until the
// program runs again.

import type { CApi, Context, JsValue } from './c-api';

export type Value = undefined | null | boolean | number | bigint | string | symbol | HeapObject;

export interface Property {
  key: string | symbol;
  enumerable: boolean;
  writable: boolean;
  value: Value;
  /** Set for an accessor property, whose value is never computed. */
  accessor?: 'Getter' | 'Setter' | 'Getter/Setter';
}

type Kind =
  | `${'' | 'Async'}${'' | 'Generator'}Function`
  | `${'Map' | 'Set' | 'Array'}${'' | ' Iterator'}`
  | 'Arguments'
  | 'ArrayBuffer'
  | 'Boxed'
  | 'Date'
  | 'Error'
  | 'Generator'
  | 'Object'
  | 'Promise'
  | 'RegExp'
  | 'TypedArray'
  | 'WeakCollection';

/** The most characters that are read from a string. No line of output could show more. */
const MAX_STRING_LENGTH = 1000;
/** Listing the keys of an array takes time for each element. A longer one is taken to have nothing but elements. */
const MAX_LISTED_ELEMENTS = 200;

/** Constants of quickjs.h. */
const FLAG = { writable: 2, enumerable: 4, accessor: 16 };
const STRINGS_AND_SYMBOLS = 3;
/** The offsets in a JSPropertyDescriptor. */
const [VALUE, GETTER, SETTER] = [8, 16, 24];
const COMMON_KEYS = ['constructor', 'disk', 'length', 'name', 'node', 'shown'];

/**
 * What the C API has no function for. These run in a context of their own, whose built-ins no program can change, and
 * touch only internal slots. They return a primitive, or a new array of values that the program holds.
 */
const HELPERS = {
  text: `(value) => String(typeof value === 'symbol' ? (value.description ?? '') : value).slice(0, ${MAX_STRING_LENGTH})`,
  primitive: `(object) => { for (const type of [Date, Number, String, Boolean, Symbol, BigInt])
    try { return type.prototype.valueOf.call(object); } catch {} }`,
  regExp: `(object) => '/' + Reflect.get(RegExp.prototype, 'source', object) + '/' + Object.entries({ d: 'hasIndices',
    g: 'global', i: 'ignoreCase', m: 'multiline', s: 'dotAll', u: 'unicode', v: 'unicodeSets', y: 'sticky' })
    .map(([letter, name]) => (Reflect.get(RegExp.prototype, name, object) ? letter : '')).join('')`,
  stack: `(object) => Reflect.get(Error.prototype, 'stack', object)`,
  byteLength: `(object) => Reflect.get(ArrayBuffer.prototype, 'byteLength', object)`,
  typedLength: `(object) => Reflect.get(Uint8Array.prototype, 'length', object)`,
  mapSize: `(object) => Reflect.get(Map.prototype, 'size', object)`,
  setSize: `(object) => Reflect.get(Set.prototype, 'size', object)`,
  mapKeys: '(object) => [...Map.prototype.keys.call(object)]',
  mapValues: '(object) => [...Map.prototype.values.call(object)]',
  setValues: '(object) => [...Set.prototype.values.call(object)]',
};
type Helper = keyof typeof HELPERS;

function kindOfClass(name: string): Kind {
  if (/^(Number|String|Boolean|Symbol|BigInt)$/.test(name)) return 'Boxed';
  if (/^Weak(Map|Set)$/.test(name)) return 'WeakCollection';
  if (/^\w+\d\w*Array$/.test(name)) return 'TypedArray';
  if (name.endsWith('ArrayBuffer')) return 'ArrayBuffer';
  const known =
    /^((Async)?(Generator)?Function|(Map|Set|Array)( Iterator)?|Arguments|Date|Error|Generator|Promise|RegExp)$/;
  return known.test(name) ? (name as Kind) : 'Object';
}

export class Reader {
  private readonly helpers: Record<Helper, JsValue>;
  private readonly kinds = new Map<number, Kind>();
  /** Property keys by their atoms, which are QuickJS's integer ids for them. */
  private readonly keys = new Map<number, string | symbol>();
  /** The atoms of COMMON_KEYS, which are never released. */
  private readonly atoms: Map<string, number>;
  /** Scratch space for a JSValue, a JSPropertyDescriptor, and two results. */
  private readonly slot: number;
  private readonly descriptor: number;
  private readonly out: number;

  /** `evaluate` runs a script in `context`, which must be the selected one whenever this reads something. */
  constructor(
    readonly api: CApi,
    readonly context: Context,
    evaluate: (code: string) => JsValue,
  ) {
    const helpers = Object.entries(HELPERS).map(([name, code]) => [name, evaluate(code)]);
    this.helpers = Object.fromEntries(helpers);
    this.atoms = new Map(COMMON_KEYS.map((key) => [key, this.newAtom(key)]));
    [this.slot, this.descriptor, this.out] = [api.allocate(8), api.allocate(32), api.allocate(8)];
  }

  /** Reads the JSValue at an address. With `release`, it also gives up that reference to the value. */
  read(address: number, release = false): Value {
    const { c } = this.api;
    if (c.qjs_is_number!(address)) return c.qjs_get_float64!(address);
    const value = this.api.valueAt(address);
    let result: Value;
    if (c.qjs_is_string!(address)) result = this.string(value);
    else if (c.qjs_is_object!(address)) result = this.object(value);
    else if (c.qjs_is_symbol!(address)) result = Symbol(this.ask('text', value) as string);
    else if (c.qjs_is_big_int!(address)) result = BigInt((this.ask('text', value) as string) ?? 0);
    else if (c.qjs_is_bool!(address)) return c.qjs_get_bool!(address) !== 0;
    else return c.qjs_is_null!(address) ? null : undefined;
    if (release) c.JS_FreeValue(this.context, value);
    return result;
  }

  /** Reads a value that a C function returned, and releases it. An exception reads as undefined. */
  take(value: JsValue): Value {
    return this.failed(value) ? undefined : this.read(this.slot, true);
  }

  /** Call this when the program has run, because it may have given an atom another meaning. */
  forgetKeys(): void {
    if (this.keys.size) this.keys.clear();
  }

  ask(helper: Helper, value: JsValue): Value {
    return this.take(this.callHelper(helper, value));
  }

  /** Reads the array that a helper returns. */
  list(helper: Helper, value: JsValue, length: number): Value[] {
    const { c } = this.api;
    const array = this.callHelper(helper, value);
    if (this.failed(array)) return [];
    const items = Array.from({ length }, (_, i) => this.take(c.JS_GetPropertyUint32(this.context, array, i)));
    c.JS_FreeValue(this.context, array);
    return items;
  }

  /** The object's own properties, in the order of Reflect.ownKeys and without the first `skipped`. */
  properties(object: JsValue, skipped: number): Property[] {
    const { api, context, out } = this;
    if (api.c.JS_GetOwnPropertyNames(context, out, out + 4, object, STRINGS_AND_SYMBOLS) < 0) return [];
    const [table, count] = [api.word(out), api.word(out + 4)];
    const properties: Property[] = [];
    for (let i = skipped; i < count; i++) {
      const atom = api.word(table + 8 * i + 4);
      if (!this.keys.has(atom)) this.keys.set(atom, this.take(api.c.JS_AtomToValue(context, atom)) as string | symbol);
      const property = this.property(object, atom, this.keys.get(atom)!);
      if (property) properties.push(property);
    }
    api.c.JS_FreePropertyEnum(context, table, count);
    return properties;
  }

  /** Whether the object has every index below `length`. */
  isDense(object: JsValue, length: number): boolean {
    const { c } = this.api;
    for (let i = 0; i < length; i++)
      if (c.JS_GetOwnProperty(this.context, 0, object, c.JS_NewAtomUInt32(this.context, i)) <= 0) return false;
    return true;
  }

  own(object: JsValue, key: string): Property | undefined {
    const common = this.atoms.get(key);
    const atom = common ?? this.newAtom(key);
    const property = this.property(object, atom, key);
    if (!common) this.api.c.JS_FreeAtom(this.context, atom);
    return property;
  }

  /** The atom of a small index takes no memory, so it needs no release. */
  element(object: JsValue, index: number): Property | undefined {
    return this.property(object, this.api.c.JS_NewAtomUInt32(this.context, index), '');
  }

  /** Puts a value where a qjs_ function can find it. */
  store(value: JsValue): number {
    this.api.view.setBigInt64(this.slot, value, true);
    return this.slot;
  }

  private newAtom(key: string): number {
    return this.api.withCString(key, (address, length) => this.api.c.JS_NewAtomLen(this.context, address, length));
  }

  private property(object: JsValue, atom: number, key: string | symbol): Property | undefined {
    const { api, descriptor } = this;
    if (api.c.JS_GetOwnProperty(this.context, descriptor, object, atom) <= 0) return undefined;
    const flags = api.word(descriptor);
    const property: Property = {
      key,
      enumerable: !!(flags & FLAG.enumerable),
      writable: !!(flags & FLAG.writable),
      value: this.read(descriptor + VALUE, true),
    };
    if (flags & FLAG.accessor) {
      const [getter, setter] = [GETTER, SETTER].map((offset) => this.read(descriptor + offset, true));
      property.accessor = getter ? 'Getter' : 'Setter';
      if (getter && setter) property.accessor = 'Getter/Setter';
    }
    return property;
  }

  private string(value: JsValue): string {
    const { api, context, out } = this;
    api.c.JS_GetLength(context, value, out);
    if (api.word(out) > MAX_STRING_LENGTH) return (this.ask('text', value) as string) ?? '…';
    const address = api.c.JS_ToCStringLen2(context, out, value, 0);
    if (!address) return '…';
    const text = api.text(address, api.word(out));
    api.c.JS_FreeCString(context, address);
    return text;
  }

  private object(value: JsValue): Value {
    const { c } = this.api;
    let target = value;
    while (c.qjs_is_proxy!(this.store(target))) {
      target = c.JS_GetProxyTarget(this.context, target);
      if (this.failed(target)) return '<Revoked Proxy>';
      c.JS_FreeValue(this.context, target);
    }
    const [classId, address] = [c.qjs_get_class_id!(this.slot), c.qjs_get_value_ptr!(this.slot)];
    if (!this.kinds.has(classId)) {
      const atom = c.JS_GetClassName(c.qjs_get_runtime_ptr!(), classId);
      const isFunction = c.qjs_is_function!(this.slot);
      const kind = kindOfClass(this.take(c.JS_AtomToValue(this.context, atom)) as string);
      c.JS_FreeAtom(this.context, atom);
      this.kinds.set(classId, isFunction && kind === 'Object' ? 'Function' : kind);
    }
    return new HeapObject(this, target, this.kinds.get(classId)!, address);
  }

  private callHelper(helper: Helper, value: JsValue): JsValue {
    return this.api.c.JS_Call(this.context, this.helpers[helper], value, 1, this.store(value));
  }

  /** Whether a C function threw, as it does when the program has left no memory or stack. Clears the exception. */
  private failed(result: JsValue): boolean {
    const { c } = this.api;
    if (!c.qjs_is_exception!(this.store(result))) return false;
    c.JS_FreeValue(this.context, c.JS_GetException(this.context));
    return true;
  }
}

/** An object of the program, valid only until the interpreter runs again. A proxy reads as its target. */
export class HeapObject {
  private knownElementCount: number | undefined;

  constructor(
    private readonly reader: Reader,
    private readonly value: JsValue,
    readonly kind: Kind,
    /** Tells this object from all others that exist at the same time. */
    readonly address: number,
  ) {}

  get prototype(): HeapObject | undefined {
    const { reader } = this;
    const prototype = reader.take(reader.api.c.JS_GetPrototype(reader.context, this.value));
    return prototype instanceof HeapObject ? prototype : undefined;
  }

  /** Own properties, except for those that elements() yields. */
  properties(): Property[] {
    if (this.elementCount > MAX_LISTED_ELEMENTS || this.kind === 'Boxed') return [];
    return this.reader.properties(this.value, this.elementCount);
  }

  own(key: string): Property | undefined {
    const property = this.reader.own(this.value, key);
    if (property || key !== 'stack' || this.kind !== 'Error') return property;
    // QuickJS keeps an error's stack in an internal slot.
    return { key, enumerable: false, writable: true, value: this.reader.ask('stack', this.value) };
  }

  /** The value of an own or inherited data property. */
  get(key: string): Value {
    for (let object: HeapObject | undefined = this; object; object = object.prototype) {
      const property = object.own(key);
      if (property) return property.value;
    }
    return undefined;
  }

  get isClass(): boolean {
    return this.kind === 'Function' && this.own('prototype')?.writable === false;
  }

  /** The elements of a dense array, a typed array or an arguments object. A sparse array has them as properties. */
  *elements(): Generator<Value> {
    for (let i = 0; i < this.elementCount; i++) yield this.reader.element(this.value, i)?.value;
  }

  /** How many values elements() yields. */
  get elementCount(): number {
    return (this.knownElementCount ??= this.countElements());
  }

  /** The time of a Date, or the primitive inside a wrapper such as `new Number(1)`. */
  get primitive(): Value {
    return this.reader.ask('primitive', this.value);
  }

  get regExpLiteral(): string {
    return this.reader.ask('regExp', this.value) as string;
  }

  get byteLength(): number {
    return this.reader.ask('byteLength', this.value) as number;
  }

  get promise(): { state: 'pending' | 'fulfilled' | 'rejected'; result: Value } {
    const { reader, value } = this;
    const { c } = reader.api;
    const state = (['pending', 'fulfilled', 'rejected'] as const)[c.qjs_promise_state!(reader.store(value))]!;
    return { state, result: reader.take(c.JS_PromiseResult(reader.context, value)) };
  }

  /** The size of a Map or Set. */
  get size(): number {
    return (this.reader.ask(this.kind === 'Map' ? 'mapSize' : 'setSize', this.value) as number) ?? 0;
  }

  /** The entries of a Map or Set. In a Set, each value equals its key. */
  entries(): [Value, Value][] {
    const { reader, value, size } = this;
    const values = reader.list(this.kind === 'Map' ? 'mapValues' : 'setValues', value, size);
    const keys = this.kind === 'Map' ? reader.list('mapKeys', value, size) : values;
    return keys.map((key, i) => [key, values[i]]);
  }

  private countElements(): number {
    if (this.kind === 'TypedArray') return (this.reader.ask('typedLength', this.value) as number) ?? 0;
    const length = this.kind === 'Array' || this.kind === 'Arguments' ? this.own('length')?.value : 0;
    if (typeof length !== 'number') return 0;
    if (length > MAX_LISTED_ELEMENTS) return this.reader.element(this.value, length - 1) ? length : 0;
    return this.reader.isDense(this.value, length) ? length : 0;
  }
}

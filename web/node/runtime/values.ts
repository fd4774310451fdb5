// A program's values as seen from outside the interpreter. Reading one never runs the program's code, so it can't
// trigger a getter, a proxy trap or toJSON.

export type Value = undefined | null | boolean | number | bigint | string | symbol | HeapObject;

export interface Property {
  key: string | symbol;
  enumerable: boolean;
  writable: boolean;
  value: Value;
  /** Set for an accessor property, whose value is never computed. */
  accessor?: 'Getter' | 'Setter' | 'Getter/Setter';
}

export type Kind =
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
export const MAX_STRING_LENGTH = 1000;

/** An object of the program, valid only until the interpreter runs again. A proxy reads as its target. */
export abstract class HeapObject {
  abstract readonly kind: Kind;
  /** Tells this object from all others that exist at the same time. */
  abstract readonly address: number;
  abstract readonly prototype: HeapObject | undefined;
  /** How many values elements() yields. */
  abstract readonly elementCount: number;
  /** The time of a Date, or the primitive inside a wrapper such as `new Number(1)`. */
  abstract readonly primitive: Value;
  abstract readonly regExpLiteral: string;
  abstract readonly byteLength: number;
  abstract readonly promise: { state: 'pending' | 'fulfilled' | 'rejected'; result: Value };
  /** The size of a Map or Set. */
  abstract readonly size: number;
  abstract readonly isClass: boolean;

  /** Own properties, except for those that elements() yields. */
  abstract properties(): Iterable<Property>;
  abstract own(key: string): Property | undefined;
  /** The elements of a dense array, a typed array or an arguments object. A sparse array has them as properties. */
  abstract elements(): Iterable<Value>;
  /** The entries of a Map or Set. In a Set, each value equals its key. */
  abstract entries(): Iterable<[Value, Value]>;

  /** The value of an own or inherited data property. */
  get(key: string): Value {
    for (let object: HeapObject | undefined = this; object; object = object.prototype) {
      const property = object.own(key);
      if (property) return property.value;
    }
    return undefined;
  }
}

// The C functions that the npm package quickjs-wasi exports, and helpers for passing text to them.
//
// Those named JS_… are QuickJS's own (quickjs.h) and take a JSValue as a 64-bit integer. Those named qjs_… are the
// package's wrappers. They take the address of a JSValue, and work in the context that was selected last.

/** The address of a JSContext, which is one set of globals, in the interpreter's memory. */
export type Context = number;
/** The address of a JavaScript value in the interpreter's memory. */
export type Handle = number;
/** A JSValue itself, as opposed to its address. */
export type JsValue = bigint;

type Functions<Name extends string, Result> = Record<Name, (...values: (number | JsValue)[]) => Result>;

type Exports = Functions<`qjs_${string}` | `wasm_${string}` | '_initialize', number> &
  Functions<`JS_${'NewContext' | 'NewAtomLen' | 'NewAtomUInt32' | 'GetClassName' | 'GetLength'}`, number> &
  Functions<`JS_${'GetOwnProperty' | 'GetOwnPropertyNames' | 'WriteObject' | 'ToCStringLen2'}`, number> &
  Functions<`JS_${'ReadObject' | 'AtomToValue' | 'GetPrototype' | 'GetProxyTarget' | 'GetException'}`, JsValue> &
  Functions<`JS_${'Call' | 'PromiseResult' | 'GetGlobalObject' | 'GetPropertyUint32'}`, JsValue> &
  Functions<`JS_Free${'Value' | 'Atom' | 'PropertyEnum' | 'CString'}` | 'js_free', void>;

const [encoder, decoder] = [new TextEncoder(), new TextDecoder('utf-8', { ignoreBOM: true })];

export class CApi {
  readonly c: Exports;
  readonly bytes: Uint8Array;
  readonly view: DataView;

  /** The memory must already have its final size. */
  constructor(exports: WebAssembly.Exports) {
    this.c = { ...exports } as Exports;
    const { buffer } = exports.memory as WebAssembly.Memory;
    this.bytes = new Uint8Array(buffer);
    this.view = new DataView(buffer);
  }

  word(address: number): number {
    return this.view.getUint32(address, true);
  }

  valueAt(address: number): JsValue {
    return this.view.getBigInt64(address, true);
  }

  text(address: number, length: number): string {
    return decoder.decode(this.bytes.subarray(address, address + length));
  }

  allocate(size: number): number {
    const address = this.c.wasm_malloc!(size);
    if (!address) throw new Error('out of memory');
    return address;
  }

  withCString<Result>(text: string, use: (address: number, length: number) => Result): Result {
    // A UTF-16 code unit takes at most three bytes.
    const address = this.allocate(3 * text.length + 1);
    const { written } = encoder.encodeInto(text, this.bytes.subarray(address, address + 3 * text.length));
    this.bytes[address + written] = 0;
    const result = use(address, written);
    this.c.wasm_free!(address);
    return result;
  }
}

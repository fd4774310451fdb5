// The sandbox of rules 1 and 2: QuickJS-ng 0.12.1, as built by quickjs-emscripten. Its garbage collector can corrupt a
// suspended async function. It stays because a stored link must stop at the same step as when it was made.

import { Thrown, type Context, type Handle, type Sandbox } from '../sandbox';
import type { HeapObject } from '../values';
import { Heap } from './heap';

/** For each C function that this file calls, its minified name among the module's exports. */
declare const QUICKJS_EXPORTS: Record<string, string>;

const MEMORY_BYTES = 32 << 20;
/**
 * The interpreter's stack size, enough for about 680 nested calls. It must overflow before the browser's stack does, or
 * the limit would vary by browser.
 */
const STACK_BYTES = 120_000;
const PAGE_BYTES = 1 << 16;
const COMPILE_ONLY_FLAG = 1 << 5;
/** The offset of `host_promise_rejection_tracker` in JSRuntime. This build exports no function that sets it. */
const REJECTION_TRACKER_OFFSET = 180;
/** The offsets of `mf.js_malloc_usable_size` and `malloc_state.malloc_size` in JSRuntime. */
const [USABLE_SIZE_OFFSET, MALLOC_SIZE_OFFSET] = [16, 24];
/** The offset of `global_obj` in JSContext. */
const GLOBAL_OBJECT_OFFSET = 256;
/**
 * QuickJS collects cycles whenever its heap has grown by half. Counting this much on top of the real size spaces the
 * collections at least 4 MB apart, so most runs need none.
 */
const HEAP_SIZE_BIAS = 8 << 20;

/**
 * QuickJS reports rejected promises through a C function pointer, which can only refer to a WebAssembly function. This
 * tiny module turns a JavaScript function into one:
 *
 *   (module (func (export "f") (import "a" "f") (param i32 i64 i64 i32 i32)))
 */
const CALLBACK_ADAPTER_WASM = Uint8Array.of(
  ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
  ...[1, 9, 1, 0x60, 5, 0x7f, 0x7e, 0x7e, 0x7f, 0x7f, 0],
  ...[2, 7, 1, 1, 0x61, 1, 0x66, 0, 0],
  ...[7, 5, 1, 1, 0x66, 0, 0],
);

/**
 * A lower bound for the size of a block, from the header that malloc() puts before it:
 *
 *   (module (import "a" "m" (memory 1))
 *     (func (export "f") (param $block i32) (result i32)
 *       (i32.sub (i32.and (i32.load (i32.sub (local.get $block) (i32.const 4))) (i32.const -8)) (i32.const 8))))
 */
const USABLE_SIZE_WASM = Uint8Array.of(
  ...[0, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
  ...[1, 6, 1, 0x60, 1, 0x7f, 1, 0x7f],
  ...[2, 8, 1, 1, 0x61, 1, 0x6d, 2, 0, 1],
  ...[3, 2, 1, 0],
  ...[7, 5, 1, 1, 0x66, 0, 0],
  ...[10, 18, 1, 16, 0, 0x20, 0, 0x41, 4, 0x6b, 0x28, 2, 0, 0x41, 0x78, 0x71, 0x41, 8, 0x6b, 0x0b],
);

type QuickJsExports = Record<`_QTS_${string}` | '_malloc' | '_free', (...values: number[]) => number>;

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

export class ReleasedQuickJs implements Sandbox {
  now = 0;
  reserve = 0;
  exhausted: Sandbox['exhausted'] = '';
  steps!: WebAssembly.Global;
  onHostCall: Sandbox['onHostCall'] = () => undefined;
  onRejection: Sandbox['onRejection'] = () => {};
  private heap!: Heap;
  private table!: WebAssembly.Table;
  private stackPointer!: WebAssembly.Global;
  /** QuickJS's C functions. */
  private c!: QuickJsExports;
  private stackBase = 0;
  private runtime = 0;
  /** A C function pointer to USABLE_SIZE_WASM. */
  private usableSize = 0;
  /** The address of four scratch bytes, for a C argument or result. */
  private scratch = 0;
  private readonly memory = new WebAssembly.Memory({
    initial: MEMORY_BYTES / PAGE_BYTES,
    maximum: MEMORY_BYTES / PAGE_BYTES,
  });
  private readonly bytes = new Uint8Array(this.memory.buffer);
  private readonly view = new DataView(this.memory.buffer);

  /** It can't wait for anything, because a script may switch to these rules and run at once. */
  static open(compiled: WebAssembly.Module): ReleasedQuickJs {
    const js = new ReleasedQuickJs();
    const unsupported = () => {
      throw new Error('QuickJS aborted or made a system call');
    };
    const imports = Object.fromEntries(WebAssembly.Module.imports(compiled).map(({ name }) => [name, unsupported]));
    const { exports } = new WebAssembly.Instance(compiled, { a: { ...imports, ...js.imports() } });
    const functions = Object.entries(QUICKJS_EXPORTS).map(([name, minified]) => [name, exports[minified]]);
    Object.assign(js, {
      c: Object.fromEntries(functions),
      steps: exports.steps,
      stackPointer: exports.stack,
      table: exports.table,
    });
    (exports.v as () => void)(); // Runs the C library's constructors.
    js.runtime = js.c._QTS_NewRuntime!();
    js.stackBase = js.stackPointer.value;
    js.scratch = js.c._malloc(4);
    js.c._QTS_RuntimeSetMaxStackSize!(js.runtime, STACK_BYTES);
    js.c._QTS_RuntimeEnableInterruptHandler!(js.runtime);
    js.heap = new Heap(js.view, js.runtime);
    js.trackRejections();
    js.usableSize = js.addFunction(USABLE_SIZE_WASM, { m: js.memory });
    return js;
  }

  snapshot(): () => void {
    const words = new Uint32Array(this.memory.buffer);
    let used = words.length;
    while (!words[used - 1]) used--;
    const bytes = this.bytes.slice(0, 4 * used);
    return () => {
      this.bytes.set(bytes);
      this.resetCounters(0);
      this.exhausted = '';
    };
  }

  resetCounters(steps: number): void {
    this.stackPointer.value = this.stackBase;
    this.steps.value = steps;
  }

  /**
   * Makes the garbage collector notice large objects. This build can't tell the size of a block, so by default it counts
   * each as a few bytes, and cycles can fill the memory before a collection is due. Call this before creating a context.
   */
  collectCycles(): void {
    const size = this.runtime + MALLOC_SIZE_OFFSET;
    this.view.setUint32(this.runtime + USABLE_SIZE_OFFSET, this.usableSize, true);
    this.view.setUint32(size, this.heap.word(size) + HEAP_SIZE_BIAS, true);
  }

  /** These rules blame the program for every trap. */
  isStackOverflow(): boolean {
    return true;
  }

  readGlobals<Result>(context: Context, read: (globals: HeapObject) => Result): Result {
    return read(this.heap.value(context + GLOBAL_OBJECT_OFFSET) as HeapObject);
  }

  newContext(): Context {
    return this.c._QTS_NewContext!(this.runtime, 0);
  }

  hostFunction(context: Context): Handle {
    return this.withCString('host', (name) => this.c._QTS_NewFunction!(context, name, 0, 0, 1));
  }

  evaluate(context: Context, code: string, file: string, flags = 0): Handle {
    return this.withCString(code, (address, length) =>
      this.withCString(file, (name) =>
        this.orThrow(context, this.c._QTS_Eval!(context, address, length, name, 0, flags)),
      ),
    );
  }

  compile(context: Context, code: string, file: string): boolean {
    try {
      this.evaluate(context, code, file, COMPILE_ONLY_FLAG);
      return true;
    } catch {
      return false;
    }
  }

  call(context: Context, callee: Handle, argument?: Handle): Handle {
    this.view.setUint32(this.scratch, argument ?? 0, true);
    return this.orThrow(
      context,
      this.c._QTS_Call!(context, callee, this.c._QTS_GetUndefined!(), argument ? 1 : 0, this.scratch),
    );
  }

  runMicrotasks(context: Context, { ignoreErrors = false } = {}): void {
    if (!this.c._QTS_IsJobPending!(this.runtime)) return;
    const result = this.c._QTS_ExecutePendingJob!(this.runtime, -1, this.scratch);
    // The result is the number of jobs that ran, or else the exception that stopped them.
    if (this.exhausted || (!ignoreErrors && typeof this.heap.value(result) !== 'number')) throw new Thrown(result);
    this.free(context, result);
  }

  copy(value: Handle, from: Context, to: Context): Handle {
    return this.orThrow(to, this.c._QTS_bjson_decode!(to, this.orThrow(from, this.c._QTS_bjson_encode!(from, value))));
  }

  item(context: Context, list: Handle, index: number): Handle {
    return this.c._QTS_GetPropNumber!(context, list, index);
  }

  string(context: Context, text: string): Handle {
    return this.withCString(text, (address) => this.c._QTS_NewString!(context, address));
  }

  takeString(context: Context, value: Handle): string {
    const address = this.c._QTS_GetString!(context, value);
    const text = address ? decoder.decode(this.bytes.subarray(address, this.bytes.indexOf(0, address))) : '';
    this.c._QTS_FreeCString!(context, address);
    this.free(context, value);
    return text;
  }

  free(context: Context, value: Handle): void {
    this.c._QTS_FreeValuePointer!(context, value);
  }

  private trackRejections(): void {
    const f = (_context: Context, promise: bigint, _reason: bigint, isHandled: number) =>
      this.onRejection(this.heap.object(Number(BigInt.asUintN(32, promise))), isHandled !== 0);
    const pointer = this.addFunction(CALLBACK_ADAPTER_WASM, { f });
    this.view.setUint32(this.runtime + REJECTION_TRACKER_OFFSET, pointer, true);
  }

  /** Instantiates a module that exports a function `f`, and returns a C function pointer to it. */
  private addFunction(wasm: BufferSource, imports: WebAssembly.ModuleImports): number {
    const instance = new WebAssembly.Instance(new WebAssembly.Module(wasm), { a: imports });
    const pointer = this.table.grow(1);
    this.table.set(pointer, instance.exports.f);
    return pointer;
  }

  /** QuickJS polls this while it runs. Returning 1 interrupts the program. */
  private mustStop(): number {
    if (this.steps.value < this.reserve) this.exhausted ||= 'steps';
    return this.exhausted ? 1 : 0;
  }

  private orThrow(context: Context, result: Handle): Handle {
    const error = this.c._QTS_ResolveException!(context, result);
    if (error) throw new Thrown(error);
    return result;
  }

  private withCString<Result>(text: string, use: (address: number, length: number) => Result): Result {
    const encoded = encoder.encode(`${text}\0`);
    const address = this.c._malloc(encoded.length);
    if (!address) throw new RangeError('out of memory');
    this.bytes.set(encoded, address);
    const result = use(address, encoded.length - 1);
    this.c._free(address);
    return result;
  }

  /**
   * The functions and memory that QuickJS imports. The minified names are specific to the pinned build. Its
   * emscripten-module.mjs shows what each one stands for.
   */
  private imports(): WebAssembly.ModuleImports {
    const { bytes, view } = this;
    return {
      a: this.memory,
      // environ_get and environ_sizes_get. There are no variables, but we reserve the room that Emscripten's defaults
      // take. Step counts depend on addresses, which must stay as they were for stored links.
      e: () => 0,
      f: (count: number, size: number) => (view.setUint32(count, 7, true), view.setUint32(size, 98, true), 0),
      // The interrupt handler.
      i: () => this.mustStop(),
      // emscripten_resize_heap: refusing makes malloc() return NULL.
      k: () => ((this.exhausted ||= 'memory'), 0),
      // localtime and tzset: QuickJS reads only the offset from UTC, which is zero.
      m: (_time: bigint, local: number) => bytes.fill(0, local, local + 40),
      n: () => {},
      // emscripten_date_now and clock_time_get.
      p: () => this.now,
      q: (_clock: number, _precision: bigint, time: number) => (
        view.setBigInt64(time, BigInt(this.now) * 1_000_000n, true), 0
      ),
      // A call of a host function, and its finalizer.
      t: (context: Context, _this: Handle, count: number, values: number) => {
        const result = this.onHostCall((index) => this.heap.value(values + 8 * index), count);
        return result === undefined ? 0 : this.string(context, result);
      },
      u: () => {},
    };
  }
}

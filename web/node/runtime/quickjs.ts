// The sandbox: QuickJS-ng from the npm package quickjs-wasi. We call its C functions directly,
// because the package's loader has one context per module and no way to restore a snapshot in place.
//
// It is isolated from the machine: it gets its clock from us, has a fixed amount of memory, and counts its steps
// (web/generator/engine/meter.mjs). We rarely free anything, because every run starts by restoring a snapshot.

import { CApi, type Context, type Handle } from './c-api';
import { type HeapObject, Reader, type Value } from './values';

const PAGE_BYTES = 1 << 16;
/** The C stack comes first in the memory, and grows toward address 0. */
const C_STACK_BYTES = 1 << 20;
/** The maximum that web/generator/engine/interpreter.mjs gives the memory. */
declare const MEMORY_PAGES: number;
/** How much of the C stack a program may use. It must overflow before the browser's stack, whose size varies. */
const STACK_BYTES = 175_000;
/** The first garbage collection of a run is due when the heap has grown by this much, so most runs need none. */
const GC_HEADROOM_BYTES = 4 << 20;
/** The flag with which serialization keeps an object that occurs twice as one. */
const KEEP_REFERENCES = 8;
const MAX_COMPILED_SCRIPTS = 8;

type Resource = '' | 'steps' | 'memory';

/** An exception inside the interpreter. */
export class Thrown {
  constructor(readonly value: Handle) {}
}

export class QuickJs {
  /** The simulated time in milliseconds, which `Date` reports. */
  now = 0;
  /**
   * When `steps` falls below this, the program is interrupted with an error that tells us its line. If it still runs
   * until `steps` is negative, the WebAssembly module traps.
   */
  reserve = 0;
  /** Implements the functions that hostFunction() creates. Arguments are read on demand. */
  onHostCall: (argument: (index: number) => Value, count: number) => string | undefined = () => undefined;
  /** Called when a promise without a handler is rejected, and again if it gets a handler later. */
  onRejection: (promise: HeapObject, isHandled: boolean) => void = () => {};
  /** How many steps are left. The interpreter counts it down as it runs. */
  readonly steps: WebAssembly.Global;
  private readonly api: CApi;
  private readonly c: CApi['c'];
  private readonly reader: Reader;
  private readonly stackPointer: WebAssembly.Global;
  /** Nonzero once malloc() has asked for more memory, which it never gets. */
  private readonly wantsMemory: WebAssembly.Global;
  private readonly runtime: number;
  private readonly undefinedValue: Handle;
  /** The address of eight scratch bytes, for a C argument or result. */
  private readonly scratch: number;
  /** The bytecode of scripts by their text. Loading it is many times faster than compiling. */
  private readonly compiled = new Map<string, Uint8Array>();
  private selected: Context = 0;
  private limitReached: Resource = '';
  private isReading = false;

  static async open(wasm: BufferSource | WebAssembly.Module): Promise<QuickJs> {
    const compiled = wasm instanceof WebAssembly.Module ? wasm : await WebAssembly.compile(wasm);
    let js: QuickJs | undefined;
    const unsupported = () => {
      throw new Error('QuickJS made a system call');
    };
    const implemented: WebAssembly.ModuleImports = {
      host_interrupt: () => js?.mustStop() ?? 0,
      host_call: (_name: number, _length: number, _this: Handle, count: number, values: number) =>
        js!.hostCall(count, values),
      host_promise_rejection: (promise: Handle, reason: Handle, isHandled: number) =>
        js!.trackRejection(promise, reason, isHandled !== 0),
      host_get_timezone_offset: () => 0,
      clock_time_get: (_clock: number, _precision: bigint, time: number) => (
        js?.api.view.setBigInt64(time, BigInt(js.now) * 1_000_000n, true), 0
      ),
      // Leaves the buffer as it is, so that hash seeds are the same on every machine.
      random_get: () => 0,
    };
    const imports: WebAssembly.Imports = {};
    for (const { module, name } of WebAssembly.Module.imports(compiled))
      (imports[module] ??= {})[name] = implemented[name] ?? unsupported;
    return (js = new QuickJs((await WebAssembly.instantiate(compiled, imports)).exports));
  }

  private constructor(exports: WebAssembly.Exports) {
    this.steps = exports.steps as WebAssembly.Global;
    this.stackPointer = exports.stack as WebAssembly.Global;
    this.wantsMemory = exports.wantsMemory as WebAssembly.Global;
    claimMemory(exports);
    this.wantsMemory.value = 0;
    this.api = new CApi(exports);
    const c = (this.c = this.api.c);
    c.qjs_init!();
    c.qjs_set_max_stack_size!(STACK_BYTES);
    c.qjs_set_interrupt_handler!(1);
    c.qjs_set_promise_rejection_handler!(1);
    this.runtime = c.qjs_get_runtime_ptr!();
    this.undefinedValue = c.qjs_get_undefined!();
    this.scratch = this.api.allocate(8);
    const context = c.qjs_get_context_ptr!();
    this.reader = new Reader(this.api, context, (code) => this.api.valueAt(this.evaluate(context, code, 'reader')));
  }

  /** The resource that has run out since the snapshot was restored, if any. */
  get exhausted(): Resource {
    return (this.limitReached ||= this.wantsMemory.value ? 'memory' : '');
  }

  set exhausted(resource: Resource) {
    this.limitReached = resource;
  }

  /** Returns a function that restores the current state, even after a trap. */
  snapshot(): () => void {
    const { bytes } = this.api;
    this.c.qjs_run_gc!();
    this.c.qjs_set_gc_threshold!(this.c.qjs_get_allocated_size!() + GC_HEADROOM_BYTES);
    // The last pages hold nothing but the marker with which malloc() ends its heap.
    const words = new Uint32Array(bytes.buffer, 0, (bytes.length - 4 * PAGE_BYTES) / 4);
    let used = words.length;
    while (!words[used - 1]) used--;
    const saved = bytes.slice(C_STACK_BYTES, 4 * used);
    return () => {
      bytes.set(saved, C_STACK_BYTES);
      this.resetCounters(0);
      this.wantsMemory.value = this.selected = 0;
      this.limitReached = '';
    };
  }

  /** Sets the step counter and resets the stack pointer, which a trap doesn't unwind. */
  resetCounters(steps: number): void {
    this.stackPointer.value = C_STACK_BYTES;
    this.steps.value = steps;
  }

  // Some of QuickJS's functions recurse without checking their depth. Then either the C stack or the browser's runs
  // out. Firefox reports the latter as an InternalError.
  /** Whether a trap means that the program nested something too deeply. Call this before resetCounters(). */
  isStackOverflow(trap: unknown): boolean {
    if (this.stackPointer.value < PAGE_BYTES) return true;
    return trap instanceof Error && /^(Range|Internal)Error: .*(call stack|recursion)/.test(String(trap));
  }

  /** Passes a context's `globalThis` to `read`, which costs the program no steps. */
  readGlobals<Result>(context: Context, read: (globals: HeapObject) => Result): Result {
    return this.reading(() => read(this.reader.take(this.c.JS_GetGlobalObject(context)) as HeapObject));
  }

  /** Creates a fresh set of globals with all the built-ins. */
  newContext(): Context {
    const context = this.c.JS_NewContext(this.runtime);
    if (!context) throw new Error('out of memory');
    return context;
  }

  /** Creates a function that code in the interpreter can call to reach onHostCall. */
  hostFunction(context: Context): Handle {
    this.select(context);
    return this.api.withCString('host', (name, length) => this.c.qjs_new_host_function!(name, length, 0));
  }

  /**
   * Whether the code compiles. evaluate() may reuse the result. A failure can leave the memory inconsistent, so restore
   * the snapshot afterward.
   */
  compile(context: Context, code: string, file: string): boolean {
    const { api, scratch } = this;
    this.select(context);
    try {
      const address = api.withCString(code, (text, length) =>
        api.withCString(file, (name) => this.c.qjs_compile!(text, length, name, 0, 0, scratch)),
      );
      if (!address) return false;
      // The oldest are our own scripts, which stay.
      if (this.compiled.size === MAX_COMPILED_SCRIPTS) this.compiled.delete([...this.compiled.keys()].at(-1)!);
      this.compiled.set(code, api.bytes.slice(address, address + api.word(scratch)));
      return true;
    } catch {
      return false; // evaluate() will meet the same trap, and its caller reports it.
    }
  }

  /** Runs a script and returns its result. Like call(), runMicrotasks() and copy(), it throws a Thrown if the code does. */
  evaluate(context: Context, code: string, file: string): Handle {
    const { api, c } = this;
    const bytecode = this.compiled.get(code);
    this.select(context);
    if (!bytecode) {
      return this.orThrow(
        api.withCString(code, (text, length) => api.withCString(file, (name) => c.qjs_eval!(text, length, name, 0))),
      );
    }
    const address = api.allocate(bytecode.length);
    api.bytes.set(bytecode, address);
    const result = c.qjs_eval_bytecode!(address, bytecode.length);
    c.wasm_free!(address);
    return this.orThrow(result);
  }

  call(context: Context, callee: Handle, argument?: Handle): Handle {
    this.select(context);
    this.api.view.setUint32(this.scratch, argument ?? 0, true);
    return this.orThrow(this.c.qjs_call!(callee, this.undefinedValue, argument ? 1 : 0, this.scratch));
  }

  runMicrotasks(): void {
    const { c } = this;
    while (c.qjs_is_job_pending!()) {
      // An async function swallows the interrupt, so check for it here too.
      if (c.qjs_execute_pending_job!() < 0 || this.limitReached) throw new Thrown(c.qjs_get_exception!());
    }
  }

  /** Copies a tree of plain data to another context. It may fail if an object occurs twice. */
  copy(value: Handle, from: Context, to: Context): Handle {
    const { api, c, scratch } = this;
    const address = c.JS_WriteObject(from, scratch, api.valueAt(value), KEEP_REFERENCES);
    if (!address) throw new Thrown(c.qjs_get_exception!());
    const copy = api.allocate(8);
    api.view.setBigInt64(copy, c.JS_ReadObject(to, address, api.word(scratch), KEEP_REFERENCES), true);
    c.js_free(from, address);
    return this.orThrow(copy);
  }

  /** Returns `list[index]`. */
  item(context: Context, list: Handle, index: number): Handle {
    this.select(context);
    return this.c.qjs_get_prop_uint32!(list, index);
  }

  /** Creates a string in the interpreter. */
  string(context: Context, text: string): Handle {
    this.select(context);
    return this.orThrow(this.api.withCString(text, this.c.qjs_new_string!));
  }

  /** Converts a value to a string and frees it. */
  takeString(context: Context, value: Handle): string {
    const { api, c, scratch } = this;
    const address = c.JS_ToCStringLen2(context, scratch, api.valueAt(value), 0);
    const length = address && api.word(scratch);
    const text = length ? api.text(address, length) : '';
    c.JS_FreeCString(context, address);
    this.free(value);
    return text;
  }

  free(value: Handle): void {
    this.c.qjs_free_value!(value);
  }

  private select(context: Context): void {
    if (context !== this.selected) this.c.qjs_set_runtime_and_context!(this.runtime, (this.selected = context));
  }

  private orThrow(result: Handle): Handle {
    if (!result) throw new Error('out of memory');
    if (this.c.qjs_is_exception!(result)) throw new Thrown(this.c.qjs_get_exception!());
    return result;
  }

  /** Runs `read` outside the program's limits. */
  private reading<Result>(read: () => Result): Result {
    const [steps, wantedMemory, context] = [this.steps.value, this.wantsMemory.value, this.selected];
    this.steps.value = 2 ** 31 - 1;
    this.isReading = true;
    this.reader.forgetKeys();
    this.select(this.reader.context);
    try {
      return read();
    } finally {
      this.select(context);
      this.isReading = false;
      this.wantsMemory.value = wantedMemory;
      this.steps.value = steps;
    }
  }

  private hostCall(count: number, values: number): Handle {
    const { api } = this;
    const argument = (index: number) => (index < count ? this.reader.read(api.word(values + 4 * index)) : undefined);
    const result = this.reading(() => this.onHostCall(argument, count));
    return result === undefined ? this.c.qjs_get_undefined!() : this.string(this.selected, result);
  }

  private trackRejection(promise: Handle, reason: Handle, isHandled: boolean): void {
    if (!promise || !reason) return; // The memory is full.
    this.reading(() => this.onRejection(this.reader.read(promise) as HeapObject, isHandled));
    this.c.qjs_free_value!(promise);
    this.c.qjs_free_value!(reason);
  }

  /** QuickJS polls this while it runs. Returning 1 interrupts the program. */
  private mustStop(): number {
    if (this.isReading) return 0;
    if (this.steps.value < this.reserve) this.exhausted ||= 'steps';
    return this.exhausted ? 1 : 0;
  }
}

/** Hands all of the memory to malloc() at once. A memory can't shrink, so growing it later would outlast a snapshot. */
function claimMemory(exports: WebAssembly.Exports): void {
  const c = exports as unknown as CApi['c'];
  const memory = exports.memory as WebAssembly.Memory;
  const sparePages = () => MEMORY_PAGES - memory.buffer.byteLength / PAGE_BYTES;
  c._initialize();
  c.wasm_free!(c.wasm_malloc!((sparePages() - 1) * PAGE_BYTES));
  memory.grow(sparePages());
}

// What interpreter.ts needs from a build of QuickJS. There are two: quickjs.ts, and released/quickjs.ts for older links.
//
// A sandbox is isolated from the machine: it gets its clock from us, has a fixed amount of memory, and counts its steps
// (web/generator/engine/meter.mjs). We rarely free anything, because every run starts by restoring a snapshot.

import type { HeapObject, Value } from './values';

/** The address of a JSContext, which is one set of globals, in the interpreter's memory. */
export type Context = number;
/** The address of a JavaScript value in the interpreter's memory. */
export type Handle = number;

/** An exception inside the interpreter. */
export class Thrown {
  constructor(readonly value: Handle) {}
}

export interface Sandbox {
  /** The simulated time in milliseconds, which `Date` reports. */
  now: number;
  /** How many steps are left. The interpreter counts it down as it runs. */
  readonly steps: WebAssembly.Global;
  /**
   * When `steps` falls below this, the program is interrupted with an error that tells us its line. If it still runs
   * until `steps` is negative, the WebAssembly module traps.
   */
  reserve: number;
  /** The resource that has run out since the snapshot was restored, if any. */
  exhausted: '' | 'steps' | 'memory';
  /** Implements the functions that hostFunction() creates. Arguments are read on demand. */
  onHostCall: (argument: (index: number) => Value, count: number) => string | undefined;
  /** Called when a promise without a handler is rejected, and again if it gets a handler later. */
  onRejection: (promise: HeapObject, isHandled: boolean) => void;

  /** Returns a function that restores the current state, even after a trap. */
  snapshot(): () => void;
  /** Sets the step counter and resets the stack pointer, which a trap doesn't unwind. */
  resetCounters(steps: number): void;
  /** Whether a trap means that the program nested something too deeply. Call this before resetCounters(). */
  isStackOverflow(trap: unknown): boolean;
  /** Passes a context's `globalThis` to `read`, which costs the program no steps. */
  readGlobals<Result>(context: Context, read: (globals: HeapObject) => Result): Result;

  /** Creates a fresh set of globals with all the built-ins. */
  newContext(): Context;
  /** Creates a function that code in the interpreter can call to reach onHostCall. */
  hostFunction(context: Context): Handle;
  /**
   * Whether the code compiles. evaluate() may reuse the result. A failure can leave the memory inconsistent, so restore
   * the snapshot afterward.
   */
  compile(context: Context, code: string, file: string): boolean;
  /** Runs a script and returns its result. Like call(), runMicrotasks() and copy(), it throws a Thrown if the code does. */
  evaluate(context: Context, code: string, file: string): Handle;
  call(context: Context, callee: Handle, argument?: Handle): Handle;
  runMicrotasks(context: Context): void;
  /** Copies a tree of plain data to another context. It may fail if an object occurs twice. */
  copy(value: Handle, from: Context, to: Context): Handle;
  /** Returns `list[index]`. */
  item(context: Context, list: Handle, index: number): Handle;
  /** Creates a string in the interpreter. */
  string(context: Context, text: string): Handle;
  /** Converts a value to a string and frees it. */
  takeString(context: Context, value: Handle): string;
  free(context: Context, value: Handle): void;
}

/** Runs a program on every node, in one sandbox. */
export interface Runtime {
  readonly js: Sandbox;
  /** Forgets the previous run. If it `isSilent`, nobody will read its output. */
  begin(nodeIds: string[], program: string, isSilent: boolean): void;
  /** Starts a node, delivers a message or fires a timer, and returns the effects. */
  handle(call: string): string;
  contextOf(nodeId: string): Context;
}

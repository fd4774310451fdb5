// Runs a learner's program on the core's simulated cluster. Each call (start a node, deliver a message, fire a timer)
// arrives as a line of text, and its effects, such as messages to send, go back as text (core/workload/program.hpp).
// Every node has its own globals. Every run starts from the same memory snapshot, so a program runs out of steps or
// memory at the same point on every machine.

import type { Context, Handle } from './c-api';
import { describeThrown, NodeConsole } from './console';
import { unwrapDownload } from './downloaded';
import { translateError } from './errors';
import { HeapObject, type Value } from './values';
import { addLineMarkers } from './lines';
import { asScript } from './modules';
import { explainName } from './name-errors';
import { fitLine, Output } from './output';
import { type QuickJs, Thrown } from './quickjs';
import { explainSyntaxError } from './syntax-errors';
import { explainUnsupported, explainUnsupportedSyntax } from './unsupported';
import { sayInOneLine } from '../words';

/** The bundled source of inside.ts and node-js.ts. */
declare const SCRIPTS: { inside: string; nodeJs: string };

/**
 * The step limits for one call and for a whole run. A step takes 5 to 15 ns. The reserve allows extra steps after an
 * interrupt, to find the line at which the program stopped.
 */
const STEPS = { call: 20_000_000, run: 1_000_000_000, reserve: 5_000_000 };
/** How many ready-made nodes the snapshot contains. Each start or restart uses one, and creating one is slow. */
const PREBUILT_NODES = 10;

/** The globals that node-js.ts adds. Loading it takes time, so we do that only for a program that mentions one. */
const NODE_JS_GLOBALS = /\b(require|process|crypto|structuredClone|(set|clear)Immediate|module|exports|global)\b/;

/** The functions that inside.ts exports from a node's context, in their order. */
const ENTRY_POINTS = ['enter', 'leave', 'fail', 'getDisk', 'setDisk', 'getErrorLine', 'getInternals'] as const;

type Node = { context: Context } & Record<(typeof ENTRY_POINTS)[number], Handle>;

interface ProgramError {
  /** The line in the learner's program, or 0 if it is unknown. */
  line: number;
  message: string;
}

/**
 * An error that never reached inside.ts's error handler: an unhandled promise rejection, or a likely bug that the
 * program may have caught itself.
 */
interface UnreportedError extends ProgramError {
  /** The address of the promise that it rejected, if nothing has handled that promise. */
  promise?: number;
}

const wrapScript = (script: string) =>
  `((host) => { 'use strict'; const functions = []; ${script}; return functions; })`;

function toProgramError(thrown: Value): ProgramError {
  const stack = thrown instanceof HeapObject ? thrown.get('stack') : undefined;
  const line = typeof stack === 'string' ? Number(/\d+/.exec(stack)) : 0;
  return { line, message: describeThrown(thrown) };
}

export class Interpreter {
  private readonly prebuiltNodes: Node[];
  private readonly restoreSnapshot: () => void;
  private readonly nodes = new Map<string, Node>();
  private readonly consoles = new Map<string, NodeConsole>();
  private unusedNodes: Node[] = [];
  private nodeIds = '';
  /**
   * `given` is what the learner wrote, and `text` is that as a plain script. `code` is the same with line markers, and
   * `sourceLines` is JSON (see lines.ts).
   */
  private program = { given: '', text: '', code: '', sourceLines: '[]' };
  /** The members of our modules that the program has looked for in vain during this run. */
  private readonly missing = new Set<string>();
  private stepsLeft = 0;
  private output = new Output();

  stepsOfLastCall = 0;

  // These describe the call in progress.
  private nodeId = '';
  private failure: ProgramError | undefined;
  private unreportedErrors: UnreportedError[] = [];
  /** What the program needs and we lack. */
  private unsupported: string | undefined;

  constructor(private readonly js: QuickJs) {
    js.onHostCall = (argument, count) => this.hostCall(argument, count);
    js.onRejection = (promise, isHandled) => this.trackRejection(promise, isHandled);
    js.resetCounters(STEPS.run);
    const context = js.newContext();
    for (const script of Object.values(SCRIPTS)) js.compile(context, wrapScript(script), 'inside');
    this.prebuiltNodes = Array.from({ length: PREBUILT_NODES }, () => this.newNode());
    this.restoreSnapshot = js.snapshot();
  }

  /** Starts a node, delivers a message or fires a timer, and returns the effects. */
  handle(call: string): string {
    const [kind, nodeId, ms] = call.split('\t', 3) as [string, string, string];
    const { js } = this;
    const allowedSteps = Math.min(STEPS.call, this.stepsLeft) + STEPS.reserve;
    js.steps.value = allowedSteps;
    js.reserve = STEPS.reserve;
    js.now = Number(ms);
    this.nodeId = nodeId;
    this.failure = this.unsupported = undefined;
    this.unreportedErrors = [];
    let effects = '';
    try {
      effects = this.dispatch(call, kind);
    } catch (trap) {
      if (js.steps.value < 0) js.exhausted ||= 'steps';
      // A Thrown gets here if the disk couldn't be copied.
      if (!js.exhausted && !(trap instanceof Thrown) && !js.isStackOverflow(trap))
        return `${this.output.take()}fail\tinternal\t0\t${fitLine(String(trap))}\n`;
      const message = sayInOneLine(trap instanceof Thrown ? 'badDisk' : 'tooDeep');
      this.failure = { line: this.lineAfterTrap(), message };
    }
    this.stepsOfLastCall = allowedSteps - js.steps.value;
    this.stepsLeft -= this.stepsOfLastCall;
    if (this.stepsLeft < 0) js.exhausted ||= 'steps';
    if (js.exhausted) {
      // The core advises differently if this call was cut short only because earlier ones had used so much.
      const limit = js.exhausted === 'steps' && allowedSteps < STEPS.call + STEPS.reserve ? 'run' : '';
      return `${this.output.take()}fail\t${js.exhausted}\t${this.failure?.line ?? 0}\t${limit}\n`;
    }
    if (!this.failure && this.unreportedErrors.length) this.reportRemainingErrors();
    const unsupported = this.unsupported ?? this.findUnsupported(kind === 'start');
    if (unsupported) effects += `unsupported\t${fitLine(unsupported)}\n`;
    if (this.failure) {
      const { line } = this.failure;
      const message = translateError(this.failure.message);
      const explain = kind === 'start' && message.startsWith('SyntaxError') ? explainSyntaxError : explainName;
      const text = explain(message, this.program.text, line) ?? message;
      effects += `fail\terror\t${line}\t${fitLine(text)}\n`;
    }
    return this.output.take() + effects;
  }

  contextOf(nodeId: string): Context {
    return this.nodes.get(nodeId)!.context;
  }

  /** Forgets the previous run. */
  begin(nodeIds: string[], text: string, maxOutputLines: number): void {
    if (text !== this.program.given) this.prepareProgram(text);
    this.restoreSnapshot();
    this.missing.clear();
    this.nodes.clear();
    this.unusedNodes = [...this.prebuiltNodes];
    this.nodeIds = nodeIds.join();
    this.stepsLeft = STEPS.run;
    this.output = new Output(maxOutputLines);
  }

  /** An error that the program caught counts too, because it may be why the run fails later. */
  private findUnsupported(whileLoading: boolean): string | undefined {
    const { failure, program } = this;
    if (whileLoading && failure?.message.startsWith('SyntaxError'))
      return explainUnsupportedSyntax(program.text, failure.line);
    for (const { message, line } of failure ? [failure] : this.unreportedErrors) {
      const reason = explainUnsupported(message, program.text, line, this.missing);
      if (reason) return reason;
    }
    return undefined;
  }

  private prepareProgram(given: string): void {
    const { program, skippedLines } = unwrapDownload(given);
    const text = asScript('\n'.repeat(skippedLines) + program);
    const { code, sourceLines } = addLineMarkers(text);
    this.restoreSnapshot();
    this.js.resetCounters(STEPS.call + STEPS.reserve);
    // If the marked code doesn't compile, run the original text, so that the syntax error describes what the learner
    // wrote. This can happen because the parser that places the markers is more lenient than QuickJS.
    const compiles = this.js.compile(this.prebuiltNodes[0]!.context, code, 'program');
    this.program = {
      given,
      text,
      code: compiles ? code : text,
      sourceLines: JSON.stringify(compiles ? sourceLines : []),
    };
  }

  /** Passes a call to the current node, and returns the messages and timers that it produced. */
  private dispatch(call: string, kind: string): string {
    const { js, program } = this;
    const isStart = kind === 'start';
    const { context, enter, leave, fail, getInternals } = isStart ? this.start() : this.nodes.get(this.nodeId)!;
    try {
      const line = js.string(context, isStart ? `${call}\t${this.nodeIds}\t${program.sourceLines}` : call);
      js.free(js.call(context, enter, line));
      js.free(line);
      if (isStart && NODE_JS_GLOBALS.test(program.text))
        js.call(context, this.loadScript(context, SCRIPTS.nodeJs)(0), js.call(context, getInternals));
      if (isStart) js.evaluate(context, program.code, 'program');
      js.runMicrotasks();
    } catch (thrown) {
      if (!(thrown instanceof Thrown)) throw thrown;
      js.call(context, fail, thrown.value);
    }
    return js.takeString(context, js.call(context, leave));
  }

  /** Implements `host` of inside.ts. */
  private hostCall(argument: (index: number) => Value, count: number): string | undefined {
    const request = argument(0) as string;
    if (request === 'describe') return describeThrown(argument(1));
    if (request === 'fail') {
      this.failure ??= { line: argument(1) as number, message: describeThrown(argument(2)) };
    } else if (request === 'suspect') {
      this.unreportedErrors.push(toProgramError(argument(1)));
    } else if (request === 'unsupported') {
      this.unsupported ??= translateError(argument(1) as string);
    } else if (request === 'missing') {
      if (this.missing.size < 100) this.missing.add(argument(1) as string);
    } else if (this.output.isFull) {
      // A program may print millions of lines, so don't even read them.
    } else if (request === 'errorReply') {
      const values = { code: String(argument(1)), error: translateError(argument(2) as string) };
      this.output.print(sayInOneLine('uncaught', values));
    } else {
      const values = Array.from({ length: count - 1 }, (_, i) => argument(i + 1));
      this.consoles.get(this.nodeId)!.call(request, values, this.js.now);
    }
    return undefined;
  }

  private trackRejection(promise: HeapObject, isHandled: boolean): void {
    if (isHandled) {
      // An earlier promise may have been freed at the same address, so search from the end.
      const index = this.unreportedErrors.map((error) => error.promise).lastIndexOf(promise.address);
      if (index >= 0) this.unreportedErrors.splice(index, 1);
      return;
    }
    const { result } = promise.promise;
    // An error with a code is part of the protocol, such as the timeout of an RPC whose reply nobody needs.
    if (result instanceof HeapObject && Number.isInteger(result.get('code'))) return;
    if (this.unreportedErrors.length < 100)
      this.unreportedErrors.push({ ...toProgramError(result), promise: promise.address });
  }

  /**
   * Reports this call's unreportedErrors. An unhandled TypeError, ReferenceError or RangeError ends the run.
   * Other rejections are only printed, as in a downloaded program. Errors of those three types that the program caught
   * are printed too, because its `catch` was probably meant for timeouts.
   */
  private reportRemainingErrors(): void {
    const { unreportedErrors, program } = this;
    const bug = unreportedErrors.find(
      ({ promise, message }) => promise && /^(Type|Reference|Range)Error\b/.test(message),
    );
    if (bug) {
      this.failure = bug;
      return;
    }
    // Whether the error's line constructs it, as in `new TypeError(…)`, without throwing it.
    const wasOnlyCreated = ({ line }: UnreportedError) =>
      /^(?!.*\b(throw|reject)).*\b(Type|Reference|Range)Error\(/.test(program.text.split('\n')[line - 1] ?? '');
    const lines = unreportedErrors
      .filter((error) => error.promise || !wasOnlyCreated(error))
      .map(({ line, message }) =>
        sayInOneLine(line ? 'hiddenError' : 'unhandledRejection', { line, error: translateError(message) }),
      );
    for (const line of new Set(lines)) this.output.print(line);
  }

  /**
   * Returns the line that was running before a WebAssembly trap aborted the interpreter, or 0. The memory may be
   * inconsistent by then, but reading one number nearly always works.
   */
  private lineAfterTrap(): number {
    try {
      const { context, getErrorLine } = this.nodes.get(this.nodeId)!;
      this.js.resetCounters(STEPS.reserve);
      return Number(this.js.takeString(context, this.js.call(context, getErrorLine))) || 0;
    } catch {
      return 0;
    }
  }

  /** Starts or restarts the current node. */
  private start(): Node {
    const previous = this.nodes.get(this.nodeId);
    const node = this.unusedNodes.pop() ?? this.newNode();
    this.nodes.set(this.nodeId, node);
    this.consoles.set(this.nodeId, new NodeConsole(this.output));
    if (previous) this.js.call(node.context, node.setDisk, this.copyDisk(previous, node.context));
    return node;
  }

  private copyDisk(previous: Node, context: Context): Handle {
    const { js } = this;
    const disk = js.call(previous.context, previous.getDisk);
    try {
      return js.copy(disk, previous.context, context);
    } catch (thrown) {
      if (!(thrown instanceof Thrown) || js.exhausted) throw thrown;
      return js.call(context, this.loadScript(context, SCRIPTS.nodeJs)(1), disk);
    }
  }

  private newNode(): Node {
    const context = this.js.newContext();
    const at = this.loadScript(context, SCRIPTS.inside);
    return { context, ...Object.fromEntries(ENTRY_POINTS.map((name, i) => [name, at(i)])) } as Node;
  }

  /** Runs one of our own scripts. The result gives access to what the script pushed onto `functions`. */
  private loadScript(context: Context, script: string): (index: number) => Handle {
    const { js } = this;
    const functions = js.call(context, js.evaluate(context, wrapScript(script), 'inside'), js.hostFunction(context));
    return (index) => js.item(context, functions, index);
  }
}

// Runs inside the interpreter, once per node, and provides `node`, timers, random numbers and `console` to the program.
// The core sends calls (start, a message, a timer) and gets back effects (messages to send, timers to set), both as lines
// of text. See core/workload/program.hpp. Error messages are always English here; errors.ts translates them.

import { fill } from '../../common/fill.mjs';
import { badBody, badDest, badHandler, badRequest, badTimer, noHandler, rpcError, rpcTimeOut } from './texts.json';

/** interpreter.ts takes its entry points from this array, in the order of its ENTRY_POINTS. */
declare const functions: Callback[];

/**
 * Calls out of the interpreter, to Interpreter.hostCall(). `request` is the name of a console method, or 'describe'
 * (format a value), 'errorReply' (log an error reply), 'fail' (end the run) or 'suspect' (report a likely bug).
 * node-js.ts makes two more.
 */
declare function host(request: string, ...values: unknown[]): string;

interface Body {
  type?: string;
  msg_id?: number;
  in_reply_to?: number;
  code?: number;
  text?: string;
}
interface Request {
  src: string;
  dest: string;
  body: Body;
}
type Callback = (...values: never[]) => unknown;

/** What node-js.ts builds on. */
export type Internals = typeof internals;

/** Error codes of the Maelstrom protocol. */
const [TIMEOUT, NOT_SUPPORTED] = [0, 10];
/** The default timeout of node.rpc(). It is shorter than a client's timeout, so the error still reaches the client. */
const RPC_TIMEOUT_MS = 500;
/** The timeout in the library of Maelstrom's demos. */
const DEMO_RPC_TIMEOUT_MS = 1000;
const CONSOLE_METHODS =
  'assert clear count countReset debug dir dirxml error group groupCollapsed groupEnd info log profile profileEnd table time timeEnd timeLog timeStamp trace warn';

const { parse, stringify } = JSON;
const nativeQueueMicrotask = queueMicrotask;
const handlers = new Map<string, { line: number; callback: (request: Request) => unknown }>();
const pendingRpcs = new Map<number, (answer: Body) => void>();
const timers = new Map<number, () => void>();
/** A cache of the destinations that have passed isName(). Regular expressions are too slow to run for every message. */
const validNames = new Set<string>();
/** The effects of the current call so far, one per line. */
let effects = '';
let seed = 0;
let lastMessageId = 0;
let lastTimerId = 0;
let rpcTimeoutMs = RPC_TIMEOUT_MS;
/** Gets each message first, and returns whether it has dealt with it. */
let interceptor: ((request: Request) => boolean) | undefined;
/**
 * The line to report for an error that has none of its own: that of the latest Error created in this call, or else that
 * of the message handler.
 */
let fallbackErrorLine = 0;
/** The latest TypeError, ReferenceError or RangeError created in this call, even if the program caught it. */
let likelyBug: Error | undefined;
/**
 * Maps a line of the running code to the learner's line (see lines.ts). It stays a JSON string until an error needs it.
 */
let sourceLines: string | number[] = [];

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const hasErrorCode = (error: unknown): error is { code: number; message?: unknown; text?: unknown } =>
  isObject(error) && Number.isInteger(error.code);
const lineOf = (error: unknown) => (error instanceof Error ? Number(/\d+/.exec(error.stack!)) : 0);
const isName = (text: unknown): text is string => typeof text === 'string' && /^[ -~]+$/.test(text);

/** Serializes a value as JSON with sorted keys, so that the sim's checker can compare values as text. */
function canonicalJson(value: unknown): string {
  if (!isObject(value)) return stringify(value);
  if (Array.isArray(value)) return value.some(isObject) ? `[${value.map(canonicalJson)}]` : stringify(value);
  return `{${Object.keys(value)
    .sort()
    .map((name) => `${stringify(name)}:${canonicalJson(value[name])}`)}}`;
}

function send(dest: string, body: Body): void {
  if (!validNames.has(dest) && !isName(dest)) throw new TypeError(fill(badDest, { given: host('describe', dest) }));
  validNames.add(dest);
  if (typeof body?.type !== 'string') throw new TypeError(badBody);
  const json = stringify(body);
  let line = `send\t${dest}\t${json}`;
  // List the members that the core reads: only `type` for another node (n1, n2, …), and all of them otherwise.
  if (dest[0] === 'n') line += `\ttype\t${stringify(body.type)}`;
  else {
    const members = parse(json);
    for (const name in members) line += `\t${stringify(name).slice(1, -1)}\t${canonicalJson(members[name])}`;
  }
  effects += `${line}\n`;
}

const node = {
  id: '',
  ids: [] as string[],
  disk: {} as unknown,
  /** node-states.ts reads this and `disk`. */
  shown: undefined as unknown,
  send,

  show(state: unknown): void {
    node.shown = state;
  },

  on(type: string, handler: (request: Request) => unknown): void {
    if (typeof type !== 'string' || typeof handler !== 'function') throw new TypeError(badHandler);
    handlers.set(type, { line: lineOf(new Error()), callback: handler });
  },

  reply(request: Request, body: Body): void {
    if (!request?.src || !request.body) throw new TypeError(badRequest);
    if (request.body.type !== 'init') send(request.src, { ...body, in_reply_to: request.body.msg_id! });
  },

  rpc(dest: string, body: Body, ms = rpcTimeoutMs): Promise<Body> {
    const id = ++lastMessageId;
    send(dest, { ...body, msg_id: id });
    return new Promise((resolve, reject) => {
      const settle = (answer: Body) => {
        pendingRpcs.delete(id);
        clearTimer(timer);
        if (answer.type !== 'error') return resolve(answer);
        const { code, text = fill(rpcError, { dest, code: String(code) }) } = answer;
        reject(Object.assign(new Error(text), { type: 'error', code, text }));
      };
      const timer = setTimer(
        false,
        () => settle({ type: 'error', code: TIMEOUT, text: fill(rpcTimeOut, { dest, ms: String(ms) }) }),
        ms,
      );
      pendingRpcs.set(id, settle);
    });
  },

  // The rest are the names that Maelstrom's JavaScript demos use.
  nodeId: (): string => node.id,
  nodeIds: (): string[] => node.ids,
  newMsgId: () => ++lastMessageId,
  main() {},

  async retryRPC(dest: string, body: Body): Promise<Body> {
    for (;;) {
      try {
        return await node.rpc(dest, body);
      } catch (error) {
        if (!hasErrorCode(error)) throw error;
      }
    }
  },
};

function setTimer(repeats: boolean, callback: Callback, ms?: number, ...values: never[]): number {
  if (typeof callback !== 'function') throw new TypeError(badTimer);
  const id = ++lastTimerId;
  const setEffect = `set\t${id}\t${Math.min(Math.max(Math.ceil(Number(ms)) || 1, 1), 2 ** 31)}\n`;
  effects += setEffect;
  timers.set(id, () => {
    if (repeats) effects += setEffect;
    else timers.delete(id);
    runGuarded(() => callback(...values));
  });
  return id;
}

function clearTimer(id: number): void {
  if (timers.delete(id)) effects += `clear\t${id}\n`;
}

function deliver(request: Request): void {
  if (interceptor?.(request)) return;
  const { body, src } = request;
  const handler = handlers.get(body.type!);
  if (body.in_reply_to !== undefined) {
    const settle = pendingRpcs.get(body.in_reply_to);
    // A program may match replies to its requests itself, so one that no RPC awaits goes to its handler.
    if (settle || !handler) return settle?.(body);
  }
  if (body.type === 'init') send(src, { type: 'init_ok', in_reply_to: body.msg_id! });
  fallbackErrorLine = handler?.line ?? 0;
  if (handler) runGuarded(handler.callback, request);
  else if (body.type === 'topology') node.reply(request, { type: 'topology_ok' });
  else if (body.type !== 'init') replyWithError(request, NOT_SUPPORTED, fill(noHandler, { type: body.type! }));
}

function runGuarded(callback: (request: Request) => unknown, request?: Request): void {
  try {
    const result = callback(request!);
    if (result instanceof Promise) result.catch((error) => handleError(error, request));
  } catch (error) {
    handleError(error, request);
  }
}

/**
 * Handles an error that the program threw. As in Maelstrom's libraries, an error with a code becomes an error reply.
 * Any other error is a bug in the program.
 */
function handleError(error: unknown, request?: Request): void {
  if (!hasErrorCode(error)) return fail(error);
  replyWithError(request, error.code, String(error.message ?? error.text ?? ''));
}

function replyWithError(request: Request | undefined, code: number, text: string): void {
  if (text) host('errorReply', code, text);
  if (request?.body.msg_id !== undefined) node.reply(request, { type: 'error', code, text });
}

function fail(error: unknown): void {
  host('fail', lineOf(error) || fallbackErrorLine, error instanceof Error ? String(error) : error);
}

/** Returns 32 pseudorandom bits, by hashing a counter with the finalizer of MurmurHash3. */
function randomBits(): number {
  let bits = (seed = (seed + 0x9e3779b9) | 0);
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}

/** Starts a call from the core: delivers a message, fires a timer or initializes the node. */
function enter(call: string): void {
  const { 0: kind, 1: name, 3: callSeed, 4: first, 5: second } = call.split('\t'); // Faster than array syntax.
  seed = +callSeed!;
  fallbackErrorLine = 0;
  likelyBug = undefined;
  if (kind === 'message') deliver({ src: first!, dest: name!, body: parse(second!) });
  else if (kind === 'timer') timers.get(Number(first))?.();
  else {
    // interpreter.ts appends two fields to a `start` call: the ids of all nodes, and sourceLines.
    Object.assign(node, { id: name, ids: first!.split(',') });
    sourceLines = second!;
    // Derive the ids from the time, so that a reply from before a restart can't match a new request.
    lastMessageId = Date.now() * 100_000;
  }
}

/** Ends the current call and returns its effects. */
function leave(): string {
  if (likelyBug) host('suspect', likelyBug);
  const all = effects;
  effects = '';
  return all;
}

interface CallSite {
  getFileName(): string;
  getLineNumber(): number;
}

Object.assign(Error, {
  // QuickJS calls this for every new Error, so it also sees the ones that the program goes on to catch.
  prepareStackTrace(error: unknown, sites: CallSite[]): string {
    const markedCodeLine = sites.find((site) => site.getFileName() === 'program')?.getLineNumber() ?? 0;
    if (typeof sourceLines === 'string') sourceLines = parse(sourceLines) as number[];
    const line = sourceLines[markedCodeLine] ?? markedCodeLine;
    fallbackErrorLine = line || fallbackErrorLine;
    if (line && [TypeError, ReferenceError, RangeError].some((kind) => error instanceof kind))
      likelyBug = error as Error;
    return `at line ${line}`;
  },
});
Math.random = () => (randomBits() * 2 ** 21 + (randomBits() >>> 11)) / 2 ** 53;
Object.assign(globalThis, {
  node,
  console: Object.fromEntries(CONSOLE_METHODS.split(' ').map((method) => [method, host.bind(null, method)])),
  // Pass anything but a function through unwrapped, so that the built-in queueMicrotask throws its usual error.
  queueMicrotask: (callback: () => unknown) =>
    nativeQueueMicrotask(typeof callback === 'function' ? () => runGuarded(() => callback()) : callback),
  performance: { now: Date.now },
  setTimeout: setTimer.bind(null, false),
  setInterval: setTimer.bind(null, true),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
});

const internals = {
  node,
  randomBits,
  runGuarded,
  interceptMessages: (intercept: (request: Request) => boolean) => void (interceptor = intercept),
  useDemoLibrary: () => ((rpcTimeoutMs = DEMO_RPC_TIMEOUT_MS), node),
};

functions.push(
  enter,
  leave,
  fail,
  () => node.disk,
  (disk: unknown) => (node.disk = disk),
  () => fallbackErrorLine,
  () => internals,
);

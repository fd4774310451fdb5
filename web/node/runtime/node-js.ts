// Runs inside the interpreter, after inside.ts, for programs that were written for Node.js. It provides `require`,
// `process`, `crypto` and the like, so that a program can use the library of Maelstrom's demos or speak the protocol itself
// on stdin and stdout. programs/maelstrom.js does the same for a downloaded program.

import { fill } from '../../common/fill.mjs';
import { clone } from './clone';
import { createCrypto } from './crypto';
import type { Internals } from './inside';
import { createStdio, EventEmitter } from './stdio';
import { noFileSystem, ownModule, unknownModule } from './texts.json';

/** interpreter.ts takes its entry points from this array. */
declare const functions: unknown[];

/**
 * Calls Interpreter.hostCall(). 'missing' names a member that the program looked for in vain, and 'unsupported' gives
 * the reason why we can't do what it asked.
 */
declare function host(request: 'missing' | 'unsupported', text: string): void;

// A program may declare this name for something else, as in `const { setTimeout } = require('timers/promises')`.
const { setTimeout } = globalThis;

function refuse(reason: string): never {
  host('unsupported', reason);
  throw new Error(reason);
}

/** Reports the members that the program reads but the object lacks. Node.js may have them. */
function watched<Module extends object>(name: string, module: Module): Module {
  const watcher = new Proxy(Object.create(Object.getPrototypeOf(module)), {
    get(inherited, member, receiver) {
      if (typeof member === 'string' && !(member in inherited)) host('missing', `${name}.${member}`);
      return Reflect.get(inherited, member, receiver);
    },
  });
  return Object.setPrototypeOf(module, watcher);
}

/** The part of `fs` that writes to stdout and stderr. Its other functions exist, but throw. */
function createFs({ stdout, stderr }: Record<'stdout' | 'stderr', { write(text: unknown): boolean }>) {
  const streams: Record<string, typeof stdout> = { 1: stdout, 2: stderr, '/dev/stdout': stdout, '/dev/stderr': stderr };
  function writeSync(file: string, text: string): number {
    (streams[file] ?? refuse(noFileSystem)).write(text);
    return text.length;
  }
  const rest = new Proxy(
    {},
    {
      get: (inherited, member) =>
        typeof member === 'symbol' || member in inherited || /^(then|default|__esModule)$/.test(member)
          ? Reflect.get(inherited, member)
          : member === 'promises'
            ? refuse(noFileSystem)
            : () => refuse(noFileSystem),
    },
  );
  return Object.setPrototypeOf({ writeSync, writeFileSync: writeSync, appendFileSync: writeSync }, rest);
}

/** The paths under which programs keep the library of Maelstrom's demos. */
const DEMO_LIBRARY = /^\.\.?\/(.*\/)?node(\.c?js)?$/;

function install(internals: Internals): void {
  const { node } = internals;
  const crypto = createCrypto(internals.randomBits);
  const { createInterface, ...streams } = createStdio(internals);
  const readline = { createInterface: () => watched('readline', createInterface()) };

  let lastNanoseconds = 0;
  /** Like a real high-resolution clock, it never returns the same time twice. */
  const nanoseconds = () => (lastNanoseconds = Math.max(lastNanoseconds + 1, Date.now() * 1e6));
  const hrtime = ([seconds, rest] = [0, 0]) => {
    const elapsed = nanoseconds() - seconds * 1e9 - rest;
    return [Math.floor(elapsed / 1e9), elapsed % 1e9];
  };
  const process = Object.assign(new EventEmitter(), streams, {
    argv: ['node', 'program.js'],
    env: {},
    // No two nodes share it, and it changes with each restart.
    pid: 100 * (Date.now() + 1) + node.ids.indexOf(node.id),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(nanoseconds()) }),
    nextTick: (callback: (...values: unknown[]) => void, ...values: unknown[]) =>
      queueMicrotask(() => callback(...values)),
  });

  const setImmediate = (callback: () => void, ...values: unknown[]) => setTimeout(callback, 0, ...values);
  const modules: Record<string, object> = {
    crypto,
    events: Object.assign(EventEmitter, { EventEmitter }),
    fs: createFs(streams),
    perf_hooks: { performance },
    process,
    readline,
    'readline/promises': readline,
    timers: { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate: clearTimeout },
    'timers/promises': {
      setTimeout: (ms: number, value: unknown) => new Promise((resolve) => setTimeout(resolve, ms, value)),
    },
    uuid: { v4: crypto.randomUUID },
  };
  const { stdin, stdout, stderr } = streams;
  const parts = { ...modules, 'process.stdin': stdin, 'process.stdout': stdout, 'process.stderr': stderr, performance };
  for (const [name, part] of Object.entries(parts)) if (!/^(fs|readline\/promises)$/.test(name)) watched(name, part);
  const module = { exports: {} };
  let library: object | undefined;

  function require(path: string): unknown {
    if (DEMO_LIBRARY.test(path)) return (library ??= watched('node', internals.useDemoLibrary()));
    const name = String(path).replace(/^node:/, '');
    if (Object.hasOwn(modules, name)) return modules[name];
    const advice = /^fs\b/.test(name) ? noFileSystem : /^[./]/.test(name) ? ownModule : unknownModule;
    return refuse(fill(advice, { name }));
  }

  Object.assign(globalThis, {
    clearImmediate: clearTimeout,
    crypto,
    exports: module.exports,
    global: globalThis,
    module,
    process,
    require: Object.assign(require, { main: module }),
    setImmediate,
    structuredClone: clone,
  });
}

functions.push(install, clone);

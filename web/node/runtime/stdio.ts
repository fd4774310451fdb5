// Standard input and output for a program that speaks Maelstrom's protocol itself. This runs inside the interpreter.
// Once the program listens to stdin, it gets every message as a line of JSON, and sends one by printing it to stdout.

import type { Internals } from './inside';

type Listener = (...values: unknown[]) => unknown;

export class EventEmitter {
  #listeners = new Map<string, Listener[]>();

  on(event: string, listener: Listener): this {
    this.#listeners.set(event, [...this.listeners(event), listener]);
    return this;
  }

  once(event: string, listener: Listener): this {
    const wrapper: Listener = (...values) => (this.off(event, wrapper), listener.apply(this, values));
    return this.on(event, Object.assign(wrapper, { listener }));
  }

  off(event: string, listener: Listener): this {
    const isOther = (each: Listener & { listener?: Listener }) => each !== listener && each.listener !== listener;
    this.#listeners.set(event, this.listeners(event).filter(isOther));
    return this;
  }

  addListener(event: string, listener: Listener): this {
    return this.on(event, listener);
  }

  removeListener(event: string, listener: Listener): this {
    return this.off(event, listener);
  }

  removeAllListeners(event?: string): this {
    if (event === undefined) this.#listeners.clear();
    else this.#listeners.delete(event);
    return this;
  }

  setMaxListeners(): this {
    return this;
  }

  listeners(event: string): Listener[] {
    return this.#listeners.get(event) ?? [];
  }

  listenerCount(event: string): number {
    return this.listeners(event).length;
  }

  emit(event: string, ...values: unknown[]): boolean {
    const listeners = this.listeners(event);
    for (const listener of listeners) listener.apply(this, values);
    return listeners.length > 0;
  }
}

/** Lets `for await` loop over the values of an event. */
function iterable<Emitter extends EventEmitter>(emitter: Emitter, event: string): Emitter {
  return Object.assign(emitter, {
    async *[Symbol.asyncIterator]() {
      const queue: unknown[] = [];
      let wake = () => {};
      emitter.on(event, (value) => (queue.push(value), wake()));
      for (;;) {
        if (!queue.length) await new Promise<void>((resolve) => (wake = resolve));
        yield queue.shift();
      }
    },
  });
}

/** Returns the message on a line of output, if it is one. */
function parseMessage(line: string) {
  try {
    const message = JSON.parse(line);
    return message?.dest && message.body ? message : undefined;
  } catch {
    return undefined;
  }
}

export function createStdio({ node, runGuarded, interceptMessages }: Internals) {
  const { log } = console;
  /** Like emit(), but an error in an async listener ends the run too. */
  const emitGuarded = (emitter: EventEmitter, event: string, value?: string) => {
    for (const listener of emitter.listeners(event)) runGuarded(() => listener.call(emitter, value));
  };

  let unread: string | null = null;
  const stdin = Object.assign(iterable(new EventEmitter(), 'data'), {
    setEncoding: () => stdin,
    resume: () => stdin,
    fd: 0,
    read: () => [unread, (unread = null)][0],
  });
  const isListening = () => stdin.listenerCount('data') + stdin.listenerCount('readable') > 0;
  interceptMessages((message) => {
    if (!isListening()) return false;
    unread = `${JSON.stringify(message)}\n`;
    emitGuarded(stdin, 'data', unread);
    emitGuarded(stdin, 'readable');
    return true;
  });

  /** Returns a stream that passes each complete line to `handleLine`. */
  function lineWriter(fd: number, handleLine: (line: string) => void) {
    let partial = '';
    return Object.assign(new EventEmitter(), {
      fd,
      write(text: unknown, ...rest: unknown[]): boolean {
        const lines = (partial + text).split('\n');
        partial = lines.pop()!;
        for (const line of lines) if (line) handleLine(line);
        const callback = rest.at(-1);
        if (typeof callback === 'function') queueMicrotask(() => callback());
        return true;
      },
    });
  }
  const stdout = lineWriter(1, (line) => {
    const message = isListening() && parseMessage(line);
    if (message) node.send(message.dest, message.body);
    else log(line);
  });
  console.log = console.info = (...values: unknown[]) => {
    if (!isListening()) return log(...values);
    const [first, second] = values;
    if (values.length === 1 && typeof first === 'string') stdout.write(`${first}\n`);
    else if (values.length === 2 && first === '%j') stdout.write(`${JSON.stringify(second)}\n`);
    else log(...values);
  };

  function createInterface() {
    const lines = Object.assign(iterable(new EventEmitter(), 'line'), { close() {} });
    stdin.on('data', (text) => emitGuarded(lines, 'line', (text as string).slice(0, -1)));
    return lines;
  }

  return { stdin, stdout, stderr: lineWriter(2, log), createInterface };
}

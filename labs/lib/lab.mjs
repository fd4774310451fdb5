// What every lab needs: a transcript, checks, a temporary folder, free ports, and processes that don't outlive it.

import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { chownSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { ACCOUNT, Programs } from './programs.mjs';

export const HOST = '127.0.0.1';
const TIMEOUT_SECONDS = 60;

/** A running program. `output` has everything that it has printed so far. */
export class Process {
  output = '';
  hasEnded = false;

  /** @param {import('node:child_process').ChildProcessWithoutNullStreams} child */
  constructor(child) {
    this.child = child;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (this.output += text));
    child.stdin.on('error', () => {}); // a program that has ended is reported by whoever waits for it
    /** @type {Promise<number | null>} the exit status */
    this.ended = once(child, 'close').then(([status]) => ((this.hasEnded = true), status));
  }

  /** @param {NodeJS.Signals} signal */
  async stop(signal) {
    this.child.kill(signal);
    await this.ended;
  }
}

export class Lab {
  folder = mkdtempSync(join(tmpdir(), 'microsims-lab-'));
  /** How to connect to each server, by name. @type {Map<string, string>} */
  connections = new Map();
  #janitor = spawn(process.execPath, [fileURLToPath(new URL('janitor.mjs', import.meta.url)), this.folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'inherit'],
  });
  programs = new Programs(this.folder);
  /** @type {Set<number>} */
  #ports = new Set();
  #stepCount = 0;
  #isOver = false;
  #keyboard;

  /** @param {boolean} waitsBetweenSteps */
  constructor(waitsBetweenSteps) {
    if (ACCOUNT) chownSync(this.folder, ACCOUNT.uid, ACCOUNT.gid);
    if (waitsBetweenSteps) this.#keyboard = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  }

  /** Prints a command or a reply. @param {string} text */
  print(text) {
    if (!this.#isOver && text.trim()) console.log(text.trimEnd().replace(/ +$/gm, ''));
  }

  /** Prints a line of explanation. @param {string} text */
  explain(text) {
    this.print(text.replace(/(.{1,97})(?: |$)/g, '-- $1\n'));
  }

  /** Starts the next step. With --step, waits for Enter first. @param {string} title */
  async step(title) {
    if (this.#keyboard) {
      this.print(`\nTo look around, connect from another terminal:`);
      for (const [name, command] of this.connections) this.print(`  ${name}: ${command}`);
      this.print('Press Enter to continue, or Ctrl+C to quit.');
      await this.#keyboard.next();
    }
    this.print(`\n== ${++this.#stepCount}. ${title}`);
  }

  /**
   * Explains what just happened, or fails the lab if the server did something else.
   * @param {unknown} isTrue
   * @param {string} claim
   */
  confirm(isTrue, claim) {
    if (!isTrue) throw new Error(`the server didn't behave as expected. The claim was: ${claim}`);
    this.explain(claim);
  }

  /**
   * Polls until `look` returns a truthy value, and returns that value.
   * @template T
   * @param {string} what  completes "waiting for …"
   * @param {() => T | Promise<T>} look
   * @returns {Promise<NonNullable<T>>}
   */
  async waitFor(what, look) {
    for (const deadline = Date.now() + TIMEOUT_SECONDS * 1000; Date.now() < deadline; await sleep(25)) {
      const found = await look();
      if (found) return found;
    }
    throw new Error(`gave up waiting for ${what} after ${TIMEOUT_SECONDS} s`);
  }

  /** Picks a port below the range that the kernel uses for outgoing connections, so that it stays free. */
  async freePort() {
    for (;;) {
      const port = randomInt(15000, 32000);
      if (this.#ports.has(port)) continue;
      const server = createServer().listen(port, HOST);
      try {
        await once(server, 'listening');
      } catch (error) {
        if (/** @type {NodeJS.ErrnoException} */ (error).code === 'EADDRINUSE') continue;
        throw error;
      }
      await once(server.close(), 'close');
      this.#ports.add(port);
      return port;
    }
  }

  /**
   * Starts a program in the lab's folder. Its standard error is merged into its output, in order.
   * @param {string} program
   * @param {string[]} options
   */
  start(program, options) {
    if (this.#isOver) throw new Error('the lab is over');
    // The shell sends its own PID to the janitor, because the lab could be killed as soon as spawn() returns.
    // The janitor ends programs with SIGQUIT, which would otherwise leave core dumps.
    const script = 'echo "+$$" >&3 && ulimit -c 0 && exec "$@" 2>&1 3>&-';
    const child = spawn('/bin/sh', ['-c', script, 'sh', this.programs.path(program), ...options], {
      cwd: this.folder,
      env: this.programs.environment,
      detached: true,
      stdio: ['pipe', 'pipe', 'pipe', this.#janitor.stdin],
      ...ACCOUNT,
    });
    child.on('exit', () => this.#isOver || this.#janitor.stdin.write(`-${child.pid}\n`));
    return new Process(/** @type {import('node:child_process').ChildProcessWithoutNullStreams} */ (child));
  }

  /**
   * Runs a program to its end. Fails the lab if the program fails, unless `mayFail` is set.
   * @param {string} program
   * @param {string[]} options
   */
  async run(program, options, { mayFail = false, isShown = false } = {}) {
    const quoted = options.map((option) => (option.includes(' ') ? `'${option}'` : option));
    if (isShown) this.print(`$ ${[program, ...quoted].join(' ')}`);
    const process = this.start(program, options);
    await this.waitFor(`${program} to finish`, () => process.hasEnded);
    const ok = (await process.ended) === 0;
    if (!ok && !mayFail) throw new Error(`${program} failed:\n${process.output}`);
    if (isShown) this.print(process.output);
    return { ok, output: process.output };
  }

  /** Ends all processes and deletes the folder. */
  async cleanUp() {
    this.#isOver = true;
    this.#janitor.stdin.destroy(); // end() would also shut out a shell that has yet to report
    if (this.#janitor.exitCode === null) await once(this.#janitor, 'exit');
    rmSync(this.folder, { recursive: true, force: true });
  }
}

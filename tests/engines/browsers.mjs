// The three engines from Debian's packages, each with its own profile and without a graphics card. All
// understand WebDriver commands (https://www.w3.org/TR/webdriver2/): two get them over HTTP, from a driver
// beside them, and Firefox itself over a socket.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { eventually, freePort } from './wait.mjs';

// The commands that the tests need, and their HTTP methods and paths.
const PATHS = {
  Navigate: 'url',
  ExecuteAsyncScript: 'execute/async',
  PerformActions: 'actions',
  SetWindowRect: 'window/rect',
};

/**
 * Each opens its browser. `start` starts a program that ends with the test; `folder` is empty. It resolves to
 * the browser's version and a function that sends a command.
 */
export const BROWSERS = {
  Chromium: (start) =>
    overHttp(start, 'chromedriver', {
      'goog:chromeOptions': {
        binary: process.env.CHROMIUM ?? '/usr/bin/chromium',
        // The pipe tells the browser when its driver has ended; then it ends too.
        args: ['--headless', '--no-sandbox', '--disable-background-networking', '--remote-debugging-pipe'],
      },
    }),

  async Firefox(start, folder) {
    writeFileSync(join(folder, 'user.js'), 'user_pref("marionette.port", 0);\n'); // any free port
    start(process.env.FIREFOX ?? 'firefox-esr', ['--headless', '--marionette', '--no-remote', '--profile', folder]);
    const chosen = join(folder, 'MarionetteActivePort');
    return overSocket(await eventually('Firefox starts', () => existsSync(chosen) && +readFileSync(chosen, 'utf8')));
  },

  async WebKitGTK(start) {
    // There is no window manager to give the window the focus: it has the focus while the pointer, in the
    // middle, is over it.
    const screen = start('Xvfb', ['-displayfd', '3', '-screen', '0', '1000x1000x24', '-nolisten', 'tcp']);
    const number = await new Promise((heard) => screen.stdio[3].once('data', (data) => heard(parseInt(data, 10))));
    // WebKitGTK 2.50 signals the page's thread while it compiles WebAssembly in the background. Its interpreter
    // briefly keeps registers below the stack pointer, where the signal's frame can overwrite them. With concurrent
    // compilation off, the thread is waiting whenever such a signal arrives. Disabling the interpreter isn't enough,
    // because pages still fail without it.
    const environment = { DISPLAY: `:${number}`, JSC_useConcurrentJIT: '0' };
    return overHttp(start, 'WebKitWebDriver', {}, environment); // the driver finds MiniBrowser itself
  },
};

async function overHttp(start, driver, wishes, environment) {
  const port = await freePort();
  start(driver, [`--port=${port}`], environment);
  const ask = async (method, path, body) => {
    const answer = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(value.message);
    return value;
  };
  await eventually(`${driver} starts`, () => ask('GET', 'status').catch(() => false));
  const { sessionId, capabilities } = await ask('POST', 'session', { capabilities: { alwaysMatch: wishes } });
  return {
    version: capabilities.browserVersion,
    send: (command, body) => ask('POST', `session/${sessionId}/${PATHS[command]}`, body),
    close: () => ask('DELETE', `session/${sessionId}`),
  };
}

/** Marionette: a message is its length in bytes, a colon, and JSON. */
async function overSocket(port) {
  const socket = connect(port, '127.0.0.1');
  const waiting = new Map();
  let bytes = Buffer.alloc(0);
  socket.on('data', (more) => {
    bytes = Buffer.concat([bytes, more]);
    for (;;) {
      const begin = bytes.indexOf(':') + 1;
      const end = begin + parseInt(bytes, 10);
      if (!begin || bytes.length < end) return;
      const message = JSON.parse(bytes.subarray(begin, end));
      bytes = bytes.subarray(end);
      if (!Array.isArray(message)) continue; // the greeting
      const [, number, error, value] = message;
      waiting.get(number)(error, value);
    }
  });
  let sent = 0;
  const send = (command, body = {}) =>
    new Promise((resolve, reject) => {
      const message = JSON.stringify([0, ++sent, `WebDriver:${command}`, body]);
      waiting.set(sent, (error, value) => (error ? reject(new Error(error.message)) : resolve(value?.value ?? value)));
      socket.write(`${Buffer.byteLength(message)}:${message}`);
    });
  const { capabilities } = await send('NewSession');
  return { version: capabilities.browserVersion, send, close: () => send('DeleteSession') };
}

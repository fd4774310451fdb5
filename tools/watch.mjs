// For tools/serve --watch: rebuilds one sim whenever a source file changes, and tells the open pages to reload.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, watch } from 'node:fs';
import { join } from 'node:path';
import { root } from '../web/generator/common/files.mjs';

const BUILD = 'build/watch';
export const WATCHED_DIST = join(root, BUILD, 'preview');

const SOURCES = ['cmake', 'core', 'languages', 'shell-html', 'sims', 'web'];
/** Ignores the swap and backup files that editors write. */
const SOURCE_FILE = /^[^.#].*\.(c|cmake|cpp|css|h|hpp|html|in|js|json|mjs|py|ts|txt)$/;
/** An editor's save often comes as several events. */
const DEBOUNCE_MS = 40;

/** The page keeps its URL, so a link to a moment reopens at that moment after every save. */
const CLIENT = `let version;
new EventSource('/watch-events').onmessage = ({ data }) => {
  const { built, error } = JSON.parse(data);
  if (built !== (version ??= built)) return location.reload();
  document.getElementById('build-error')?.remove();
  if (!error) return;
  const box = Object.assign(document.createElement('pre'), { id: 'build-error', textContent: error });
  box.style.cssText = 'position:fixed;inset:0;z-index:99;margin:0;padding:16px;overflow:auto;white-space:pre-wrap;background:#300;color:#fff';
  document.body.append(box);
};`;

/** @type {Set<import('node:http').ServerResponse>} */
const pages = new Set();
let status = { built: 0, error: '' };

/** @param {string} html */
export const withReloader = (html) => html.replace('</head>', '<script src="/watch.js" defer></script></head>');

/**
 * Returns whether the request was one of the reloader's.
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
export function answerReloader({ url }, response) {
  if (url === '/watch.js') {
    response.writeHead(200, { 'Content-Type': 'text/javascript' }).end(CLIENT);
  } else if (url === '/watch-events') {
    response.writeHead(200, { 'Content-Type': 'text/event-stream' });
    pages.add(response.on('close', () => pages.delete(response)));
    notify(response);
  }
  return response.headersSent;
}

const notify = (page) => page.write(`data: ${JSON.stringify(status)}\n\n`);

/** Shows a command's output as it comes. Returns that output if the command fails, and '' otherwise. */
async function errorOf(command, ...options) {
  const child = spawn(command, options, { cwd: root, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => {
      output += text;
      process.stdout.write(text);
    });
  }
  const [code] = await once(child, 'close');
  return code === 0 ? '' : output || `${command} failed`;
}

/** @param {string} sim */
async function rebuild(sim) {
  const start = performance.now();
  // The generator runs in a new process each time, because it caches the tables that it reads.
  const error =
    (await errorOf('cmake', '--build', BUILD, '--target', 'modules')) ||
    (await errorOf(process.execPath, 'web/generator/preview.mjs', BUILD, sim));
  status = { built: error ? status.built : Date.now(), error };
  pages.forEach(notify);
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(error ? 'The build failed. Save a file to try again.' : `Built in ${seconds} s`);
}

/** Resolves after the first build, and keeps watching. @param {string} sim */
export async function buildAndWatch(sim) {
  const watched = new Set();
  let builds = Promise.resolve();
  let queued = false;
  const queueBuild = () => {
    if (queued) return;
    queued = true;
    builds = builds.then(async () => {
      await new Promise((resume) => setTimeout(resume, DEBOUNCE_MS));
      queued = false;
      for (const folder of SOURCES) watchFolder(join(root, folder)); // picks up new folders
      await rebuild(sim);
    });
  };
  // Node's recursive mode loses track of a file once an editor replaces it, so watch each folder instead.
  const watchFolder = (folder) => {
    if (!watched.has(folder)) watch(folder, (_, name) => SOURCE_FILE.test(name ?? '') && queueBuild());
    watched.add(folder);
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (entry.isDirectory()) watchFolder(join(folder, entry.name));
    }
  };
  queueBuild();
  await builds;
}

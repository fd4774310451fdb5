// Serves the pages as a careful static host would. tools/serve starts it.
//
//   node tools/serve.mjs [--port 8000] [--bind 127.0.0.1] [--folder dist] [--check | --finish | --watch SIM]
//
//   --check        only checks that the server could start, before a build that may take minutes
//   --finish       builds the rest of the site while it serves, and moves on to each folder as it becomes complete
//   --watch SIM    serves the development build instead, and rebuilds it on every save
//
// Any site may embed the pages, even a cross-origin isolated one. Sim pages get their strict content security policy
// as a header, so that a violation shows up during development. Browsers cache files with a hash in their names
// forever, and revalidate all others. A change under languages/ shows after a reload.

import { existsSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve, sep } from 'node:path';
import { parseArgs } from 'node:util';
import sirv from 'sirv';
import { root } from '../web/generator/common/files.mjs';
import { isHashedName } from '../web/generator/common/hashed-names.mjs';
import { resolveFreshFile } from '../web/generator/i18n/translating.mjs';
import { finishBuild } from './finish-build.mjs';
import { waitingPage } from './waiting-page.mjs';
import { answerReloader, buildAndWatch, WATCHED_DIST, withReloader } from './watch.mjs';

/** The text files for which sirv names no encoding, or the wrong type. */
const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.md': 'text/markdown; charset=utf-8',
  '.ts': 'text/plain; charset=utf-8',
};

const POLICY =
  "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; " +
  "style-src 'self'; font-src 'self'; img-src 'self' data:; frame-ancestors *";

const { port, bind, folder, check, finish, watch } = options();
if (watch) await buildAndWatch(watch);
/**
 * The folders to look in, newest first. The earlier ones stay, because a page that was opened from one still asks for its
 * own hashed files.
 * @type {{ folder: string, send: ReturnType<typeof sirv> }[]}
 */
const sources = [];
serveFrom(watch ? WATCHED_DIST : folder);
let isBuilding = finish;
const server = createServer((request, response) => {
  answer(request, response).catch((error) => {
    console.error(`${request.method} ${request.url}: ${error.message}`);
    if (!response.headersSent) response.writeHead(500, { 'Content-Type': 'text/plain; charset=utf-8' }).write(`${error.message}\n`);
    response.end();
  });
});
server.on('error', (error) => {
  const why = {
    EADDRINUSE: `port ${port} is in use: stop what uses it, or choose another with --port`,
    EACCES: `port ${port} may only be used by root: choose one above 1023 with --port`,
    EADDRNOTAVAIL: `this machine has no address ${bind}: try --bind 127.0.0.1 or --bind 0.0.0.0`,
  }[error.code];
  fail(why ?? error.message);
});
server.listen(port, bind, () => {
  if (check) process.exit(0);
  const host = bind.includes(':') ? `[${bind}]` : bind;
  const path = watch ? `sims/${watch}/main.html` : '';
  console.log(`The MicroSims are at http://${host}:${server.address().port}/${path}  (Ctrl+C stops)`);
  if (finish) finishBuild(serveFrom).finally(() => (isBuilding = false));
});

function serveFrom(path) {
  const folder = resolve(root, path);
  sources.unshift({ folder, send: sirv(folder, { dev: true, etag: true, extensions: [], setHeaders }) });
}

/** The newest folder that has the file or folder at this URL. */
function sourceOf(url) {
  return sources.find(({ folder }) => existsSync(filePath(folder, url) ?? ''));
}

async function answer(request, response) {
  response.setHeader('Access-Control-Allow-Origin', '*');
  response.setHeader('Cross-Origin-Embedder-Policy', 'require-corp');
  response.setHeader('Cross-Origin-Resource-Policy', 'cross-origin');
  response.setHeader('X-Content-Type-Options', 'nosniff');
  if (request.method !== 'GET' && request.method !== 'HEAD') {
    response.writeHead(405, { Allow: 'GET, HEAD' }).end('This server answers only GET and HEAD.\n');
    return;
  }
  if (watch && answerReloader(request, response)) return;
  if (watch && request.url === '/') {
    response.writeHead(302, { Location: `/sims/${watch}/main.html` }).end();
    return;
  }
  // The build didn't write the pages of a language that a translator has just added.
  if (!watch && !sourceOf(request.url)) await resolveFreshFile(filePath(sources[0].folder, request.url) ?? '');
  const source = sourceOf(request.url);
  if (!source) return answerMissing(request, response);
  const path = filePath(source.folder, request.url);
  if (statSync(path).isDirectory()) return answerFolder(request, response);
  if (watch && path.endsWith(`${sep}main.html`)) {
    response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store', 'Content-Security-Policy': POLICY });
    return response.end(withReloader(await readFile(path, 'utf8')));
  }
  const fresh = watch ? path : await resolveFreshFile(path);
  if (fresh !== path) {
    const editedTable = await readFile(fresh);
    return response.writeHead(200, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }).end(editedTable);
  }
  source.send(request, response, () => answerMissing(request, response));
}

function setHeaders(response, path) {
  if (TYPES[extname(path)]) response.setHeader('Content-Type', TYPES[extname(path)]);
  if (isHashedName(path)) response.setHeader('Cache-Control', 'public, max-age=31536000, immutable');
  if (path.endsWith('/main.html')) response.setHeader('Content-Security-Policy', POLICY);
  // A build may delete the file just before it is read.
  response.on('pipe', (file) => file.on('error', () => response.destroy()));
}

function answerMissing(request, response) {
  const [path] = request.url.split('?');
  if (!isBuilding || !/(\.html|\/)$/.test(path))
    return response.writeHead(404, { 'Content-Type': 'text/plain' }).end('There is no such page.\n');
  response.writeHead(503, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' });
  response.end(waitingPage(path, (page) => !!sourceOf(page)));
}

/** The file that a URL names; undefined if the URL is malformed or leads out of the folder. */
function filePath(folder, url) {
  try {
    const path = normalize(join(folder, decodeURIComponent(url.split(/[?#]/)[0])));
    const inside = path === folder || path.startsWith(folder + sep);
    return inside && !path.includes('\0') ? path : undefined;
  } catch {
    return undefined;
  }
}

/** A folder's own page, or that of the nearest folder above it: the gallery. */
function answerFolder(request, response) {
  const url = new URL(request.url, 'http://here');
  if (!url.pathname.endsWith('/')) return response.writeHead(302, { Location: `${url.pathname}/${url.search}` }).end();
  request.url = `${url.pathname}index.html`;
  if (isBuilding || url.pathname === '/' || sourceOf(request.url)) return answer(request, response);
  response.writeHead(302, { Location: new URL('..', url).pathname }).end();
}

function options() {
  try {
    const { values } = parseArgs({
      options: {
        port: { type: 'string', default: '8000' },
        bind: { type: 'string', default: '127.0.0.1' },
        check: { type: 'boolean', default: false },
        folder: { type: 'string', default: 'dist' },
        finish: { type: 'boolean', default: false },
        watch: { type: 'string' },
      },
    });
    const port = Number(values.port);
    if (!/^\d+$/.test(values.port) || port > 65535) {
      throw new Error(`--port ${values.port}: a port is a number from 0 to 65535 (0: any free one)`);
    }
    return { ...values, port };
  } catch (error) {
    fail(error.message);
  }
}

function fail(why) {
  console.error(`serve: ${why}`);
  process.exit(1);
}

// Serves a build or the p5.js ports, each with a chapter page that embeds the five specified sims.

import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import sirv from 'sirv';
import { text } from '../../../web/generator/common/files.mjs';
import { SPECIFIED } from '../../../web/package/npm/copy/select.mjs';

/** @typedef {{ url: string, isP5: boolean }} Site */

/** Stands for the ports, in place of a build's folder. */
export const P5 = 'p5.js';
const PORTS = 'tools/benchmarks/pages/p5';

const iframes = SPECIFIED.map(
  (id) => `<iframe src="sims/${id}/main.html" width="100%" height="642" frameborder="0"></iframe>`,
);
/** @type {Record<string, string>} */
const PAGES = {
  // The gaps stand for a chapter's text, and leave only the first sim in view.
  '/chapter.html': `<!doctype html><style>iframe { margin-bottom: 300px }</style>${iframes.join('')}`,
  '/other.html': '<!doctype html><p>Another page</p><canvas></canvas>',
};

/** @type {(folder: string, path: string) => Buffer | string} */
function contentOf(folder, path) {
  if (path in PAGES) return PAGES[path];
  if (folder !== P5) return readFileSync(join(folder, path));
  if (path === '/p5.min.js') return text('build/bench/peers/node_modules/p5/lib/p5.min.js');
  return text(`${PORTS}/${basename(path)}`).replaceAll('{{id}}', basename(dirname(path)));
}

/** @type {(respond: import('node:http').RequestListener) => Promise<string>} */
async function listen(respond) {
  const server = createServer(respond);
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return `http://127.0.0.1:${port}`;
}

/**
 * Compresses each file on its first request, and lets the browser cache everything but pages.
 * @type {(folder: string) => Promise<Site>}
 */
export async function serve(folder) {
  const cache = mkdtempSync(join(tmpdir(), 'microsims-bench-'));
  process.on('exit', () => rmSync(cache, { recursive: true }));
  const send = sirv(cache, {
    dev: true,
    brotli: true,
    setHeaders: (response, path) =>
      response.setHeader('Cache-Control', path.endsWith('.html') ? 'no-cache' : 'max-age=31536000, immutable'),
  });
  const url = await listen((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://host');
    const file = join(cache, `${pathname}.br`);
    try {
      mkdirSync(dirname(file), { recursive: true });
      if (!existsSync(file)) writeFileSync(file, brotliCompressSync(contentOf(folder, pathname)));
      send(request, response);
    } catch {
      response.writeHead(404).end();
    }
  });
  return { url, isP5: folder === P5 };
}

/**
 * Serves a build as it is, for a measurement that doesn't depend on the network. Returns its URL.
 * @param {string} folder
 */
export const servePlain = (folder) => listen(sirv(folder, { dev: true }));

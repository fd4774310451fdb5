// A site of an author, on a real server: browsers treat redirects, headers and service workers differently when a test
// only makes up the answers.

import { test as plain, expect, type Frame, type Page } from '@playwright/test';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import sirv from 'sirv';

export const ROOT = join(__dirname, '../..');
export const SCRIPT = '<script src="/sims/shared/embed.js" defer></script>';
export type SimElement = HTMLElementTagNameMap['micro-sim'];

const sendFromDist = sirv(join(ROOT, 'dist'), { dev: true, extensions: ['html'] });

/** For the files that a test makes up. */
const TYPES: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.wasm': 'application/wasm' };

interface Site {
  address: string;
  /** By path; all other files come from dist/. */
  files: Record<string, string | Buffer>;
  /** Sent with the page of a sim. */
  headers: Record<string, string>;
  /** Redirects "main.html?w=2" to "main", as `npx serve` does. */
  redirects: boolean;
  /** Opens a page with that content at the top of the site. */
  open(html: string): Promise<void>;
}

export const test = plain.extend<{ site: Site }>({
  site: async ({ page }, use) => {
    const server = createServer((request, response) => {
      const path = new URL(request.url!, site.address).pathname;
      if (site.redirects && path.endsWith('/main.html')) return response.writeHead(301, { Location: path.slice(0, -5) }).end();
      if (/\/main(\.html)?$/.test(path)) for (const [name, value] of Object.entries(site.headers)) response.setHeader(name, value);
      const body = site.files[path];
      if (body !== undefined) return response.writeHead(200, { 'Content-Type': TYPES[extname(path)] ?? 'text/html; charset=utf-8' }).end(body);
      return sendFromDist(request, response, () => void response.writeHead(404, { 'Content-Type': 'text/html' }).end('Not found'));
    });
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
    const site: Site = {
      address: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      files: {},
      headers: {},
      redirects: false,
      async open(html) {
        site.files['/'] = `<!doctype html>${html}`;
        await page.goto(site.address);
      },
    };
    await use(site);
    server.close();
    server.closeAllConnections();
  },
});

/** Waits until the sim in the page's first frame is ready and has that state. */
export async function simWith(page: Page, state: Record<string, unknown> = { n: 5 }): Promise<Frame> {
  const now = async () => (await page.frames()[1]?.evaluate(() => microsim.ready.then(() => microsim.state())).catch(() => {})) ?? {};
  await expect.poll(now, { timeout: 30_000 }).toMatchObject(state);
  return page.frames()[1]!;
}

/** Collects the page's errors from now on, and its messages of these types in the console. */
export function complaints(page: Page, types = /error/): string[] {
  const all: string[] = [];
  page.on('pageerror', (error) => all.push(error.message));
  page.on('console', (message) => types.test(message.type()) && all.push(message.text()));
  return all;
}

/** Tells a page that its tab was hidden, or is shown again. */
export const show = (page: Page | Frame, value: DocumentVisibilityState): Promise<void> =>
  page.evaluate((value) => {
    Object.defineProperty(document, 'visibilityState', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, value);

export const isDark = (frame: Frame): Promise<boolean> =>
  frame.evaluate(() => Number(/\d+/.exec(getComputedStyle(document.body).backgroundColor)![0]) < 128);

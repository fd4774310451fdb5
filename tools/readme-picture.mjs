// Takes the README's screenshot of the five specified sims, each in the iframe that a book gives it:
//
//   tools/build && node tools/readme-picture.mjs

import { chromium } from '@playwright/test';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import { put, root } from '../web/generator/common/files.mjs';
import { smallPng } from '../web/generator/images/png.mjs';

const SITE = 'http://book.test';
const FRAME = { width: 688, height: 642 };
const GAP = 24;

/** The buttons to press in each sim, and how many seconds to let each one play. */
const MOVES = {
  'consistent-hash-ring': { 'add-node': 10 },
  'quorum-calculator': { 'simulate-write': 2, 'simulate-read': 2 },
  'replication-topology-comparison': { 'test-conflicts': 10 },
  'split-brain-scenario': { partition: 30 },
  'gossip-protocol-spread': { start: 30 },
};

const book = `<!doctype html>
  <style>
    body { display: flex; flex-wrap: wrap; justify-content: center; gap: ${GAP}px; margin: ${GAP / 2}px; }
    iframe { width: ${FRAME.width}px; height: ${FRAME.height}px; border: 0; outline: 1px solid silver; }
  </style>
  ${Object.keys(MOVES)
    .map((id) => `<iframe name="${id}" src="sims/${id}/main.html"></iframe>`)
    .join('')}`;

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell' });
const page = await browser.newPage({
  viewport: { width: 2 * (FRAME.width + GAP), height: 3 * (FRAME.height + GAP) },
  reducedMotion: 'reduce',
});
await page.route(`${SITE}/**`, (route) => {
  const { pathname } = new URL(route.request().url());
  return route.fulfill(
    pathname === '/' ? { contentType: 'text/html', body: book } : { path: join(root, 'dist', pathname) },
  );
});
await page.goto(SITE);
for (const [id, moves] of Object.entries(MOVES)) {
  await page.frame(id)?.evaluate(async (moves) => {
    await microsim.ready;
    for (const [button, seconds] of Object.entries(moves)) {
      microsim.press(button);
      microsim.advance(seconds);
    }
  }, moves);
}
await page.waitForTimeout(1000); // the HTML lags behind a script's commands
put('docs/specified.png', smallPng(PNG.sync.read(await page.screenshot()), 256));
await browser.close();

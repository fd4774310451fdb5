// Tests of the built pages in the system's Chromium, without a window and drawing in software, which takes
// half of the processor time for a page.
//
//   tools/build && node_modules/.bin/playwright test --config tests/web
//
// CHROMIUM names another browser, PORT another port for the server of the tests, and DIST another folder of pages.

import { defineConfig } from '@playwright/test';
import { availableParallelism } from 'node:os';

const port = process.env.PORT ?? '8321';

export default defineConfig({
  testDir: '.',
  testMatch: '**/*.spec.ts', // Node runs the tests in build/
  outputDir: '../../test-results',
  timeout: 120_000, // only to end a test that hangs, even on slow cores
  expect: { timeout: 10_000 },
  workers: availableParallelism() + 1, // pages spend part of their time waiting
  fullyParallel: true,
  reporter: process.stdout.isTTY ? 'list' : 'line', // tools/test reads its progress from the lines
  webServer: {
    command: `node ../../tools/serve.mjs --port ${port} --folder ${process.env.DIST ?? 'dist'}`,
    url: `http://127.0.0.1:${port}/`,
  },
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    // The whole sim fits in the window: for a larger screenshot the browser would resize the page.
    viewport: { width: 700, height: 800 },
    launchOptions: {
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
      args: [
        '--no-sandbox',
        '--enable-unsafe-swiftshader',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // A host page that a test makes up has no address, so it might not be allowed to request files from
        // this machine.
        '--disable-features=LocalNetworkAccessChecks',
      ],
    },
  },
});

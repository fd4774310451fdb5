// A browser that gets a folder at an address, without a server.

import { chromium } from '@playwright/test';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { after } from 'node:test';

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
  args: ['--no-sandbox', '--disable-background-networking'],
});
after(() => browser.close());

export const SITE = 'http://site.test';

/** A page of a site with the files in `folder`; `html` is another page of that site. */
export async function pageOf(folder, html = '', device = {}) {
  const page = await browser.newPage({ viewport: { width: 1000, height: 900 }, ...device });
  await page.route(`${SITE}/**`, (route) => {
    const { pathname } = new URL(route.request().url());
    const path = join(folder, decodeURIComponent(pathname).replace(/\/$/, '/index.html'));
    if (pathname === '/test.html') return route.fulfill({ contentType: 'text/html; charset=utf-8', body: `<!doctype html>${html}` });
    return existsSync(path) ? route.fulfill({ path }) : route.fulfill({ status: 404 });
  });
  return page;
}

/** The frame of the sim with that name, once it has drawn and is ready for input. */
export async function simIn(page, name) {
  const isIt = (frame) => /(main|offline)\.html/.test(frame.url()) && frame.url().includes(`/${name}/`);
  const frame = page.frames().find(isIt) ?? (await page.waitForEvent('framenavigated', isIt));
  await frame.waitForFunction(() => window.microsim?.frames > 0);
  await frame.evaluate(() => microsim.ready);
  return frame;
}

// A sim's first script can run when only a part of its page has arrived.

import { expect, test } from '@playwright/test';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { untilReady } from './sim';

test('a translated page starts if its HTML stalls in the middle of its first words', async ({ page, baseURL }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  // The first script asks for the module just before it translates.
  const hasScriptRun = page.waitForRequest(/\.wasm$/);
  const server = createServer(async (request, response) => {
    const original = await fetch(`${baseURL}${request.url}`);
    const body = Buffer.from(await original.arrayBuffer());
    response.writeHead(original.status, { 'content-type': original.headers.get('content-type') ?? 'text/plain' });
    const cut = request.url!.includes('main.html') ? body.indexOf('id="early-words"') + 1500 : 0;
    response.write(body.subarray(0, cut));
    if (cut) await hasScriptRun;
    response.end(body.subarray(cut));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const { port } = server.address() as AddressInfo;
    await page.goto(`http://127.0.0.1:${port}/sims/quorum-calculator/main.html?lang=de`);
    await untilReady(page);
    expect(errors).toEqual([]);
    await expect(page.locator('h1')).not.toHaveText('Quorum Calculator');
  } finally {
    server.close();
    server.closeAllConnections();
  }
});

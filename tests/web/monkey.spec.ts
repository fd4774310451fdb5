// Each sim plays at random (web/page/monkey.ts) in a page of another site, while the site and the browser disturb it.
//
// ACTIONS is the number of actions: 10000 take some minutes for each sim.

import { expect, test, type Frame, type Page } from '@playwright/test';
import { openHost, SIMS, slowFor, SITE } from './sim';
import { complaints, show } from './site';

const ACTIONS = Number(process.env.ACTIONS ?? 100);
const SEED = process.env.SEED ?? '7';

const NONSENSE = [null, 'reset', { type: 'microsim' }, { type: 'microsim', id: 7, op: {} }, [[]]];

const FAULTS: ((page: Page, frame: Frame) => Promise<unknown>)[] = [
  (page) => page.setViewportSize({ width: 400, height: 700 }),
  (page) => page.evaluate((all) => all.forEach((each) => frames[0]!.postMessage(each, '*')), NONSENSE),
  (_, frame) => show(frame, 'hidden'),
  (page) => page.setViewportSize({ width: 1200, height: 900 }),
  (_, frame) => show(frame, 'visible'),
  async (page) => {
    const browser = await page.context().newCDPSession(page);
    const ratio = { width: 0, height: 0, deviceScaleFactor: 1.5, mobile: false };
    await browser.send('Emulation.setDeviceMetricsOverride', ratio);
    await browser.detach();
  },
  (page) => page.evaluate(() => (document.querySelector('iframe')!.style.width = '0')),
  (page) => page.evaluate(() => (document.querySelector('iframe')!.style.width = '')),
];

interface Watched {
  memoryOfModule: WebAssembly.Memory;
}

/** Gives access to the module's memory; call it before the page loads the module. */
function watchMemory(): void {
  const original = WebAssembly.instantiate;
  const instantiate = async (module: WebAssembly.Module, imports: WebAssembly.Imports) => {
    const instance = await original(module, imports);
    const memory = Object.values(instance.exports ?? {}).find((each) => each instanceof WebAssembly.Memory);
    (window as unknown as Watched).memoryOfModule ??= memory!; // Write a Node's interpreter comes later
    return instance;
  };
  Object.assign(WebAssembly, { instantiate });
}

/** The memory of the module and of the scripts in a frame, in MB, after garbage collection. */
async function memory(frame: Frame): Promise<{ wasm: number; script: number }> {
  const page = frame.page();
  const context = page.context();
  // A browser without a window keeps the frame and the page in one process.
  const browser = await context.newCDPSession(frame).catch(() => context.newCDPSession(page));
  await browser.send('HeapProfiler.collectGarbage');
  const { usedSize } = await browser.send('Runtime.getHeapUsage');
  await browser.detach();
  const wasm = await frame.evaluate(() => (window as unknown as Watched).memoryOfModule.buffer.byteLength);
  return { wasm: wasm / 1e6, script: usedSize / 1e6 };
}

for (const id of SIMS) {
  test(`${id} survives random play without an error`, slowFor(id), async ({ page }) => {
    test.setTimeout(60_000 + 100 * ACTIONS);
    const said = complaints(page, /error|warning/);
    await page.addInitScript(watchMemory);
    const address = `${SITE}/sims/${id}/main.html?fuzz=${SEED}`;
    const frame = await openHost(page, `<iframe src="${address}" width="100%" height="800"></iframe>`);
    await frame.locator('#monkey button').evaluate((faster: HTMLElement) => {
      for (let i = 0; i < 7; ++i) faster.click();
    });
    const played = () => frame.locator('#monkey').evaluate(({ dataset }) => Number(dataset.actions));

    let early: Awaited<ReturnType<typeof memory>> | undefined;
    for (let round = 0; ; ++round) {
      const actions = await played();
      if (actions > ACTIONS / 3) early ??= await memory(frame);
      if (actions > ACTIONS && round > FAULTS.length) break;
      await FAULTS[round % FAULTS.length]!(page, frame);
      await page.waitForTimeout(Math.min(1000, ACTIONS));
    }
    const late = await memory(frame);
    const words = `${await played()} actions, MB of the module ${early!.wasm} to ${late.wasm}, of scripts ${early!.script.toFixed(1)} to ${late.script.toFixed(1)}`;
    test.info().annotations.push({ type: 'played', description: words });
    if (process.env.ACTIONS) console.log(`${id}: ${words}`);
    expect(said).toEqual([]);
    expect(late.wasm, words).toBeLessThan(64);
    // A single reading can include a short-lived peak. The monkey keeps playing, so a leak would only grow.
    await expect.poll(async () => (await memory(frame)).script, words).toBeLessThan(early!.script + 3);
  });
}

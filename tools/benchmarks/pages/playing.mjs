// Measures the whole browser's CPU time while a reader plays one sim.

/**
 * A play presses its buttons in turn, `every` so many seconds. That leaves time for each animation: the ring's keys
 * start to move after a second, and land within three.
 * @typedef {{ title: string, settings?: Record<string, string | boolean>, buttons: string[], every: number }} Play
 * @type {Record<string, Play>}
 */
export const PLAYS = {
  'consistent-hash-ring': { title: 'Consistent Hash Ring', buttons: ['add-node', 'remove-node'], every: 3 },
  'replication-topology-comparison': {
    title: 'Replication Topology Comparison',
    settings: { topology: 'multi-leader' },
    buttons: ['simulate-write'],
    every: 2,
  },
  'quorum-calculator': { title: 'Quorum Calculator', buttons: ['simulate-write', 'simulate-read'], every: 1.5 },
  'split-brain-scenario': { title: 'Split-Brain Scenario', buttons: ['partition', 'heal', 'reset'], every: 4 },
  'gossip-protocol-spread': {
    title: 'Gossip Protocol Spread',
    settings: { auto: true },
    buttons: ['start', 'reset'],
    every: 6,
  },
};

/**
 * Runs in the page, and returns the number of frames drawn, and of those that changed one of our canvases. Our pages
 * throw if a button is disabled.
 * @param {Play & { seconds: number }} play
 */
async function perform({ settings = {}, buttons, every, seconds }) {
  const { frames } = microsim;
  const changedFrames = new Set();
  const { putImageData } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.putImageData = function (/** @type {unknown[]} */ ...args) {
    changedFrames.add(microsim.frames);
    Reflect.apply(putImageData, this, args);
  };
  for (let press = 0, elapsed = 0; elapsed < seconds; ++press) {
    const button = buttons[press % buttons.length];
    for (const [id, value] of Object.entries(settings)) microsim.set(id, value);
    microsim.press(button);
    if (button === 'reset') continue; // there is nothing to watch
    await new Promise((done) => setTimeout(done, 1000 * Math.min(every, seconds - elapsed)));
    elapsed += every;
  }
  return { frames: microsim.frames - frames, changes: changedFrames.size };
}

/**
 * Returns the milliseconds of CPU time and both counts of frames, all per second.
 * @type {(tab: import('@playwright/test').Page, url: string, id: string, seconds: number) => Promise<{ cpu: number, frames: number, changes: number }>}
 */
export async function measurePlay(tab, url, id, seconds) {
  const browser = /** @type {import('@playwright/test').Browser} */ (tab.context().browser());
  const session = await browser.newBrowserCDPSession();
  const processes = async () => (await session.send('SystemInfo.getProcessInfo')).processInfo;
  await tab.goto(`${url}/sims/${id}/main.html`);
  await tab.waitForFunction(() => window.microsim?.frames > 0);
  await tab.evaluate(() => microsim.ready);
  await tab.waitForTimeout(1000);

  const before = new Map((await processes()).map(({ id, cpuTime }) => [id, cpuTime]));
  const began = performance.now();
  const { frames, changes } = await tab.evaluate(perform, { ...PLAYS[id], seconds });
  const elapsed = (performance.now() - began) / 1000;
  const cpuSeconds = (await processes()).reduce((sum, { id, cpuTime }) => sum + cpuTime - (before.get(id) ?? 0), 0);
  return { cpu: (1000 * cpuSeconds) / elapsed, frames: frames / elapsed, changes: changes / elapsed };
}

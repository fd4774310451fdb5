// Times the loading of a chapter page, in milliseconds from the start of the navigation.

/**
 * @typedef {import('@playwright/test').Page} Page
 * @typedef {import('./sites.mjs').Site} Site
 */

/** @type {(megabits: number, latency: number) => object} */
const network = (megabits, latency) => ({
  offline: false,
  latency,
  downloadThroughput: (megabits * 1e6) / 8,
  uploadThroughput: (megabits * 1e6) / 8,
});
const SLOW_NETWORK = network(1.6, 150);
const BROADBAND = network(25, 30);

/** @type {(tab: Page, conditions: any) => Promise<unknown>} */
const throttle = async (tab, conditions) =>
  (await tab.context().newCDPSession(tab)).send('Network.emulateNetworkConditions', conditions);

/**
 * Runs in each frame, and marks when its sim is ready. Our pages draw before their controls and typeface are in
 * place, so stopping at the first frame would flatter them.
 * @param {boolean} pressesEarly  instead, press Add Node as soon as it appears, and mark the frame that responds
 */
async function markWhenUsable(pressesEarly) {
  if (window === top) return;
  /** @param {() => unknown} isMet */
  async function until(isMet) {
    while (!isMet()) await new Promise(requestAnimationFrame);
  }
  if (pressesEarly) {
    if (window !== top?.[0]) return;
    /** @returns {HTMLElement | null} */
    const button = () => document.querySelector('main .controls:not([hidden]) [data-id="add-node"] button');
    await until(button);
    button()?.click();
    await until(() => !document.querySelector('.kept')); // the press has left the queue
    const { frames } = microsim;
    await until(() => microsim.frames > frames);
  } else {
    await until(() => window.microsim?.frames > 0);
    await microsim.ready;
    await new Promise(requestAnimationFrame);
  }
  top?.performance.mark(window === top[0] ? 'usable in view' : 'usable below');
}

/**
 * Opens the chapter, and waits until that many sims are usable, including the one in view.
 * @type {(tab: Page, site: Site, count: number) => Promise<{ inView: number, all: number }>}
 */
async function openChapter(tab, { url }, count) {
  await tab.goto(`${url}/chapter.html`, { timeout: 120_000 }); // a first visit waits for the server to compress
  // Unlike waitForFunction(), this doesn't make the page compile Playwright's helpers while it is being timed.
  return tab.evaluate(async (count) => {
    while (performance.now() < 120_000) {
      const marks = performance.getEntriesByType('mark');
      const inView = marks.find(({ name }) => name === 'usable in view');
      if (inView && marks.length >= count) return { inView: inView.startTime, all: marks[marks.length - 1].startTime };
      await new Promise((done) => setTimeout(done, 100));
    }
    throw new Error("The chapter's sims didn't load");
  }, count);
}

/** @type {(tab: Page, site: Site) => Promise<{ inView: number, all: number }>} */
export async function timeUntilReady(tab, site) {
  await tab.addInitScript(markWhenUsable, false);
  return openChapter(tab, site, 5);
}

/** @type {(tab: Page, site: Site) => Promise<number>} */
export async function timeUntilReadyOnBroadband(tab, site) {
  await tab.addInitScript(markWhenUsable, false);
  await throttle(tab, BROADBAND);
  return (await openChapter(tab, site, 1)).inView;
}

/** @type {(tab: Page, site: Site) => Promise<number>} */
export async function timeUntilTouch(tab, site) {
  await tab.addInitScript(markWhenUsable, !site.isP5); // a port responds from its first frame on
  await throttle(tab, SLOW_NETWORK);
  return (await openChapter(tab, site, 1)).inView;
}

// Measures two gestures with the processor slowed down, as on a cheap phone: dragging a node around the ring, and
// slicing a link.

const SLOWDOWN = 4;
const FRAME_MS = 1000 / 60;

export const SCREENS = {
  phone: { width: 390, height: 664, deviceScaleFactor: 2, mobile: false },
  laptop: { width: 1366, height: 700, deviceScaleFactor: 1, mobile: false },
};

/** @typedef {import('@playwright/test').Page} Page */
/** @typedef {{ x: number, y: number }} Point */

/** @returns {Promise<Point>} */
async function middleOf(tab, target) {
  const { x, y, width, height } = await tab.locator(`[data-target="${target}"]`).boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/**
 * The pointer goes down at `start`, and is at `at(t)` after t seconds. `jump` is a move that changes the picture at
 * `watched`.
 * @type {Record<string, { path: string, plan: (tab: Page) => Promise<{ start: Point, at: (t: number) => Point, jump: [Point, Point], watched: Point }> }>}
 */
export const GESTURES = {
  'dragging a node': {
    path: '/sims/consistent-hash-ring/main.html?task=add-node',
    async plan(tab) {
      const start = await middleOf(tab, 'place-6'); // the new node waits in the middle of the ring
      const scene = await tab.locator('#canvas').boundingBox();
      const radius = 0.38 * Math.min(scene.width, scene.height);
      const at = (t) => ({ x: start.x + radius * Math.sin(2 * t), y: start.y - radius * Math.cos(2 * t) });
      return { start, at, jump: [at(0.5), at(1.75)], watched: at(1.75) };
    },
  },
  'slicing a link': {
    path: '/sims/split-brain-scenario/main.html?task=split',
    async plan(tab) {
      const [first, second] = [await middleOf(tab, 'cut-1-2'), await middleOf(tab, 'cut-1-3')];
      const along = (share) => ({ x: first.x + share * (second.x - first.x), y: first.y + share * (second.y - first.y) });
      const at = (t) => along(0.5 - 0.9 * Math.cos(2 * t));
      return { start: at(0), at, jump: [along(-0.15), along(0.3)], watched: first };
    },
  },
};

/** In the page: the milliseconds from the next pointer move until the canvas has changed around a point. */
function watchCanvas({ x, y }) {
  const canvas = document.querySelector('#canvas');
  const { left, top, width } = canvas.getBoundingClientRect();
  const scale = canvas.width / width;
  const pixels = () => canvas.getContext('2d').getImageData((x - left) * scale - 8, (y - top) * scale - 8, 16, 16).data;
  const before = pixels();
  window.lag = new Promise((changed, failed) => {
    const check = (since) =>
      requestAnimationFrame(() => {
        const now = performance.now();
        if (pixels().some((byte, i) => byte !== before[i])) changed(now - since);
        else if (now - since > 2000) failed(new Error("The picture didn't follow the pointer"));
        else check(since);
      });
    addEventListener('pointermove', ({ timeStamp }) => check(timeStamp), { once: true });
  });
}

/**
 * Returns the frames per second during a gesture, and the milliseconds that the picture takes to follow the pointer.
 * @param {Page} tab
 */
export async function measureGesture(tab, site, { path, plan }, screen, seconds) {
  const session = await tab.context().newCDPSession(tab);
  const mouse = (type, point) =>
    session.send('Input.dispatchMouseEvent', { type, ...point, button: 'left', buttons: 1, clickCount: 1 });
  const press = async () => {
    await session.send('Emulation.setDeviceMetricsOverride', screen);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await tab.goto(site + path);
    await tab.evaluate(() => microsim.ready);
    await tab.waitForTimeout(1000);
    const gesture = await plan(tab);
    await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
    await mouse('mousePressed', gesture.start);
    return gesture;
  };

  const { start, at, jump, watched } = await press();
  await mouse('mouseMoved', jump[0]);
  await tab.waitForTimeout(1000);
  await tab.evaluate(watchCanvas, watched);
  await mouse('mouseMoved', jump[1]);
  const lag = await tab.evaluate(() => window.lag);
  await mouse('mouseReleased', start);

  await tab.goto('about:blank');
  await press();
  const progress = () => tab.evaluate(() => [microsim.frames, performance.now()]);
  const [framesBefore, began] = await progress();
  // A real pointer doesn't wait for the page, so neither do these moves.
  const clock = performance.now();
  const timer = setInterval(() => mouse('mouseMoved', at((performance.now() - clock) / 1000)), FRAME_MS);
  await new Promise((done) => setTimeout(done, seconds * 1000));
  const [framesAfter, ended] = await progress().finally(() => clearInterval(timer));
  await mouse('mouseReleased', start);
  return { frames: ((framesAfter - framesBefore) * 1000) / (ended - began), lag };
}

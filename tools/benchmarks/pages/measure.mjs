// Measures the built pages against sketches of p5.js that show the same, in Chromium, alternating between
// ours and theirs, and prints medians and their ratio. Times depend on the machine: compare within one run.
//
//   node tools/benchmarks/pages/measure.mjs FOLDER-WITH-P5 [--rounds 5] [--seconds 4] [--only loading]
//   node tools/benchmarks/pages/measure.mjs --against DIST       another build instead of the sketches

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { brotliCompressSync } from 'node:zlib';
import { chromium } from '@playwright/test';
import { GESTURES, measureGesture, SCREENS } from './dragging.mjs';

const here = dirname(fileURLToPath(import.meta.url));
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '4' },
    only: { type: 'string', default: 'loading,playing,dragging' },
    against: { type: 'string' },
  },
});
const rounds = Number(values.rounds);
const seconds = Number(values.seconds);
const wanted = values.only.split(',');
const p5 = values.against ? '' : readFileSync(join(positionals[0], 'node_modules/p5/lib/p5.min.js'));

const SIMS = {
  // `press`: the first of these buttons that is enabled, again and again.
  ring: { id: 'consistent-hash-ring', large: 'keys=10000&nodes=5', press: ['add-node', 'reset'] },
  gossip: { id: 'gossip-protocol-spread', large: 'nodes=2000', press: ['next-round', 'start', 'reset'] },
};
const CHAPTER = ['ring', 'gossip', 'ring', 'gossip', 'ring'];
const LINES = {
  '10 Mbit/s': { latency: 40, bits: 10e6 },
  '1.6 Mbit/s': { latency: 150, bits: 1.6e6 },
};
const GRAPHICS = {
  'no graphics card': ['--disable-gpu'],
  'WebGL emulated': ['--use-angle=swiftshader', '--enable-unsafe-swiftshader'],
};

// --- A server that compresses, and lets caches keep files with a hash in their names ----------------

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.wasm': 'application/wasm' };
const sent = new Map();
const server = createServer(({ url }, response) => {
  const { pathname } = new URL(url, 'http://host');
  try {
    if (!sent.has(pathname)) sent.set(pathname, brotliCompressSync(contentOf(pathname)));
    response.writeHead(200, {
      'Content-Type': TYPES[extname(pathname)] ?? 'text/plain',
      'Content-Encoding': 'br',
      'Cache-Control': pathname.endsWith('.html') ? 'no-cache' : 'max-age=31536000, immutable',
    });
    response.end(sent.get(pathname));
  } catch {
    response.writeHead(404).end();
  }
});

function contentOf(pathname) {
  const [, name, whose] = /^\/(\w+)\.(ours|p5)\.chapter\.html$/.exec(pathname) ?? [];
  if (name) return chapter(whose);
  if (pathname === '/p5.js') return p5;
  if (pathname === '/other.html') return page('<p>Another page</p><canvas></canvas>');
  const sketch = /^\/(\w+)\.html$/.exec(pathname)?.[1];
  if (sketch in SIMS) return page(`<script src="/p5.js"></script><script src="/${sketch}.js"></script>`);
  if (pathname.startsWith('/against/')) return readFileSync(join(values.against, pathname.slice(8)));
  return readFileSync(join(SIMS[pathname.slice(1, -3)] ? here : join(here, '../../../dist'), pathname));
}

const page = (content) => `<!doctype html><meta charset="utf-8"><title>p5.js</title><body style="margin:0">${content}`;
const chapter = (whose) =>
  page(CHAPTER.map((name) => `<iframe src="${address(name, whose)}" width="700" height="760"></iframe>`).join(''));
const address = (name, whose, query = '') =>
  whose === 'ours' || values.against
    ? `${whose === 'ours' ? '' : '/against'}/sims/${SIMS[name].id}/main.html?seed=1&${query}`
    : `/${name}.html?${query}`;

// --- What is measured --------------------------------------------------------------------------------

let browser;

/** A browser with empty caches that has shown some other page. */
async function withBrowser(graphics, work) {
  const profile = mkdtempSync(join(tmpdir(), 'pages-'));
  browser = await chromium.launchPersistentContext(profile, {
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    viewport: { width: 700, height: 800 },
    args: ['--no-sandbox', '--disable-background-networking', '--disable-component-update', '--disable-sync', ...graphics],
  });
  const [tab] = browser.pages();
  await tab.goto(`${site}/other.html`);
  await work();
  await browser.close();
  rmSync(profile, { recursive: true, force: true });
}

/**
 * Records when a sim has drawn its first frame and responds to input. A sketch does both at once, but our pages draw
 * before the rest of their code has loaded, so stopping at the first frame would flatter them.
 */
function noteFirstFrame() {
  if (window.firstFrame) return;
  if (!(window.microsim?.frames > 0)) return requestAnimationFrame(noteFirstFrame);
  window.microsim.ready.then(() => requestAnimationFrame(() => (window.firstFrame = performance.now())));
}

/** Presses a button as soon as the page shows it, and records the first frame after the press has left the queue. */
function noteFirstTouch(control) {
  const until = (isMet, then) => (isMet() ? then() : requestAnimationFrame(() => until(isMet, then)));
  const button = () => document.querySelector(`main .controls:not([hidden]) [data-id="${control}"] button`);
  until(button, () => {
    button().click();
    until(() => !document.querySelector('.kept'), () => {
      const { frames } = window.microsim;
      until(() => window.microsim.frames > frames, () => (window.firstTouch = performance.timeOrigin + performance.now()));
    });
  });
}

async function openTab(line) {
  const tab = await browser.newPage();
  await tab.addInitScript(`${noteFirstFrame}; noteFirstFrame();`);
  if (line) {
    const network = await browser.newCDPSession(tab);
    const throughput = line.bits / 8;
    await network.send('Network.emulateNetworkConditions', {
      offline: false, latency: line.latency, downloadThroughput: throughput, uploadThroughput: throughput,
    });
  }
  return tab;
}

/**
 * Milliseconds from the beginning of the navigation until a touch takes effect in the page's first sim, the ring. A
 * sketch responds from its first frame on.
 */
async function firstTouch(path, line, whose) {
  const tab = await openTab(line);
  const isSketch = whose === 'p5' && !values.against;
  if (!isSketch) await tab.addInitScript(noteFirstTouch, SIMS.ring.press[0]);
  await tab.goto(site + path);
  const frame = tab.frames()[1] ?? tab.mainFrame();
  const touched = await frame.waitForFunction(
    (isSketch) => (isSketch ? window.firstFrame && performance.timeOrigin + window.firstFrame : window.firstTouch),
    isSketch,
  );
  const ms = (await touched.jsonValue()) - (await tab.evaluate(() => performance.timeOrigin));
  await tab.close();
  return ms;
}

/**
 * Milliseconds from the beginning of the navigation to the first frame of the last sim in the page.
 * `noteWords` gets those from the first byte to the first thing that can be read.
 */
async function firstFrame(path, line, noteWords) {
  const tab = await openTab(line);
  await tab.goto(site + path);
  const began = await tab.evaluate(() => performance.timeOrigin);
  const frames = tab.frames().length > 1 ? tab.frames().slice(1) : tab.frames();
  const drawn = await Promise.all(frames.map(async (frame) => {
    await frame.waitForFunction(() => window.firstFrame);
    return frame.evaluate(() => performance.timeOrigin + window.firstFrame);
  }));
  if (noteWords) {
    const painted = await tab.waitForFunction(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime);
    noteWords((await painted.jsonValue()) - (await tab.evaluate(() => performance.getEntriesByType('navigation')[0].responseStart)));
  }
  await tab.close();
  return Math.max(...drawn) - began;
}

/** For the whole browser while the sim moves: milliseconds of processor time and frames, per second. */
async function animated(name, whose, query) {
  const tab = await browser.newPage();
  await tab.goto(site + address(name, whose, query));
  await tab.waitForFunction(() => window.firstFrame || window.microsim?.frames > 0);
  await tab.waitForTimeout(500);
  await tab.evaluate(({ press }) => {
    const next = () => {
      if (!window.microsim) return window.act();
      const controls = microsim.controls();
      microsim.press(press.find((id) => controls.find((control) => control.id === id).enabled));
    };
    next();
    setInterval(next, 1500);
  }, SIMS[name]);
  const frames = () => tab.evaluate(() => window.microsim?.frames ?? window.frameCount);
  const [before, drawn, began] = [ticksOfBrowser(), await frames(), performance.now()];
  await tab.waitForTimeout(seconds * 1000);
  const passed = (performance.now() - began) / 1000;
  let ticks = 0; // of running processes; what ended processes did is not known
  for (const [id, now] of ticksOfBrowser()) ticks += now - (before.get(id) ?? 0);
  const cpu = (ticks * 1000) / ticksPerSecond / passed;
  const result = { cpu, frames: ((await frames()) - drawn) / passed };
  await tab.close();
  return result;
}

/** The processor time of each of its processes. */
function ticksOfBrowser() {
  const processes = new Map();
  for (const id of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      const stat = readFileSync(`/proc/${id}/stat`, 'latin1');
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      processes.set(id, { parent: fields[1], ticks: Number(fields[11]) + Number(fields[12]) });
    } catch {
      // It has ended in the meantime.
    }
  }
  const ours = (id) => id === String(process.pid) || (processes.has(id) && ours(processes.get(id).parent));
  return new Map([...processes].filter(([, { parent }]) => ours(parent)).map(([id, { ticks }]) => [id, ticks]));
}

const ticksPerSecond = Number(execFileSync('getconf', ['CLK_TCK'], { encoding: 'utf8' }));

// --- Alternating -------------------------------------------------------------------------------------

const table = new Map();
const median = (numbers) => [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)];

await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
const site = `http://127.0.0.1:${server.address().port}`;
/** The time to the first frames of a chapter and of a sim, in a browser that has seen neither; then again. */
async function loading(note, graphics, whose) {
  const chapter = `/all.${whose}.chapter.html`;
  for (const [row, path] of [
    ['first frame', address('ring', whose)],
    ['chapter of five', chapter],
  ]) {
    await withBrowser(graphics, async () => {
      const visits = [];
      for (let visit = 0; visit < 4; ++visit) visits.push(await firstFrame(path));
      note(`${row}, cold, ms`, visits[0]);
      note(`${row}, 4th visit, ms`, visits[3]);
    });
  }
  for (const [speed, line] of Object.entries(LINES)) {
    await withBrowser(graphics, async () => {
      const noteWords = (ms) => note(`first byte to first words, ${speed}, ms`, ms);
      note(`first frame, ${speed}, cold, ms`, await firstFrame(address('ring', whose), line, noteWords));
    });
    for (const [row, path] of [
      ['first touch', address('ring', whose)],
      ['first touch in a chapter', chapter],
    ])
      await withBrowser(graphics, async () => note(`${row}, ${speed}, cold, ms`, await firstTouch(path, line, whose)));
  }
}

async function playing(note, graphics, whose) {
  await withBrowser(graphics, async () => {
    for (const name of Object.keys(SIMS)) {
      for (const [size, query] of [['', ''], [` at scale`, SIMS[name].large]]) {
        const { cpu, frames } = await animated(name, whose, query);
        note(`${name}${size}, processor, ms/s`, cpu);
        note(`${name}${size}, frames/s`, frames);
      }
    }
  });
}

async function dragging(note, graphics, whose) {
  for (const [name, gesture] of Object.entries(GESTURES)) {
    for (const [size, screen] of Object.entries(SCREENS)) {
      await withBrowser(graphics, async () => {
        const root = whose === 'ours' ? site : `${site}/against`;
        const { frames, lag } = await measureGesture(await browser.newPage(), root, gesture, screen, seconds);
        note(`${name}, slow ${size}, frames/s`, frames);
        note(`${name}, slow ${size}, ms behind the pointer`, lag);
      });
    }
  }
}

for (let round = 0; round < rounds; ++round) {
  for (const [name, flags] of Object.entries(GRAPHICS)) {
    for (const whose of round % 2 ? ['p5', 'ours'] : ['ours', 'p5']) {
      const note = (row, value) => {
        const key = `${row} (${name})`;
        if (!table.has(key)) table.set(key, { ours: [], p5: [] });
        table.get(key)[whose].push(value);
      };
      if (wanted.includes('loading')) await loading(note, flags, whose);
      if (wanted.includes('playing')) await playing(note, flags, whose);
      // The sketches have nothing to drag, and an emulated GPU would be all that a gesture measures.
      if (wanted.includes('dragging') && name === 'no graphics card' && (whose === 'ours' || values.against))
        await dragging(note, flags, whose);
    }
  }
}
server.close();

const other = values.against ?? 'p5.js';
console.log(`| median of ${rounds} | ours | ${other} | ours / ${other} |\n| --- | ---: | ---: | ---: |`);
for (const [row, { ours, p5: theirs }] of [...table].sort()) {
  const [a, b] = [median(ours), median(theirs)];
  console.log(`| ${row} | ${a.toFixed(0)} | ${theirs.length ? `${b.toFixed(0)} | ${(a / b).toFixed(2)}` : '|'} |`);
}

// What must work in every browser engine. The browser tests in tests/web check all of it, and much more, but
// only in Chromium.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { bundle } from '../../web/generator/common/bundle.mjs';
import { constants } from '../../web/generator/engine/interpreter.mjs';
import { englishTable } from '../../web/generator/i18n/tables.mjs';
import { sentence } from '../sentence.mjs';
import { eventually } from './wait.mjs';
import { loadEngine, openLink, readFont, readModule } from '../../web/generator/engine/engine.mjs';
import { hashOfPicture } from '../golden/pictures/hash.mjs';

const SIM = 'quorum-calculator';
const SIMS = readdirSync('dist/sims').filter((name) => name !== 'shared');

const lines = (file) => readFileSync(`tests/golden/${file}`, 'utf8').trimEnd().split('\n');

/** Hashes of pictures 700 px wide in the light theme, by sim and link. */
const HASHES = new Map(
  lines('pictures/pictures.txt')
    .map((line) => line.split(' '))
    .filter(([, ...how]) => how.slice(0, 3).join(' ') === '700 1 light')
    .map(([hash, , , , sim, link]) => [sim + link, hash]),
);

// Only JavaScript programs report node state, so the native build can't draw Write a Node's scenarios. Node does instead.
const engineInNode = await loadEngine('build/web', 'write-a-node');
const [, nodeScenario] = lines('runs/write-a-node.txt');
openLink(engineInNode, 'write-a-node', nodeScenario);
HASHES.set(`write-a-node${nodeScenario}`, hashOfPicture(engineInNode.picture(700, 1, false, false)));

/** The scenarios of all sims, the states at their ends, and the hashes of some pictures there. */
const RUNS = SIMS.flatMap((sim) => {
  // Name, link, state and words of each run, then an empty line.
  const golden = lines(`runs/${sim}.txt`);
  return golden.flatMap((link, i) => (i % 5 === 1 ? [{ sim, link, state: golden[i + 1], hash: HASHES.get(sim + link) }] : []));
});

function pictured(sim) {
  const run = RUNS.find((run) => run.sim === sim && run.hash);
  return run ?? assert.fail(`pictures.txt has no scenario of ${sim}`);
}
const { link } = pictured(SIM);

/** Calls `look` with the sim's module, after each of the runs: loading a page for each would take minutes. */
async function afterEach(page, runs, look) {
  await page.open('write-a-node', '', 'offline'); // for its interpreter
  const install = await bundle('web/node/runtime/install.ts', { minify: true, format: 'cjs', define: await constants() });
  const bridge = await bundle('web/module/connect.mjs', { minify: true, format: 'cjs' });
  const results = [];
  for (const sim of new Set(runs.map(({ sim }) => sim))) {
    const { script, wasm } = readModule('build/web', sim);
    const seen = await page.evaluate(
      `async (links) => {
        ${script};
        ${openLink}
        ${hashOf}
        const module = {};
        (() => { ${bridge} })();
        const { connect } = module.exports;
        (() => { ${install} })();
        const decode = (base64) => Uint8Array.from(atob(base64.trim()), (c) => c.charCodeAt(0));
        const compiled = await WebAssembly.compile(decode('${wasm.toString('base64')}'));
        const engine = connect(await createMicroSims({ instantiateWasm: (imports, done) => (WebAssembly.instantiate(compiled, imports).then(done), {}) }));
        engine.setFont(decode('${readFont('build/web').toString('base64')}'));
        if (engine.setProgram) await module.exports.install(engine, (id) => decode(document.getElementById(id).textContent));
        return links.map((link) => {
          openLink(engine, '${sim}', link);
          return (${look})(engine);
        });
      }`,
      runs.filter((run) => run.sim === sim).map(({ link }) => link),
    );
    results.push(...seen); // RUNS is grouped by sim
  }
  return results;
}

export const CHECKS = {
  async 'opens, and does not scroll sideways'(page) {
    await page.open(SIM);
    assert.equal(await page.evaluate(() => document.querySelector('h1').textContent), englishTable(SIM).title);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  },

  async 'every sim shows its scene, and its first screen fits'(page) {
    // Experiments would cover the scene.
    const inScene = (sim) => RUNS.find((run) => run.sim === sim && !run.link.includes('explore=true'));
    for (const { sim, link, state } of SIMS.map(inScene)) {
      await page.open(sim, link);
      assert.deepEqual(await page.evaluate(() => microsim.state()), JSON.parse(state));
      await eventually(`${sim} has a picture`, () => page.evaluate(showsScene));
      assert.deepEqual(await page.evaluate(faultsOfLayout), [], sim);
    }
  },

  async 'every sim has the same still picture as elsewhere'(page) {
    const runs = SIMS.map(pictured);
    const hashes = await afterEach(page, runs, (engine) => hashOf(engine.picture(700, 1, false, false)));
    for (const [i, { sim, link, hash }] of runs.entries()) assert.equal(hashes[i], hash, sim + link);
  },

  async 'a program can be typed, and meets its limits at the same place'(page) {
    await page.open('write-a-node');
    const before = await page.evaluate(() => microsim.program());
    const inEditor = await page.evaluate(() => {
      const editor = document.querySelector('.editor');
      editor.scrollIntoView({ block: 'nearest' });
      const { right, bottom } = editor.getBoundingClientRect();
      return [right - 40, bottom - 20];
    });
    await page.mouse(inEditor);
    await page.key('~');
    const isTyped = (program) => program !== before && program.replace('~', '') === before;
    await eventually('the key arrives', async () => isTyped(await page.evaluate(() => microsim.program())));
    const programs = ['let depth = 0; try { (function f() { depth++; f(); })(); } catch {} throw depth;', 'for (;;);', 'for (const all = []; ; ) all.push({});'];
    const [deep, ...others] = await page.evaluate((all) => all.map((text) => (microsim.program(text), microsim.press('run'), microsim.state().verdict)), programs);
    assert.match(deep.words, sentence(englishTable('write-a-node').error_in_line, { error: 682 }));
    assert.deepEqual(others.map(({ kind }) => kind), ['too-many-steps', 'too-much-memory'], JSON.stringify(others));
  },

  async 'a click in the scene stops a node'(page) {
    await page.open('two-phase-commit', '?story=0');
    await page.mouse(await middleOf(page, 'coordinator'));
    await eventually('it is down', () => page.evaluate(() => !microsim.controls().find(({ id }) => id === 'coordinator').value));
  },

  async 'Experiments opens a question with its chart'(page) {
    await page.open('consistent-hash-ring', '?story=0');
    await page.settle();
    const { x, y, width, height } = await page.evaluate(() => document.querySelector('.dots').getBoundingClientRect().toJSON());
    await page.mouse([x + width / 2, y + height / 2]); // a figure has it in its menu
    await page.mouse(await middleOf(page, 'explore'));
    await eventually('a chart is drawn', () => page.evaluate(() => !!document.querySelector('#experiments canvas[width]')?.offsetHeight));
  },

  async 'a click presses a button'(page) {
    await page.open(SIM);
    await page.mouse(await middleOf(page, 'simulate-write'));
    await eventually('the write is acknowledged', () =>
      page.evaluate(() => microsim.state().nodes.filter(({ wrote }) => wrote).length === 3),
    );
  },

  async 'the mouse drags a slider, even beyond its edge'(page) {
    await page.open(SIM);
    const [x, y] = await middleOf(page, 'n');
    await page.mouse([x, y], [x + 60, y], [x + 120, y - 60]);
    await eventually('N is 7', () => page.evaluate(() => microsim.state().n === 7));
  },

  async 'Tab moves to the controls, and keys operate them'(page) {
    await page.open(SIM);
    const focused = () => page.evaluate(() => document.activeElement.closest('.control')?.dataset.id);
    for (let i = 0; i < 40 && (await focused()) !== 'n'; ++i) await page.key('Tab');
    assert.ok(await page.evaluate(() => document.activeElement.matches(':focus-visible')), 'nothing shows the focus');
    await page.key('End');
    assert.equal(await page.evaluate(() => microsim.state().n), 7);
    await page.key('ArrowLeft');
    assert.equal(await page.evaluate(() => microsim.state().n), 6);
    await page.key('?');
    await eventually('the help is open', () => page.evaluate(() => document.getElementById('help').open));
    await page.key('Escape');
    await eventually('the help is closed', () => page.evaluate(() => !document.getElementById('help').open));
  },

  async 'draws nothing when nothing moves'(page) {
    await page.open(SIM);
    await page.settle(1000);
  },

  async 'the picture follows the width of the window'(page) {
    await page.open(SIM, link);
    for (const width of [520, 700]) {
      await page.resize(width, 900);
      await eventually(`the scene fills ${width} px`, () => page.evaluate(showsScene));
      assert.deepEqual(await page.evaluate(faultsOfLayout), [], `${width} px`);
    }
  },

  async 'all scenarios end in the same state, byte for byte'(page) {
    const states = await afterEach(page, RUNS, (engine) => JSON.stringify(engine.state()));
    for (const [i, { sim, link, state }] of RUNS.entries()) assert.equal(states[i], JSON.stringify(JSON.parse(state)), sim + link);
  },
};

async function middleOf(page, control) {
  await page.settle(); // the canvas may still be taking its final size, which moves what is on it
  const [left, top, width, height] = await page.placeOf(control);
  return [left + width / 2, top + height / 2];
}

/** Whether the canvas fills its place, pixel for pixel, and something is drawn on it. */
function showsScene() {
  const canvas = document.getElementById('canvas');
  const { clientWidth, clientHeight } = canvas.parentElement;
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  return canvas.width === clientWidth && canvas.height === clientHeight && new Set(new Uint32Array(data.buffer)).size > 50;
}

/** What is wrong with the first screen, in words. */
function faultsOfLayout() {
  const box = (element) => element.getBoundingClientRect();
  const page = document.querySelector('.page');
  const scene = box(document.querySelector('.scene'));
  const parts = [...document.querySelectorAll('.layout > header, .card .words, .card .actions > :not(.answer), .controls > *, .foot > *, .extras')].filter(
    (part) => box(part).width && box(part).height,
  );
  const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
  return [
    document.documentElement.scrollWidth > innerWidth && 'it scrolls sideways',
    page.scrollHeight > page.clientHeight + 1 && `it needs ${page.scrollHeight} px but has ${page.clientHeight}`,
    scene.height < 150 && `the scene is ${scene.height} px high`,
    ...parts.map((part, i) => [scene, ...parts.slice(0, i).map(box)].some((other) => overlap(box(part), other)) && `“${part.textContent}” covers something`),
  ].filter(Boolean);
}

/** The same hash as in tests/golden/pictures. */
function hashOf({ data }) {
  let hash = 2166136261;
  for (const pixel of new Uint32Array(data.buffer, data.byteOffset, data.length / 4)) hash = Math.imul(hash ^ pixel, 16777619);
  return (hash >>> 0).toString(16).padStart(8, '0');
}

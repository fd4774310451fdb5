// The parts of the module that a page loads first are enough for its first picture, and draw the same picture as the
// whole module. A function that is called before its part is loaded has that part loaded at once.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import zlib from 'node:zlib';
import { loadAbout } from '../../web/generator/common/about.mjs';
import { bundle } from '../../web/generator/common/bundle.mjs';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { serializeFirstTable, TRANSLATED_TAGS } from '../../web/generator/i18n/languages.mjs';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { reachableSlots } from '../../web/generator/splitter/pointers.mjs';
import { ownPartsOf } from '../../web/generator/splitter/split.mjs';
import { play } from '../../web/generator/splitter/usage.mjs';
import { windowFactory } from '../../web/generator/engine/window.mjs';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';

const folder = process.env.MODULE ?? 'build/web/web';
const script = readFileSync(join(folder, 'microsims.js'), 'utf8');
const bytesOf = (part) => readFileSync(join(folder, 'parts', `${part}.wasm`));
const compiled = new Map();
const moduleOf = (part) => {
  if (!compiled.has(part)) compiled.set(part, new WebAssembly.Module(bytesOf(part)));
  return compiled.get(part);
};

// The page asks a server; this returns its files.
let asked = [];
// CodeMirror, whose parser the interpreter uses, reads the styles of any document that it finds.
globalThis.document = { documentElement: { style: {} }, querySelector: () => ({ content: '../shared/microsims.0.wasm' }) };
globalThis.XMLHttpRequest = class {
  open(_method, address) {
    this.part = /^\.\.\/shared\/(.*)\.0\.wasm$/.exec(address)[1];
  }
  overrideMimeType() {}
  send() {
    asked.push(this.part);
    this.responseText = Buffer.from(new Uint16Array(bytesOf(this.part)).map((byte) => (byte < 128 ? byte : 0xf700 + byte)).buffer).toString('utf16le');
  }
};
const code = await bundle('web/module/parts.ts', { minify: false, format: 'esm' });
const { Parts } = await import(`data:text/javascript,${encodeURIComponent(code)}`);

const ids = SIM_IDS;
const wholeModule = new WebAssembly.Module(readFileSync(join(folder, 'microsims.wasm')));

/** A page with the whole module; `pictures` gets a hash of each picture. */
async function wholePage() {
  const pictures = [];
  return { pictures, ...(await windowFactory(script, noteIn(pictures))((imports) => WebAssembly.instantiate(wholeModule, imports))) };
}

/** Node.js has CRC-32, which is several times as fast, from version 20.15. */
const hashOf = zlib.crc32 ?? ((data) => createHash('sha1').update(data).digest('hex'));
const noteIn = (pictures) => ({ data, width, height }) => pictures.push(`${width} ${height} ${hashOf(data)}`);

const movesParts = (id) => ['moves', `${id}-moves`];
const laterParts = (id) => [...movesParts(id), 'more', `${id}-more`];

/** A page with only the parts for its first picture. */
async function pageOf(id, ...more) {
  asked = [];
  const pictures = [];
  const open = windowFactory(script, noteIn(pictures));
  const page = await open(async (imports) => {
    const parts = new Parts(imports, () => [...laterParts(id), `${id}-language`, `${id}-language-more`, ...ids.flatMap((each) => [each, `${each}-moves`, `${each}-more`])]);
    const instance = await parts.begin(moduleOf('microsims'));
    for (const part of [id, ...more]) parts.add(part, moduleOf(part));
    return instance;
  });
  return { pictures, ...page };
}

/** The settings in a lesson's links to the beginning of a run; links to other moments wait for the whole module. */
const settingsOf = (about) =>
  [...JSON.stringify(about).matchAll(/[?"]((?:[\w-]+=[^&"\\]*&?)+)/g)]
    .map(([, query]) => [...new URLSearchParams(query)])
    .filter((settings) => !settings.some(([name]) => ['do', 'at', 'play', 'explore', 'diagram', 'question'].includes(name)));

/** Presses every button again and again: more than the build did to find out what the sim needs. */
function pressAll(engine, runFrame) {
  engine.setVisible(true);
  for (let round = 0; round < 10; ++round) {
    for (const { id, kind, enabled } of JSON.parse(engine.controls())) {
      if (kind === 'button' && enabled) engine.press(id);
      for (let frame = 0; frame < 4; ++frame) runFrame();
    }
  }
}

test('the sentences can be exchanged while a sim runs', async () => {
  const { engine, open, runFrame, pictures } = await pageOf('consistent-hash-ring');
  open('consistent-hash-ring');
  engine.setVisible(true);
  engine.press('add-node');
  engine.advance(20);
  for (let frame = 0; frame < 200; ++frame) runFrame();
  const [english, { migrated, totalKeys }] = [pictures.at(-1), JSON.parse(engine.state())];
  assert.match(engine.useTexts('counter\0{al}\0'), /no value \{al\}/);
  assert.equal(engine.useTexts('counter\0Of {all} keys {moved} moved\0add_node\0One More\0'), '');
  runFrame();
  assert.ok(engine.describe().includes(`Of ${totalKeys} keys ${migrated} moved`));
  assert.equal(JSON.parse(engine.history())[0].words, 'One More');
  assert.notEqual(pictures.at(-1), english);
});

test('a click in the scene is kept if a frame comes while the sim waits for the rest of its module', async () => {
  const { engine, open, runFrame } = await wholePage();
  open('two-phase-commit', { only: 'begin,coordinator' });
  const [x, y, width, height] = JSON.parse(engine.controls()).find(({ id }) => id === 'coordinator').rect;
  engine.setVisible(true); // requests a frame, which a busy machine delivers after the press
  engine.setVisible(false);
  for (const what of [0, 1, 2]) engine.point(0, what, x + width / 2, y + height / 2);
  runFrame();
  engine.setVisible(true);
  for (let frame = 0; frame < 4; ++frame) runFrame();
  assert.equal(JSON.parse(engine.history())[0]?.id, 'coordinator');
});

test("a sim's own parts and its offline module each have every function that it can point to, and little else", async () => {
  const { slotsBySim, tableSize } = reachableSlots(readFileSync(join(folder, 'microsims.wasm.lto.o')), readFileSync(join(folder, 'microsims.map'), 'utf8'));
  for (const [i, id] of JSON.parse((await wholePage()).engine.simIds()).entries()) {
    assert.ok(slotsBySim[i].length > 100 && slotsBySim[i].length < tableSize / 3, id);
    for (const [first, ...others] of [[`${id}-offline`], ['microsims', 'moves', 'more', ...ownPartsOf(id)]]) {
      let table;
      await windowFactory(script)(async (imports) => {
        const parts = new Parts(imports, () => []);
        const instance = await parts.begin(moduleOf(first));
        for (const part of others) parts.add(part, moduleOf(part));
        table = instance.exports.table;
        return instance;
      });
      assert.deepEqual(slotsBySim[i].filter((slot) => !table.get(slot)), [], `${id}, from ${first}`);
    }
  }
});

for (const id of ids) {
  test(`${id}: a link into a run loads no part of another sim`, async () => {
    const { engine } = await pageOf(id);
    const file = `tests/golden/links/0.3.0/${id}.txt`;
    const stored = existsSync(file) ? readFileSync(file, 'utf8').match(/^\?.*do=.*/gm) : [];
    assert.throws(() => openLink(engine, id, '?do=reset@0&at=1.2'), /can't be part of a run/);
    for (const link of [...stored, ...loadAbout(id).runs.map((run) => run.link)]) {
      engine.openLink(id, link); // a stored link may have warnings
      for (const call of ['state', 'describe', 'hint', 'controls', 'history', 'tell']) engine[call]();
    }
    assert.deepEqual(asked.filter((part) => !laterParts(id).includes(part)), []);
  });

  test(`${id}: the first parts make its first picture`, async () => {
    const { open, pictures } = await pageOf(id);
    const whole = await wholePage();
    for (let width = 400; width <= 1200; width += 100) {
      for (const dark of [false, true]) {
        for (const contrast of [false, true]) for (const page of [{ open }, whole]) page.open(id, { width, dark, contrast });
      }
    }
    assert.ok(pictures.length > 30);
    assert.deepEqual(pictures, whole.pictures);
    for (let seed = 20; seed < 30; ++seed) open(id, { seed, story: seed % 2 === 0 });
    assert.deepEqual(asked, []);
  });

  test(`${id}: the parts for its first moves also make the first picture of a URL with settings`, async () => {
    const { engine, open } = await pageOf(id, ...movesParts(id));
    const controls = JSON.parse(engine.controls()).map((control) => control.id);
    for (const settings of settingsOf(loadAbout(id))) {
      const known = settings.filter(([name]) => controls.includes(name));
      if (known.length) open(id, { settings: known });
    }
    assert.deepEqual(asked, []);
  });

  test(`${id}: the first parts and the first words make its first picture in each language`, async () => {
    for (const tag of TRANSLATED_TAGS) {
      const [ours, whole] = [await pageOf(id, `${id}-language`), await wholePage()];
      ours.engine.useFirstTexts(JSON.parse(readFileSync(`dist/sims/shared/languages/${tag}/first/${id}.json`, 'utf8')).table);
      whole.engine.useFirstTexts(serializeFirstTable(whole.engine, id, tag)); // all sentences; terms are marked only later
      for (const width of [380, 900]) for (const { open } of [ours, whole]) open(id, { width });
      assert.deepEqual([tag, asked, ours.pictures], [tag, [], whole.pictures]);
    }
  });
}

// This test is slow, so the ci tier runs it for the specified five, and the release tier for the rest.
for (const id of ids.filter((id) => SPECIFIED.includes(id) !== (process.env.TIER === 'release'))) {
  test(`${id}: later parts are loaded when they are called, and do the same`, async () => {
    const [ours, whole] = [await pageOf(id), await wholePage()];
    for (const { engine, open, runFrame } of [ours, whole]) {
      open(id);
      play(engine, runFrame, 700);
      pressAll(engine, runFrame);
    }
    assert.deepEqual(ours.pictures, whole.pictures);
    assert.equal(ours.engine.state(), whole.engine.state());
    assert.deepEqual(asked, laterParts(id));
  });
}

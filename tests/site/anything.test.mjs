// Whatever an address contains and whatever a host page sends, the page understands it or refuses it with a
// reason. At random, from fixed seeds; PLAYS=100 plays a hundred times as long.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { load, newEngines, simIds as ids } from './play.mjs';

const engines = await newEngines();
const plays = Number(process.env.PLAYS ?? 1);

// The parts of a page in a frame that the modules use.
const said = [];
let hear;
globalThis.document = { documentElement: { dataset: {}, lang: 'en' }, querySelector: () => null };
globalThis.frameElement = null;
globalThis.addEventListener = () => {};
globalThis.matchMedia = () => ({ addEventListener() {} });
globalThis.location = { href: 'https://book.example/sims/main.html' };
globalThis.window = {
  parent: { postMessage: (message) => said.push(message) },
  addEventListener: (_type, listener) => (hear = listener),
};
const { Parameters } = await load('web/page/api/parameters.ts');
const { MicroSimApi } = await load('web/page/api/microsim-api.ts');
const { sayWarning } = await load('web/page/api/warnings.ts');
const { listenToHost } = await load('web/page/api/messages.ts');

/** Draws whole numbers below a bound; the same seed gives the same numbers. */
function chance(seed) {
  let state = seed + 1;
  return (bound) => {
    state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9;
    state ^= state >>> 13;
    return (state >>> 0) % bound;
  };
}

const isSentence = (text) => /[.!?]$/.test(text) && !/undefined|NaN|\[object/.test(text.replace(/“.*”/, ''));

test('no address breaks a page', () => {
  const signs = ['&', '=', '&do=', '&at=', '@', ',', '%', '%2C', '%zz', '%E2', '-', '.', '1', '0', '7', '1e9', 'true', 'é', '\u0000'];
  const own = ['seed', 'theme', 'paused', 'timeline', 'renderer', 'dark', 'reset', 'time', 'drop', 'm1'];
  for (let seed = 0; seed < 500 * plays; ++seed) {
    const below = chance(seed);
    const id = ids[below(ids.length)];
    const engine = engines[id];
    engine.start(1);
    const names = engine.controls().flatMap((control) => [control.id, ...(control.options ?? [])]);
    const pieces = [...signs, ...signs, ...own, ...names];
    const query = Array.from({ length: below(40) }, () => pieces[below(pieces.length)]).join('');
    const parameters = new Parameters(`?${query}`);
    parameters.openIn(engine);
    for (const warning of parameters.warnings(sayWarning)) assert.ok(isSentence(warning), `${id}?${query}: ${warning}`);
    assert.ok(engine.state());
  }
});

test('whatever a host page sends is answered, refused with a reason or ignored', async () => {
  const values = [0, 1, 3, -1, 0.5, NaN, Infinity, 1e300, true, '', '3', 'true', 'nonsense', 'x'.repeat(1e4), null, undefined, {}, [], [1]];
  const ops = ['set', 'press', 'reset', 'advance', 'seek', 'state', 'size', 'theme', 'link', 'history', 'watch', 'jump', 7];
  for (const id of ids) {
    const engine = engines[id];
    engine.start(1);
    const sim = new MicroSimApi(id, (query) => query);
    sim.attach(engine, () => {});
    sim.markReady();
    listenToHost(sim);
    const names = sim.controls().map((control) => control.id);
    const below = chance(ids.indexOf(id));
    const any = (list) => list[below(list.length)];
    for (let i = 0; i < 200 * plays; ++i) {
      const data = { type: 'microsim', id, op: any(ops) };
      if (below(20) === 0) Object.assign(data, { [any(['type', 'id'])]: any(values) });
      for (const name of ['value', 'text', 'seconds', 'what', 'theme', 'request']) {
        if (below(2)) data[name] = any(values);
      }
      if (below(5)) data.control = any(below(9) ? names : values);
      said.length = 0;
      await hear({ source: window.parent, data });
      assert.ok(said.length <= 1);
      for (const { type, ok, error } of said) {
        assert.equal(type, 'microsim-reply');
        if (!ok) assert.match(error, /^(Range|Type)Error: (?!Cannot read|.* is not a function)/, JSON.stringify(data));
      }
    }
    await hear({ source: {}, data: { type: 'microsim', id, op: 'reset' } });
    assert.ok(sim.describe());
  }
});

// The splitter relies on what the linker and Binaryen write, which any new version may change. So every build briefly
// compares its parts with the whole module. tests/site/first-picture.test.mjs does so thoroughly.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundle } from '../common/bundle.mjs';
import { withProgress } from '../common/progress.mjs';
import { windowFactory } from '../engine/window.mjs';
import { DEFERRED_PART, FIRST_PART, MOVES_PART, ownPartsOf } from './split.mjs';

const MOVES = 4;

/**
 * Throws unless each sim does the same with only its own parts, which are in `folder`, as with the whole module.
 * @type {(script: string, wasm: BufferSource, folder: string, ids: string[]) => Promise<void>}
 */
export async function checkParts(script, wasm, folder, ids) {
  const loader = await bundle('web/module/parts.ts', { minify: false, format: 'esm' });
  const { Parts } = await import(`data:text/javascript,${encodeURIComponent(loader)}`);
  /** @param {string} part */
  const compile = (part) => new WebAssembly.Module(readFileSync(join(folder, `${part}.wasm`)));
  const whole = new WebAssembly.Module(wasm);
  const first = compile(FIRST_PART);
  for (const id of withProgress('Checking the parts', ids)) {
    const expected = await hashOfPlay(script, id, async (imports) => new WebAssembly.Instance(whole, imports));
    const actual = await hashOfPlay(script, id, async (imports) => {
      const parts = new Parts(imports, () => []);
      const instance = await parts.begin(first);
      for (const part of [MOVES_PART, DEFERRED_PART, ...ownPartsOf(id)]) parts.add(part, compile(part));
      return instance;
    });
    if (actual !== expected) throw new Error(`the parts of ${id} don't behave like the whole module`);
  }
}

/**
 * Follows the first hints of a sim in both views, and hashes everything that it draws and says.
 * @param {string} script
 * @param {string} id
 * @param {(imports: WebAssembly.Imports) => Promise<WebAssembly.Instance>} instantiate
 */
async function hashOfPlay(script, id, instantiate) {
  const hash = createHash('sha1');
  const { engine, open, runFrame } = await windowFactory(script, ({ data }) => hash.update(data))(instantiate);
  for (const story of [false, true]) {
    open(id, { story });
    engine.setVisible(true);
    for (let move = 0; move < MOVES; ++move) {
      const { control, value } = JSON.parse(engine.hint());
      if (control && value === undefined) engine.press(control);
      else if (control) engine.set(control, value);
      engine.advance(1);
      runFrame();
      for (const query of ['page', 'story', 'state', 'describe']) hash.update(engine[query]());
    }
  }
  return hash.digest('hex');
}

// Turns a sim's WebAssembly module into an Engine.

import { fetchSync } from '../common/fetch-sync';
import { inlinedFile } from '../common/inlined';
import { missingFile } from '../common/missing-file';
import { LoadingError } from './diagnosis';
import { connect } from './connect.mjs';
import type { Engine, ModuleFactory } from './engine';
import { meta } from './meta';
import { downloadFont, downloadModule, fetchFont, fetchModule, fontUrl } from './module';

/** Defined by Emscripten's script, which the page loads before this one. */
declare const createMicroSims: ModuleFactory<{ onChanged?: () => void; surface?: () => Surface }>;

/** What the module draws on. */
export interface Surface {
  /** Receives a pane's pixels and its dirty rectangles, each as left, top, right, bottom in pixels. */
  paint(pane: number, picture: ImageData, changed: Int32Array): void;
  /** Width and height in CSS pixels, then the device pixel ratio. The size is zero if the pane is hidden. */
  sizeOf(pane: number): readonly number[];
  /** Called when Engine.hoverTarget() has changed. */
  pointed(): void;
  /** Draws a glyph that the module's font lacks. Without this callback, such glyphs appear as boxes. */
  letter?: DrawGlyph;
}

/** The URL of Emscripten's script in a sim's page, as written. */
const scriptOf = (page: Document) => page.querySelector('script[src*="shared/microsims."]')?.getAttribute('src');

const absolute = (url: string) => new URL(url, location.href).href;

/** Kept for loadOtherEngine(). */
let font: Uint8Array;

/**
 * Loads this page's sim. `onChanged` is called whenever the sim's display may have changed, and `surface` once per
 * frame. Throws a missingFile() if a file doesn't load.
 */
export async function loadEngine(onChanged: () => void, surface: () => Surface): Promise<Engine> {
  if (typeof WebAssembly !== 'object') throw new LoadingError('no_wasm');
  if (typeof createMicroSims !== 'function') throw missingFile(absolute(scriptOf(document)!));
  const starting = compileModule().then((module) => instantiate(module, onChanged, surface));
  const [engine, bytes] = await Promise.all([starting, loadFont()]);
  font = bytes;
  engine.setFont(font);
  return engine;
}

function instantiate(module: WebAssembly.Module, onChanged: () => void, surface: () => Surface): Promise<Engine> {
  return new Promise((resolve, reject) => {
    createMicroSims({
      onChanged,
      surface,
      instantiateWasm: (imports, done) => {
        WebAssembly.instantiate(module, imports).then(done).catch(reject);
        return {};
      },
    })
      .then(connect)
      .then(resolve, reject);
  });
}

/** Like compileModule(), it tries twice, because a cache may have held a bad copy. */
async function loadFont(): Promise<Uint8Array> {
  const bytes = inlinedFile('scene-font')?.arrayBuffer() ?? fetchFont().catch(() => downloadFont('reload'));
  try {
    return new Uint8Array(await bytes);
  } catch {
    throw missingFile(absolute(fontUrl()));
  }
}

async function compileModule(): Promise<WebAssembly.Module> {
  const inlined = inlinedFile('sim.wasm');
  if (inlined) return WebAssembly.compile(await inlined.arrayBuffer());
  return fetchModule()
    .catch(() => downloadModule('reload'))
    .catch(() => Promise.reject(missingFile(absolute(meta('microsim-module')))));
}

/**
 * Loads the sim whose page is at `pageUrl` and passes it and that page to `use`, all before the browser's next task,
 * because a page that is being printed can't wait. Returns false if that sim needs another script than this page has.
 */
export function loadOtherEngine(pageUrl: URL, use: (engine: Engine, page: Document) => void): boolean {
  const html = new TextDecoder().decode(fetchSync(pageUrl.href));
  const page = new DOMParser().parseFromString(html, 'text/html');
  if (scriptOf(page) !== scriptOf(document)) return false;
  const module = new WebAssembly.Module(fetchSync(new URL(meta('microsim-module', page), pageUrl).href));
  void createMicroSims({
    instantiateWasm: (imports, done) => {
      const instance = new WebAssembly.Instance(module, imports);
      done(instance);
      return instance.exports;
    },
    onRuntimeInitialized() {
      const engine = connect(this);
      engine.setFont(font);
      use(engine, page);
    },
  });
  return true;
}

/**
 * Draws the character `code` at a font size of `em` pixels and returns its advance width in pixels. The result goes
 * into `cell`, a bitmap that is `width` pixels wide, with one alpha byte per pixel. If the cell is wider than it is
 * tall, the glyph is stretched horizontally by the same ratio. The baseline starts at 1/4 of the width and 3/4 of the
 * height. See GlyphSource in sims/stage/font/missing_letters.hpp.
 */
export type DrawGlyph = (code: number, em: number, bold: boolean | number, cell: Uint8Array, width: number) => number;

// Loads the WebAssembly module.

import { inlinedFile } from '../common/inlined';
import { missingFile } from '../common/missing-file';
import { LoadingError } from './diagnosis';
import type { Engine } from './engine';
import { partUrl, fetchAndCompilePart, FIRST_PART, isServerNearby, stagesOf } from './module';
import { Parts } from './parts';

/** This script's build id, which must match those in the module and Emscripten's JavaScript glue code. */
declare const BUILD: string;

declare const createMicroSims: {
  build: string;
  (options: {
    onChanged: () => void;
    surface: () => Surface;
    instantiateWasm: (imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void) => object;
  }): Promise<Engine>;
};

/** What the module draws on. */
export interface Surface {
  /** Receives a pane's pixels and its dirty rectangles, each as left, top, right, bottom in pixels. */
  paint(pane: number, picture: ImageData, changed: Int32Array): void;
  /** Width and height in CSS pixels, then the device pixel ratio. The size is zero if the pane is hidden. */
  sizeOf(pane: number): readonly number[];
  /** Called when Engine.pointed() has changed. */
  pointed(): void;
  /** Draws a glyph that the module's font lacks. Without this callback, such glyphs appear as boxes. */
  letter?: DrawGlyph;
}

/** The smallest valid module. It stands in for the other parts on the offline page, whose module isn't split. */
const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/**
 * `engine` can draw the sim's first frame right away, can make the first moves once `loadMoves` resolves, and can do
 * everything once `loadRest` resolves.
 * Another sim's functions load on first call, or ahead of time with `loadOtherSim`. `loadLanguage` loads the code that a
 * translated first frame needs.
 */
export interface Loaded {
  engine: Engine;
  loadMoves: () => Promise<unknown>;
  loadRest: () => Promise<unknown>;
  loadOtherSim: (sim: string) => void;
  loadLanguage: () => Promise<unknown>;
}

/**
 * Loads the module for a sim. `onChanged` is called whenever the sim's display may have changed, and `surface` once per
 * frame. `loadScript` fetches the script that the first moves need. If a part doesn't load, this function,
 * `loadMoves` and `loadRest` throw a missingFile().
 */
export async function loadEngine(
  sim: string,
  onChanged: () => void,
  surface: () => Surface,
  loadScript: () => Promise<unknown>,
): Promise<Loaded> {
  if (typeof WebAssembly !== 'object') throw new LoadingError('no_wasm');
  if (typeof createMicroSims !== 'function')
    throw missingFile(document.querySelector<HTMLScriptElement>('[src*="shared/microsims."]')!.src);
  const [first, moves, rest] = stagesOf(sim);
  if (!hasInlinedModule()) void prefetchInStages(first, moves, rest, loadScript);
  const [firstPart, simPart] = await Promise.all([compilePart(FIRST_PART), compilePart(sim)]);
  if (createMicroSims.build !== BUILD) throw new LoadingError('other_build');
  let engine: Engine | undefined;
  let parts: Parts;
  engine = await new Promise<Engine>((resolve, reject) => {
    createMicroSims({
      onChanged,
      surface,
      // Instantiate synchronously, because awaiting would cost one event loop turn per part.
      instantiateWasm: (imports, done) => {
        parts = new Parts(imports, function* () {
          yield* [...moves, ...rest, ...stagesOf(sim, true).flat()];
          for (const id of JSON.parse(engine!.simIds()) as string[]) yield* stagesOf(id, false).flat();
        });
        const start = (instance: WebAssembly.Instance) => {
          parts.add(sim, simPart);
          done(instance);
        };
        parts.begin(firstPart).then(start).catch(reject);
        return {};
      },
    }).then(resolve, reject);
  });
  const load = async (names: string[]) => {
    const missing = names.filter((part) => !parts.has(part));
    const modules = await Promise.all(missing.map(compilePart));
    missing.forEach((part, i) => parts.add(part, modules[i]!));
  };
  const loadOtherSim = (sim: string) => {
    if (!hasInlinedModule()) for (const part of stagesOf(sim, false).flat()) parts.load(part);
  };
  return {
    engine,
    loadMoves: () => load(moves),
    loadRest: () => load([...first, ...moves, ...rest]),
    loadOtherSim,
    loadLanguage: () => load(first),
  };
}

/**
 * Requests each stage shortly before the previous one has finished. On a slow network, the remaining files take
 * about one more round trip, so the connection stays busy and the stages barely compete. With a nearby server, nothing
 * waits. Errors are ignored here, and reported when the file is needed.
 */
async function prefetchInStages(first: string[], moves: string[], rest: string[], loadScript: () => Promise<unknown>) {
  const untilOneArrives = (parts: string[]) => {
    const arrival = Promise.race(parts.map(fetchAndCompilePart)).catch(() => {});
    return isServerNearby() || arrival;
  };
  await untilOneArrives(first);
  const script = loadScript().catch(() => {});
  await untilOneArrives(moves);
  if (!isServerNearby()) await script;
  await untilOneArrives(rest);
}

/** The offline page has the whole module under this id. */
const INLINED_MODULE = 'microsims.wasm';
const hasInlinedModule = () => !!document.getElementById(INLINED_MODULE);

/** Compiles a part of the module, fetching it unless this is the offline page. */
async function compilePart(part: string): Promise<WebAssembly.Module> {
  if (hasInlinedModule())
    return WebAssembly.compile(part === FIRST_PART ? await inlinedFile(INLINED_MODULE)!.arrayBuffer() : EMPTY_MODULE);
  const url = partUrl(part);
  const isCurrent = (module?: WebAssembly.Module) =>
    module && new TextDecoder().decode(WebAssembly.Module.customSections(module, 'build')[0]) === BUILD;
  let module = await fetchAndCompilePart(part).catch(() => undefined);
  if (isCurrent(module)) return module!;
  // A cache may have held a bad copy, and streaming compilation fails if the server sends the wrong MIME type.
  try {
    module = await WebAssembly.compile(await (await fetch(url, { cache: 'reload' })).arrayBuffer());
  } catch {
    throw missingFile(url);
  }
  if (!isCurrent(module)) throw new LoadingError('other_build');
  return module;
}

/**
 * Draws the character `code` at a font size of `em` pixels and returns its advance width in pixels. The result goes
 * into `cell`, a bitmap that is `width` pixels wide, with one alpha byte per pixel. If the cell is wider than it is
 * tall, the glyph is stretched horizontally by the same ratio. The baseline starts at 1/4 of the width and 3/4 of the
 * height. See LetterSource in sims/stage/font/fonts.hpp.
 */
export type DrawGlyph = (code: number, em: number, bold: boolean | number, cell: Uint8Array, width: number) => number;

// Loads the WebAssembly module, and tells the user what to do if that fails.

import type { Engine } from './engine';
import { meta } from './meta';
import {
  partUrl,
  fetchAndCompilePart,
  FIRST_PART,
  isServerNearby,
  languagePartOf,
  laterPartsOf,
  movesPartsOf,
} from './module';
import { Parts } from './parts';
import english from './texts.json';
import { fallbacks } from '../common/language';
import { fill } from '../common/fill.mjs';
import { createTranslator } from '../common/words';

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

/** Explains why the sim didn't load and what may help. `message` is always in English, for scripts to read. */
export class LoadingError extends Error {
  /** `stale` means the cause may be a cached file from an older build. */
  constructor(
    private readonly key: keyof typeof english,
    readonly stale = false,
    private readonly values: Record<string, string> = {},
  ) {
    super(fill(english[key], values));
  }

  /** The message in the user's language, if the translation has loaded. */
  get words(): string {
    return createTranslator('module', english)(this.key, this.values);
  }
}

/** Stored in history.state during a retry, to prevent a reload loop. */
const RETRY_STATE = 'microsim-again';

/** The smallest valid module. It stands in for the other parts on the offline page, whose module isn't split. */
const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/** The Content Security Policy directive that last blocked something, or ''. */
let violatedDirective = '';
addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
  violatedDirective = effectiveDirective;
});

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
 * frame. `loadScript` fetches the script that the first moves need. This function, `loadMoves` and `loadRest` throw a
 * LoadingError on failure.
 */
export async function loadEngine(
  sim: string,
  onChanged: () => void,
  surface: () => Surface,
  loadScript: () => Promise<unknown>,
): Promise<Loaded> {
  if (typeof WebAssembly !== 'object') {
    throw new LoadingError('no_wasm');
  }
  if (typeof createMicroSims !== 'function') {
    throw new LoadingError('no_engine', true);
  }
  const languageParts = [languagePartOf(sim), `${languagePartOf(sim)}-more`];
  const movesParts = movesPartsOf(sim);
  const deferredParts = [...laterPartsOf(sim), ...(fallbacks().length ? languageParts : [])];
  if (!embeddedModule()) void prefetchInStages([FIRST_PART, sim], movesParts, deferredParts, loadScript);
  const [firstPart, simPart] = await Promise.all([compilePart(FIRST_PART), compilePart(sim)]);
  if (createMicroSims.build !== BUILD) throw buildMismatchError();
  let engine: Engine | undefined;
  let parts: Parts;
  engine = await new Promise<Engine>((resolve, reject) => {
    const failed = (cause: unknown) => {
      console.error(cause);
      reject(new LoadingError('no_start'));
    };
    createMicroSims({
      onChanged,
      surface,
      // Instantiate synchronously, because awaiting would cost one event loop turn per part.
      instantiateWasm: (imports, done) => {
        parts = new Parts(imports, function* () {
          yield* [...movesParts, ...deferredParts, ...languageParts];
          for (const id of JSON.parse(engine!.simIds()) as string[]) yield* ownParts(id);
        });
        const start = (instance: WebAssembly.Instance) => {
          parts.add(sim, simPart);
          done(instance);
        };
        parts.begin(firstPart).then(start).catch(failed);
        return {};
      },
    }).then(resolve, failed);
  });
  const load = async (names: string[]) => {
    const missing = names.filter((part) => !parts.has(part));
    const modules = await Promise.all(missing.map(compilePart));
    missing.forEach((part, i) => parts.add(part, modules[i]!));
  };
  const loadOtherSim = (sim: string) => {
    if (!embeddedModule()) for (const part of [...movesParts, 'more', ...ownParts(sim)]) parts.load(part);
  };
  return {
    engine,
    loadMoves: () => load(movesParts),
    loadRest: () => load([...movesParts, ...deferredParts]),
    loadOtherSim,
    loadLanguage: () => load([languagePartOf(sim)]),
  };
}

/**
 * Requests each stage as soon as one file of the stage before it has arrived. On a slow network, the other files take
 * about one more round trip, so the connection stays busy and the stages barely compete. With a nearby server, nothing
 * waits. Errors are ignored here, and reported when the file is needed.
 */
async function prefetchInStages(first: string[], moves: string[], rest: string[], loadScript: () => Promise<unknown>) {
  const untilOneArrives = (parts: string[]) => {
    const arrival = Promise.race(parts.map(fetchAndCompilePart)).catch(() => {});
    return isServerNearby() || arrival;
  };
  await untilOneArrives(first);
  loadScript().catch(() => {});
  await untilOneArrives(moves);
  await untilOneArrives(rest);
}

const ownParts = (sim: string) => [sim, `${sim}-moves`, `${sim}-more`];

/** The whole module, gzipped and in base64. Only the offline page embeds it. */
const embeddedModule = () => document.getElementById('microsims.wasm')?.textContent;

function decompressBase64(base64: string): Promise<ArrayBuffer> {
  const gzipped = new Response(Uint8Array.from(atob(base64.trim()), (c) => c.charCodeAt(0)));
  return new Response(gzipped.body!.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
}

const buildMismatchError = () => new LoadingError('other_build', true);

/** Compiles a part of the module, fetching it unless this is the offline page. */
async function compilePart(part: string): Promise<WebAssembly.Module> {
  const embedded = embeddedModule();
  const file = partUrl(part);
  let module: WebAssembly.Module | undefined;
  try {
    if (embedded)
      return await WebAssembly.compile(part === FIRST_PART ? await decompressBase64(embedded) : EMPTY_MODULE);
    module = await fetchAndCompilePart(part).catch(() => undefined);
    module ??= await retryCompile(file);
  } catch (error) {
    // The browser reports a CSP violation on the next turn of the event loop.
    await new Promise((next) => setTimeout(next));
    throw error instanceof LoadingError ? error : diagnoseLoadError(error, file);
  }
  const [build] = WebAssembly.Module.customSections(module, 'build');
  if (new TextDecoder().decode(build) !== BUILD) throw buildMismatchError();
  return module;
}

/** Retries the fetch, and diagnoses the failure if it happens again. */
async function retryCompile(file: string): Promise<WebAssembly.Module> {
  const response = await fetch(file);
  if (!response.ok) throw new LoadingError('no_file', true, { file });
  return WebAssembly.compileStreaming(response).catch(async () =>
    // Streaming compilation fails if the server sends the wrong MIME type.
    WebAssembly.compile(await (await fetch(file)).arrayBuffer()),
  );
}

function diagnoseLoadError(error: unknown, file: string): LoadingError {
  if (violatedDirective) {
    return new LoadingError('policy', false, {
      directive: violatedDirective,
      scripts: "script-src 'self' 'wasm-unsafe-eval'",
      connections: "connect-src 'self'",
    });
  }
  if (error instanceof WebAssembly.CompileError) {
    return new LoadingError('bad_file', true, { file });
  }
  if (origin === 'null') {
    return new LoadingError('no_origin');
  }
  return new LoadingError('no_network');
}

/** Reloads the page, bypassing all caches. Returns false if that has already been tried. */
export function retryLoad(): boolean {
  if (history.state === RETRY_STATE) return false;
  history.replaceState(RETRY_STATE, '');
  const files = [...document.querySelectorAll('script')].map(({ src }) => src);
  const parts = [FIRST_PART, meta('microsim')].map(partUrl);
  Promise.allSettled([...files, ...parts].map((file) => fetch(file, { cache: 'reload' }))).then(() =>
    location.reload(),
  );
  return true;
}

/**
 * Allows retryLoad() to reload the page again. Call this only after every file has loaded, or a missing file would
 * cause an endless reload loop.
 */
export function clearRetryState(): void {
  if (history.state === RETRY_STATE) history.replaceState(null, '');
}

/**
 * Draws the character `code` at a font size of `em` pixels and returns its advance width in pixels. The result goes
 * into `cell`, a bitmap that is `width` pixels wide, with one alpha byte per pixel. If the cell is wider than it is
 * tall, the glyph is stretched horizontally by the same ratio. The baseline starts at 1/4 of the width and 3/4 of the
 * height. See LetterSource in sims/stage/font/fonts.hpp.
 */
export type DrawGlyph = (code: number, em: number, bold: boolean | number, cell: Uint8Array, width: number) => number;

// The sim's WebAssembly module, as the page sees it. Each job has a file in bindings/, beside its C++ twin (bind.hpp).
// A call that can fail throws a RangeError or a TypeError, and then has changed nothing.

import type { Canvas } from './bindings/canvas';
import type { Commands } from './bindings/commands';
import type { Input } from './bindings/input';
import type { Links } from './bindings/links';
import type { PageState } from './bindings/page_state';
import type { Pictures } from './bindings/pictures';
import type { Playback } from './bindings/playback';
import type { ScreenReader } from './bindings/screen_reader';
import type { Setup } from './bindings/setup';
import type { Tasks } from './bindings/tasks';
import type { Work } from './bindings/work';
import type { WriteANode } from './bindings/write_a_node';

export * from './bindings/canvas';
export * from './bindings/input';
export type * from './bindings/links';
export type * from './bindings/page_state';
export type * from './bindings/pictures';
export type * from './bindings/playback';
export type * from './bindings/screen_reader';
export type * from './bindings/tasks';
export type * from './bindings/write_a_node';

export type Engine = Setup &
  Links &
  Commands &
  Playback &
  Work &
  Tasks &
  PageState &
  Input &
  Canvas &
  Pictures &
  ScreenReader;

export type ProgramEngine = Engine & WriteANode;

export const runsPrograms = (engine: Engine): engine is ProgramEngine => 'setProgram' in engine;

/** The function that Emscripten's script defines. Pass its result to connect(). `Callbacks` become its members. */
export type ModuleFactory<Callbacks = unknown> = (
  options: Callbacks & {
    instantiateWasm(imports: WebAssembly.Imports, done: (instance: WebAssembly.Instance) => void): object;
    onRuntimeInitialized?(this: object): void;
  },
) => Promise<object>;

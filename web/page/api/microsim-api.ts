// Implements window.microsim, the page's public API, on top of the engine. See microsim.d.ts.

import type { ProgramEditor } from '../../common/program-editor';
import type { Engine, StoryState } from '../../module/engine';
import type { Control, Entry, Hint, MicroSim, Story, Value } from '../../microsim';
import type { Parameters } from './parameters';

/** The object behind window.microsim. It exists before the engine has loaded, so that scripts can wait for `ready`. */
export class MicroSimApi implements MicroSim {
  private engine?: Engine;
  private onCommand = () => {};
  /** A control's position on the page, relative to the scene's canvas. */
  rectOf: (control: Control) => Control['rect'] = () => undefined;
  editor?: ProgramEditor;
  private readyCallbacks!: { resolve: () => void; reject: (error: Error) => void };
  readonly ready = new Promise<void>((resolve, reject) => {
    this.readyCallbacks = { resolve, reject };
  });

  /** `parameters` turns the engine's query strings into full URLs. */
  constructor(
    readonly id: string,
    private readonly parameters: Parameters,
  ) {
    // The page shows loading errors itself, so avoid an unhandled rejection if nobody awaits this.
    this.ready.catch(() => {});
  }

  /** Makes the API usable. `onCommand` is called after each command. */
  attach(engine: Engine, onCommand: () => void): void {
    this.engine = engine;
    this.onCommand = onCommand;
  }

  /** Gives the user's commands, which may leave long work to the page (work.ts). A script can read its result at once. */
  forUser(commands: () => void): void {
    const engine = this.requireEngine();
    engine.letWorkWait(true);
    try {
      commands();
    } finally {
      engine.letWorkWait(false);
    }
  }

  /** Resolves `ready`. */
  markReady(): void {
    this.readyCallbacks.resolve();
  }

  markFailed(error: Error): void {
    this.readyCallbacks.reject(error);
  }

  get version(): string {
    return this.engine?.version() ?? '';
  }

  get frames(): number {
    return this.engine?.frames() ?? 0;
  }

  get now(): number {
    return this.engine?.now() ?? 0;
  }

  get end(): number {
    return this.engine?.end() ?? 0;
  }

  controls(): Control[] {
    return this.requireEngine()
      .controls()
      .map((control) => {
        const { rect: _, ...rest } = control;
        const rect = this.rectOf(control);
        return rect ? { ...rest, rect } : rest;
      });
  }

  set(id: string, value: Value): void {
    this.requireEngine().handleQueuedInput(); // a queued click may change this control
    const control = this.requireEngine()
      .controls()
      .find((each) => each.id === id);
    if (control?.enabled && control.value === value) return;
    this.runCommand((engine) => engine.set(checkId(id), value));
  }

  press(id: string): void {
    // Write a Node's 'run' and 'find' buttons must use the code that is in the editor now.
    if (id === 'run' || id === 'find') this.editor?.submit(id);
    this.runCommand((engine) => engine.press(checkId(id)));
  }

  only(names: string): void {
    this.runCommand((engine) => engine.offerOnly(String(names)));
    this.parameters.only = names;
  }

  hint(): Hint {
    return this.requireEngine().statusLine();
  }

  story(): Story {
    const story = this.requireEngine().story();
    return {
      steps: story?.steps.map(({ id, title, done, terms }) => ({ id, title, done, terms })) ?? [],
      puzzles: story?.puzzles.map(({ id, title, solved }) => ({ id, title, solved })) ?? [],
      current: story ? Math.min(story.current, story.steps.length) : 0,
      finished: !!story && hasReachedRecap(story) && story.steps.every(({ done }) => done),
    };
  }

  progress(): string {
    return this.requireEngine().progress();
  }

  state(): object {
    return this.requireEngine().state();
  }

  describe(): string {
    const engine = this.requireEngine();
    return [engine.describe(), engine.experimentResults()].filter(Boolean).join(' ');
  }

  advance(seconds: number): void {
    this.runCommand((engine) => this.editor?.advanceSearch(seconds) || engine.advance(seconds));
  }

  pause(): void {
    this.runCommand((engine) => engine.pause());
  }

  resume(): void {
    this.runCommand((engine) => engine.resume());
  }

  reset(): void {
    this.runCommand((engine) => engine.reset());
  }

  seek(seconds: number): void {
    this.runCommand((engine) => engine.seek(seconds));
  }

  history(): Entry[] {
    return this.requireEngine().history();
  }

  link(what: 'settings' | 'moment'): string {
    this.editor?.submit();
    const query = this.requireEngine().linkQuery(String(what) as typeof what);
    return this.parameters.urlWith(this.editor?.encode(query) ?? query);
  }

  program(text?: string): string {
    if (!this.editor) throw new Error('Only Write a Node has a program, and only once it is ready.');
    return this.editor.program(text);
  }

  private runCommand(command: (engine: Engine) => void): void {
    const engine = this.requireEngine();
    engine.handleQueuedInput();
    command(engine);
    this.onCommand();
  }

  private requireEngine(): Engine {
    if (!this.engine) throw new Error('The sim hasn’t loaded yet. Wait for microsim.ready first.');
    return this.engine;
  }
}

/** It stays true when the learner goes on from the recap to the Simulation view. */
function hasReachedRecap({ current, steps, puzzles }: StoryState): boolean {
  return current === steps.length + puzzles.length;
}

function checkId(id: unknown): string {
  if (typeof id !== 'string') {
    throw new TypeError(`A control's id is a string, not ${id === null ? 'null' : typeof id}.`);
  }
  return id;
}

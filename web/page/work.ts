// Does the engine's long work in slices, so that the page keeps responding: a link, a replay, a jump or a search.

import { element, requireElement } from '../common/element';
import { nextTask } from '../common/next-task';
import type { Engine } from '../module/engine';
import { sayWarning } from './api/warnings';

/** How long the page may be busy at a time, and how long work may take before its progress is shown. */
const SLICE_MS = 30;
const QUIET_MS = 300;

/** A progress bar with a Stop button, over the scene. */
function createNotice(words: string, onStop: () => void) {
  const bar = element('progress', { ariaLabel: words });
  const stop = element('button', { type: 'button', className: 'plain', onclick: onStop }, sayWarning('work_stop'));
  const notice = element('div', { className: 'notice' }, element('div', {}, element('p', {}, words), bar), stop);
  const focused = document.activeElement as HTMLElement | null;
  return {
    show(progress: number): void {
      bar.value = progress;
      if (notice.isConnected) return;
      document.querySelector('.loading')?.remove();
      requireElement('.notices').prepend(notice);
    },
    remove(): void {
      if (stop === document.activeElement) focused?.focus({ preventScroll: true });
      notice.remove();
    },
  };
}

export class WorkRunner {
  /** Whether the sim shows this work itself, as Write a Node does. A command then ends it, rather than waiting. */
  isShownBySim = () => false;
  /** Called when the work has ended, and after each slice of work that the sim shows. */
  onChange = () => {};
  /** Called when the reader has stopped the work. */
  onStop = () => {};
  private isRunning = false;
  /** The control whose new value the work is for, if any. */
  private control = '';
  private readonly waiting: { command: () => void; control: string }[] = [];

  constructor(private readonly engine: Engine) {}

  /** Whether the page still shows the run as it was, and the reader's commands have to wait. */
  get isBlocking(): boolean {
    return this.engine.hasWork() && !this.isShownBySim();
  }

  /** Runs a reader's command after any earlier ones. A new value for a `control` takes the place of the one before. */
  inTurn(command: () => void, control = ''): void {
    const last = this.waiting.at(-1);
    if (control && last?.control === control) this.waiting.pop();
    else if (control && !last && this.control === control) this.engine.stopWork();
    this.waiting.push({ command, control });
    this.runWaitingCommands();
  }

  /** Call this after anything that may have left work. Short work is finished by the time it returns. */
  async resume(words: 'work_progress' | 'link_progress' = 'work_progress'): Promise<void> {
    const { engine } = this;
    if (this.isRunning || !engine.hasWork()) return;
    this.isRunning = true;
    const notice = createNotice(sayWarning(words), () => {
      engine.stopWork();
      this.onStop();
    });
    const begun = performance.now();
    try {
      if (this.isBlocking) this.runSlice();
      while (engine.hasWork()) {
        if (!this.isBlocking) this.onChange();
        else if (performance.now() - begun > QUIET_MS) notice.show(engine.workProgress());
        await nextTask();
        this.runSlice();
      }
    } finally {
      notice.remove();
      this.isRunning = false;
    }
    this.control = '';
    this.onChange();
    this.runWaitingCommands();
  }

  private runSlice(): void {
    const end = performance.now() + SLICE_MS;
    while (this.engine.continueWork() && performance.now() < end);
  }

  private runWaitingCommands(): void {
    while (this.waiting.length && !this.isBlocking) {
      const { command, control } = this.waiting.shift()!;
      this.control = control;
      command();
      if (!this.isBlocking) this.control = '';
    }
  }
}

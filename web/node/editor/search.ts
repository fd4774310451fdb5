// Drives the search for a failing run in short time slices, so the page stays responsive, and shows its progress.

import { element, requireElement, setHidden } from '../../common/element';
import type { Engine } from '../../module/engine';
import { button } from './markup';
import { say } from '../words';

const SLICE_MS = 50;
/** How much of a search one second of microsim.advance() stands for. */
const RUNS_PER_SECOND = 100;

export class Search {
  /** For screen readers only. The scene draws the visible progress bar. */
  private readonly progress = element('progress', { className: 'unseen', ariaLabel: say('searching') });
  private readonly bar: HTMLElement;
  private isRunning = false;

  /** `onProgress` updates the rest of the page. */
  constructor(
    private readonly engine: Engine,
    private readonly onProgress: () => void,
  ) {
    const stop = button(say('stop'), 'plain', () => (engine.stopSearch(), onProgress()));
    this.bar = element('div', { className: 'search', hidden: true }, this.progress, stop);
    requireElement('.scene').append(this.bar);
  }

  /** Shows the progress (`tried` runs out of `of`) and keeps the search going. null means that no search is running. */
  show(search: { tried: number; of: number } | null): void {
    // The Stop button is about to disappear, so move the focus to the button that started the search.
    if (!search && this.bar.contains(document.activeElement))
      document.querySelector<HTMLElement>('[data-id=find] button')?.focus({ preventScroll: true });
    setHidden(this.bar, !search);
    if (!search) return;
    Object.assign(this.progress, { max: search.of, value: search.tried });
    if (!this.isRunning) setTimeout(() => this.runSlice());
    this.isRunning = true;
  }

  /** See ProgramEditor.advanceSearch(). */
  advance(seconds: number): boolean {
    if (!Number.isFinite(seconds) || seconds < 0) return false; // the engine reports the error
    let runs = seconds * RUNS_PER_SECOND;
    while (this.engine.findMore()) if (--runs <= 0) return true;
    return false;
  }

  private runSlice(): void {
    const end = performance.now() + SLICE_MS;
    do this.isRunning = this.engine.findMore();
    while (this.isRunning && performance.now() < end);
    if (this.isRunning) setTimeout(() => this.runSlice());
    this.onProgress();
  }
}

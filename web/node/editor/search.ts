// Drives the search for a failing run, or the computing of a long run, in short time slices, so the page stays
// responsive, and shows its progress.

import { element, requireElement, setHidden } from '../../common/element';
import type { Engine } from '../../module/engine';
import { button } from './markup';
import { say } from '../words';

const SLICE_MS = 50;
/** How much of a search one second of microsim.advance() stands for. */
const RUNS_PER_SECOND = 100;

export class Search {
  /** For screen readers only. The scene draws the visible progress bar. */
  private readonly progress = element('progress', { className: 'unseen' });
  private readonly bar: HTMLElement;
  private isRunning = false;
  /** The id of the button that started the work. */
  private starter = 'find';

  /** `onProgress` updates the rest of the page. */
  constructor(
    private readonly engine: Engine,
    private readonly onProgress: () => void,
  ) {
    const stop = button(say('stop'), 'plain', () => (engine.stopSearch(), onProgress()));
    this.bar = element('div', { className: 'search', hidden: true }, this.progress, stop);
    requireElement('.scene').append(this.bar);
  }

  /** Shows the progress, and keeps the work going. A search has made `tried` runs out of `of`. */
  show(isWorking: boolean, search: { tried: number; of: number } | null): void {
    // The Stop button is about to disappear, so move the focus.
    if (!isWorking && this.bar.contains(document.activeElement))
      document.querySelector<HTMLElement>(`[data-id=${this.starter}] button`)?.focus({ preventScroll: true });
    setHidden(this.bar, !isWorking);
    if (!isWorking) return;
    this.starter = search ? 'find' : 'run';
    this.progress.ariaLabel = say(search ? 'searching' : 'computing');
    if (search) Object.assign(this.progress, { max: search.of, value: search.tried });
    else this.progress.removeAttribute('value');
    if (!this.isRunning) setTimeout(() => this.runSlice());
    this.isRunning = true;
  }

  /** See ProgramEditor.advanceSearch(). */
  advance(seconds: number): boolean {
    if (!Number.isFinite(seconds) || seconds < 0) return false; // the engine reports the error
    let tried = this.search()?.tried;
    if (tried === undefined) return false;
    for (let runs = seconds * RUNS_PER_SECOND; this.engine.findMore(); ) {
      // A run may take several slices. Those for shrinking aren't in `tried`, so each of their slices counts.
      const now = this.search()!;
      if ((now.found || now.tried > tried) && --runs <= 0) return true;
      tried = now.tried;
    }
    return false;
  }

  /** See ProgramEditor.finishRun(). */
  finishRun(): void {
    if (!this.search()) while (this.engine.findMore());
  }

  private search(): { tried: number; found: boolean } | null {
    return JSON.parse(this.engine.state()).search;
  }

  private runSlice(): void {
    const end = performance.now() + SLICE_MS;
    do this.isRunning = this.engine.findMore();
    while (this.isRunning && performance.now() < end);
    if (this.isRunning) setTimeout(() => this.runSlice());
    this.onProgress();
  }
}

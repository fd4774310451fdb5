// Shows the progress of the search for a failing run, or of computing a long run. The page does that work (page/work.ts).

import { element, requireElement, setHidden } from '../../common/element';
import type { Engine } from '../../module/engine';
import { button } from './markup';
import { say } from '../words';

/** How much of a search one second of microsim.advance() stands for. */
const RUNS_PER_SECOND = 100;

export class Search {
  /** For screen readers only. The scene draws the visible progress bar. */
  private readonly progress = element('progress', { className: 'unseen' });
  private readonly bar: HTMLElement;
  /** The id of the button that started the work. */
  private starter = 'find';

  constructor(
    private readonly engine: Engine,
    onStop: (wasSearching: boolean) => void,
  ) {
    const stop = button(say('stop'), 'plain', () => {
      engine.stopWork();
      onStop(this.starter === 'find');
    });
    this.bar = element('div', { className: 'search', hidden: true }, this.progress, stop);
    requireElement('.scene').append(this.bar);
  }

  /** A search has made `tried` runs out of `of`. */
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
  }

  /** See ProgramEditor.advanceSearch(). */
  advance(seconds: number): boolean {
    if (!Number.isFinite(seconds) || seconds < 0) return false; // the engine reports the error
    let tried = this.search()?.tried;
    if (tried === undefined) return false;
    for (let runs = seconds * RUNS_PER_SECOND; this.engine.continueWork(); ) {
      // A run may take several slices. Those for shrinking aren't in `tried`, so each of their slices counts.
      const now = this.search()!;
      if ((now.found || now.tried > tried) && --runs <= 0) return true;
      tried = now.tried;
    }
    return false;
  }

  private search(): { tried: number; found: boolean } | null {
    return this.engine.state().search;
  }
}

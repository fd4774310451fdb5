// The ARIA live region, which announces each command and each outcome. The engine writes the text. Announcements are
// debounced so that dragging a slider produces only one.

import { element } from '../common/element';
import { announceIn, LIVE } from '../common/live';
import type { Engine } from '../module/engine';

const DEBOUNCE_MS = 500;
const MAX_WAIT_MS = 4000;

export class LiveRegion {
  readonly element = element('p', { id: 'news', className: 'unseen', ...LIVE });
  private announcementCount = 0;
  private timer = 0;
  private firstChangeAt = 0;

  /** `isAlreadySpoken` returns true if another element already announces that text. */
  constructor(
    private readonly engine: Engine,
    private readonly isAlreadySpoken: (text: string) => boolean,
  ) {}

  /**
   * Schedules an announcement if the engine's announcement count has changed. A change in the metrics alone neither
   * triggers nor delays one.
   */
  changed(announcementCount: number): void {
    if (announcementCount === this.announcementCount) return;
    this.announcementCount = announcementCount;
    if (!this.timer) this.firstChangeAt = Date.now();
    clearTimeout(this.timer);
    const remaining = this.firstChangeAt + MAX_WAIT_MS - Date.now();
    this.timer = window.setTimeout(() => this.speak(), Math.min(DEBOUNCE_MS, remaining));
  }

  /** Announces text immediately, for something the user asked for. */
  announce(text: string): void {
    announceIn(this.element, text);
  }

  private speak(): void {
    this.timer = 0;
    const text = this.engine.speak(!!document.querySelector('.as-figure .goals:not([hidden])'));
    if (text && !this.isAlreadySpoken(text)) this.announce(text);
  }
}

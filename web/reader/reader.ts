// Screen reader support: a summary of the scene, the history table, and live announcements.

import { element, requireElement, setHidden, setText } from '../common/element';
import type { Engine } from '../module/engine';
import { HistoryView } from './history';
import { LiveRegion } from './live-region';
import { Summary } from './summary';

/** The delay before the summary is updated. Screen readers don't announce its changes, so it may lag a little. */
const THROTTLE_MS = 400;

export class ScreenReaderView {
  private readonly summary: Summary;
  private readonly experimentsText = element('p', { id: 'explored' });
  private readonly history: HistoryView;
  private readonly liveRegion: LiveRegion;
  private timer = 0;

  /** `isAlreadySpoken` returns true if another element already announces that text. */
  constructor(
    about: Promise<string>,
    private readonly engine: Engine,
    isAlreadySpoken: (text: string) => boolean,
  ) {
    this.summary = new Summary(about, engine);
    this.liveRegion = new LiveRegion(engine, isAlreadySpoken);
    this.history = new HistoryView(engine, (announcementCount) => this.liveRegion.changed(announcementCount));
    requireElement('.stage').before(this.summary.element);
    requireElement('.layout').append(this.experimentsText, this.history.element, this.liveRegion.element);
    this.update();
  }

  /**
   * Updates the summary and the history. Call this when the sim may have changed. Pass `immediately` after a command.
   */
  changed(immediately: boolean): void {
    this.history.changed();
    if (immediately) this.update();
    else this.timer ||= window.setTimeout(() => this.update(), THROTTLE_MS);
  }

  /** Announces something that the user asked for. */
  announce(text: string): void {
    this.liveRegion.announce(text);
  }

  private update(): void {
    clearTimeout(this.timer);
    this.timer = 0;
    this.summary.update();
    const text = this.engine.experimentResults();
    setHidden(this.experimentsText, text === '');
    setText(this.experimentsText, text);
  }
}

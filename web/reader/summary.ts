// A text alternative to the scene for screen readers: what the sim is, what it currently shows, and a table of its
// metrics. It is visually hidden while the canvas is available.

import { element, setText } from '../common/element';
import type { Engine } from '../module/engine';
import { createTable } from './history';
import { instanceName } from '../module/meta';
import type { FactText } from './runs';
import { say } from './say';

export class Summary {
  /** Describes the scene. It is kept up to date but never announced. */
  private readonly description = element('p', { id: 'words' });
  private readonly metrics = element('tbody');
  readonly element: HTMLElement;

  constructor(
    about: Promise<string>,
    private readonly engine: Engine,
  ) {
    const introduction = element('p');
    void about.then((text) => setText(introduction, text));
    this.element = element(
      'section',
      { className: 'summary' },
      introduction,
      this.description,
      createTable(say('figures'), [say('figure'), say('now'), say('predicted')], this.metrics),
    );
    // Include the name, since a host page may have several sims.
    this.element.setAttribute('aria-label', say('summary', { sim: instanceName() }));
    this.update();
  }

  update(): void {
    const { engine } = this;
    const { now } = JSON.parse(engine.facts()) as { now: FactText[] };
    setText(this.description, engine.describe());
    while (this.metrics.rows.length > now.length) this.metrics.deleteRow(-1);
    now.forEach(({ label, text, law: expected = '' }, i) => {
      const row = this.metrics.rows[i] ?? this.metrics.insertRow();
      [label, text, expected].forEach((cellText, j) => setText(row.cells[j] ?? row.insertCell(), cellText));
    });
  }
}

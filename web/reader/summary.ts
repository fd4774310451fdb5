// A text alternative to the scene for screen readers: what the sim is, a list of what it currently shows, and a table.
// It is kept up to date but never announced, and is visually hidden while the canvas is available.

import { element, setHidden, setText } from '../common/element';
import { syncChildren } from '../controls/kit/dom';
import type { Engine, Table } from '../module/engine';
import { instanceName } from '../module/meta';
import { say } from './say';

export class Summary {
  private readonly list = element('ul', { id: 'words' });
  private readonly caption = element('caption');
  private readonly headings = element('tr');
  private readonly rows = element('tbody');
  private readonly table = element('table', {}, this.caption, element('thead', {}, this.headings), this.rows);
  readonly element: HTMLElement;

  constructor(
    about: Promise<string>,
    private readonly engine: Engine,
  ) {
    // Include the name, since a host page may have several sims.
    const heading = element('h2', { className: 'unseen' }, say('summary', { sim: instanceName() }));
    const introduction = element('p');
    void about.then((text) => setText(introduction, text));
    this.element = element('section', { className: 'summary' }, introduction, heading, this.list, this.table);
    this.update();
  }

  /** Changes the elements in place, because a screen reader may be reading them. */
  update(): void {
    const scene = this.engine.sceneSummary();
    const { caption, headings, rows } = scene.rows.length ? scene : this.metrics();
    const createCell = (column: number) => (column ? element('td') : element('th', { scope: 'row' }));
    syncChildren(this.list, scene.items, () => element('li'), setText);
    setHidden(this.table, !rows.length);
    setText(this.caption, caption);
    syncChildren(this.headings, headings, () => element('th', { scope: 'col' }), setText);
    syncChildren(
      this.rows,
      rows,
      () => element('tr'),
      (row, cells) => syncChildren(row, cells, createCell, setText),
    );
  }

  private metrics(): Table {
    const { now } = this.engine.metrics();
    const columnCount = now.some(({ law }) => law) ? 3 : 2;
    return {
      caption: say('figures'),
      headings: [say('figure'), say('now'), say('predicted')].slice(0, columnCount),
      rows: now.map(({ label, text, law = '' }) => [label, text, law].slice(0, columnCount)),
    };
  }
}

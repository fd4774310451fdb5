// The run's history as a table that a screen reader can navigate.

import { element, setHidden } from '../common/element';
import type { Engine } from '../module/engine';
import type { Entry } from '../microsim';
import { say } from './say';

const MAX_ROWS = 200;
const THROTTLE_MS = 250;

/** A live history table, updated at most four times a second. */
export class HistoryView {
  private readonly rows = element('tbody');
  readonly element = element(
    'section',
    { id: 'happened', hidden: true },
    createTable(say('happened'), columns(), this.rows),
  );
  private timer = 0;
  private version = '';

  /** `onAnnouncementCount` receives the announcement counter from Engine.historyStatus(). */
  constructor(
    private readonly engine: Engine,
    private readonly onAnnouncementCount: (announcementCount: number) => void,
  ) {
    this.update();
  }

  /** Schedules an update. Call this when the sim may have changed. */
  changed(): void {
    this.timer ||= window.setTimeout(() => {
      this.timer = 0;
      this.update();
    }, THROTTLE_MS);
  }

  private update(): void {
    const { past, version, announcements } = this.engine.historyStatus();
    this.onAnnouncementCount(announcements);
    if (version === this.version) return;
    this.version = version;
    fillRows(this.rows, this.engine.history(), past);
    setHidden(this.element, !this.rows.firstChild);
  }
}

/** A static snapshot of the history table. */
export function createHistoryTable(engine: Engine): HTMLTableElement {
  const rows = element('tbody');
  fillRows(rows, engine.history(), engine.historyStatus().past);
  return createTable('', columns(), rows);
}

/** A table with column headings and, unless `caption` is empty, a caption. */
export function createTable(caption: string, columns: string[], rows: HTMLTableSectionElement): HTMLTableElement {
  const headings = columns.map((name) => element('th', { scope: 'col' }, name));
  return element(
    'table',
    {},
    ...(caption ? [element('caption', {}, caption)] : []),
    element('thead', {}, element('tr', {}, ...headings)),
    rows,
  );
}

const columns = () => [say('time'), say('what'), say('who')];

/**
 * Updates the table to show the entries, of which the first `past` have already happened. It leaves unchanged rows in
 * place because a screen reader may be reading them.
 */
function fillRows(body: HTMLTableSectionElement, entries: Entry[], past: number): void {
  const omittedCount = Math.max(0, entries.length - MAX_ROWS);
  const wantedRows = entries.slice(omittedCount).map((entry) => ({ entry, key: JSON.stringify(entry) }));
  const keyAt = (i: number) => (body.rows[i] as HTMLElement | undefined)?.dataset.key;
  if (body.rows[0] && !keyAt(0)) body.rows[0].remove();
  while (body.rows[0] && keyAt(0) !== wantedRows[0]?.key) body.rows[0].remove();
  let unchangedCount = 0;
  while (unchangedCount < wantedRows.length && keyAt(unchangedCount) === wantedRows[unchangedCount]!.key)
    ++unchangedCount;
  while (body.rows[unchangedCount]) body.rows[unchangedCount]!.remove();
  body.append(...wantedRows.slice(unchangedCount).map(({ entry, key }) => createRow(entry, key)));
  [...body.rows].forEach((row, i) => {
    row.classList.toggle('ahead', omittedCount + i >= past);
    row.ariaCurrent = omittedCount + i === past - 1 ? 'time' : null;
  });
  if (omittedCount) {
    const cell = element('td', { colSpan: 3 }, say('earlier', { count: omittedCount }));
    body.prepend(element('tr', {}, cell));
  }
}

function createRow({ at, shown, kind, words, who }: Entry, key: string): HTMLTableRowElement {
  const cells = [shown ?? say('seconds', { seconds: at }), words, kind === 'command' ? say('you') : (who ?? '')];
  const row = element('tr', { className: kind }, ...cells.map((text) => element('td', {}, text)));
  row.dataset.key = key;
  return row;
}

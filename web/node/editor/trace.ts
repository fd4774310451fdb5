// The Trace and Output tabs: the verdict, and the run as a list of events that follows the timeline.

import { element } from '../../common/element';
import type { Trace, Variant } from '../../module/engine';
import { MAX_LINES } from '../runtime/output';
import { say } from '../words';
import { button, paragraph } from './markup';
import { foldedRow, MAX_LANES, rowOf, withStateChanges, type TraceEvent } from './trace-rows';

interface Actions {
  seek(seconds: number): void;
  showHandler(type: string): void;
  runVariant(variant: Variant): void;
}

interface Row {
  element: HTMLLIElement;
  atMs: number;
  /** The type of a message that a node receives. */
  type: string | undefined;
  /** The messages that a folded row stands for. */
  folded?: TraceEvent[];
}

/** A long run's trace takes over a second to prepare and lay out, so that is done in batches. */
const BATCH = { events: 400, rows: 200 };

/** Does the first batch now, and each other in a task of its own. Returns a function that cancels the rest. */
function inBatches<Item>(items: Item[], size: number, work: (batch: Item[], isLast: boolean) => void): () => void {
  let timer: ReturnType<typeof setTimeout>;
  const next = () => {
    work(items.splice(0, size), !items.length);
    if (items.length) timer = setTimeout(next);
  };
  next();
  return () => clearTimeout(timer);
}

/** The name of the filter that hides this event. Faults, clients and the verdict are always shown. */
const filterOf = ({ kind, type }: TraceEvent): string | undefined =>
  kind === 'message' ? type : kind === 'state' ? say('filterState') : kind === 'output' ? say('tab.output') : undefined;

export class TraceView {
  readonly element = element('section', { id: 'trace' });
  private readonly list = element('ol', { className: 'events', role: 'listbox', tabIndex: 0 });
  private trace: Trace | null = null;
  private events: TraceEvent[] = [];
  private isOutputOnly = false;
  private rows: Row[] = [];
  private current: Row | undefined;
  private nowMs = 0;
  private cancelEvents = () => {};
  private cancelRows = () => {};
  private readonly hiddenFilters = new Set<string>();
  private readonly unfolded = new WeakSet<TraceEvent>();

  constructor(private readonly actions: Actions) {
    this.list.addEventListener('click', ({ target }) =>
      this.choose(
        this.rows.find((row) => row.element.contains(target as Node)),
        true,
      ),
    );
    new ResizeObserver(() => this.mark(this.current)).observe(this.list);
    this.list.addEventListener('keydown', (event) => {
      const index = this.rows.indexOf(this.current!);
      const target = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: this.rows.length - 1, Enter: index }[
        event.key
      ];
      if (target === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      this.choose(this.rows[target], event.key === 'Enter');
    });
  }

  show(trace: Trace | null, isOutputOnly: boolean): void {
    const wanted = trace?.events.filter(({ kind }) => !isOutputOnly || kind === 'output') ?? [];
    const events: TraceEvent[] = [];
    const latestFields = new Map();
    this.cancelEvents();
    this.cancelEvents = inBatches(wanted, BATCH.events, (batch, isLast) => {
      events.push(...withStateChanges(batch, latestFields));
      if (isLast) this.render(trace, events, isOutputOnly);
    });
  }

  private render(trace: Trace | null, events: TraceEvent[], isOutputOnly: boolean): void {
    const hadFocus = this.element.contains(document.activeElement);
    Object.assign(this, { trace, events, isOutputOnly });
    this.list.ariaLabel = say(isOutputOnly ? 'tab.output' : 'events');
    const lanes = trace && trace.nodes <= MAX_LANES && !isOutputOnly ? trace.nodes : 0;
    this.element.style.setProperty('--lanes', `${lanes}`);
    this.element.classList.toggle('no-lanes', !lanes);
    this.element.replaceChildren(...this.parts(lanes));
    this.renderRows();
    if (hadFocus) (this.element.querySelector('button') ?? this.list).focus({ preventScroll: true });
  }

  /** Marks the latest event at this time on the timeline, and scrolls to it. */
  follow(seconds: number): void {
    const nowMs = Math.round(seconds * 1000) - (this.trace?.originMs ?? 0);
    if (nowMs === this.nowMs && this.current) return;
    this.nowMs = nowMs;
    if (this.current?.atMs !== nowMs) this.markLatest();
  }

  private parts(lanes: number): HTMLElement[] {
    const { trace, events } = this;
    const note = (words: string) => Object.assign(paragraph(words), { className: 'trace-note' });
    if (this.isOutputOnly) {
      if (!events.length) return [note(say('noOutput'))];
      return [this.list, ...(events.length < MAX_LINES ? [] : [note(say('outputLimit', { count: MAX_LINES }))])];
    }
    if (!trace) return [note(say('noTrace'))];
    const names = Array.from({ length: lanes }, (_, i) => element('span', {}, `n${i + 1}`));
    return [
      ...(trace.report ? [this.report(trace.report)] : []),
      element(
        'div',
        { className: 'trace-head' },
        element('span', { className: 'lane-names', ariaHidden: 'true' }, ...names),
        this.filters(),
      ),
      this.list,
      ...(trace.omitted ? [note(say('messagesOmitted', { count: trace.omitted }))] : []),
    ];
  }

  private report({ passed, title, words, notes, variants }: NonNullable<Trace['report']>): HTMLElement {
    return element(
      'div',
      { className: `report ${passed ? 'passed' : 'failed'}`, tabIndex: 0 },
      element('p', {}, element('strong', {}, title), ' ', element('span', {}, words)),
      paragraph([...notes, passed ? '' : say('traceUsage')].join(' ')),
      element(
        'div',
        { className: 'variants' },
        ...variants.map((variant) => button(variant.label, 'link', () => this.actions.runVariant(variant))),
      ),
    );
  }

  private filters(): HTMLElement {
    const colors = new Map(this.events.map((event) => [filterOf(event), event.color]));
    const chips = [...colors].flatMap(([name, color]) => {
      if (!name) return [];
      const chip = button(name, `chip ${color ? `hue-${color}` : ''}`, () => {
        if (!this.hiddenFilters.delete(name)) this.hiddenFilters.add(name);
        chip.ariaPressed = `${!this.hiddenFilters.has(name)}`;
        this.renderRows();
      });
      return [Object.assign(chip, { ariaPressed: `${!this.hiddenFilters.has(name)}`, title: say('filterMeans') })];
    });
    return element('div', { className: 'filters', role: 'group', ariaLabel: say('filters') }, ...chips);
  }

  private renderRows(): void {
    const groups: TraceEvent[][] = [];
    const isFolded = (event: TraceEvent) => event.unrelated && !this.unfolded.has(event);
    for (const event of this.events) {
      if (!this.isOutputOnly && this.hiddenFilters.has(filterOf(event) ?? '')) continue;
      const last = groups.at(-1);
      if (last && isFolded(event) && isFolded(last[0]!)) last.push(event);
      else groups.push([event]);
    }
    this.cancelRows();
    this.rows = [];
    this.list.replaceChildren();
    this.cancelRows = inBatches(groups, BATCH.rows, (batch) => this.addRows(batch));
  }

  private addRows(groups: TraceEvent[][]): void {
    const hasReachedNow = this.rows.some(({ atMs }) => atMs > this.nowMs);
    for (const group of groups) {
      const first = group[0]!;
      const row =
        group.length > 1
          ? { element: foldedRow(group.length), folded: group }
          : { element: rowOf(first, this.trace!.originMs) };
      Object.assign(row.element, { id: `event-${this.rows.length}`, role: 'option', ariaSelected: 'false' });
      this.rows.push({ ...row, atMs: first.atMs, type: first.node === undefined ? undefined : first.type });
      this.list.append(row.element);
    }
    if (!hasReachedNow) this.markLatest();
    // Reading the height lays these rows out now. Otherwise one frame would get several batches.
    void this.list.scrollHeight;
  }

  private markLatest(): void {
    this.mark(this.rows.filter(({ atMs, folded }) => atMs <= this.nowMs && !folded).at(-1));
  }

  private choose(row: Row | undefined, unfolds: boolean): void {
    if (!row) return;
    const index = this.rows.indexOf(row);
    this.nowMs = row.atMs;
    if (row.folded && unfolds) {
      for (const event of row.folded) this.unfolded.add(event);
      this.renderRows();
    }
    this.mark(this.rows[index] ?? this.current);
    if (row.type) this.actions.showHandler(row.type);
    this.actions.seek((this.trace!.originMs + row.atMs) / 1000);
  }

  private mark(row: Row | undefined): void {
    if (this.current) this.current.element.ariaSelected = 'false';
    this.current = row;
    if (!row) return this.list.removeAttribute('aria-activedescendant');
    row.element.ariaSelected = 'true';
    this.list.setAttribute('aria-activedescendant', row.element.id);
    // scrollIntoView() would also scroll a page that embeds the sim.
    const { offsetTop, offsetHeight } = row.element;
    const { scrollTop, clientHeight } = this.list;
    if (offsetTop >= scrollTop && offsetTop + offsetHeight <= scrollTop + clientHeight) return;
    // Start at the top of a row, so that none is cut in half.
    const first = this.rows.find((each) => each.element.offsetTop >= offsetTop - clientHeight / 4) ?? row;
    this.list.scrollTop = first.element.offsetTop;
  }
}

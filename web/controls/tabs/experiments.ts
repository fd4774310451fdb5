// The Experiments tab. It shows one figure at a time: a headline with the finding, a chart, a table or
// code, and its controls.

import { contentChanged, element, setHidden, setText } from '../../common/element';
import type { Control } from '../../microsim';
import { Pane, type Engine, type QuestionState } from '../../module/engine';
import type { Screen } from '../../screen/screen';
import { createChart } from './chart';
import { syncChildren } from '../kit/dom';
import { isListing, Listing } from './listing';
import { say } from '../say';
import { Row, type Actions } from '../kit/widgets';

export class Experiments {
  readonly row: Row;
  private readonly picker = element('select', { ariaLabel: say('experiment') });
  private readonly next = element('button', { type: 'button', className: 'subtle' });
  private readonly headline = element('h2');
  private readonly table = element('table');
  private readonly body = element('div', { className: 'figure-body' }, this.table);
  private readonly listing = new Listing();
  private readonly notes = element('div', { className: 'lines' });
  private readonly figure = element('div', { className: 'figure', role: 'group', tabIndex: 0 });
  readonly element = element('div', { id: 'experiments', hidden: true });
  private readonly charts = new Map<number, HTMLElement>();
  /** The id of the question that was open last. */
  private lastId = 'all';

  constructor(
    private readonly engine: Engine,
    private readonly screen: Screen,
    private readonly actions: Actions,
  ) {
    const { picker } = this;
    this.row = new Row(element('div', { className: 'row' }), actions);
    this.figure.append(this.headline, this.body, this.listing.element, this.row.element, this.notes);
    this.element.append(element('div', { className: 'picker' }, picker, this.next), this.figure);
    picker.addEventListener('input', () => actions.set('question', picker.value));
    this.next.addEventListener('click', () =>
      actions.set('question', picker.options[(picker.selectedIndex + 1) % picker.length]!.value),
    );
    addEventListener('resize', () => (this.headline.style.minHeight = ''));
  }

  /** Opens the tab at the question where the user left it. */
  open(): void {
    this.actions.run(() => {
      this.engine.set('explore', true);
      this.engine.set('question', this.lastId);
    });
  }

  /** Without `questions`, closes the tab. See Stage.show() for `takeControls`. */
  show(questions: QuestionState[] | undefined, takeControls: (question: QuestionState) => Control[]): void {
    setHidden(this.element, !questions);
    if (!questions) return;
    const index = questions.findIndex(({ open }) => open);
    const question = questions[index];
    this.showPicker(questions);
    setHidden(this.figure, !question);
    if (!question) return;
    if (question.id !== this.lastId) {
      this.lastId = question.id;
      this.headline.style.minHeight = '';
      this.figure.scrollTop = 0;
    } else if (question.lines?.[0] !== this.headline.textContent) {
      // Never shrink the headline, or the controls would move out from under the pointer.
      this.headline.style.minHeight = `${this.headline.getBoundingClientRect().height}px`;
    }
    const [finding = question.words, ...paragraphs] = question.lines ?? [];
    const notes = paragraphs.filter((paragraph) => !isListing(paragraph));
    this.listing.show(paragraphs.find(isListing));
    this.figure.ariaLabel = question.words;
    setText(this.headline, finding);
    syncChildren(this.notes, notes, () => element('p'), setText);
    this.row.show(takeControls(question));
    this.showTable(question.table ?? []);
    const hasChart = question.height > 0 && !this.screen.unavailable;
    if (hasChart && !this.charts.has(index))
      this.charts.set(
        index,
        createChart(this.body, Pane.firstQuestion + index, question.words, this.engine, this.screen),
      );
    for (const [i, chart] of this.charts) setHidden(chart, i !== index || !hasChart);
    setHidden(this.body, this.table.hidden && !hasChart);
  }

  private showPicker(questions: QuestionState[]): void {
    syncChildren(
      this.picker,
      questions,
      () => element('option'),
      (option, { id, words }) => {
        if ((option as HTMLOptionElement).value !== id) option.setAttribute('value', id);
        setText(option, words);
      },
    );
    const index = questions.findIndex(({ open }) => open);
    if (this.picker.selectedIndex !== index) this.picker.selectedIndex = index;
    const position = { number: index + 1, count: questions.length };
    setHidden(this.next, questions.length < 2);
    this.picker.disabled = questions.length < 2 && index >= 0;
    this.next.ariaLabel = say('next_experiment', position);
    setText(this.next, `${say('experiment_number', position)} ›`);
  }

  private showTable(rows: NonNullable<QuestionState['table']>): void {
    const { table } = this;
    setHidden(table, !rows.length);
    if (contentChanged(table, this.lastId + rows.map((row) => row.length).join())) table.replaceChildren();
    syncChildren(
      table,
      rows,
      () => element('tr'),
      (row, cells, y) =>
        syncChildren(
          row,
          cells,
          (x) => createCell(x, y, !cells[x]![0]),
          (cell, [text, tone]) => {
            setText(cell, text);
            if (cell.className !== tone) cell.className = tone;
          },
        ),
    );
  }
}

/** Creates the cell in column `x` of row `y`. Nonempty cells in the first row or column are headers. */
const createCell = (x: number, y: number, isEmpty: boolean): HTMLElement =>
  (x && y) || isEmpty ? element('td') : element('th', { scope: y ? 'row' : 'col' });

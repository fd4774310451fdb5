// Shows one assignment's gradebook: the class's table, and below it the answers to each question. Everything that a
// student wrote goes into text nodes.

import { attempt } from '../../common/attempt.mjs';
import { element } from '../../common/element';
import { say as sayResult } from '../../page/results/report';
import { say } from '../say';
import { download } from './download';
import { type Column, type Gradebook, headingOf, notesOn, type Row, verdictOf } from './gradebook';
import { startSlice } from './pause';
import type { HandIn } from './row';
import type { Entry } from './sheets';
import { handInView, missingAnswer } from './view';

/** A browser lays out all the rows that arrive within a frame at once. */
const ROWS_PER_FRAME = 25;

/** A cell shows the start of an answer, and the list below the table has all of it. */
const MAX_PREVIEW_LENGTH = 200;

const clipped = (text: string): HTMLElement =>
  element('span', { className: 'clipped', dir: 'auto', translate: false }, text.slice(0, MAX_PREVIEW_LENGTH));

const nameOf = ({ name }: HandIn): string => name || say('check.script.no_name');

function cellOf(entry: Entry | undefined, handIn: HandIn): HTMLElement {
  const cell = (className: string, content: string | HTMLElement) => element('td', { className }, content);
  if (!entry) return cell('', '–');
  if (entry.kind === 'question')
    return entry.work.answer ? cell('', clipped(entry.work.answer)) : cell('unsolved', sayResult('results_unanswered'));
  if (entry.kind === 'steps') {
    const { finished, count } = entry.work;
    return cell(
      finished === count ? 'solved' : 'unsolved',
      sayResult('results_share', { part: finished, whole: count }),
    );
  }
  const verdict = verdictOf(entry.work.outcome, handIn);
  return cell(verdict, say(`check.script.${verdict}`) + (verdict === 'solved' && entry.work.wasShown ? '*' : ''));
}

/** A hidden tab draws no frames. */
const nextFrame = (): Promise<unknown> =>
  document.hidden ? startSlice() : new Promise((resolve) => requestAnimationFrame(resolve)).then(startSlice);

export class GradebookView {
  private readonly downloadButton = element('button', { type: 'button', disabled: true }, say('check.script.download'));
  private readonly updaters = new Map<HandIn, () => void>();

  constructor(readonly gradebook: Gradebook) {}

  async appendTo(parent: HTMLElement): Promise<void> {
    const { id, columns, rows } = this.gradebook;
    const title = this.gradebook.title || say('check.script.no_assignment');
    // The page's path tells apart two assignments with one title.
    const path = id.startsWith('%2F') ? ` · ${attempt(() => decodeURIComponent(id)) ?? id}` : '';
    const heading = element(
      'h2',
      {},
      title,
      element('small', {}, say('check.script.students', { count: rows.length }), path),
    );
    this.downloadButton.onclick = () => download(this.gradebook, title);
    const headings = [
      say('check.script.student'),
      ...columns.map((column) => clipped(headingOf(column))),
      say('check.script.by_hand'),
    ];
    const head = element(
      'thead',
      {},
      element('tr', {}, ...headings.map((each) => element('th', { scope: 'col' }, each))),
    );
    const table = element('table', { ariaLabel: title }, head);
    table.style.setProperty('--tasks', `${columns.length}`);
    const hasStar = rows.some(({ entries }) =>
      [...entries.values()].some((each) => each.kind === 'puzzle' && each.work.wasShown),
    );
    const questions = columns.filter(({ kind }) => kind === 'question');
    parent.append(
      element(
        'section',
        { className: 'gradebook' },
        element('header', {}, heading, this.downloadButton),
        element('div', { className: 'table' }, table),
        hasStar ? element('p', { className: 'fine' }, `* ${sayResult('results_shown')}`) : '',
        questions.length ? element('h3', {}, say('check.script.by_question')) : '',
        ...questions.map((column) => this.answersTo(column)),
      ),
    );
    for (let i = 0; i < rows.length; i += ROWS_PER_FRAME) {
      // A browser keeps the layout of a <tbody> that hasn't changed.
      table.append(element('tbody', {}, ...rows.slice(i, i + ROWS_PER_FRAME).map((row) => this.rowView(row))));
      await nextFrame();
    }
  }

  /** Call this when one of the hand-in's replays has its outcome. */
  update(handIn: HandIn): void {
    this.updaters.get(handIn)?.();
  }

  /** Call this once every replay has its outcome. */
  finish(): void {
    this.downloadButton.disabled = false;
  }

  /** A student's name opens the whole hand-in below the row. */
  private rowView(row: Row): HTMLElement {
    const { handIn, earlier, entries } = row;
    const { columns } = this.gradebook;
    const button = element('button', { type: 'button', ariaExpanded: 'false' }, clipped(nameOf(handIn)));
    const view = element('tr', {}, element('th', { scope: 'row' }, button));
    const whole = element('td', { colSpan: columns.length + 2 });
    const wholeRow = element('tr', {}, whole);
    const showWhole = () => whole.replaceChildren(...[handIn, ...earlier].map(handInView));
    button.onclick = () => {
      if (wholeRow.isConnected) wholeRow.remove();
      else view.after(wholeRow);
      button.ariaExpanded = `${wholeRow.isConnected}`;
      if (wholeRow.isConnected) showWhole();
    };
    const update = () => {
      const notes = notesOn(row);
      view.classList.toggle('flagged', notes.length > 0);
      for (const cell of view.querySelectorAll('td')) cell.remove();
      view.append(
        ...columns.map((column) => cellOf(entries.get(column), handIn)),
        element('td', {}, ...notes.map((note) => element('div', {}, note))),
      );
      if (wholeRow.isConnected) showWhole();
    };
    update();
    for (const each of [handIn, ...earlier]) this.updaters.set(each, update);
    return view;
  }

  private answersTo(column: Column): HTMLElement {
    const list = element('dl', { className: 'answers' });
    const item = ({ handIn, entries }: Row) => {
      const entry = entries.get(column);
      if (entry?.kind !== 'question') return '';
      const { answer } = entry.work;
      // The page may have been reworded since this student answered.
      const wording = entry.title === column.title ? '' : element('small', {}, entry.title);
      const text = answer
        ? element('dd', { translate: false, dir: 'auto' }, answer)
        : element('dd', { className: 'unanswered' }, missingAnswer(handIn));
      return element('div', {}, element('dt', {}, element('bdi', { translate: false }, nameOf(handIn)), wording), text);
    };
    const details = element('details', {}, element('summary', {}, headingOf(column)), list);
    details.addEventListener('toggle', () => list.append(...this.gradebook.rows.map(item)), { once: true });
    return details;
  }
}

// Saves a gradebook as CSV. A puzzle is 1 or 0 so that a spreadsheet can add them up, unless it needs a look by hand.

import { csvHeader, csvRow } from '../../common/csv.mjs';
import { element } from '../../common/element';
import { say } from '../say';
import {
  type Gradebook,
  headingOf,
  notesOn,
  type Row,
  requiredCount,
  scoreOf,
  shownNote,
  verdictOf,
} from './gradebook';
import { pause } from './pause';
import type { HandIn } from './row';
import type { Entry } from './sheets';

function cellOf(entry: Entry | undefined, handIn: HandIn): string {
  if (!entry) return '';
  if (entry.kind === 'question') return entry.work.answer;
  if (entry.kind === 'steps') return `${entry.work.finished}`;
  const verdict = verdictOf(entry.work.outcome, handIn);
  if (verdict === 'solved') return '1';
  return verdict === 'unsolved' ? '0' : say(`check.script.${verdict}`);
}

/** In the teacher's time zone, and in the order that every spreadsheet reads as a time. */
function timeOf({ date, time }: HandIn): string {
  const copied = new Date(time);
  if (!time || Number.isNaN(copied.getTime())) return date;
  return copied.toLocaleString('sv-SE', { dateStyle: 'short', timeStyle: 'short' });
}

async function csvOf(gradebook: Gradebook): Promise<string> {
  const { columns, rows } = gradebook;
  const stepCount = (column: (typeof columns)[number]) =>
    rows.map(({ entries }) => entries.get(column)).find((entry) => entry?.kind === 'steps')?.work.count;
  const headings = columns.map((column) => {
    const count = stepCount(column);
    return count ? say('check.script.of_steps', { title: headingOf(column), count }) : headingOf(column);
  });
  // A hand-in that couldn't be read has no score, rather than a score of 0.
  const score = (row: Row, kind: 'puzzle' | 'question') =>
    row.handIn.source === 'fragments' ? '' : `${scoreOf(row, kind)}`;
  const lines = [
    csvHeader([
      say('check.script.student'),
      say('check.script.copied_at'),
      say('check.script.puzzles_solved', { count: requiredCount(gradebook, 'puzzle') }),
      say('check.script.questions_answered', { count: requiredCount(gradebook, 'question') }),
      ...headings.map((heading) => heading.replace(/\s+/g, ' ')),
      say('check.script.notes'),
    ]),
  ];
  for (const row of rows) {
    await pause();
    const { handIn, entries } = row;
    const cells = columns.map((column) => cellOf(entries.get(column), handIn));
    const notes = [...notesOn(row), ...shownNote(row)].join('\n');
    lines.push(csvRow([handIn.name, timeOf(handIn), score(row, 'puzzle'), score(row, 'question'), ...cells, notes]));
  }
  return `${lines.join('\r\n')}\r\n`;
}

export async function download(gradebook: Gradebook, name: string): Promise<void> {
  const href = URL.createObjectURL(new Blob([await csvOf(gradebook)], { type: 'text/csv' }));
  element('a', { href, download: `${name}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

// The class's results for each assignment: a row for each student, and a column for each task.

import { say as sayResult } from '../../page/results/report';
import { say } from '../say';
import { type Outcome, statusOf } from './outcome';
import { pause } from './pause';
import { type HandIn, seriesOf } from './row';
import type { Entry, Sheet } from './sheets';
import { lettersOf } from './sift';
import { problemText } from './view';

export interface Column {
  kind: Entry['kind'];
  title: string;
  isOptional: boolean;
  /** Each student's wording of it, as letters. */
  wordings: Set<string>;
  id: string;
}

export interface Row {
  handIn: HandIn;
  /** The hand-ins that this one replaces. */
  earlier: HandIn[];
  /** Whether another row has the same name, and nothing says which of them is newer. */
  hasNamesake: boolean;
  entries: Map<Column, Entry>;
}

export interface Gradebook {
  id: string;
  title: string;
  columns: Column[];
  rows: Row[];
}

/** Releases up to 0.13.0 took a page's title from its window, where the site's name follows it. */
const isTitleOf = ({ id, title }: Gradebook, written: string): boolean =>
  written === title || (!!id && written.startsWith(title) && /^ [-–—|·] /.test(written.slice(title.length)));

function gradebookFor({ id, title }: Sheet, gradebooks: Gradebook[]): Gradebook {
  const matches = gradebooks.filter((each) => (id ? each.id === id : isTitleOf(each, title)));
  // Of two assignments with one title, neither may get the other's work.
  const found = matches.length > 1 ? matches.find((each) => !each.id) : matches[0];
  if (found) return found;
  gradebooks.push({ id, title, columns: [], rows: [] });
  return gradebooks.at(-1)!;
}

/** In letters. */
const OPENING_LENGTH = 16;

/** Releases up to 0.13.0 wrote no ids, cut a question after its first paragraph and garbled its formulas. */
function columnWithWording(wording: string, columns: Column[]): Column | undefined {
  const opening = wording.slice(0, OPENING_LENGTH);
  const startsAlike = ({ id, wordings }: Column) => id && [...wordings].some((each) => each.startsWith(opening));
  const similar = opening.length === OPENING_LENGTH ? columns.filter(startsAlike) : [];
  return columns.find(({ wordings }) => wordings.has(wording)) ?? (similar.length === 1 ? similar[0] : undefined);
}

/** A task that only some students had, because the page has changed, goes after the one that it followed for them. */
function placeEntries({ entries }: Sheet, columns: Column[]): Row['entries'] {
  const placed: Row['entries'] = new Map();
  let position = 0;
  for (const entry of entries) {
    const { kind, id, title, isOptional } = entry;
    const wording = lettersOf(title);
    const known = id
      ? columns.find((column) => column.kind === kind && column.id === id)
      : columnWithWording(
          wording,
          columns.filter((column) => column.kind === kind && !placed.has(column)),
        );
    const column = known ?? { kind, id, title, isOptional, wordings: new Set<string>() };
    if (!columns.includes(column)) columns.splice(position, 0, column);
    column.wordings.add(wording);
    column.isOptional &&= isOptional;
    position = columns.indexOf(column) + 1;
    // A puzzle that is listed twice counts once.
    const before = placed.get(column);
    if (before?.kind !== 'puzzle' || before.work.outcome !== 'solved') placed.set(column, entry);
  }
  return placed;
}

/** Gives each student one row, which has their newest hand-in. */
function byStudent(rows: Row[]): Row[] {
  const byName = new Map<string, Row[]>();
  for (const row of rows) {
    const name = lettersOf(row.handIn.name);
    byName.set(name, [...(byName.get(name) ?? []), row]);
  }
  const kept = [...byName].flatMap(([name, namesakes]) => {
    const older = namesakes.flatMap(({ handIn }) => (handIn.age === 'older' ? handIn : []));
    for (const row of namesakes) {
      if (row.handIn.age === 'newest')
        row.earlier = older.filter((handIn) => seriesOf(handIn) === seriesOf(row.handIn));
    }
    const replaced = new Set(namesakes.flatMap(({ earlier }) => earlier));
    const current = namesakes.filter(({ handIn }) => !replaced.has(handIn));
    for (const row of current) row.hasNamesake = !!name && current.length > 1;
    return current;
  });
  const { compare } = new Intl.Collator(document.documentElement.lang, { numeric: true });
  return kept.sort((a, b) => Number(!a.handIn.name) - Number(!b.handIn.name) || compare(a.handIn.name, b.handIn.name));
}

/** Work outside any assignment comes last, along with whatever couldn't be read. */
export async function gradebooksOf(handIns: HandIn[]): Promise<Gradebook[]> {
  const unread: Sheet = { id: '', title: '', entries: [] };
  const sheets = handIns.flatMap((handIn) =>
    (handIn.sheets.length ? handIn.sheets : [unread]).map((sheet) => ({ handIn, sheet })),
  );
  // Those that name their assignment decide its title and columns, and the newest has the page as it is now.
  sheets.sort((a, b) => Number(!a.sheet.id) - Number(!b.sheet.id) || b.handIn.time - a.handIn.time);
  const gradebooks: Gradebook[] = [];
  for (const { handIn, sheet } of sheets) {
    await pause();
    const { columns, rows } = gradebookFor(sheet, gradebooks);
    rows.push({ handIn, earlier: [], hasNamesake: false, entries: placeEntries(sheet, columns) });
  }
  for (const gradebook of gradebooks) {
    gradebook.rows = byStudent(gradebook.rows);
    gradebook.columns = gradebook.columns.filter((column) => gradebook.rows.some(({ entries }) => entries.has(column)));
  }
  return gradebooks.sort(
    (a, b) => Number(!a.title) - Number(!b.title) || a.title.localeCompare(b.title, 'en', { numeric: true }),
  );
}

export const headingOf = ({ title, isOptional }: Column): string =>
  isOptional ? say('check.script.optional', { title }) : title;

export const verdictOf = (outcome: Outcome | undefined, { source }: HandIn) =>
  outcome ? statusOf(outcome, source) : 'waiting';

/** How many of the required tasks of one kind a student has done. */
export function scoreOf({ handIn, entries }: Row, kind: 'puzzle' | 'question'): number {
  const isDone = (entry: Entry) =>
    entry.kind === 'puzzle'
      ? verdictOf(entry.work.outcome, handIn) === 'solved'
      : entry.kind === 'question' && !!entry.work.answer;
  return [...entries].filter(([column, entry]) => column.kind === kind && !column.isOptional && isDone(entry)).length;
}

export const requiredCount = ({ columns }: Gradebook, kind: Column['kind']): number =>
  columns.filter((column) => column.kind === kind && !column.isOptional).length;

/** Why the teacher should look at a row. */
export function notesOn({ handIn, earlier, hasNamesake, entries }: Row): string[] {
  const { name, formerName, problem, others, source } = handIn;
  const notes = [
    problem && problemText(problem),
    formerName && say('check.script.renamed', { name: formerName }),
    !name && !problem && say('check.script.nameless'),
    hasNamesake && say('check.script.namesake'),
    earlier.length > 0 && say('check.script.replaces', { count: earlier.length }),
    others.some(({ place }) => place !== 'links') && say('check.script.has_other'),
  ];
  for (const entry of entries.values()) {
    if (entry.kind !== 'puzzle' || source === 'fragments') continue;
    const { outcome } = entry.work;
    // A hand-in lists only solved puzzles, so a replay that fails needs a look too.
    if (outcome && outcome !== 'solved' && outcome !== 'not_listed')
      notes.push(`${entry.title}: ${say(`check.script.${outcome}`)}`);
  }
  return notes.flatMap((note) => note || []);
}

export const needsLook = (row: Row): boolean => notesOn(row).length > 0;

export const shownNote = ({ entries }: Row): string[] =>
  [...entries.values()].flatMap((entry) =>
    entry.kind === 'puzzle' && entry.work.wasShown ? `${entry.title}: ${sayResult('results_shown')}` : [],
  );

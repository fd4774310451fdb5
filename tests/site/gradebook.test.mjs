// Hand-ins of assignments, from the student's text to the class's tables. tests/web/own-homework.spec.ts covers the pages.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { outcomesOf, read } from './checker.mjs';
import { withCode, writeSubmission } from './hand-in-writer.mjs';
import { EXPORTS, MANGLERS, recorded } from './mail.mjs';
import { load } from './play.mjs';

const site = readFileSync('shell-html/texts.json', 'utf8');
document.getElementById = () => ({ textContent: site });
const { gradebooksOf, notesOn } = await load('web/site/check/gradebook.ts');
const { writeCode } = await load('web/page/results/code.ts');

const [ada] = await read(recorded('en'));
const survive = ada.works[0].puzzles[0].replay.link.query;
const QUESTION =
  'A ring has 2^32 positions.\n\n1. Why?\n2. And list<int>?\n\n    if a > b:\n        return\n\n- Be brief.';

const puzzle = (id, replay = '') => ({
  kind: 'puzzle',
  id: `quorum-calculator/${id}`,
  title: id,
  isOptional: false,
  isSolved: !!replay,
  replay,
  wasShown: false,
});
const question = (id, title, answer = '') => ({ kind: 'question', id, title, isOptional: false, answer });
const handIn = (name, week, tasks, time = 1, sender = '') =>
  writeSubmission({ id: `week-${week}`, title: `Week ${week}`, tasks }, 'https://school.example/sims/', {
    name,
    date: '2027',
    time,
    sender,
  });
const week4 = (name, replay, answer, time) =>
  handIn(name, 4, [question('ring', QUESTION, answer), puzzle('survive', replay)], time);

/** Each assignment's title, and its rows: the name, a cell for each task, and whether it is flagged. */
async function tablesOf(...texts) {
  const handIns = await read(texts.join('\n'));
  for (const each of handIns.flatMap(({ works }) => works).flatMap(({ puzzles }) => puzzles))
    [each.outcome] = outcomesOf({ puzzles: [each] });
  const cellOf = (entry) => entry && (entry.work.outcome ?? entry.work.answer);
  const tables = (await gradebooksOf(handIns)).map(({ title, columns, rows }) => [
    title,
    rows.map((row) => [
      row.handIn.name,
      ...columns.map((each) => cellOf(row.entries.get(each))),
      notesOn(row).length > 0,
    ]),
  ]);
  return Object.fromEntries(tables);
}

test('each assignment gets its own table, with exactly its tasks in its order', async () => {
  const tables = await tablesOf(
    week4('Cy'),
    handIn('Ada', 3, [puzzle('resize')], 9),
    week4('Ada', survive, 'Because'),
    week4('Bo', '', 'So'),
    handIn('Cy', 3, [puzzle('resize')]),
  );
  assert.deepEqual(tables, {
    'Week 3': [
      ['Ada', 'not_listed', false],
      ['Cy', 'not_listed', false],
    ],
    'Week 4': [
      ['Ada', 'Because', 'solved', false],
      ['Bo', 'So', 'not_listed', false],
      ['Cy', '', 'not_listed', false],
    ],
  });
});

test('a recorded code of version 02 still opens', async () => {
  assert.deepEqual(await tablesOf(readFileSync('tests/site/hand-in-code-02.txt', 'utf8')), {
    'Week 4': [['Ada', 'Because', 'solved', false]],
  });
});

test("no mail program or export changes an assignment's results, or gets it flagged", async () => {
  for (const [how, handle] of Object.entries({ ...MANGLERS, ...EXPORTS })) {
    const handIns = await read([week4('Ada', survive, 'W + R > N'), week4('Bo')].map(handle).join(''));
    assert.deepEqual(
      [how, ...handIns.map(({ problem, works }) => [problem, works[0].answers])],
      [how, ...['W + R > N', ''].map((answer) => [undefined, [{ question: QUESTION, answer }]])],
    );
  }
});

test('an edit, a lost code, a false claim, a missing name and a second hand-in are flagged in their table', async () => {
  const tables = await tablesOf(
    week4('Ada', survive, 'Yes').replace('> Yes', '> No'),
    week4('Bo', survive, 'Yes').split('MSHANDIN')[0],
    week4('Cy', 'task=resize&seed=1', 'Yes'),
    week4('Di', '', 'Second', 2),
    week4('Di', '', 'First', 1),
    week4('', '', 'Mine'),
  );
  assert.deepEqual(tables['Week 4'], [
    ['Ada', 'Yes', 'solved', true],
    ['Bo', undefined, 'solved', true],
    ['Cy', 'Yes', 'other_puzzle', true],
    ['Di', 'Second', 'not_listed', true],
    ['', 'Mine', 'not_listed', true],
  ]);
});

test("an earlier release's hand-in is split by page, and gets no task that nobody assigned", async () => {
  const [work] = ada.works;
  const works = [{ ...work, answers: [] }];
  const pages = [
    { title: 'Week 3 - Databases', answers: [{ question: 'Why?', answer: 'Three' }], puzzles: [] },
    {
      title: 'Week 4 - Databases',
      answers: [{ question: 'A ring has 232 positions.', answer: 'Four' }],
      puzzles: ['quorum-calculator/survive'],
    },
  ];
  const texts = [withCode({ ...ada, name: 'Olga', works, pages }), withCode({ ...ada, name: 'Pia', works })];
  assert.deepEqual(await tablesOf(...texts, week4('Ada')), {
    'Week 3 - Databases': [['Olga', 'Three', false]],
    'Week 4': [
      ['Ada', '', 'not_listed', false],
      ['Olga', 'Four', 'solved', false],
    ],
    '': [
      ['Olga', undefined, 'solved', false],
      ['Pia', 'solved', 'solved', false],
    ],
  });
});

test("a hand-in that the checker couldn't read isn't written, and a code of the wrong shape isn't read", async () => {
  const answers = (count) => Array.from({ length: count }, (_, i) => question(`${i}`, 'Why?', 'x'.repeat(20_000)));
  assert.throws(() => handIn('Ada', 4, answers(40)), RangeError);
  assert.equal((await read(handIn('Ada', 4, answers(24))))[0].problem, undefined);
  for (const assignment of [null, { id: '', title: '', tasks: [{ ...question('a', 'b'), kind: 'puzzle' }] }]) {
    const [{ problem }] = await read(writeCode({ name: '', date: '', sims: [], passages: [], assignment }));
    assert.equal(problem, 'damaged_code');
  }
});

test('two students of one name get a row each, and each replaces only their own hand-in', async () => {
  const from = (sender, answer, time) => handIn('Sam Lee', 4, [question('ring', 'Why?', answer)], time, sender);
  const texts = [from('a', 'Draft', 1), from('b', 'Draft', 2), from('a', 'Final', 3)];
  const [{ rows }] = await gradebooksOf(await read(texts.join('\n')));
  assert.deepEqual(
    rows.map(({ handIn, earlier, hasNamesake }) => [handIn.sender, handIn.time, earlier.length, hasNamesake]),
    [
      ['a', 3, 1, true],
      ['b', 2, 0, true],
    ],
  );
});

// Whatever happens to a hand-in on its way, its result is either right or flagged. SEEDS=5000 tries more combinations.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { engine, lessons, outcomesOf, read } from './checker.mjs';
import { picker, withCode } from './hand-in-writer.mjs';
import { EXPORTS, MANGLERS, recorded, wrap } from './mail.mjs';
import { load } from './play.mjs';

const { writeCode } = await load('web/page/results/code.ts');
const { statusOf } = await load('web/site/check/outcome.ts');

const SEEDS = Number(process.env.SEEDS ?? 300);
const HANDLING = Object.entries({ ...MANGLERS, ...EXPORTS });

// The students' answers differ, and two leave out a puzzle, so that getting another's work shows.
const students = [];
for (const [i, tag] of ['en', 'de', 'es', 'zh'].entries()) {
  const [released] = await read(recorded(tag));
  const [current] = await read(recorded(tag));
  const puzzle = current.works[0].puzzles[i - 1];
  if (puzzle) Object.assign(puzzle, { replay: undefined, outcome: 'not_listed' });
  const text = withCode(current, tag);
  students.push({
    coded: { truth: current, text },
    codeLost: { truth: current, text: text.split('MSHANDIN')[0] },
    released: { truth: released, text: recorded(tag) },
  });
}
const ada = students[0].coded;
const [adasText, adasCode] = ada.text.split(/(?=MSHANDIN)/);
const grace = { ...ada.truth, name: 'Grace' };

const statusesOf = ({ works, source }) =>
  works
    .flatMap((work) => outcomesOf(work).map((outcome, i) => `${work.puzzles[i].title}: ${statusOf(outcome, source)}`))
    .sort();
const answersOf = ({ works }) => works.flatMap(({ answers }) => answers.map(({ answer }) => answer));
const gradeOf = (handIn) => ({ name: handIn.name, statuses: statusesOf(handIn), answers: answersOf(handIn) });
const problemsIn = async (text) => (await read(text)).map(({ problem }) => problem);

test('a recorded code of version 01 still opens', async () => {
  const [handIn] = await read(readFileSync('tests/site/hand-in-code-01.txt', 'utf8'));
  assert.deepEqual([handIn.source, gradeOf(handIn)], ['code', gradeOf(ada.truth)]);
});

test('no mail program or export changes a result, or gets a hand-in with a code flagged', async () => {
  for (const [how, handle] of HANDLING) {
    const handIns = await read(students.map(({ coded }) => handle(coded.text)).join(''));
    assert.deepEqual(
      { [how]: handIns.map((each) => [each.source, each.problem, gradeOf(each)]) },
      { [how]: students.map(({ coded }) => ['code', undefined, gradeOf(coded.truth)]) },
    );
  }
});

test("a whole course's code is less than half as long as its text, and is enough by itself", async () => {
  const [truth] = await read(recorded('every-puzzle'));
  const [text, code] = withCode(truth).split(/(?=MSHANDIN)/);
  assert.ok(code.length < text.length / 2, `${code.length} of ${text.length}`);
  assert.deepEqual((await read(code))[0].works, truth.works);
});

test('a hand-in that lost its code is graded from its text', async () => {
  const handIns = await read(students.map(({ codeLost }) => codeLost.text).join('') + withCode(grace));
  assert.deepEqual(handIns.map(gradeOf), [...students.map(({ coded }) => coded.truth), grace].map(gradeOf));
});

/** The text that web/host/question-text.ts takes from a question's HTML. */
const asHandedIn = (question) =>
  question
    .replace(/ <span data-aside>.*?<\/h3>/, ': ')
    .replace(/<p class="actions".*?<\/p>|<[^>]*>/g, '')
    .replaceAll('&gt;', '>')
    .replace(/\s+/g, ' ')
    .trim();

test("a page's answers are read with or without the code, in every language", async () => {
  const answers = [
    { question: '1. Why: must 2 quorums overlap?', answer: 'W + R > N.\n- So they do' },
    { question: 'And fencing?', answer: '' },
    { question: 'Why gossip?', answer: 'It spreads.' },
  ];
  const pages = ['Week 3, 2 of 14 in 2027', 'Quorum Calculator'].map((title) => ({ title, answers, puzzles: [] }));
  for (const tag of ['en', 'de', 'es', 'zh']) {
    const text = withCode({ ...ada.truth, pages }, tag);
    for (const [pasted, expected] of [
      [text, answers],
      [text.split('MSHANDIN')[0], [answers[0], answers[2]]],
    ]) {
      const [{ problem, works }] = await read(pasted);
      assert.equal(problem, undefined, tag);
      assert.deepEqual(
        works.slice(0, 2).map(({ title, answers }) => [title, answers]),
        pages.map(({ title }) => [title, expected]),
      );
      assert.equal(works.length, 2 + ada.truth.works.length);
    }
    assert.deepEqual(await problemsIn(text.replace('It spreads', 'It converges')), ['edited']);
  }
});

test('of the hand-ins with one name, the newest is marked wherever it was pasted', async () => {
  const [first, second] = [ada.truth, { ...ada.truth, works: ada.truth.works.slice(1) }];
  const agesOf = async (...handIns) =>
    (await read(handIns.map((each) => withCode(each)).join('\n'))).map(({ age }) => age);
  assert.deepEqual(await agesOf({ ...first, time: 2 }, { ...second, time: 1 }, { ...grace, time: 9 }), [
    'newest',
    'older',
    undefined,
  ]);
  assert.deepEqual(await agesOf({ ...first, time: 1 }, { ...second, time: 2 }), ['older', 'newest']);
  assert.deepEqual(await agesOf({ ...first, time: 1 }, { ...second, time: 2 }, { ...first, time: 3 }), [
    'newest',
    'older',
  ]);
  assert.deepEqual(await agesOf(first, { ...second, time: 2 }), [undefined, undefined]);
});

test("no lesson's questions get an intact hand-in flagged, with or without its code", async () => {
  for (const [lesson, page] of lessons.flatMap((each) => [
    [each, 'students.html'],
    [each, 'index.html'],
  ])) {
    const answers = readFileSync(`dist/sims/${lesson.id}/${page}`, 'utf8')
      .match(/<micro-question.*?<\/micro-question>/gs)
      .map((question) => ({ question: asHandedIn(question), answer: 'W + R > N.\n1. First: a majority' }));
    const text = withCode({ ...ada.truth, works: [{ lesson, puzzles: [], answers }] });
    assert.deepEqual(
      [lesson.id, ...(await problemsIn(text + text.split('MSHANDIN')[0].replace('Ada', 'Ida')))],
      [lesson.id, undefined, undefined],
    );
  }
});

test('an edit after copying is pointed out, and changes no result', async () => {
  const edits = [
    ['seven', 'nine'],
    ['N=50', 'N=5'],
    ['- a list', '- a list, and more'],
    ['\n\nThese', '\nMy answer to 4\n\nThese'],
  ];
  for (const [before, after] of edits) {
    const [handIn, ...others] = await read(ada.text.replace(before, after));
    assert.deepEqual([handIn.problem, gradeOf(handIn), others], ['edited', gradeOf(ada.truth), []]);
    assert.ok(handIn.text.includes(after));
  }
});

/** Ada's hand-in, with another answer to the question before her last. @param {string} answer */
const answering = (answer) => {
  const [work, ...others] = ada.truth.works;
  const answers = work.answers.map((each, i) => (i === 1 ? { ...each, answer } : each));
  return withCode({ ...ada.truth, works: [{ ...work, answers }, ...others] });
};

const CHANGED_SIGNS = [
  ['x = 4', 'x = -4'],
  ['20 ms', '2.0 ms'],
  ['4', '-4'],
  ['5', '.5'],
  ['50', '50%'],
  ['W + R N', 'W + R > N'],
  ['a = b', 'a != b'],
  ['34', '3/4'],
  ['23', '2*3'],
  ['1,000', '1.000'],
  ['(a + b) c', 'a + (b c)'],
  ['✓', '✗'],
];

test("an answer's changed sign is pointed out, whatever mail does, and an unchanged one isn't", async () => {
  for (const [one, other] of CHANGED_SIGNS.flatMap((pair) => [pair, [...pair].reverse()])) {
    const honest = answering(one);
    const edited = honest.replace(`> ${one}\n`, `> ${other}\n`);
    assert.deepEqual([one, ...(await problemsIn(edited))], [one, 'edited']);
    assert.deepEqual([one, ...(await problemsIn(MANGLERS['wrapped, then quoted twice'](edited)))], [one, 'edited']);
  }
  const honest = answering(CHANGED_SIGNS.flat().join(' or '));
  for (const [how, handle] of HANDLING)
    assert.deepEqual([how, ...(await problemsIn(handle(honest)))], [how, undefined]);
});

test("a second hand-in that differs only in a sign isn't a repeat, with or without a code", async () => {
  for (const [one, other] of CHANGED_SIGNS) {
    for (const form of [(text) => text, (text) => text.split('MSHANDIN')[0]]) {
      const handIns = await read([one, other].map(answering).map(form).join('\n'));
      assert.deepEqual(
        handIns.map((each) => answersOf(each)[1]),
        [one, other],
      );
    }
  }
});

test('a renamed copy is headed with its new name, and shows the old one', async () => {
  const handIns = await read(`${ada.text}\n${ada.text.replace('Ada Lovelace', 'Bob')}`);
  assert.deepEqual(
    handIns.map(({ name, formerName, problem }) => [name, formerName, problem]),
    [
      ['Ada Lovelace', '', undefined],
      ['Bob', 'Ada Lovelace', 'edited'],
    ],
  );
});

test('a hand-in that is cut off before its totals gets a row, whatever is next to it', async () => {
  const neighbors = [ada.text, adasText, adasCode, adasText.slice(0, 700), ''];
  for (const { coded } of students.slice(1)) {
    const [heading, , totals] = coded.text.split('\n');
    for (const stub of [heading, heading.slice(0, -5), `${heading}\n\n${totals.slice(0, 9)}`]) {
      for (const neighbor of neighbors) {
        for (const text of [`${neighbor}\n${stub}`, `${stub}\n${neighbor}`]) {
          const rows = (await read(text)).filter(({ name }) => name !== ada.truth.name);
          assert.deepEqual(
            rows.map(({ name, problem }) => [name, problem]),
            [[coded.truth.name, 'incomplete']],
            text,
          );
        }
      }
    }
  }
});

test('a paste over a limit is refused by that limit', async () => {
  const headings = (count) => Array.from({ length: count }, (_, i) => `My results · Student ${i}`).join('\n');
  assert.equal((await read(headings(2000))).length, 2000);
  await assert.rejects(read(headings(2001)), { limit: 'handIns' });
  await assert.rejects(read(' '.repeat(2_000_001)), { limit: 'characters' });
  const answers = Array(10_000).fill({ question: '', answer: '' });
  const sims = [{ id: 'paxos', title: '', summary: '', puzzles: [], answers }];
  await assert.rejects(read(writeCode({ name: '', date: '', sims, passages: [] })), { limit: 'entries' });
});

test('a code with a wrong or missing character, or without an end, is damaged, and its text is graded', async () => {
  const next = withCode(grace);
  const code = adasCode.replaceAll('\n', '');
  // The checksum doesn't cover gzip's header, which has nothing of the student's.
  for (let i = 30; i < code.length - 8; i += 149) {
    const replaced = ['', '8', code[i] === 'A' ? 'Z' : 'A'].map(
      (digit) => code.slice(0, i) + digit + code.slice(i + 1),
    );
    for (const damaged of [...replaced, code.slice(0, i), code.slice(i)]) {
      const handIns = await read(adasText + damaged + next);
      assert.deepEqual(
        { [i]: handIns.map((each) => [each.hasDamagedCode, each.problem, each.others, gradeOf(each)]) },
        { [i]: [ada.truth, grace].map((truth) => [truth !== grace, undefined, [], gradeOf(truth)]) },
      );
      assert.deepEqual({ [i]: await problemsIn(damaged + next) }, { [i]: ['damaged_code', undefined] });
    }
  }
});

test('a code that is too new, too large or of the wrong shape is not read', async () => {
  const codeWith = (fields) => writeCode({ name: '', date: '', sims: [], passages: [], ...fields });
  assert.deepEqual(await problemsIn(ada.text.replace('MSHANDIN02', 'MSHANDIN03')), ['newer_code']);
  assert.deepEqual(await problemsIn(codeWith({ name: 'a'.repeat(1_000_000) }) + ada.text), ['large_code', undefined]);
  const large = [...'abcdefghijk'].map((letter) => codeWith({ name: letter.repeat(990_000) }));
  assert.equal((await problemsIn(large.join(''))).indexOf('large_code'), 10);
  for (const fields of [{ name: 1 }, { sims: {} }, { sims: [null] }])
    assert.deepEqual(await problemsIn(codeWith(fields)), ['damaged_code']);
});

test('a claim in an intact code still has to pass its replay', async () => {
  const link = `task=survive&link-version=${engine.version()}&seed=1&at=0&play=1`;
  const text = recorded('en').replace(/(?<=#)\S*task=survive\S*/, link);
  const [forged] = await read(text.replace('task=resize', 'task=future'));
  const [{ works, source }] = await read(withCode(forged));
  assert.deepEqual(
    outcomesOf(works[0])
      .slice(0, 2)
      .map((each) => statusOf(each, source)),
    ['unsolved', 'unchecked'],
  );
});

/** @type {(text: string, pattern: RegExp, pick: Function) => string} */
function withoutOne(text, pattern, pick) {
  const match = pick([...text.matchAll(pattern)]);
  return text.slice(0, match.index) + text.slice(match.index + match[0].length);
}

/** Nothing counts the lines of an answer, so without a code their loss can't be noticed, and isn't among these. */
const LOSSES = Object.entries({
  'the heading': (text) => text.replace(/.*/, ''),
  'the heading and the totals': (text) => text.replace(/.*\n\n.*/, ''),
  'the last line': (text) => text.replace(/.+\s*$/, ''),
  'the end': (text, pick) => text.slice(0, text.length * pick([0.3, 0.5, 0.7, 0.9])),
  'a line': (text, pick) => withoutOne(text, /^(?!>).*\n/gm, pick),
  'a line break': (text, pick) => withoutOne(text, /\n+/g, pick),
  'a move': (text, pick) => withoutOne(text, /,[\w=-]+@[\d.]+/g, pick),
  'a line of a link': (text, pick) => withoutOne(wrap(text, 72), /^\S*[&@]\S*\n/gm, pick),
});

test('a code survives combinations of mail programs and exports', async () => {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const pick = picker(seed);
    const { text, truth } = pick(students).coded;
    const steps = [MANGLERS, MANGLERS, EXPORTS].map((kind) => pick(Object.entries(kind)));
    const handIns = await read(steps.reduce((result, [, handle]) => handle(result), text));
    const how = `seed ${seed}: ${steps.map(([name]) => name).join(', ')}`;
    assert.deepEqual(
      { [how]: handIns.filter(({ source }) => source === 'code').map(gradeOf) },
      { [how]: [gradeOf(truth)] },
    );
  }
});

test("in a class's damaged hand-ins, every result is right or flagged, and nobody goes missing", async (t) => {
  const lettersOf = (text) => text.replace(/[^\p{L}\p{N}]/gu, '');
  const counts = { code: 0, text: 0, fragments: 0 };
  for (let seed = 1; seed <= SEEDS; seed++) {
    const pick = picker(seed);
    const sent = students.map((student) => {
      const [kind, { text, truth }] = pick(Object.entries(student));
      const steps = [pick(LOSSES), pick(HANDLING), pick(HANDLING)].filter(() => pick([true, false]));
      const how = `seed ${seed}, ${truth.name}, ${kind}: ${steps.map(([name]) => name).join(', ')}`;
      return { truth, how, text: steps.reduce((result, [, damage]) => damage(result, pick), text) };
    });
    const handIns = await read(sent.map(({ text }) => text).join(pick(['', '\n', '\n\n'])));
    const missing = new Set(sent);
    for (const handIn of handIns) {
      counts[handIn.source]++;
      if (handIn.source === 'fragments') continue;
      const sender = sent.find(({ truth }) => lettersOf(truth.name) === lettersOf(handIn.name));
      assert.ok(sender, `nobody is called "${handIn.name}": ${sent.map(({ how }) => how).join('; ')}`);
      missing.delete(sender);
      const { truth, how } = sender;
      const expected = statusesOf(truth);
      const isFlagged = (status) => handIn.source === 'text' && /: (by_hand|damaged)$/.test(status);
      const statuses = statusesOf(handIn).map((status, i) => (isFlagged(status) ? expected[i] : status));
      assert.deepEqual(
        [how, statuses, answersOf(handIn).map(lettersOf)],
        [how, expected, answersOf(truth).map(lettersOf)],
      );
    }
    const flagged = handIns.flatMap(({ problem, text }) => (problem ? text : [])).join();
    for (const { truth, how, text } of missing)
      assert.ok(text.includes(truth.name) ? flagged.includes(truth.name) : flagged, how);
  }
  t.diagnostic(JSON.stringify(counts));
  assert.ok(counts.code > SEEDS && counts.text > SEEDS / 2, 'flagging everything is no solution');
});

// Every student is counted once, and no text vanishes. SEEDS=5000 tries more combinations.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { read } from './checker.mjs';
import { picker, withCode } from './hand-in-writer.mjs';
import { EMAILS, EXPORTS, email, LINK_NOTES, MANGLERS, PDF, quote, recorded, wrap } from './mail.mjs';

const SEEDS = Number(process.env.SEEDS ?? 80);

const students = [];
for (const tag of ['en', 'de', 'es', 'zh']) {
  const [truth] = await read(recorded(tag));
  truth.works[0].answers[2].answer = `W + R > N, as in https://notes.example/${tag}?n=3 and ${truth.name}'s notes.`;
  students.push({ truth, text: withCode(truth, tag), nameless: withCode({ ...truth, name: '' }, tag) });
}
const [ada, juergen] = students;

const textOf = (handIn) => handIn.split('MSHANDIN')[0];
const codeOf = (handIn) => handIn.slice(textOf(handIn).length);
const squeezed = (text) => text.replace(/[\s>]/g, '');
const replaysOf = ({ works }) => works.flatMap(({ puzzles }) => puzzles.flatMap(({ replay }) => replay?.link ?? []));
const answersOf = ({ works }) => works.flatMap(({ answers }) => answers.map(({ answer }) => squeezed(answer)));
const gradeOf = (handIn) => [handIn.name, handIn.problem, replaysOf(handIn), answersOf(handIn)];

/** What a row shows before the teacher unfolds anything. */
const shownIn = (handIn) =>
  squeezed([handIn.problem ? handIn.text : '', ...handIn.others.map(({ text }) => text), ...answersOf(handIn)].join());

const unchanged = (text) => text;
const QUOTING = { unquoted: unchanged, quoted: quote, 'wrapped and quoted': (text) => quote(wrap(text, 72)) };
const TRANSPORTS = { pasted: unchanged, 'pasted with a blank line': (text) => `${text}\n`, ...EMAILS };

/** Runs `check` for each seed. Its `apply` changes a text in one of the given ways, which a failure then names. */
async function forEachSeed(check) {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const pick = picker(seed);
    const steps = [];
    const apply = (ways, ...input) => {
      const [name, change] = pick(Object.entries(ways));
      steps.push(name);
      return change(...input);
    };
    const send = (text) => apply(TRANSPORTS, apply(QUOTING, text));
    await check({ pick, apply, send }).catch((cause) => {
      throw new Error(`seed ${seed}: ${steps.join(', ')}\n${cause.message}`, { cause });
    });
  }
}

const changeAnswer = (text) => text.replace('W + R > N', 'W + R < N');
const addName = ({ nameless, truth }) => nameless.replace(' · ', ` · ${truth.name} · `);

const CODE_DAMAGE = {
  'cut short': (code, pick) => code.slice(0, pick([8, 10, 30, 64, 67, 700, code.length - 3])),
  'without its start': (code, pick) => code.slice(pick([3, 65, 700])),
  'without a line': (code) => code.replace(/\n.*/, ''),
  'with a typo': (code) => code.replace(/(?<=\n.{9})./, '8'),
};

const EDITS = {
  'a name typed in': addName,
  'a name typed in and an answer changed': (student) => changeAnswer(addName(student)),
  'the name extended': ({ text, truth }) => text.replace(truth.name, `${truth.name} (group 2)`),
  'another name': ({ text, truth }) => text.replace(truth.name, 'Somebody Else'),
  'another date': ({ text }) => text.replace('2027', '2028'),
  'an answer changed': ({ text }) => changeAnswer(text),
  'an answer deleted': ({ text }) => text.replace(/^> W.*\n/m, ''),
  "an answer's link changed": ({ text }) => text.replace('notes.example', 'other.example'),
  "a word after an answer's link": ({ text }) => text.replace('?n=3', '$& not'),
};

test('each hand-in gives one row, and a repeat is counted', () =>
  forEachSeed(async ({ pick, apply, send }) => {
    const forms = {
      whole: ({ text }) => text,
      'only the code': ({ text }) => codeOf(text),
      'only the text': ({ text }) => textOf(text),
      'a damaged code': ({ text }) => textOf(text) + apply(CODE_DAMAGE, codeOf(text), pick),
      'cut short': ({ text }) => text.slice(0, textOf(text).length * pick([0.2, 0.5, 0.8])),
      'a name typed in': addName,
      'an answer changed': ({ text }) => changeAnswer(text),
    };
    const texts = students.map((student) => apply(forms, student));
    const repeated = pick([0, 1, 2, 3]);
    const reply = apply(TRANSPORTS, `Thanks!\n\nOn Monday, you wrote:\n${quote(texts[repeated])}`);
    const handIns = await read([...texts.map(send), reply].join('\n'));
    assert.deepEqual(
      handIns.map(({ name, copies }) => [name, copies]),
      students.map(({ truth }, i) => [truth.name, i === repeated ? 2 : 1]),
    );
  }));

test('whatever a student types is shown in their row', () =>
  forEachSeed(async ({ pick, apply, send }) => {
    const sent = students.map(({ text }, i) => {
      const typed = pick([`4. N=2${i} is enough`, `my answer is ${i}`, `答案是 ${i}`]);
      const lines = apply({ whole: unchanged, 'only the text': textOf }, text).split('\n');
      const links = lines.flatMap((line, number) => (line.includes('#play') ? number : []));
      if (pick([false, false, true])) lines[pick(links)] += ` ${typed}`;
      else lines.splice(pick([0, lines.length, pick([...lines.keys()])]), 0, typed);
      return { typed, text: lines.join('\n') };
    });
    const handIns = await read(sent.map(({ text }) => send(text)).join('\n'));
    assert.equal(handIns.length, sent.length);
    for (const [i, { typed }] of sent.entries()) {
      const { name, date, works } = handIns[i];
      const labels = [name, date, ...works.flatMap(({ answers }) => answers.map(({ question }) => question))];
      assert.ok((shownIn(handIns[i]) + squeezed(labels.join())).includes(squeezed(typed)), typed);
    }
  }));

test("notes on links don't flag an honest hand-in, and an edit does", () =>
  forEachSeed(async ({ pick, apply, send }) => {
    const student = pick(students);
    const [honest, ...others] = await read(send(apply(LINK_NOTES, student.text)));
    assert.deepEqual([gradeOf(honest), others], [gradeOf(student.truth), []]);
    const edited = await read(send(apply({ plain: unchanged, ...LINK_NOTES }, apply(EDITS, student))));
    assert.deepEqual(
      edited.map((each) => [each.problem, answersOf(each)]),
      [['edited', answersOf(student.truth)]],
    );
  }));

test("notes on links don't flag a hand-in without a code, or an exported one", async () => {
  const [truth] = await read(recorded('de'));
  for (const [how, addNotes] of Object.entries(LINK_NOTES)) {
    assert.deepEqual([how, (await read(addNotes(recorded('de')))).map(gradeOf)], [how, [gradeOf(truth)]]);
    for (const [then, handle] of Object.entries(EXPORTS))
      assert.deepEqual(
        [how, then, (await read(handle(addNotes(ada.text)))).map(gradeOf)],
        [how, then, [gradeOf(ada.truth)]],
      );
  }
});

test("mail may rewrite a link in a student's answer", async () => {
  for (const [how, mangle] of Object.entries(MANGLERS))
    assert.deepEqual([how, (await read(mangle(ada.text))).map(gradeOf)], [how, [gradeOf(ada.truth)]]);
});

test('a damaged code is no worse than a missing one', () =>
  forEachSeed(async ({ pick, apply }) => {
    const { text } = pick([ada, juergen]);
    const next = pick([unchanged, codeOf])(students[3].text);
    const handle = pick(Object.values(TRANSPORTS));
    const damaged = await read(`${handle(textOf(text) + apply(CODE_DAMAGE, codeOf(text), pick))}\n${next}`);
    const missing = await read(`${handle(textOf(text))}\n`);
    assert.equal(missing[0].source, 'text');
    assert.deepEqual(damaged.map(gradeOf), [gradeOf(missing[0]), gradeOf(students[3].truth)]);
  }));

test("an email that can't be read gets a row, and takes nobody else's", async () => {
  const unreadable = [
    PDF,
    'Content-Type: text/plain\nContent-Transfer-Encoding: base64\n\nAAECAwQFBgcICQoLDA0ODxAREhM=\n',
    'Content-Type: text/plain\nContent-Transfer-Encoding: x-uuencode\n\nbegin 644 work.txt\n#0V%T\n`\nend\n',
  ];
  for (const content of unreadable) {
    const handIns = await read([ada.text, email(content), EMAILS.Base64(juergen.text)].join('\n'));
    assert.deepEqual(
      handIns.map(({ problem }) => problem),
      [undefined, 'unreadable_mail', undefined],
    );
    assert.deepEqual(handIns[1].envelopes, ['Zoë <zoe@school.example> · Homework']);
  }
  const rows = await read(email(PDF) + email(PDF) + email(`\n${quote(ada.nameless)}`));
  assert.deepEqual(
    rows.map(({ copies, hasTwin }) => [copies, hasTwin]),
    Array(3).fill([1, false]),
  );
  const [{ others }] = await read(EMAILS['with a PDF'](ada.text));
  assert.deepEqual(others, [{ place: 'attachment', text: 'work.pdf' }]);
});

test('an email over a limit gets a row that says so, and one just below it is read', async () => {
  const text = `Content-Type: text/plain\nContent-Transfer-Encoding: base64\n\n${wrap(btoa(codeOf(ada.text)), 40)}\n`;
  const inParts = (depth) =>
    depth
      ? `Content-Type: multipart/mixed; boundary=b${depth}x\n\n--b${depth}x\n${inParts(depth - 1)}--b${depth}x--\n`
      : text;
  const problemsIn = async (content) =>
    (await read(`${email(content)}\n${juergen.text}`)).map(({ problem }) => problem);
  assert.deepEqual(await problemsIn(inParts(20)), [undefined, undefined]);
  assert.deepEqual(await problemsIn(inParts(21)), ['large_mail', undefined]);
  assert.deepEqual(await problemsIn(`Content-Type: text/html\n\n${'<br>'.repeat(20_001)}`), ['large_mail', undefined]);
});

test('an email that is cut short keeps its row, and so does the next hand-in', () =>
  forEachSeed(async ({ pick, apply, send }) => {
    const source = apply(EMAILS, ada.text);
    const handIns = await read(
      `${source.slice(0, source.length * pick([0.3, 0.45, 0.6, 0.9]))}\n\n${send(juergen.text)}`,
    );
    assert.equal(handIns.length, 2);
    assert.ok(handIns[0].name === ada.truth.name || handIns[0].problem);
    assert.deepEqual(gradeOf(handIns[1]), gradeOf(juergen.truth));
  }));

test('hand-ins that only look alike keep their rows, and are marked', async () => {
  const rowsOf = async (...texts) => (await read(texts.join('\n'))).map(({ problem, hasTwin }) => [problem, hasTwin]);
  const twins = [
    [undefined, false],
    [undefined, true],
  ];
  assert.deepEqual(await rowsOf(ada.nameless, ada.nameless), twins);
  assert.deepEqual(await rowsOf(ada.text, withCode({ ...juergen.truth, name: ada.truth.name })), twins);
  assert.deepEqual(await rowsOf(ada.text, ada.text.replace('Ada', 'Ida')), [twins[0], ['edited', false]]);
  assert.deepEqual(await rowsOf(textOf(ada.text), codeOf(juergen.text)), [['other_code', false], twins[0]]);
  assert.deepEqual(await rowsOf(recorded('de'), codeOf(ada.nameless)), [twins[0], twins[0]]);
});

test("a list of a hand-in's links below it isn't another hand-in", async () => {
  const footnotes = ada.text.match(/http\S+#play\S+/g).map((url, i) => `[${i + 1}] ${url}`);
  const handIns = await read(`${ada.text}\n\nLinks:\n------\n${footnotes.join('\n')}`);
  assert.deepEqual(handIns.map(gradeOf), [gradeOf(ada.truth)]);
});

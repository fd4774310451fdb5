// The check of about.json: a good file passes, and the message for each kind of mistake names its place and
// what is allowed.

import assert from 'node:assert/strict';
import { readdirSync, existsSync } from 'node:fs';
import { test } from 'node:test';
import { loadAbout, readAbout } from '../../../web/generator/common/about.mjs';
import { decodeFile, json } from '../../../web/generator/common/files.mjs';
import { answerKeyHtml, lessonHtml, lessonMarkdown } from '../../../web/generator/site/lesson.mjs';
import { metadata } from '../../../web/generator/site/metadata.mjs';

const FILE = 'sims/some_sim/about.json';
const RUN = {
  name: 'A stale read',
  sentence: 'The read misses the write.',
  link: '?n=5&seed=7&do=simulate-write@0,simulate-read@2.1&at=4',
};

/** A valid file with three scenarios. */
const good = () => ({
  ...json('sims/quorum_calculator/about.json'),
  runs: ['a', 'b', 'c'].map((id) => ({ id, ...RUN })),
});

/** The complaint about good words after `change`. */
function complaint(change) {
  const about = good();
  change(about);
  try {
    readAbout(FILE, JSON.stringify(about));
  } catch (error) {
    return error.message;
  }
  throw new assert.AssertionError({ message: 'there was no complaint' });
}

test('every sim has a good file', () => {
  const folders = readdirSync('sims').filter((name) => existsSync(`sims/${name}/about.json`));
  assert.ok(folders.length >= 5);
  for (const folder of folders) loadAbout(folder.replaceAll('_', '-'));
});

test('a good file is returned unchanged', () => {
  assert.deepEqual(readAbout(FILE, JSON.stringify(good())), good());
});

test('a lesson may have parts without a `play`, and keeps the others', () => {
  const about = good();
  const parts = [about.activities, about.assessment, about.misconceptions, about.runs];
  for (const part of parts.flat()) {
    delete part.play;
    delete part.begin;
  }
  assert.deepEqual(readAbout(FILE, JSON.stringify(about)), about);
  for (const part of parts) part[0].play = [['press', 'simulate-write'], ['find', { said: 'stale (\\d+)', atMost: 3, mean: true }]];
  assert.deepEqual(readAbout(FILE, JSON.stringify(about)), about);
});

test('a file from before `explanation` and `ownRun` still loads', () => {
  const { explanation, ...about } = good();
  about.minutes = { typical: 25, min: 10, max: 40 };
  about.activities = [1, 2, 3, 4, 5].map((n) => ({ title: `Activity ${n}`, minutes: 5, text: 'Do it.', answer: 'Done.', begin: '?explore=true' }));
  assert.deepEqual(readAbout(FILE, JSON.stringify(about)), about);
});

test('the message names a file that is missing or not JSON', () => {
  assert.throws(() => loadAbout('no-such-sim'), /sims\/no_such_sim\/about\.json/);
  assert.throws(() => readAbout(FILE, '{"sentence": '), /^Error: sims\/some_sim\/about\.json is not JSON: /);
});

const MISTAKES = [
  ['a missing member', (a) => delete a.sentence, 'the file is missing "sentence": one sentence that says'],
  ['a missing member further in', (a) => delete a.runs[1].link, 'runs[1] is missing "link": a query string'],
  ['an unknown member', (a) => (a.sentance = 'x'), 'the file has "sentance", which is unknown; expected one of sentence, '],
  ['another type', (a) => (a.activities[1].minutes = 'five'), 'activities[1].minutes is "five"; expected an integer from 1 to 600'],
  ['a number out of range', (a) => (a.complexity = 11), 'complexity is 11; expected an integer from 1 to 10'],
  ['a word that is not in the list', (a) => (a.difficulty = 'Easy'), 'difficulty is "Easy"; expected one of Beginner, Intermediate, Advanced'],
  ['an empty text', (a) => (a.assessment[0].answer = ' '), 'assessment[0].answer is " "; expected its answer'],
  ['an empty list', (a) => (a.tags = []), 'tags has 0 entries; expected a list of search terms'],
  ['a word twice', (a) => (a.bloomsTaxonomy = ['Apply', 'Apply']), 'bloomsTaxonomy has "Apply" twice'],
  ['a date that does not exist', (a) => (a.date = '2026-13-01'), 'date is "2026-13-01"; expected a date as in 2026-11-21'],
  ['an invalid address', (a) => (a.references[0].url = 'doi:10.1145'), 'references[0].url is "doi:10.1145"; expected a URL'],
  ['a step that a picture does not allow', (a) => (a.moment.steps = [['wait', 1]]), 'moment.steps[0] is ["wait",1]; expected ["press", control] or ["advance", seconds]'],
  ['settings with a question mark', (a) => (a.moment.settings = '?n=5'), "moment.settings is \"?n=5\"; expected a query string without '?'"],
  ['two runs only', (a) => a.runs.pop(), 'runs has 2 entries; expected a list of at least three scenarios'],
  ['a run without commands', (a) => (a.runs[0] = { ...RUN, link: '?n=5&at=4' }), 'runs[0].link is "?n=5&at=4"; expected a query string'],
  ['a run without its moment', (a) => (a.runs[0] = { ...RUN, link: '?do=simulate-write@0' }), 'runs[0].link is "?do=simulate-write@0"; expected'],
  ['a run that begins elsewhere', (a) => (a.runs[0] = { ...RUN, link: 'main.html?do=a@0&at=1' }), 'runs[0].link is "main.html?do=a@0&at=1"; expected'],
  ['a source without a URL', (a) => (a.runs[0].source = { title: 'Report' }), 'runs[0].source is missing "url"'],
  ['an unknown command of an activity', (a) => (a.activities[0].play = [['look', 'w']]), 'activities[0].play[0] is ["look","w"]; expected ["press", control], '],
  ['a beginning that is not a query', (a) => (a.activities[0].begin = 'main.html?n=5'), 'activities[0].begin is "main.html?n=5"; expected the initial state'],
];

for (const [name, change, says] of MISTAKES) {
  test(`${name} is reported`, () => {
    const lines = complaint(change).split('\n');
    assert.equal(lines[0], `${FILE} doesn't match sims/about.schema.json:`);
    assert.equal(lines.length, 2, lines.join('\n'));
    assert.ok(lines[1].startsWith(`  ${says}`), lines[1]);
  });
}

for (const [name, change, says] of [
  ['two scenarios with one id', (a) => (a.runs[0].id = a.runs[1].id = 'crash'), 'runs[0].id is "crash", which another scenario also uses'],
  ['a follow-up that does not exist', (a) => Object.assign(a.runs[0], JSON.parse('{"then": "cure"}')), 'runs[0].then is "cure"; expected one of b, c'],
  ['captions that start late', (a) => (a.runs[0].captions = [{ at: 1, text: 'a' }]), 'runs[0].captions must be in ascending order'],
  ['captions out of order', (a) => (a.runs[0].captions = [0, 2, 1].map((at) => ({ at, text: 'a' }))), 'runs[0].captions must be in ascending order'],
]) {
  test(`${name} is reported`, () => assert.ok(complaint(change).startsWith(`${FILE}: ${says}`), complaint(change)));
}

test('scenarios may omit their ids and refer to each other by name', () => {
  const runs = [{ ...RUN, ...JSON.parse('{"then": "The fix"}') }, RUN, { ...RUN, name: 'The fix' }];
  const about = readAbout(FILE, JSON.stringify({ ...good(), runs }));
  assert.equal(about.runs[0].then, about.runs[2].id);
  assert.equal(new Set(about.runs.map(({ id }) => id)).size, 3);
});

test('the message has all mistakes at once', () => {
  const lines = complaint((about) => {
    delete about.sentence;
    about.complexity = 0;
  }).split('\n');
  assert.equal(lines.length, 3);
});

// PLAYS=100 plays a hundred times as long.
test('a random change in the file still gives pages, or a message with its place', () => {
  const plays = Number(process.env.PLAYS ?? 1);
  const sim = { id: 'some-sim', title: 'Some Sim', view: 'story', height: 700, controls: [], version: '1' };
  const values = [0, -1, 1.5, true, null, '', ' ', 'x', '?n=5', [], {}, [[]], { path: 'w' }, 'y'.repeat(5000)];
  let state = 1;
  const below = (bound) => (state = (state * 48271) % 2147483647) % bound;
  let refused = 0;
  for (let i = 0; i < 2000 * plays; ++i) {
    const about = good();
    for (let changes = below(3); changes >= 0; --changes) {
      let at = about;
      let keys = Object.keys(at);
      let key = keys[below(keys.length)];
      while (below(3) && typeof at[key] === 'object' && at[key] && Object.keys(at[key]).length) {
        at = at[key];
        keys = Object.keys(at);
        key = keys[below(keys.length)];
      }
      if (below(4)) at[key] = structuredClone(values[below(values.length)]);
      else delete at[key];
    }
    let read;
    try {
      read = readAbout(FILE, JSON.stringify(about));
    } catch ({ message }) {
      ++refused;
      const [first, ...lines] = message.split('\n  ');
      assert.equal(first, `${FILE} doesn't match sims/about.schema.json:`);
      assert.ok(lines.length > 0, 'there is no complaint');
      for (const line of lines) assert.ok(!/undefined|\[object/.test(line), line);
      continue;
    }
    const pages = lessonMarkdown(sim, read) + lessonHtml(sim, read) + answerKeyHtml(sim, read) + JSON.stringify(metadata(sim, read));
    assert.ok(!/undefined|\[object/.test(pages), JSON.stringify(about));
  }
  assert.ok(refused > 1000);
});

test('a file may be as Windows saves it; the message names any other encoding', () => {
  const written = JSON.stringify({ sentence: 'Größe' });
  const little = Buffer.from(`\ufeff${written}`, 'utf16le');
  for (const bytes of [Buffer.from(written), Buffer.from(`\ufeff${written}`), little, Buffer.from(little).swap16()]) {
    assert.equal(decodeFile(FILE, bytes), written);
  }
  assert.throws(() => decodeFile(FILE, Buffer.from(written, 'latin1')), /about\.json is not in UTF-8/);
});

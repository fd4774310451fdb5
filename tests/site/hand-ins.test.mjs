// The checker's reading and judging of hand-ins that have no code.
// tests/web/check.spec.ts covers its page and its worker.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openLink } from '../../web/generator/engine/engine.mjs';
import { engine, engines, lessons, loadParser, outcomesOf, phrases, read } from './checker.mjs';
import { MANGLERS, quote, recorded, wrap } from './mail.mjs';
import { load } from './play.mjs';

const { readMessages } = await load('web/site/check/mail.ts');
const { cutText } = await load('web/site/check/cut.ts');
const { patternsFor } = await load('web/site/check/phrases.ts');
const { parseText } = await load('web/site/check/parse.ts');
const { compareWithLesson } = await load('web/site/check/compare.ts');
const { statusOf } = await load('web/site/check/outcome.ts');
const { isCutShort } = await load('web/page/api/cut-short.ts');
const { pack } = await load('web/node/link.ts');

const patterns = patternsFor(phrases);
const parse = async (text) =>
  (await readMessages(text, { loadParser, hasWork: () => false }))
    .flatMap((message) => [...cutText(message.text, patterns)])
    .filter(({ isHandIn }) => isHandIn)
    .map((piece) => parseText(piece.text, patterns))
    .map(({ name, date, hasFooter, sections }) => ({ name, date, isCutShort: !hasFooter, sections }));
const flagsIn = async (text) => (await read(text)).map(({ name, problem }) => [name, problem]);
const worksIn = async (text) =>
  (await parse(text)).flatMap(({ sections }) => sections.map((each) => compareWithLesson(each, lessons)));
const withoutSpaces = (data) =>
  JSON.parse(JSON.stringify(data, (_, value) => (typeof value === 'string' ? value.replace(/\s/g, '') : value)));

const english = recorded('en');
const [survive, resize] = english.match(/http\S+/g);

for (const [tag, name] of Object.entries({ en: 'Ada Lovelace', de: 'Jürgen Weiß', es: 'María Núñez', zh: '李明' })) {
  const text = recorded(tag);

  test(`${tag}: a hand-in has its name, its verdicts, its answers and its unanswered question`, async () => {
    assert.deepEqual(
      (await parse(text)).map((each) => [each.name, each.isCutShort]),
      [[name, false]],
    );
    const [quorum, paxos] = await worksIn(text);
    assert.deepEqual([quorum.claimedCount, ...outcomesOf(quorum)], [2, 'solved', 'solved', 'not_listed']);
    assert.equal(outcomesOf(paxos)[0], 'solved');
    assert.deepEqual(
      quorum.answers.map(({ question, answer }) => [question[0], !!answer]),
      [
        ['3', true],
        ['4', false],
        ['5', true],
      ],
    );
    assert.equal(quorum.answers[2].answer, '<img src=x> &amp; N=50\n\n- a list');
  });

  test(`${tag}: neither mail nor a reworded title gets a hand-in flagged`, async () => {
    for (const [how, mangle] of Object.entries(MANGLERS))
      assert.deepEqual({ [how]: await flagsIn(mangle(text)) }, { [how]: [[name, undefined]] });
    assert.deepEqual(await flagsIn(text.replace(/^[^·]*/, 'Lab report ')), [[name, undefined]]);
  });

  test(`${tag}: mail changes nothing but white space`, async () => {
    const expected = withoutSpaces(await parse(text));
    for (const [how, mangle] of Object.entries(MANGLERS))
      assert.deepEqual({ [how]: withoutSpaces(await parse(mangle(text))) }, { [how]: expected });
    for (let width = 40; width <= 100; width++)
      assert.deepEqual({ [width]: withoutSpaces(await parse(wrap(text, width))) }, { [width]: expected });
  });
}

test('hand-ins from different mail programs stay apart, even with nothing between them', async () => {
  const mails = Object.values(MANGLERS).map((mangle) => mangle(english));
  for (const between of ['', '\n', '\n\n----\n'])
    assert.deepEqual(
      withoutSpaces(await parse(mails.join(between))),
      withoutSpaces((await Promise.all(mails.map(parse))).flat()),
    );
});

test('the solution of every puzzle in 0.8.0 is solved, and none is without its moves', async () => {
  const text = recorded('every-puzzle');
  const listed = async (handIn) =>
    (await worksIn(handIn)).flatMap(outcomesOf).filter((outcome) => outcome !== 'not_listed');
  assert.deepEqual(
    await listed(quote(wrap(text, 72))),
    text.match(/http/g).map(() => 'solved'),
  );
  assert.ok(!(await listed(text.replace(/&do=[^&]*/g, ''))).includes('solved'));
});

/** A recorded link, as this release writes the same run. */
function writtenToday(url) {
  const quorum = engines['quorum-calculator'];
  openLink(quorum, 'quorum-calculator', url.split('#')[1]);
  const query = quorum.linkQuery('moment').replace(/(?<=link-version=)[^&]*/, engine.version());
  return `${url.split('#')[0]}#play=1&${query}&play=1`;
}

const outcomeOfLink = async (link) => outcomesOf((await worksIn(english.replace(survive, link)))[0])[0];

test('a false claim is not solved, and a broken link is damaged', async () => {
  const today = writtenToday(survive);
  const cases = [
    [today, 'solved'],
    [resize, 'other_puzzle'],
    [survive.replace('quorum-calculator', 'paxos'), 'other_puzzle'],
    [survive.replace('task=survive', 'task=write'), 'other_puzzle'],
    [today.replace(/\bn=3&/, 'n=4&'), 'not_an_attempt'],
    [today.replace(/(do=[^,]*)[^&]*/, '$1'), 'falls_short'],
    [
      survive.replace(/#.*/, `?task=survive&link-version=${engine.version()}&progress=1_survive.o_survive.dsc`),
      'falls_short',
    ],
    ['', 'no_replay'],
    [survive.replace(/&do=.{9}/, ''), 'garbled'],
    [survive.replace('w=4@', 'w=4'), 'garbled'],
  ];
  for (const [link, outcome] of cases) assert.equal(await outcomeOfLink(link), outcome, link);
  for (let length = 8; length < survive.lastIndexOf(','); length += 23)
    assert.deepEqual(
      outcomesOf((await worksIn(english.replace(survive, survive.slice(0, length))))[0]),
      ['cut_short', 'solved', 'not_listed'],
      `${length}`,
    );
});

test("a replay that can't be made whole, or that misses its goal in another release, is checked by hand", async () => {
  const today = writtenToday(survive);
  const cases = [
    [today.replace('w=4@', 'w=40@'), 'not_whole'],
    [today.replace('w=4@', 'removed-control=4@'), 'not_whole'],
    [today.replace(/(do=[^,]*)[^&]*/, '$1').replace(/(?<=link-version=)[^&]*/, '2'), /other_release|not_whole/],
    [survive.replace('anyway=true&node', '').replace(/(do=[^,]*)[^&]*/, '$1'), /other_release|not_whole/],
  ];
  for (const [link, expected] of cases) {
    const outcome = await outcomeOfLink(link);
    assert.match(outcome, new RegExp(expected), link);
    assert.equal(statusOf(outcome, 'code'), 'by_hand');
  }
});

test('a program gets the verdict of Find a Bug, and the built-in one is never solved', async () => {
  const outcomeWith = async (program, release = engine.version()) => {
    const text = recorded('program')
      .replace(/(?<=program=)[^&]*/, program)
      .replace(/(?<=link-version=)[^&]*/, release);
    return outcomesOf((await worksIn(text))[0])[0];
  };
  assert.equal(await outcomeWith(pack('for (;;);')), 'has_bug');
  assert.equal(await outcomeWith(pack('for (;;);'), '2'), 'other_release');
  assert.equal(await outcomeWith(pack("require('lodash');")), 'no_verdict');
  assert.equal(await outcomeWith('solution'), 'built_in');
  assert.equal(await outcomeWith(pack(engine.example('counter', 'solution'))), 'built_in');
  assert.equal(await outcomeWith('abcd.99'), 'garbled');
});

test('an answer that looks like a hand-in stays an answer', async () => {
  const works = await worksIn(english.replace('> - a list', quote(recorded('de'))));
  assert.equal(works.length, 2);
  assert.ok(works[0].answers[2].answer.endsWith(recorded('de')));
});

test('a wrapped answer gets its own lines back', async () => {
  assert.deepEqual((await worksIn(quote(wrap(english, 72))))[0].answers, (await worksIn(english))[0].answers);
});

test("a hand-in that doesn't add up is flagged, with its text and its replays", async () => {
  const cases = [
    [english.replaceAll('\n', '   '), 'wrong_structure'],
    [english.replace(/- Fool.*\n/, ''), 'wrong_totals'],
    [english.replace(/Paxos.*\n.*\n/, ''), 'wrong_totals'],
    [english.replace('0 steps', '4 steps'), 'wrong_totals'],
    [english.replace(/^\d\. /gm, ''), 'wrong_structure'],
    [english.replace(/^\d\. /gm, '1. '), 'wrong_structure'],
    [english.replace(/^> /gm, ''), 'wrong_structure'],
    [english.replace('\n\n5.', ' 5.'), 'wrong_structure'],
    [english.slice(0, english.indexOf(` ${resize}`)), 'incomplete'],
  ];
  for (const [text, problem] of cases) {
    const [handIn, ...others] = await read(text);
    assert.deepEqual([handIn.problem, handIn.text, others], [problem, text, []]);
    assert.deepEqual(
      handIn.works.flatMap(outcomesOf),
      text.match(/http/g).map(() => 'solved'),
    );
  }
  assert.deepEqual(await flagsIn(recorded('every-puzzle')), [['Sam', undefined]]);
  assert.deepEqual(await read('Hello, see https://school.example/'), []);
});

test("a hand-in without its last sentence doesn't get the next one's work", async () => {
  const followedBy = (text) => flagsIn(english.replace(/.*$/, '') + text);
  const ada = ['Ada Lovelace', 'incomplete'];
  const grace = recorded('program');
  assert.deepEqual(await followedBy(quote(grace)), [ada, ['Grace', undefined]]);
  assert.deepEqual(await followedBy(grace.replace(/.*/, '')), [ada, ['', 'incomplete']]);
  assert.deepEqual(await followedBy(grace.replace(/.*\n\n.*/, '')), [['Ada Lovelace', 'wrong_totals']]);
});

test('links by themselves are replayed, without the greeting after them', async () => {
  const shared = survive.replace('#', '?').replace('&play=1', '');
  for (const greeting of ['\nThanks,\nAda', '\n\nthanks', ' Cheers!', '\n-- \nAda', '\nada@school.example']) {
    const [{ works }] = await read(wrap(`${resize}\n${shared}${greeting}`, 72));
    assert.deepEqual(outcomesOf(works[0]), ['solved', 'solved'], greeting);
    assert.equal(works[0].puzzles[1].replay.link.query, shared.split('?')[1]);
  }
});

test('a sim recognizes a replay link that is cut short, and no whole link', () => {
  const released = survive.split('#')[1];
  const current = `play=1&${released}`;
  for (let length = 'play=1'.length; length < current.length; length++)
    assert.ok(isCutShort(current.slice(0, length)), `${length}`);
  for (let length = released.indexOf('do='); length < released.indexOf('&at='); length++)
    assert.ok(isCutShort(released.slice(0, length)), `${length}`);
  for (const whole of [released, current, 'task=survive', 'play=1&do=simulate-write@0&at=4'])
    assert.ok(!isCutShort(whole), whole);
  for (const { id, puzzles } of lessons) {
    const engine = engines[id];
    openLink(engine, id, `task=${puzzles[0].id}`);
    for (const what of ['settings', 'moment']) assert.ok(!isCutShort(engine.linkQuery(what)), engine.linkQuery(what));
  }
});

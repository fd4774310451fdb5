// A book's index page, and the rest of the Markdown that authors get.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { indexPage } from '../../web/package/npm/copy/index-page.mjs';
import { readContents, SPECIFIED } from '../../web/package/npm/copy/select.mjs';

const contents = readContents('dist/sims');
const pageFor = (ids, ...options) =>
  indexPage(
    contents,
    ids.map((id) => ({ id })),
    ...options,
  );
const numbers = (text, pattern) => [...text.matchAll(pattern)].map(([, number]) => Number(number));
const ALL = contents.sims.map(({ id }) => id);

test('the five get a 75-minute class and a 30-minute homework', () => {
  assert.deepEqual(numbers(pageFor(SPECIFIED), /^## .*?(\d+)/gm), [75, 30]);
});

test("the five's homework has no puzzle that the class played as a goal", () => {
  const assigned = [...pageFor(SPECIFIED).matchAll(/<micro-sim name="(.+?)" task="(.+?)"/g)];
  assert.equal(assigned.length, SPECIFIED.length);
  for (const [, id, task] of assigned) {
    const [, goals] = /\.tasks = \{(.+?)\}/.exec(readFileSync(`sims/${id.replaceAll('-', '_')}/goals.cpp`, 'utf8'));
    assert.ok(!goals.includes(`"${task}"`), `${id}: ${task}`);
  }
});

test('any choice of sims gets a class that adds up, and a puzzle and a question from each of its first five', () => {
  for (const ids of [['write-a-node'], ['paxos', 'cap-theorem'], SPECIFIED, ALL]) {
    for (const language of Object.keys(contents.languages)) {
      const page = pageFor(ids, language, '../');
      const steps = numbers(page, /^\d\. \*\*.*?\*\* ?[(（](\d+)/gm);
      assert.equal(
        steps.reduce((sum, minutes) => sum + minutes),
        numbers(page, /^## .*?(\d+)/gm)[0],
      );
      assert.equal(page.match(/^- \[/gm).length, ids.length);
      const assigned = [...page.matchAll(/<micro-sim name="(.+?)" task=".+\n\n<micro-question id=/g)].map(
        ([, id]) => id,
      );
      assert.deepEqual(assigned, ids.slice(0, 5));
      for (const [, url] of page.matchAll(/(?:\]\(|src=")([^)"?]+)/g))
        assert.ok(existsSync(`dist/sims/shared/${url}`), url);
      assert.doesNotMatch(page, /[{}]|undefined/);
    }
  }
});

test('the Markdown has no markup that a person would avoid, and nothing for graders', () => {
  const lessons = ALL.map((id) => readFileSync(`dist/sims/${id}/index.md`, 'utf8'));
  for (const page of [...lessons, ...ALL.map((id) => pageFor([id]))]) {
    assert.doesNotMatch(page, /<(?!\/?(iframe|script|micro-sim|micro-question)\b)[a-z/]|&#?\w+;/);
    assert.doesNotMatch(page, /[^\S \n]|\p{Cf}/u);
    assert.doesNotMatch(page, /answers\.html|#check|students\.html/);
    assert.ok(page.split('```html').length <= 2);
    for (const line of page.match(/<micro-question.*/g)) assert.ok(line.endsWith('</micro-question>'), line);
  }
});

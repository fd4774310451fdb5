import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../../web/generator/common/files.mjs';
import { annotator, glossaryHtml } from '../../../web/generator/site/words.mjs';

const CONTROLS = [{ label: 'Simulate Write' }, { label: 'Write' }, { label: 'Rule', optionLabels: ['Majority'] }];
const GLOSSARY = json('sims/glossary.json');
const meaning = (word) => GLOSSARY.find(({ term }) => term === word).means;

test('a term is explained where it appears first, in any of its spellings', () => {
  const mark = annotator(CONTROLS);
  assert.equal(
    mark('Quorums and a quorum.'),
    `<dfn tabindex="0" title="${meaning('quorum')}">Quorums</dfn> and a quorum.`,
  );
  assert.equal(mark('A quorum.'), 'A quorum.');
  assert.match(annotator([])('Zipf’s law'), /^<dfn [^>]+>Zipf’s law<\/dfn>$/);
});

test('code, links and the like stay as they are', () => {
  for (const left of [
    '`quorum`', '```\nquorum\n```', '[a quorum](x)', '<a href="x">quorum</a>', '## Quorum', '| quorum |',
    '<h2><a href="x">1</a> Quorums</h2>', '<img alt="quorum">', 'quorum-calculator', 'sub-quorum', 'equorum',
  ]) {
    assert.equal(annotator(CONTROLS)(left), left);
  }
});

test('names of controls are not translated', () => {
  const mark = annotator(CONTROLS);
  assert.equal(mark('Press **Write**, **now**.'), 'Press <strong translate="no">Write</strong>, **now**.');
  assert.equal(mark('After Simulate Write'), 'After <span translate="no">Simulate Write</span>');
  assert.equal(mark('Choose **majority**.'), 'Choose <strong translate="no">majority</strong>.');
});

test('a sim has the terms of its texts, without those in the titles of books', () => {
  const about = { description: 'About gossip.', references: [{ title: 'Quorums' }] };
  assert.equal(glossaryHtml({}, about), `<dt>gossip protocol</dt><dd>${meaning('gossip protocol')}</dd>`);
});

test('an everyday word counts as a term only where it is marked', () => {
  assert.equal(annotator([])('Round robin'), 'Round robin');
  assert.equal(glossaryHtml({}, { description: 'Round robin' }), '');
  assert.match(glossaryHtml({}, { description: 'Two [[rounds]]' }), /^<dt>round</);
});

test('the glossary is sorted, and no spelling belongs to two entries', () => {
  const terms = GLOSSARY.map(({ term }) => term.toLowerCase());
  assert.deepEqual(terms, [...terms].sort());
  const spellings = GLOSSARY.flatMap(({ term, also }) => [term, ...also]);
  assert.deepEqual(spellings, [...new Set(spellings)]);
  // The module indexes spellings by their first letter.
  for (const spelling of spellings) assert.match(spelling, /^[a-z]/i);
});

test('every entry explains itself in one sentence', () => {
  for (const { term, means } of GLOSSARY) assert.match(means, /^[^<"]+[.?]$/, term);
});

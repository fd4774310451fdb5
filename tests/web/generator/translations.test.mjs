// The translations fit their English, and the checks that say so can fail.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadAbout } from '../../../web/generator/common/about.mjs';
import { mapSentences, translateAbout, englishTable, LANGUAGES, TABLES, translationTable } from '../../../web/generator/i18n/tables.mjs';
import { compare, translationError, labelTranslations, withoutOutdated } from '../../../web/generator/i18n/translations.mjs';
import { fill, formatNumber } from '../../../web/common/fill.mjs';

for (const tag of Object.keys(LANGUAGES).filter((tag) => tag !== 'en')) {
  test(`${tag} has the keys and the values of English`, () => {
    for (const table of TABLES) {
      const [english, own] = [englishTable(table), translationTable(table, tag)];
      assert.deepEqual(Object.keys(own).sort(), Object.keys(english).sort(), `${tag}/${table}.json has other keys: run tools/translate`);
      const labels = labelTranslations(table.startsWith('lessons/') ? [table.slice(8), 'shared'].map((each) => [englishTable(each), translationTable(each, tag)]) : []);
      for (const key of Object.keys(own)) assert.equal(translationError(own[key], english[key], labels), '', `${tag}/${table}.json: "${key}"`);
    }
  });
}

test('a sentence may turn its values round and choose its own plurals, and nothing else', () => {
  const english = '{up} of {all} {up|is|are} up. See [it](a.html), and press **Add Node**.';
  const labels = labelTranslations([[{ add: 'Add Node' }, { add: 'Knoten dazu' }]]);
  const fault = (sentence) => translationError(`${sentence} [Da](a.html) **Knoten dazu**`, english, labels);
  assert.equal(fault('Von {all} {all|Knoten|Knoten} laufen {up}.'), '');
  assert.equal(fault('Von {alle} laufen {up}.'), 'has no value {alle}; it has {up} {all}');
  assert.equal(fault('Von {all} {up|läuft|laufen} welche.'), 'does not show {up}');
  assert.match(fault('Von {all laufen {up}.'), /brace/);
  assert.match(translationError('{up} {all} [Da](b.html) **Knoten dazu**', english, labels), /same addresses: a.html/);
  assert.match(translationError('{up} {all} [Da](a.html) **Neuer Knoten**', english, labels), /\*\*Knoten dazu\*\*/);
  assert.match(translationError(3, english), /must be a text/);
});

test('a sentence whose English has changed is listed until somebody edits it', () => {
  const own = { a: 'Eins', b: 'Zwei', c: '' };
  const first = compare({ a: 'One', b: 'Two', c: 'Three' }, own, []);
  assert.deepEqual([first.missing, first.changed], [['c'], []]);
  const english = { a: 'One', b: 'Both', c: 'Three' };
  const second = compare(english, own, first.sourceHashes);
  assert.deepEqual(second.changed, ['b']);
  assert.deepEqual(compare(english, own, second.sourceHashes).changed, ['b']);
  assert.deepEqual(compare(english, { ...own, b: 'Beide' }, second.sourceHashes).changed, []);
});

test('a sentence whose English has changed is left out, so that it appears in English', () => {
  const german = { '@decimal': ',', read: 'Lesen', write: 'Schreiben' };
  const { sourceHashes } = compare({ read: 'Read', write: 'Write' }, german, []);
  const english = { read: 'Read', write: 'Write a comment' };
  assert.deepEqual(withoutOutdated(english, german, sourceHashes), { '@decimal': ',', read: 'Lesen' });
  assert.equal(withoutOutdated(english, { ...german, write: 'Kommentieren' }, sourceHashes).write, 'Kommentieren');
});

test('plurals and numbers follow the language', () => {
  const russian = (count) => fill('{count} {count|узел|узла|узлов|узла}', { count }, 'ru');
  assert.deepEqual([1, 3, 5, 21, 1.5].map(russian), ['1 узел', '3 узла', '5 узлов', '21 узел', '1,5 узла']);
  assert.deepEqual([1, 2, 1e6].map((count) => fill('{count|nodo|nodos}', { count }, 'es')), ['nodo', 'nodos', 'nodos']);
  assert.equal(fill('{count|个}{other}', { count: 2 }, 'zh'), '个{other}');
});

test('the shortcuts for numbers and English plurals agree with Intl', () => {
  for (const value of [0, 1, -1, 2, 21, 1.5, 0.125, 0.1 + 0.2, 2 / 3, 1e-7, 16000, 1e21, -2.5]) {
    for (const locale of Object.keys(LANGUAGES))
      assert.equal(formatNumber(value, locale), value.toLocaleString(locale, { useGrouping: false }));
    assert.equal(fill('{value|one|other}', { value }), new Intl.PluralRules('en').select(value));
  }
});

test('a translated lesson keeps its links and plays, and its runs still lead to each other', () => {
  const english = loadAbout('two-phase-commit');
  const { runs } = translateAbout('two-phase-commit', english, 'long');
  const untranslated = ({ id, link, play, then }) => [id, link, play, then];
  assert.deepEqual(runs.map(untranslated), english.runs.map(untranslated));
  assert.match(runs[1].name, /^⟦/);
});

test('the captions and aftermath of an incident are translated, and its source is not', () => {
  const incident = { captions: [{ at: 0, text: 'a' }], afterward: 'b', source: { title: 'c', url: 'https://example.org' } };
  const { runs } = mapSentences({ runs: [incident] }, (_, path) => path);
  assert.deepEqual(runs, [{ ...incident, captions: [{ at: 0, text: 'runs.0.captions.0.text' }], afterward: 'runs.0.afterward' }]);
});

// A translation file from an earlier release opens without a notice, although some of its keys no longer fit.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { errorExceptIn } from '../../../web/common/module-words.mjs';
import { json } from '../../../web/generator/common/files.mjs';
import { englishTable } from '../../../web/generator/i18n/tables.mjs';
import { translationError } from '../../../web/generator/i18n/translations.mjs';

const ID = 'quorum-calculator';
const RETIRED = json('languages/retired.json')[ID].split(' ');

/** From release 0.5.1's German file: a key that still fits, one that was removed, and one whose placeholders changed. */
const GERMAN = {
  title: 'Quorum-Rechner',
  too_few_up: '{up} aktiv, {needed} nötig',
  shrink_result: 'Die Kasse zeigt die alten **4 $**, ein [[Stale Read]]. Bei W + R ≤ N kann ein Read den neuesten Write verpassen.',
};

/** Like the module, it keeps the last table and reports the first sentence that doesn't fit. */
const engine = {
  table: {},
  useTexts(serialized) {
    const english = englishTable(ID);
    const entries = [...serialized.matchAll(/(.*?)\0(.*?)\0/gs)].map(([, key, sentence]) => [key, sentence]);
    this.table = Object.fromEntries(entries);
    const [key] = entries.find(([key, sentence]) => !(key in english) || translationError(sentence, english[key])) ?? [];
    return key ?? '';
  },
};

test('the keys that a release has retired are not mistakes', () => {
  assert.equal(errorExceptIn([], engine, {}, GERMAN), 'too_few_up');
  assert.equal(errorExceptIn(['too_few_up'], engine, {}, GERMAN), 'shrink_result');
  assert.equal(errorExceptIn(RETIRED, engine, {}, GERMAN), '');
});

test('a real mistake in the same file is still reported', () => {
  assert.equal(errorExceptIn(RETIRED, engine, {}, { ...GERMAN, titel: 'Rechner' }), 'titel');
});

test('a new translation of a retired key stays in use', () => {
  errorExceptIn(RETIRED, engine, {}, { ...GERMAN, shrink_result: '{old} bei {sum}' });
  assert.equal(engine.table.shrink_result, '{old} bei {sum}');
});

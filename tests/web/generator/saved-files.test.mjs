// Guides and translations as editors and people really save them.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { decodeText } from '../../../web/common/decode.mjs';
import { parseJson, repeatedKeys } from '../../../web/common/json.mjs';
import { parseTranslation } from '../../../web/common/strict-json.mjs';
import { root } from '../../../web/generator/common/files.mjs';
import { compare } from '../../../web/generator/i18n/translations.mjs';

const TEXT = '{\r\n"a": "Fünf Größen"}';
const utf16 = (text) => Buffer.from(text, 'utf16le');

test('UTF-8 is read with or without a byte order mark, and UTF-16 with one', () => {
  const marked = `\ufeff${TEXT}`;
  for (const bytes of [Buffer.from(TEXT), Buffer.from(marked), utf16(marked), utf16(marked).swap16()]) assert.deepEqual(decodeText(bytes), { text: TEXT });
  assert.deepEqual(decodeText(Buffer.from('\ufffd')), { text: '\ufffd' });
});

test('bytes in another encoding are reported with their line, and leave the rest intact', () => {
  const bytes = Buffer.concat([Buffer.from('"Fünf Größen\n'), Buffer.from('für"', 'latin1')]);
  assert.deepEqual(decodeText(bytes), { text: '"Fünf Größen\nf\ufffdr"', problem: 'is not in UTF-8 (line 2)' });
});

test('a common mistake in a translation is named with its line', () => {
  for (const [line, cause] of [['"b": 1,', 'comma'], ['// b', 'comment'], ['“b”: 1', 'quotation mark'], ['\u00a0"b": 1', 'special character'], ['```', 'fence']]) {
    assert.throws(() => parseTranslation(`{"a": "it's // ü,]",\n${line}\n}`), new RegExp(`line 2 has .*${cause}`));
  }
  assert.throws(() => parseTranslation('{\n"a": "für\n}'), (error) => !/line \d has/.test(error.message));
  assert.throws(() => parseTranslation(' \n'), /empty/);
});

test("an author's JSON may have comments, trailing commas and copied indentation, and its mistakes are named", () => {
  assert.deepEqual(parseJson('// a\r{\u00a0\u00a0"a": "// b", /* c */\n\u200b"d": [1,],}'), { a: '// b', d: [1] });
  for (const [line, cause] of [['“b”: 1', 'quotation mark'], ['```', 'fence'], ['"b"： 1', 'special character'], ['"b": "c', 'unclosed'], ['"b": 1 "c": 2', 'comma']]) {
    assert.throws(() => parseJson(`{"a": 1,\n${line}\n}`), new RegExp(`SyntaxError: line 2 has .*${cause}`));
  }
  assert.throws(() => parseJson('// nothing\n'), /empty/);
});

test("an author's JSON may be nested 32 levels deep", () => {
  const nested = (depth) => '['.repeat(depth) + ']'.repeat(depth);
  assert.equal(JSON.stringify(parseJson(nested(32))), nested(32));
  for (const depth of [33, 100_000]) assert.throws(() => parseJson(nested(depth)), /RangeError: .*more than 32 levels/);
});

test('a key counts as repeated only within one object, however it is escaped', () => {
  const keysIn = (text) => repeatedKeys(text).map(({ key, line }) => `${key}:${line}`);
  assert.deepEqual(keysIn('[{"a": "a", "b": {"a": "}\\"a\\":"}}, {"a": ["a", "a"]}]'), []);
  assert.deepEqual(keysIn('{"a": {"b": 1},\n"\\u0061" : 2}'), ['a:2']);
  assert.deepEqual(repeatedKeys('{"a": "x", "a": ["y"], "a": "z"}'), [{ key: 'a', line: 1, values: ['x', 'z'] }]);
});

test('a translation loses no sentence to a blank one, and has no blank sentences', () => {
  const text = '{"a": "Eins", "a": " ", "b": "", "b": "Zwei", "c": "\\u00a0\\u200b", "d": "u\\u0308", "@thousands": " "}';
  assert.deepEqual(parseTranslation(text), { table: { a: 'Eins', b: 'Zwei', c: '', d: 'ü', '@thousands': ' ' }, conflicts: [] });
  for (const other of ['[]', 'null', '"a"']) assert.throws(() => parseTranslation(other), /expected an object/);
  assert.equal(parseTranslation('{"constructor": "a"}').table.constructor, 'a');
});

const copy = mkdtempSync(join(tmpdir(), 'microsims-'));
after(() => rmSync(copy, { recursive: true }));
for (const path of ['web', 'tools/translate.mjs', 'languages/languages.json', 'languages/retired.json']) cpSync(join(root, path), join(copy, path), { recursive: true });
for (const path of ['sims', 'shell-html', 'examples']) symlinkSync(join(root, path), join(copy, path));

/** Runs tools/translate on a German shared.json with that content. */
function translate(content) {
  const file = join(copy, 'languages/de/shared.json');
  cpSync(join(root, 'languages/de/shared.json'), file);
  writeFileSync(file, content);
  const { status, stdout, stderr } = spawnSync(process.execPath, ['tools/translate.mjs', 'de', 'shared'], { cwd: copy, encoding: 'utf8' });
  return { status, output: stdout + stderr, saved: readFileSync(file, 'utf8') };
}

test('tools/translate leaves a file alone if a key has two sentences', () => {
  const content = '{"page.close": "Zu",\n"page.close": "Schließen"}';
  const { status, output, saved } = translate(content);
  assert.deepEqual([status, saved], [1, content]);
  assert.match(output, /"page\.close" appears again in line 2/);
});

test('tools/translate keeps a sentence whose key reappears empty, lists a blank one as missing, and writes the plural rule', () => {
  const { status, output, saved } = translate(utf16('\ufeff{"page.close": "Zu", "page.close": "", "page.copy": "  "}'));
  assert.equal(status, 0);
  assert.equal(JSON.parse(saved)['page.close'], 'Zu');
  assert.match(output, /^ +"page\.copy":/m);
  assert.match(JSON.parse(saved)['@plural'], /i = 1/);
});

test('tools/translate reports a bad plural rule and bad separators', () => {
  const { status, output } = translate('{"@plural": "n == 1", "@decimal": "Komma"}');
  assert.equal(status, 1);
  assert.match(output, /"@plural" is not a CLDR.*\n.*"@decimal" must be one character/);
});

test('tools/translate does not write garbled text back', () => {
  const { status, output } = translate(Buffer.from('{"page.close": "Schließen"}', 'latin1'));
  assert.equal(status, 2);
  assert.match(output, /de\/shared\.json is not in UTF-8 \(line 1\)/);
});

test('tools/translate retires a key that was once translated, but not a misspelled one', () => {
  const old = { 'stage.former': 'Früher' };
  const stamps = join(copy, 'languages/de/stamps');
  mkdirSync(stamps, { recursive: true });
  writeFileSync(join(stamps, 'shared.txt'), compare({ 'stage.former': 'Former' }, old, []).sourceHashes.join(' '));
  writeFileSync(join(copy, 'languages/retired.json'), '{"shared": "stage.earlier"}');
  assert.equal(translate(JSON.stringify({ ...old, 'stage.puase': 'Pause' })).status, 0);
  assert.deepEqual(JSON.parse(readFileSync(join(copy, 'languages/retired.json'), 'utf8')), { shared: 'stage.earlier stage.former' });
});

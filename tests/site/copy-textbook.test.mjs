// The README's command in a book like the textbook. tests/packages/textbook.test.mjs builds and reads that book.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { TRANSLATED_TAGS } from '../../web/generator/i18n/languages.mjs';
import { completeTable } from '../../web/generator/i18n/tables.mjs';
import { text } from '../../web/generator/common/files.mjs';
import { LANGUAGES, SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { expectedPaths } from '../../web/package/npm/copy/destination.mjs';
import { RECORD } from '../../web/package/npm/copy/record.mjs';
import { EXTRAS, selectFiles, SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { missingItems } from './author-checklist.mjs';
import { newTextbook } from './textbook.mjs';

const README_OPTIONS = /^tools\/copy \S+ (.*)/m.exec(text('README.md'))[1].split(' ');
const LESSON = 'quorum-calculator/index.md';

const backupOf = (book, report) => join(book.cwd, /\.microsims-backup\/[\d-]+/.exec(report)[0]);
const keysIn = (book) =>
  book.files().filter((path) => path.includes('/runs/') || book.read(path).includes('<details class="answer">'));

test("it replaces the five's placeholders with finished sims, after saving them", (t) => {
  const book = newTextbook();
  const before = new Map(book.files().map((path) => [path, book.read(path)]));
  const report = book.copy(...README_OPTIONS);
  assert.match(report, /Saved 15 placeholder files/);
  assert.equal(report.match(/<iframe .*src="\/databases\/sims\//g).length, 5);
  for (const [path, content] of before) {
    const folder = path.startsWith('bloom-filter') ? book.at() : backupOf(book, report);
    assert.equal(readFileSync(join(folder, path), 'utf8'), content);
  }
  for (const id of SPECIFIED) {
    const [main, index, metadata, script] = ['main.html', 'index.md', 'metadata.json', 'frame.js'].map((name) =>
      book.read(`${id}/${name}`),
    );
    assert.deepEqual(
      missingItems(id, { main, index, metadata, picture: readFileSync(book.at(`${id}/${id}.png`)) }),
      [],
    );
    // The book's tools take a sim for unfinished unless its folder has a script of more than 50 lines.
    assert.ok(script.trim().split('\n').length > 50);
    const heights = [
      /<!-- CANVAS_HEIGHT: (\d+) -->/.exec(main)[1],
      /(?:canvasHeight|height)\s*=\s*(\d+)/.exec(script)[1],
    ];
    for (const height of heights) assert.equal(Number(height), JSON.parse(metadata).canvasHeight);
    assert.ok(index.indexOf('## Description') < index.indexOf('```html'));
    assert.doesNotMatch(index, /<table|exclude: true/);
  }
  assert.deepEqual(keysIn(book), []);
  const bytes = book.files().reduce((sum, path) => sum + statSync(book.at(path)).size, 0);
  t.diagnostic(`${bytes} bytes`);
  assert.ok(bytes <= Number(/at most ([\d.]+) MB/.exec(text('README.md'))[1]) * 1e6);
});

test("before it builds, it lists everything of the author's that is in the way, and --replace saves that", () => {
  const book = newTextbook();
  const own = {
    'gossip-protocol-spread/main.html': '<main></main><script src="gossip-protocol-spread.js"></script>',
    [LESSON]: `${book.read(LESSON)}\n## My Exercises\n`,
    'shared/embed.js': 'mine',
  };
  for (const [path, content] of Object.entries(own)) book.write(path, content);
  book.write('gossip-protocol-spread/gossip-protocol-spread.js');
  const before = book.files();
  const inClone = spawnSync('node', [resolve('tools/copy.mjs'), 'docs', ...README_OPTIONS], {
    cwd: book.cwd,
    encoding: 'utf8',
  });
  for (const { status, stdout, stderr } of [inClone, book.attempt('docs', ...README_OPTIONS)]) {
    assert.deepEqual([status, stdout], [1, '']);
    assert.deepEqual(stderr.match(/(?<=^ {2}docs\/sims\/).*/gm), Object.keys(own));
    assert.match(stderr, /add --replace/);
  }
  assert.deepEqual(book.files(), before);
  const backup = backupOf(book, book.copy(...README_OPTIONS, '--replace'));
  for (const [path, content] of Object.entries(own)) assert.equal(readFileSync(join(backup, path), 'utf8'), content);
});

test('the check before the build expects only files that the copy has, and every page in a folder of the five', () => {
  const known = { sims: SIM_IDS, languages: Object.keys(LANGUAGES) };
  for (const [extras, markdown] of [
    [[], false],
    [['lessons'], true],
    [EXTRAS, true],
    [EXTRAS, false],
  ]) {
    const choices = { sims: ['specified'], languages: ['de'], extras, markdown };
    const written = [...selectFiles('dist/sims', choices).keys()];
    const expected = expectedPaths(choices, known);
    assert.deepEqual(
      expected.filter((path) => !written.includes(path)),
      [],
    );
    assert.deepEqual(
      written.filter((path) => !/^shared|\/runs\/|\/lab\.|preview|\.wasm$/.test(path) && !expected.includes(path)),
      [],
    );
  }
});

test('the same command, or none of its options, keeps edited lessons, wording and the other choices', () => {
  const book = newTextbook();
  book.copy(...README_OPTIONS, '--languages=de');
  const edited = `${book.read(LESSON)}\nMine\n`;
  book.write(LESSON, edited);
  book.write('wording.json', '{"all": {"Simulate Write": "Save *Price*"}}');
  const files = book.files();
  for (const options of [README_OPTIONS, []]) {
    assert.match(
      book.copy(...options),
      /Kept your version.*\n.*quorum-calculator\/index\.md \(it still says "Simulate Write"\)/,
    );
    assert.deepEqual([book.files(), book.read(LESSON)], [files, edited]);
    assert.match(book.read('quorum-calculator/main.html'), /Save \*Price\*/);
    for (const page of [
      'replication-topology-comparison/index.md',
      'quorum-calculator/students.html',
      'quorum-calculator/parameters.html',
    ]) {
      assert.match(book.read(page), /Save &#42;Price&#42;/, page);
      assert.doesNotMatch(book.read(page), />Simulate Write</, page);
    }
  }
});

test('a placeholder that comes back is not taken for an edited lesson', () => {
  const book = newTextbook();
  const placeholder = book.read(LESSON);
  book.copy(...README_OPTIONS);
  const lesson = book.read(LESSON);
  book.write(LESSON, placeholder);
  book.copy();
  assert.equal(book.read(LESSON), lesson);
});

test('--answer-keys writes the keys to a private folder, and to no other', () => {
  const book = newTextbook();
  book.copy(...README_OPTIONS);
  const record = book.read(RECORD);
  symlinkSync('docs', join(book.cwd, 'link'));
  for (const folder of ['docs', 'docs/keys', 'link/keys', 'app/public/keys'])
    assert.match(book.attempt('docs', `--answer-keys=${folder}`).stderr, /would be published/, folder);
  const report = book.copy('--answer-keys=keys');
  for (const id of SPECIFIED) {
    assert.ok(report.includes(`keys/sims/${id}/index.html`));
    assert.match(book.read(`../../keys/sims/${id}/index.html`), /<details class="answer">/);
  }
  assert.equal(book.read('../../keys/sims/.gitignore'), '*\n');
  assert.deepEqual([book.read(RECORD), keysIn(book)], [record, []]);
});

test("no file of a copy holds a lesson's answer, in any language", () => {
  const book = newTextbook();
  book.copy('--sims=quorum-calculator', '--lessons', '--offline', '--languages=all');
  const answers = ['en', ...TRANSLATED_TAGS]
    .flatMap((tag) => Object.entries(completeTable('lessons/quorum-calculator', tag)))
    .filter(([key]) => key.endsWith('.answer'))
    // The longest stretch that no markup or escape interrupts.
    .map(([, answer]) => answer.split(/[*`<>&'"“”„[\]]/).sort((a, b) => b.length - a.length)[0]);
  assert.ok(answers.length > 12);
  for (const path of book.files().filter((each) => /\.(html|md|json|js)$/.test(each))) {
    const content = book.read(path);
    assert.deepEqual([path, ...answers.filter((answer) => content.includes(answer))], [path]);
  }
});

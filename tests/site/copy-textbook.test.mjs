// The README's command in a book like the textbook. tests/packages/textbook.test.mjs builds and reads that book.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { parse as parseToml } from 'smol-toml';
import { TRANSLATED_TAGS } from '../../web/generator/i18n/languages.mjs';
import { completeTable } from '../../web/generator/i18n/tables.mjs';
import { text } from '../../web/generator/common/files.mjs';
import { RECORD } from '../../web/package/npm/copy/record.mjs';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { missingItems } from './author-checklist.mjs';
import { newSite } from './new-site.mjs';
import { newTextbook } from './textbook.mjs';

const README_OPTIONS = /^tools\/copy \S+ (.*)/m.exec(text('README.md'))[1].split(' ');
const LIMIT_MB = 5;
const LESSON = 'quorum-calculator/index.md';

const backupOf = (book, report) => join(book.cwd, /\.microsims-backup\/[\d-]+/.exec(report)[0]);
const keysIn = (book) =>
  book.files().filter((path) => path.includes('/runs/') || book.read(path).includes('<details class="answer">'));

test('it gives the book the five with their lessons, and an index page', (t) => {
  const book = newTextbook();
  const report = book.copy(...README_OPTIONS);
  assert.equal(report.match(/<iframe .*src="\/databases\/sims\//g).length, 5);
  const pages = ['index.md', ...SPECIFIED.map((id) => `${id}/index.md`)];
  assert.ok(
    report.includes(`mkdocs.yml:\n\n  - MicroSims:\n${pages.map((page) => `    - sims/${page}\n`).join('')}\n`),
  );
  for (const lesson of pages.slice(1)) assert.ok(book.read('index.md').includes(`](${lesson})`), lesson);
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
  assert.ok(bytes <= LIMIT_MB * 1e6, `the copy has ${bytes} bytes`);
  assert.ok(text('README.md').includes(`at most ${LIMIT_MB} MB`), 'the README states the limit');
});

test('a later run prints only what changed', () => {
  const book = newTextbook();
  const first = book.copy(...README_OPTIONS);
  assert.equal(book.copy(...README_OPTIONS), 'docs/sims is up to date.\n');
  assert.equal(book.copy('--iframes'), first.replace(/The sims are in .*/, 'docs/sims is up to date.'));
  const pasted = (report) => report.match(/(?<=src=")[^"]*|(?<= - ).*/g);
  assert.deepEqual(pasted(book.copy('--add=paxos')), ['/databases/sims/paxos/main.html', 'sims/paxos/index.md']);
  book.write('../../mkdocs.yml', book.read('../../mkdocs.yml').replace('/databases', '/moved'));
  assert.deepEqual(
    pasted(book.copy()),
    [...SPECIFIED, 'paxos'].map((id) => `/moved/sims/${id}/main.html`),
  );
});

test('the nav lines suit the book, and leave out what it lists', () => {
  const navOf = (name, settings) => {
    const book = newSite();
    book.write(`../../${name}`, settings);
    return /^Add .*? nav .*?\n\n(.*?)\n\n/ms.exec(book.copy('--sims=paxos'))?.[1];
  };
  assert.equal(navOf('mkdocs.yml', 'site_name: It lists every page'), undefined);
  assert.equal(navOf('mkdocs.yml', 'nav:\n  - sims/index.md'), '  - sims/paxos/index.md');
  assert.deepEqual(
    parseToml(`nav = [\n${navOf('zensical.toml', '[project]\nnav = ["index.md"]')}\n]`).nav[0].MicroSims,
    ['sims/index.md', 'sims/paxos/index.md'],
  );
});

test("an author's index page stays, whatever its name, even if the lessons go", () => {
  for (const name of ['index.md', 'README.md', '../sims.md']) {
    const book = newTextbook();
    book.write(name);
    book.copy(...README_OPTIONS);
    assert.equal(existsSync(book.at('index.md')), name === 'index.md');
    book.copy('--no-keep-edits');
    book.copy('--remove=lessons');
    assert.equal(book.read(name), 'mine');
  }
  const book = newTextbook();
  book.copy(...README_OPTIONS);
  book.write('index.md');
  book.copy('--remove=lessons');
  assert.equal(book.read('index.md'), 'mine');
});

test('lessons stay removed, but a copy from before they were the default gets them', () => {
  const book = newTextbook();
  book.copy(...README_OPTIONS, '--remove=lessons');
  book.copy(...README_OPTIONS);
  assert.deepEqual(
    [LESSON, 'index.md'].filter((path) => existsSync(book.at(path))),
    [],
  );
  book.write(RECORD, JSON.stringify({ ...JSON.parse(book.read(RECORD)), format: 2, reported: undefined }));
  const report = book.copy(...README_OPTIONS);
  assert.match(report, /- MicroSims:.*Added: lessons/s);
  assert.doesNotMatch(report, /<iframe/);
});

test("before it builds, it lists the author's sims that are in the way, and --replace saves them but keeps their lessons", () => {
  const book = newTextbook();
  const own = ['gossip-protocol-spread/main.html', 'shared/embed.js'];
  for (const path of [...own, LESSON]) book.write(path);
  const before = book.files();
  const inClone = spawnSync('node', [resolve('tools/copy.mjs'), 'docs', ...README_OPTIONS], {
    cwd: book.cwd,
    encoding: 'utf8',
  });
  for (const { status, stdout, stderr } of [inClone, book.attempt('docs', ...README_OPTIONS)]) {
    assert.deepEqual([status, stdout], [1, '']);
    assert.deepEqual(stderr.match(/(?<=^ {2}docs\/sims\/).*/gm), own);
    assert.match(stderr, /add --replace/);
  }
  assert.deepEqual(book.files(), before);
  const backup = backupOf(book, book.copy(...README_OPTIONS, '--replace'));
  for (const path of own) assert.equal(readFileSync(join(backup, path), 'utf8'), 'mine');
  book.copy('--remove=quorum-calculator');
  assert.equal(book.read(LESSON), 'mine');
});

test('the same command, or none of its options, keeps edited lessons, wording and the other choices', () => {
  const book = newTextbook();
  book.copy(...README_OPTIONS, '--languages=de');
  const edited = `${book.read(LESSON)}\nMine\n`;
  book.write(LESSON, edited);
  book.write('wording.json', '{"all": {"Simulate Write": "Save *Price*"}}');
  const files = book.files();
  for (const [options, news] of [
    [README_OPTIONS, /Kept your version.*\n.*quorum-calculator\/index\.md \(it still says "Simulate Write"\)/],
    [[], /^docs\/sims is up to date\.\n$/],
  ]) {
    assert.match(book.copy(...options), news);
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

test('--answer-keys writes the keys to a private folder, and to no other', () => {
  const book = newTextbook();
  book.copy(...README_OPTIONS);
  const record = book.read(RECORD);
  symlinkSync('docs', join(book.cwd, 'link'));
  for (const folder of ['docs', 'docs/keys', 'link/keys', 'app/public/keys'])
    assert.match(book.attempt('docs', `--answer-keys=${folder}`).stderr, /would be published/, folder);
  const report = book.copy('--answer-keys=keys');
  for (const id of SPECIFIED) {
    assert.ok(report.includes(`keys/sims/${id}/answers.html`));
    const key = book.read(`../../keys/sims/${id}/answers.html`);
    assert.match(key, /<details class="answer">/);
    assert.deepEqual(key.match(/[^"]*#check(?=")/g), ['https://book.example/databases/sims/shared/results.html#check']);
  }
  assert.equal(book.read('../../keys/sims/.gitignore'), '*\n');
  assert.deepEqual([book.read(RECORD), keysIn(book)], [record, []]);
});

test("if the site's URL is unknown, a key says where the checker is, and doesn't link to one on the disk", () => {
  const site = newSite();
  site.copy('--sims=paxos', '--lessons', '--answer-keys=keys');
  const key = site.read('../../keys/sims/paxos/answers.html');
  assert.doesNotMatch(key, /#check"/);
  assert.match(key, /<code>sims\/shared\/results\.html#check<\/code>/);
});

test("no file of a copy holds a lesson's answer, in any language", () => {
  const answers = ['en', ...TRANSLATED_TAGS]
    .flatMap((tag) => Object.entries(completeTable('lessons/quorum-calculator', tag)))
    .filter(([key]) => key.endsWith('.answer'))
    // The longest stretch that no markup or escape interrupts.
    .map(([, answer]) => answer.split(/[*`<>&'"“”„[\]]/).sort((a, b) => b.length - a.length)[0]);
  assert.ok(answers.length > 12);
  for (const site of [newTextbook(), newSite()]) {
    site.copy('--sims=quorum-calculator', '--lessons', '--offline', '--languages=all');
    for (const path of site.files().filter((each) => /\.(html|md|json|js)$/.test(each))) {
      const content = site.read(path);
      assert.deepEqual([path, ...answers.filter((answer) => content.includes(answer))], [path]);
    }
  }
});

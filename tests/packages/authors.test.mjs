// The zips for authors, unpacked beside the pages of a book.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { englishTable } from '../../web/generator/i18n/tables.mjs';
import { SPECIFIED } from '../../web/package/npm/copy/select.mjs';
import { checkIndexes } from '../hosts/indexes.mjs';
import { pageOf, simIn, SITE } from './browser.mjs';
import { emptyFolder, made, run, version } from './folders.mjs';

const name = `distributed-data-microsims-${version}`;
const zip = made('authors', `${name}.zip`);

const unpacked = (file) => {
  const folder = emptyFolder();
  run('unzip', ['-q', file, '-d', folder]);
  return join(folder, name);
};
const folder = unpacked(zip);

const five = unpacked(zip.replace('.zip', '-specified.zip'));

test('the first code of its page for authors works under a path, and comes within 200 words', async () => {
  const page = await pageOf(dirname(five));
  await page.goto(`${SITE}/${name}/put-it-into-your-book.html`);
  const [instructions] = (await page.locator('main').innerText()).split('\nThe sims\n');
  assert.ok(instructions.split(/\s+/).length <= 200, instructions);
  writeFileSync(join(five, 'page.html'), `<!doctype html>${await page.locator('pre').first().innerText()}`);
  await page.goto(`${SITE}/${name}/page.html`);
  const sim = await simIn(page, 'quorum-calculator');
  assert.equal(await sim.evaluate(() => microsim.version), version);
});

test('it has the tables that sims fetch, and the lessons in other languages', () => {
  for (const file of ['shared/languages/de/shared.json', 'shared/languages/zh/cap-theorem.json', 'cap-theorem/students.es.html']) {
    assert.ok(existsSync(join(folder, 'sims', file)), file);
  }
});

test("its lessons don't link to the gallery, which a book doesn't have", () => {
  for (const file of ['students.html', 'students.de.html', '../shared/results.html']) {
    assert.doesNotMatch(readFileSync(join(folder, 'sims/cap-theorem', file), 'utf8'), /href="\.\.\/\.\.\//);
  }
});

test('only the zip that says so has the answer keys', () => {
  const hasKeys = (suffix) => /\/answers(\.\w+)?\.html$|\/runs\//m.test(run('unzip', ['-Z1', zip.replace('.zip', `${suffix}.zip`)]));
  assert.deepEqual(['', '-mkdocs', '-specified', '-with-answers'].map(hasKeys), [false, false, false, true]);
});

test('the zip of the five has only those, and each opens from the disk', async () => {
  assert.deepEqual(readdirSync(join(five, 'sims')).sort(), [...SPECIFIED, 'shared'].sort());
  const page = await pageOf(five);
  for (const id of SPECIFIED) {
    await page.goto(`file://${five}/put-it-into-your-book.html`);
    await page.getByRole('link', { name: englishTable(id).title, exact: true }).click();
    await page.waitForFunction(() => window.microsim?.frames > 0);
  }
  await page.goto(`file://${five}/put-it-into-your-book.html`);
  assert.ok((await page.locator('main').innerText()).includes(`version ${version}`));
  await page.locator('a[href*=hosts]').click();
  for (const host of ['MkDocs', 'VitePress', 'Moodle']) await page.getByRole('row', { name: host }).first().waitFor();
});

test('every link in its instructions leads to a file of the zip', () => {
  const pages = ['put-it-into-your-book.html', 'docs/embed.md', 'docs/embed.html', 'docs/hosts.md', 'docs/hosts.html', 'docs/mkdocs.md', 'docs/mkdocs.html'];
  for (const file of [folder, five].flatMap((each) => pages.map((page) => join(each, page)))) {
    const text = readFileSync(file, 'utf8').replace(/`+[^`]+`+|<code.*?<\/code>/gs, 'code');
    const links = [...text.matchAll(/(?:\]\(| href=")(?!\w+:)([^#")]+)/g)].map(([, link]) => link);
    assert.ok(links.length > 1);
    for (const link of links) assert.ok(existsSync(join(dirname(file), link)), `${file}: ${link}`);
  }
});

test('the module for anywidget shows a sim from its folder or from a copy, follows its model, and cleans up', async () => {
  copyFileSync(join(folder, 'sims/shared/anywidget.js'), join(folder, 'copy.js'));
  for (const [module, sims] of [['sims/shared/anywidget.js'], ['copy.js', `/${name}/sims`]]) {
    const page = await pageOf(dirname(folder), `<div id="cell"></div><script type="module">
      import widget from './${name}/${module}';
      window.values = ${JSON.stringify({ name: 'quorum-calculator', settings: { w: 2 }, sims })};
      const model = { get: (key) => values[key], on: (event, listener) => addEventListener(event, listener) };
      window.cleanUp = widget.render({ model, el: cell.attachShadow({ mode: 'open' }) });
    </script>`);
    await page.goto(`${SITE}/test.html`);
    const sim = await simIn(page, 'quorum-calculator');
    assert.equal(await sim.evaluate(() => microsim.state().w), 2);
    await page.evaluate(`values.settings = 'w=4'; dispatchEvent(new Event('change:settings'))`);
    await sim.waitForFunction(() => microsim.state().w === 4);
    await page.evaluate('cleanUp()');
    assert.equal(await page.locator('micro-sim').count(), 0);
  }
});

test('the same sources give the same bytes, without Markdown among the sims', () => {
  const before = readFileSync(zip);
  made('authors', '');
  assert.ok(before.equals(readFileSync(zip)));
  const files = run('unzip', ['-Z1', zip]).trim().split('\n');
  assert.deepEqual(files, [...files].sort());
  assert.deepEqual(files.filter((path) => path.endsWith('.md')), ['embed', 'hosts', 'mkdocs'].map((page) => `${name}/docs/${page}.md`));
});

test('with the other zip a book of MkDocs has the lessons among its pages, and no answers in its search or sitemap, without extra settings', async () => {
  const book = emptyFolder();
  const sims = join(unpacked(zip.replace('.zip', '-mkdocs.zip')), 'sims');
  run('mkdir', ['-p', join(book, 'docs')]);
  run('cp', ['-r', sims, join(book, 'docs/sims')]);
  copyFileSync('LICENSE', join(book, 'docs/index.md'));
  writeFileSync(join(book, 'mkdocs.yml'), 'site_name: A book\nsite_url: https://book.example/\nextra_javascript: [sims/shared/embed.js]\ntheme: {name: material, font: false}\nmarkdown_extensions: [attr_list]\n');
  run('node', ['web/package/npm/command.mjs', 'copy', join(book, 'docs'), '--answers']);
  run('mkdocs', ['build', '--quiet', '--strict'], { cwd: book });
  assert.deepEqual(checkIndexes(join(book, 'site')), ['search/search_index.json', 'sitemap.xml']);
  const page = await pageOf(join(book, 'site'));
  await page.goto(`${SITE}/sims/quorum-calculator/`);
  await page.getByRole('heading', { name: 'Lesson Plan' }).waitFor();
  await simIn(page, 'quorum-calculator');
});

test('tools/package names what it can make, before it builds anything', () => {
  const { status, stderr } = spawnSync('tools/package', ['--zip'], { encoding: 'utf8' });
  assert.equal(status, 1);
  assert.match(stderr, /unknown option '--zip'; there are --authors, --npm and --scorm/);
});

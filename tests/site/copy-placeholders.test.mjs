// Which placeholders the `copy` command replaces. The book tools' templates aren't ours to include, so these are made
// up, with the same kinds of blanks.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { runCopy } from '../../web/package/npm/copy/command.mjs';
import { isPlaceholder, TEMPLATES, takeApart } from '../../web/package/npm/copy/placeholders.mjs';
import { newSite } from './new-site.mjs';

const placeholders = (id, title, specification) => ({
  'main.html': `<title>${title}</title>\n<p>${id} is coming.</p>\n<!--\nSPECIFICATION (from chapter index.md):\n    ${specification}\n-->\n`,
  'index.md': `---\ntitle: ${title}\nlibrary: p5.js\n---\n\n# ${title}\n\nTODO\n\n\`\`\`text\n${specification}\n\`\`\`\n\n## Related\n`,
  'metadata.json': JSON.stringify({ title, date: '2026-05-20', identifier: id, status: 'TODO' }, null, 2),
});

function bookWith(id, ...blanks) {
  const book = newSite('docs', 'markdown_extensions: [attr_list]');
  for (const [name, content] of Object.entries(placeholders(id, ...blanks))) book.write(`${id}/${name}`, content);
  return book;
}

const NAMES = ['main.html', 'index.md', 'metadata.json'];
const other = bookWith('bloom-filter', 'Bloom Filter', 'Add a key.');
for (const name of NAMES) TEMPLATES.add(takeApart(other.at(`bloom-filter/${name}`)).fingerprint);

const newBook = () => bookWith('paxos', 'Two Proposers', 'Show three acceptors – in a row.');
const copyInto = (book) =>
  runCopy([book.at('..'), '--sims=paxos'], { sims: SIM_IDS, languages: ['en'] }, () => 'dist/sims');

test('untouched placeholders are saved and replaced', async () => {
  const book = newBook();
  book.write('paxos/paxos.png', 'a screenshot');
  book.write('paxos/index.md', book.read('paxos/index.md').replaceAll('\n', '\r\n')); // as Git does on Windows
  const before = book.files().map((path) => [path, book.read(path)]);
  const [, backup] = /Saved 4 placeholder files in (.*)\./.exec(await copyInto(book));
  for (const [path, content] of before) {
    assert.equal(readFileSync(join(backup, path), 'utf8'), content);
    assert.notEqual(book.read(path), content);
  }
});

test("an edited placeholder is the author's, even with a TODO left in it", async () => {
  for (const [name, from, to] of [
    ['index.md', 'TODO', 'TODO: check my exercises'],
    ['index.md', '## Related', '## Related\n\nMy notes'],
    ['index.md', '# Two Proposers', '# My Title'],
    ['index.md', 'three', 'five'],
    ['main.html', 'is coming', 'is here'],
    ['metadata.json', 'Two Proposers', 'My Title'],
    ['metadata.json', '{', '{\n  "keywords": [],'],
  ]) {
    const book = newBook();
    book.write(`paxos/${name}`, book.read(`paxos/${name}`).replace(from, to));
    assert.ok(!isPlaceholder(book.at(`paxos/${name}`)), to);
  }
  const book = newBook();
  const lesson = `${book.read('paxos/index.md')}\nMy exercises\n`;
  book.write('paxos/index.md', lesson);
  assert.match(await copyInto(book), /Saved 2 placeholder files.*Kept your version/s);
  assert.equal(book.read('paxos/index.md'), lesson);
});

test("a placeholder's page is the author's once its script is there", async () => {
  const book = newBook();
  book.write('paxos/paxos.js');
  await assert.rejects(copyInto(book), /in the way.*\n.*paxos\/main\.html\n/);
});

// The URL that the `copy` command prints for each way to write a book's settings.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'yaml';
import { describeSite } from '../../web/package/npm/copy/site.mjs';
import { newSite } from './new-site.mjs';

const [NESTED, FLAT, BOTH] = [['../'], [''], ['../', '']];
const group = (options) => `plugins:\n  - group:\n${options}      plugins:\n        - offline\n`;
const CLUTTER = `---
site_description: >-
  It's a book: # with
  use_directory_urls: false
copyright: A long line, with [brackets]
  that goes on
markdown_extensions:
- pymdownx.emoji:
    emoji_index: !!python/name:material.extensions.emoji.twemoji
- toc: {permalink: "#", title: 'What''s here'}
nav:
  - "Part 1: offline": index.md
  - C# and more: https://example.org/a#b
extra:
  use_directory_urls: false
  plugins: [offline]
`;

/** Each book has its prefixes, its mkdocs.yml, and any other files. */
const BOOKS = [
  [NESTED, CLUTTER],
  [FLAT, `${CLUTTER}plugins:\n- offline`],
  [FLAT, 'plugins:\r\n  - search\r\n  - offline # for the zip\r\n'],
  [FLAT, 'plugins: [search,\n  # for the zip\n  "material/offline",\n]'],
  [FLAT, 'plugins:\n  search: {}\n  offline:\n'],
  [FLAT, 'plugins: {offline: {enabled: yes}}'],
  [FLAT, 'plugins:\n  - offline:\n  - search:\n      enabled: false'],
  [NESTED, 'plugins:\n  - search\n  # - offline'],
  [NESTED, 'plugins:\n  - offline:\n      enabled: false'],
  [NESTED, 'plugins: [offline: {enabled: Off}]'],
  [NESTED, 'plugins:\n  - search:\n      enabled: !ENV [CI, false]'],
  [BOTH, 'plugins:\n  - offline:\n      enabled: !ENV [OFFLINE, false]'],
  [FLAT, 'use_directory_urls: false\nplugins:\n  - offline:\n      enabled: !ENV OFFLINE'],
  [NESTED, group('')],
  [FLAT, group('      enabled: true\n')],
  [BOTH, group('      enabled: !ENV OFFLINE\n')],
  [FLAT, '"use_directory_urls" : NO'],
  [FLAT, 'use_directory_urls:\n  false'],
  [FLAT, 'use_directory_urls: !!bool "false"'],
  [FLAT, '{"theme": "material", "site_name": "A", "use_directory_urls":false}'],
  [FLAT, 'extra:\n  flat: &flat off\nuse_directory_urls: *flat'],
  [NESTED, 'extra: &off\n  enabled: false\nplugins:\n  - offline:\n      <<: *off'],
  [NESTED, 'use_directory_urls:\nplugins: []'],
  [BOTH, 'use_directory_urls: !ENV\n  - NESTED\n  - true'],
  [FLAT, 'use_directory_urls: !ENV [NESTED, true]\nplugins: [offline]'],
  [FLAT, 'INHERIT: a/b.yml', { 'a/b.yml': 'INHERIT: c.yml', 'a/c.yml': 'plugins: [offline]' }],
  [NESTED, 'INHERIT: b.yml\nplugins: [search]', { 'b.yml': 'plugins: [offline]' }],
  [FLAT, 'INHERIT: b.yml\nplugins:\n  search: {}', { 'b.yml': 'plugins:\n  offline: {}' }],
  [NESTED, 'INHERIT: b.yml\nuse_directory_urls: true', { 'b.yml': 'use_directory_urls: false' }],
  [BOTH, 'INHERIT: !ENV [BASE, b.yml]', { 'b.yml': 'plugins: []' }],
  [BOTH, 'INHERIT: missing.yml'],
  [BOTH, 'INHERIT: mkdocs.yml'],
  [BOTH, 'plugins: [offline'],
  [BOTH, '', { 'offline.yml': 'INHERIT: mkdocs.yml\nplugins: [offline]' }],
  [BOTH, '', { 'zensical.toml': '[project]' }],
  [['/'], 'site_url: https://example.org'],
  [['/a/'], undefined, { 'zensical.toml': '[project]\nsite_url = "https://example.org/a" # ours' }],
  [FLAT, undefined, { 'zensical.toml': '[project.plugins.offline]' }],
  [BOTH, undefined, { 'zensical.toml': '[project' }],
  [['/a/b/'], 'site_url: https://example.org/a/b\nuse_directory_urls: false'],
  [FLAT, 'site_url: https://example.org/a\nplugins: [offline]'],
  [NESTED, 'site_url: https://example.org/a\nvalidation: {absolute_links: relative_to_docs}'],
  [NESTED, 'site_url: https://example.org/a\nvalidation: {links: {absolute_links: relative_to_docs}}'],
  [FLAT, undefined, { 'zensical.toml': '[project.validation]\nabsolute_links = "relative_to_docs"' }],
  [NESTED, 'site_url: !ENV [SITE, "https://example.org/a"]'],
  [NESTED, 'site_url: https://example.org/a\nextra: {version: {provider: mike}}'],
  [
    NESTED,
    'site_name: One\nsite_name: Two\nwatch: [!relative $docs_dir]\nslugify: !!python/object/apply:a.b {kwds: {c: d}}',
  ],
  [BOTH, 'hooks: [a.py]', { 'a.py': 'def on_config(config):\n  config["use_directory_urls"] = False' }],
  [NESTED, 'hooks: [a.py]', { 'a.py': 'def on_config(config):\n  print(config.use_directory_urls == True)' }],
  [FLAT, undefined, { 'mkdocs.yaml': 'plugins: [offline]\ndocs_dir: !ENV [NO_SUCH_VARIABLE, docs]' }],
];

function newBook(settings, files = {}, docs = 'docs') {
  const site = newSite(docs, settings);
  for (const [path, content] of Object.entries(files)) site.write(`../../${path}`, content);
  return site;
}

test("an iframe's URL follows the book's effective settings", () => {
  for (const [prefixes, settings, files] of BOOKS) {
    const { forms, doubt } = describeSite(newBook(settings, files).at('..'));
    assert.deepEqual(
      forms.map(({ prefix }) => prefix),
      prefixes,
      `${settings} ${doubt}`,
    );
  }
});

test("a book's folder, URL and Markdown extensions may be inherited", () => {
  const base = 'docs_dir: text\nsite_url: https://example.org/book\nmarkdown_extensions: [toc]';
  const site = describeSite(newBook('INHERIT: shared/base.yml', { 'shared/base.yml': base }, 'text').at('..'));
  assert.deepEqual([site.warning, site.url], [undefined, 'https://example.org/book/']);
  assert.ok(site.book.lacksAttrList);
});

test('settings that exceed a limit are refused, with the limit', () => {
  for (const [name, settings, limit] of [
    ['mkdocs.yml', '#'.repeat(1e6 + 1), /mkdocs\.yml .* limit of 1 MB/],
    ['mkdocs.yml', `nav: ${'['.repeat(32)}${']'.repeat(32)}`, /more than 32 levels/],
    ['mkdocs.yml', `nav:\n${'- '.repeat(5000)}a`, /more than 32 levels/],
    ['zensical.toml', `nav = ${'['.repeat(5000)}`, /zensical\.toml .* more than 32 levels/],
  ])
    assert.throws(() => describeSite(newBook(undefined, { [name]: settings }).at('..')), limit);
  assert.equal(describeSite(newBook(`nav: ${'['.repeat(31)}${']'.repeat(31)}`).at('..')).doubt, undefined);
});

test("if it can't tell, it says why and prints both forms", () => {
  const report = newBook('use_directory_urls: !ENV [NESTED, true]').copy('--sims=paxos');
  assert.match(
    report,
    /as page\/ .* src="\.\.\/sims\/paxos.*as page\.html .* src="sims\/paxos.*can't tell .* variable NESTED/s,
  );
});

test('each entry is printed in the form of the list that the book has, and only if it lacks it', () => {
  const nav = ['index.md', { MicroSims: ['sims/index.md', 'sims/paxos/index.md'] }];
  const extra_javascript = ['a.js', 'sims/shared/embed.js'];
  for (const [lists, markdown_extensions] of [
    [
      ['nav:\n  - index.md', 'markdown_extensions:\n    - toc', 'extra_javascript:\n- a.js'],
      ['toc', 'attr_list'],
    ],
    [['nav:\n- index.md', 'markdown_extensions:\n   toc: {}', 'extra_javascript: [a.js]'], { toc: {}, attr_list: {} }],
    [['nav: [index.md]', 'markdown_extensions:', 'extra_javascript:\n  # Ours\n  - a.js'], ['attr_list']],
  ]) {
    const book = newBook('INHERIT: base.yml', { 'base.yml': lists.join('\n') });
    const report = book.copy('--sims=paxos');
    const pasted = lists.map((list) => {
      const [, entry] = new RegExp(`your ${list.split(':')[0]} in \\S*base\\.yml.*?:\\n\\n(.*?)\\n\\n`, 's').exec(
        report,
      );
      return list.endsWith(']') ? list.replace(']', `, ${entry}]`) : `${list}\n${entry}`;
    });
    assert.deepEqual(parse(pasted.join('\n')), { nav, markdown_extensions, extra_javascript });
    book.write('../../base.yml', pasted.join('\n'));
    assert.doesNotMatch(book.copy('--iframes'), /Add /);
  }
});

test('a book without those lists gets their keys, and one that has a key twice gets a warning', () => {
  const report = newBook('site_name: A book').copy('--sims=paxos');
  const added = [...report.matchAll(/Add this to mkdocs\.yml:\n\n(.*?)\n\n/gs)].map(([, lines]) => parse(lines));
  assert.deepEqual(added, [{ markdown_extensions: ['attr_list'] }, { extra_javascript: ['sims/shared/embed.js'] }]);
  const repeated = newBook('markdown_extensions: [admonition]\nmarkdown_extensions: [attr_list]');
  assert.match(repeated.copy('--sims=paxos'), /Warning: mkdocs\.yml has markdown_extensions more than once/);
});

test('a book that is read from a disk gets the offline pages, unless its author removes them', () => {
  const isForDisk = (settings, files) => describeSite(newBook(settings, files).at('..')).book.isForDisk;
  assert.ok(isForDisk('plugins:\n  - offline:\n      enabled: !ENV [OFFLINE, false]'));
  assert.ok(isForDisk('', { 'offline.yml': 'INHERIT: mkdocs.yml\nplugins: [offline]' }));
  assert.ok(!isForDisk('site_url: https://example.org\nuse_directory_urls: false'));
  const book = newBook('site_name: A book');
  const hasOfflinePage = (...options) => {
    book.copy(...options);
    return book.files().includes('paxos/offline.html');
  };
  assert.ok(!hasOfflinePage('--sims=paxos'));
  book.write('../../mkdocs.yml', 'plugins: [offline]');
  assert.deepEqual([hasOfflinePage(), hasOfflinePage('--remove=offline'), hasOfflinePage()], [true, false, false]);
});

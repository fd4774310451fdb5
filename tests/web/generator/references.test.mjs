// What the docs and comments point to must exist: files, headings, and the anchors that other sites link to.
// It reads the folders instead of asking Git, so it also works in a source archive.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { Marked } from 'marked';
import { root } from '../../../web/generator/common/files.mjs';
import { html } from '../../../web/generator/common/markdown.mjs';

const FOLDERS = `.ci .devcontainer .github cmake core docs examples labs languages shell-html sims tests tools
  web`.split(/\s+/);

/** What commands leave behind in those folders. The example book gets a copy of the sims. */
const OUTPUT = /(^|\/)(node_modules|__pycache__|test-results)$|^examples\/book\/(site|docs\/sims)$|^languages\/en$/;

/** Files that docs and comments may name although the repository doesn't have them. */
const ELSEWHERE = [
  /(^|\/)[A-Z]{2,}($|\/|\.(?!md$))/, // a pattern, such as labs/SIM.mjs
  /vector[-_]clocks/, // the sim that CONTRIBUTING.md adds
  /(^|\/)(texts\.[ch]pp|colors\.hpp|glossary_data\.hpp|embedded_font\.cpp|own_sim\.cpp)$/, // written by the build
  /^languages\/(en|fr)$/, // written by tools/translate
  /^sims\/(shared\b|\w+-|.*\.html$|index\.md$|wording\.json$)/, // in a copy of the sims
  /^(docs\/(public\/)?sims\b|(docs\/)?(page|homework-3)\.md$|vite\.config\.ts$)/, // in an author's site
  /^doc\/\w+\.md$/, // Maelstrom's
  /^(MurmurHash3\.cpp|KeysetTest\.cpp|tests\/unit\/test_metadata\.py)$/, // SMHasher's, and the Cassandra driver's
  /^(scaffold-microsims-from-todo|generate-sim-scaffold)\.py$/, // the MicroSim book tools
];

/** The anchors of every release. Don't remove one: if you rename its heading, put `<a id="…"></a>` above it. */
const PUBLISHED_ANCHORS = {
  'docs/embed.md': `embed-and-control-a-sim start the-script-and-the-element questions change-your-copy set-defaults
    reword-a-label what-the-reader-sees screen-readers in-an-app parameters your-own-names-on-the-ring links-into-a-run
    a-guide-of-your-own slides-and-learning-platforms scores talk-to-a-sim state-and-events if-no-sim-appears limits
    servers compatibility`,
  'docs/hosts.md': `put-the-sims-on-your-site homework-without-a-learning-platform check-hand-ins answer-keys
    what-has-been-tested scorm-packages repeat-attempts-in-moodle the-widget`,
  'docs/mkdocs.md': 'put-the-sims-in-an-mkdocs-book install paste customize assign grade upgrade',
};

const read = (path) => readFileSync(join(root, path), 'utf8');
const entriesOf = (folder) => readdirSync(join(root, folder), { withFileTypes: true });

const filesIn = (folder) =>
  entriesOf(folder).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (OUTPUT.test(path)) return [];
    return entry.isDirectory() ? filesIn(path) : [path];
  });

const rootFiles = entriesOf('.').flatMap((entry) => (entry.isFile() ? entry.name : []));
const FILES = [...rootFiles, ...FOLDERS.flatMap(filesIn)];
// The example book links to the copy of the sims, and its own test builds it.
const DOCS = FILES.filter((path) => path.endsWith('.md') && !path.startsWith('examples/book/'));

/** Every file and folder. */
const PATHS = new Set(FILES.flatMap((path) => path.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'))));

/** Those paths and their endings, since a comment may write "model/task.hpp" for "sims/stage/model/task.hpp". */
const NAMES = new Set([...PATHS].flatMap((path) => path.split('/').map((_, i, parts) => parts.slice(i).join('/'))));

/** The targets of a page's links and images, and the anchors that it has on GitHub. */
function parse(markdown) {
  const links = [];
  const anchors = [];
  const marked = new Marked();
  marked.walkTokens(marked.lexer(markdown), ({ type, href, text }) => {
    if (type === 'link' || type === 'image') links.push(href);
    if (type === 'heading') anchors.push(anchorOf(text));
    if (type !== 'html') return;
    for (const [, name, value] of text.matchAll(/ (href|src|id)="([^"]*)"/g))
      (name === 'id' ? anchors : links).push(value);
  });
  return { links: links.filter((link) => !/^\w+:/.test(link)), anchors };
}

const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');

const PAGES = new Map(DOCS.map((path) => [path, parse(read(path))]));

function arrives(link, from) {
  const [file, anchor] = link.split('#');
  const target = file ? posix.join(posix.dirname(from), file).replace(/\/$/, '') : from;
  return PATHS.has(target) && (!anchor || !!PAGES.get(target)?.anchors.includes(anchor));
}

/** A doc's text, or the comments of a source file. */
function proseOf(path) {
  const matching = (pattern) => read(path).match(pattern)?.join('\n') ?? '';
  if (DOCS.includes(path)) return read(path);
  if (/\.([ch]pp|[ch]|m?ts|[mc]?js|css|jsonc|in)$/.test(path)) return matching(/(?<!\S)(\/\/.*|\/\*[\s\S]*?\*\/)/g);
  if (path.endsWith('.html')) return matching(/<!--[\s\S]*?-->/g);
  if (/(\.(py|sh|cmake|yml)|CMakeLists\.txt|\/[\w-]+)$/.test(path)) return matching(/(?<!\S)# .*|"""[\s\S]*?"""/g);
  return '';
}

// The changelog names what is gone.
const PROSE = FILES.filter((path) => path !== 'CHANGELOG.md').map((path) => [path, proseOf(path)]);

/**
 * The names that can only mean files of ours: those with the extension of a source file, and paths into our folders.
 * A name such as "embed.js" or "main.html" is usually that of a built file, so it isn't checked.
 */
function fileNamesIn(prose) {
  const words = prose.replace(/\w+:\/\/\S+|\]\([^)]*\)/g, ' ').match(/(?<![\w*./$}>-])[\w.][\w./-]*\w(?![\w*{<-])/g);
  const isOurs = (word) =>
    /\w\.([ch]pp|m?ts|mjs|css|md|py|sh|cmake)$/.test(word) || FOLDERS.some((folder) => word.startsWith(`${folder}/`));
  return (words ?? []).filter((word) => isOurs(word) && !/^\.\w+\.\w+$/.test(word));
}

function exists(name, from) {
  const inRepository = name.replace(/^distributed\//, 'core/'); // as the library's users include it
  return NAMES.has(inRepository) || PATHS.has(posix.join(posix.dirname(from), name));
}

const isElsewhere = (name) => ELSEWHERE.some((pattern) => pattern.test(name));

const missingNames = (prose, from) => fileNamesIn(prose).filter((name) => !exists(name, from) && !isElsewhere(name));

test('the checks notice a missing file or heading', () => {
  const missing = ['core/no/such.hpp', 'such.mjs', 'tools/no-such', 'sims/stage/model/such.hpp', 'docs/such.md'];
  const present = ['model/task.hpp', 'tools/test', 'sims/shared/embed.js', 'https://example.org/web/such.ts'];
  assert.deepEqual(missingNames(`See ${[...missing, ...present].join(', ')}.`, 'README.md'), missing);
  const { links } = parse('[a](embed.md#limits) [b](embed.md#none) [c](none.md) `[d](code.md)` <img src="none.png">');
  assert.deepEqual(
    links.filter((link) => !arrives(link, 'docs/hosts.md')),
    ['embed.md#none', 'none.md', 'none.png'],
  );
});

test('every link in the docs leads to a file, and to its heading', () => {
  const broken = [...PAGES].flatMap(([path, { links }]) =>
    links.filter((link) => !arrives(link, path)).map((link) => `${path}: ${link}`),
  );
  assert.deepEqual(broken, []);
});

test('every file that a doc or a comment names exists', () => {
  const missing = PROSE.flatMap(([path, prose]) => missingNames(prose, path).map((name) => `${path}: ${name}`));
  assert.deepEqual(missing, [], "correct the name, or add it to ELSEWHERE if the file isn't ours");
});

test('every section that a comment or a message quotes exists', () => {
  const sources = [...PROSE, ...FILES.filter((path) => path.startsWith('tools/')).map((path) => [path, read(path)])];
  const missing = sources.flatMap(([path, text]) =>
    [...text.matchAll(/"(\w[^"\\\n]*)\\?" in ([\w/]+\.md)/g)]
      .filter(([, title, name]) => !DOCS.some((doc) => doc.endsWith(name) && arrives(`#${anchorOf(title)}`, doc)))
      .map(([quote]) => `${path}: ${quote}`),
  );
  assert.deepEqual(missing, []);
});

for (const [path, published] of Object.entries(PUBLISHED_ANCHORS)) {
  test(`${path} keeps its published anchors, on GitHub and in the zips`, () => {
    const { anchors } = PAGES.get(path);
    const lost = published.split(/\s+/).filter((anchor) => !anchors.includes(anchor));
    assert.deepEqual(lost, []);
    assert.equal(new Set(anchors).size, anchors.length, 'two headings have the same anchor');
    const inZips = [...html(read(path)).matchAll(/<(?:h\d|a) id="([^"]*)"/g)].map(([, id]) => id);
    assert.deepEqual(inZips, anchors);
  });
}

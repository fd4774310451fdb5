// A budget for each thing that a reader downloads, in KB after Brotli compression. The output lists the sizes.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { brotliCompress } from 'node:zlib';
import { TRANSLATED_TAGS } from '../../web/generator/i18n/languages.mjs';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';

const SHARED = 'dist/sims/shared';
const FRONT_PAGE = 'dist/index.html';

const sizes = new Map();

/** Pictures and web fonts are compressed already, so servers send them as they are. */
async function sizeOf(file) {
  if (/\.(png|woff2)$/.test(file)) return readFileSync(file).length;
  if (!sizes.has(file)) sizes.set(file, promisify(brotliCompress)(readFileSync(file)));
  return (await sizes.get(file)).length;
}

function budget(what, limit, filesByCase) {
  test(`${what}: at most ${limit} KB`, async (t) => {
    const weigh = async ([name, files]) => {
      assert.ok(files.length, `${name} has no files`);
      const bytes = await Promise.all([...new Set(files)].map(sizeOf));
      return { name, kb: bytes.reduce((sum, each) => sum + each) / 1000 };
    };
    const cases = await Promise.all(Object.entries(filesByCase).map(weigh));
    cases.sort((a, b) => b.kb - a.kb);
    const largest = cases.slice(0, SIM_IDS.length);
    t.diagnostic(largest.map(({ name, kb }) => `${name} ${kb.toFixed(1)}`).join(', '));
    assert.deepEqual(
      cases.filter(({ kb }) => kb > limit),
      [],
    );
  });
}

const shared = (pattern) =>
  readdirSync(SHARED)
    .filter((name) => pattern.test(name))
    .map((name) => join(SHARED, name));

const namedIn = (page, pattern) =>
  [...readFileSync(page, 'utf8').matchAll(pattern)].map(([, file]) => join(page, '..', file));

/** A page with its scripts, styles and module. */
const wholePage = (page) => [page, ...namedIn(page, /<(?:script|link|meta) [^>]*="([^":]+\.(?:js|css|wasm))"/g)];

const eachOf = (names, filesOf) => Object.fromEntries(names.map((name) => [name, filesOf(name)]));

budget(
  "a sim's page, with its fonts",
  385,
  eachOf(SIM_IDS, (id) => [...wholePage(`dist/sims/${id}/main.html`), ...shared(/^(inter-english-|scene-font)/)]),
);

budget("Write a Node's editor and interpreter", 475, { all: shared(/^(workbench|quickjs)\./) });

budget('the typeface', 18, { all: shared(/^inter-english-/) });

budget("the typeface's accented letters", 21, { all: shared(/^inter-latin-/) });

budget(
  'a script that a sim loads on demand',
  15,
  eachOf(['guide', 'hand-in', 'manual', 'scenario'], (name) => shared(new RegExp(`^${name}\\..*js$`))),
);

budget(
  "a sim's translation",
  35,
  eachOf(
    TRANSLATED_TAGS.flatMap((tag) => SIM_IDS.map((id) => `${tag}/${id}`)),
    (name) => [`${SHARED}/languages/${name}.json`, join(SHARED, 'languages', name, '../shared.json')],
  ),
);

budget(
  "a lesson or a student's page, without its sim",
  23,
  eachOf(
    SIM_IDS.flatMap((id) => [`${id}/index.html`, `${id}/students.html`]),
    (page) => wholePage(`dist/sims/${page}`),
  ),
);

budget('My results, with all the scripts for checking hand-ins', 240, { all: wholePage(`${SHARED}/results.html`) });

budget('the front page, without its sim', 43, { all: wholePage(FRONT_PAGE) });

budget("the front page's pictures, which load as the reader scrolls", 600, {
  light: namedIn(FRONT_PAGE, /<img src="([^"]+)"/g),
  dark: namedIn(FRONT_PAGE, /<source srcset="([^"]+)"/g),
});

// What a program or an author wrote appears as written, and links are repaired at any length.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fill } from '../../../web/common/fill.mjs';
import { bundle } from '../../../web/generator/common/bundle.mjs';

/** @param {string} path */
const load = async (path) =>
  import(`data:text/javascript,${encodeURIComponent(await bundle(path, { minify: false, format: 'esm' }))}`);
const { literal, onlyBold, richText, withoutMarkup } = await load('web/page/story/markup.ts');
const { announcement } = await load('web/page/story/announcement.ts');
const { belongsInFragment, repairedQuery } = await load('web/common/url.ts');

/** @type {(tag: string, attributes: object, ...children: string[]) => string} */
const outline = (tag, _, ...children) => `(${tag} ${children.join('')})`;
/** @param {string} text */
const shown = (text) => richText(outline, text).join('');

const TEXTS = ['[[1,2],[3,4]]', '[[quorum]]', '<<write:x>>', '<<<a:b>>>', '[[[', "$& $' {n}"];

test('literal text is shown and spoken as written, even next to a term', () => {
  for (const text of [...TEXTS, '**a**']) {
    assert.equal(shown(`${literal(text)}[[term]]${literal(text)}`), `${text}(dfn term)${text}`);
    assert.equal(withoutMarkup(literal(text)), text);
  }
});

test("a guide's only markup is bold text, and its questions and buttons have none", () => {
  for (const text of [...TEXTS, '2**3']) {
    const sentence = onlyBold(`${text} **${text}**`);
    assert.equal(shown(sentence), `${text} (strong ${text})`);
    const detail = { querySelector: () => ({ textContent: `**${text}**` }) };
    const actions = [{ kind: 'primary', label: text, run() {} }];
    assert.equal(announcement({ sentence, detail, actions }), `${text} ${text} **${text}** ${text}`);
  }
});

test('a placeholder without a value stays, whatever its name', () => {
  assert.equal(fill('{constructor} {n}', { n: '{n}' }), '{constructor} {n}');
});

test('a program goes after the "#", however short it is', () => {
  assert.deepEqual(['seed=1', 'seed=1&program=YQ.1', 'program=YQ.1'].map(belongsInFragment), [false, true, true]);
});

test('a link is repaired up to its limit, and has no parameters beyond it', () => {
  /** @param {string} query */
  const repaired = (query) => repairedQuery({ search: '', hash: `#${query}` });
  const periods = '.'.repeat(190_000);
  assert.equal(repaired(`w=2${periods}`), 'w=2');
  assert.equal(repaired(`w=${periods}2`), `w=${periods}2`);
  assert.equal(repaired(`w=%${'25'.repeat(90_000)}41%29.%E2%80%9D`), 'w=%41');
  assert.equal(repaired(`w=2${periods}${periods}`), '');
});

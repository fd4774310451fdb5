// The pages around the sims in other languages: each exists, leads to its own language, and has no word that stands in
// no table.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { Locale } from '../../../web/generator/i18n/locale.mjs';
import { json } from '../../../web/generator/common/files.mjs';
import { html } from '../../../web/generator/common/markdown.mjs';
import { localizedPath } from '../../../web/generator/i18n/page-language.mjs';
import { renderPages } from '../../../web/generator/site/pages.mjs';
import { LANGUAGES, SIM_IDS, completeTable } from '../../../web/generator/i18n/tables.mjs';
import { LAST_BUILD } from '../../../web/generator/i18n/translating.mjs';
import { annotator } from '../../../web/generator/site/words.mjs';
import { newEngines } from '../play.mjs';

const TAGS = Object.keys(LANGUAGES);
const PAGES = readdirSync('dist', { recursive: true }).filter((path) => /^(\w+|concepts\/[\w-]+|sims\/[\w-]+\/(index|answers|students|sheet|lab|results|parameters))\.html$/.test(path));

const read = (path) => readFileSync(`dist/${path}`, 'utf8');
const all = (text, pattern) => [...text.matchAll(pattern)].map(([, found]) => found);

for (const tag of TAGS) {
  test(`${tag}: every page exists, says its language, and offers all others`, () => {
    assert.ok(PAGES.length > 3 * SIM_IDS.length + 2);
    for (const path of PAGES) {
      const page = read(localizedPath(path, tag));
      assert.ok(page.includes(`<html lang="${tag}"`), path);
      assert.deepEqual(all(page, /<link rel="alternate" hreflang="(.+?)"/g), [...TAGS, 'x-default'], path);
      assert.deepEqual(all(/<details class="languages".*?<\/details>/.exec(page)[0], / hreflang="(.+?)"/g), TAGS, path);
      assert.equal(page.includes('<p class="translated">'), tag !== 'en', path);
    }
  });
}

for (const tag of TAGS.filter((each) => each !== 'en')) {
  test(`${tag}: links, sims and pictures stay in the language, unless a link names another`, () => {
    for (const path of PAGES) {
      const page = read(localizedPath(path, tag));
      for (const element of all(page, /(<(?:a|iframe|micro-sim|img|source) [^>]*>)/g)) {
        if (/ hreflang=| href="(#|https?:)/.test(element)) continue;
        assert.match(element, new RegExp(`\\.${tag}\\.html|main\\.html\\?([^"]*&(amp;)?)?lang=${tag}"|^<micro-sim .* lang="${tag}"|/${tag}/[\\w-]+\\.png`), path);
      }
    }
    assert.ok(read(`sims/cap-theorem/index.${tag}.html`).includes(`cap-theorem/main.html#lang=${tag}&amp;theme=light&quot;`), 'the code to copy');
  });

  test(`${tag}: pages have the places and runs of the English ones, and no markup shows`, () => {
    const kept = (page) => all(page.replace(/(\?|&amp;)lang=[\w-]+"/g, '"'), /( id="[^"]+"| value="[^"]+"|href="[^"]*main\.html[^"]*")/g).sort();
    for (const path of PAGES) {
      const page = read(localizedPath(path, tag));
      assert.deepEqual(kept(page), kept(read(path)), path);
      assert.doesNotMatch(page.replace(/<(script|code)\b.*?<\/\1>/gs, ''), /\*\*|\]\(|\{#?\w+[|}]/, path);
    }
  });

  test(`${tag}: a scene is drawn with the words of the language`, () => {
    const pixels = (path) => PNG.sync.read(readFileSync(`dist/${path}`)).data;
    const isTranslated = JSON.stringify(completeTable('quorum-calculator', tag)) !== JSON.stringify(completeTable('quorum-calculator', 'en'));
    const pictureIn = (page) => /<img src="..\/(.+?)"/.exec(read(page))[1];
    if (isTranslated) assert.ok(!pixels(pictureIn(`concepts/quorum.${tag}.html`)).equals(pixels(pictureIn('concepts/quorum.html'))));
  });
}

/** What a person reads or hears of a page, without what is marked as another language or as code. */
function wordsIn(page) {
  const told = page.replace(/<(script|pre|code)\b.*?<\/\1>|<(span|a) [^>]*(?<!href)lang="(?!long).*?<\/\2>|<summary aria-label.*?<\/summary>/gs, '');
  const attributes = all(told, / (?:title|alt|aria-label|name="description" content)="([^"]*)"/g);
  return [...told.replace(/<\/?(a|b|em|strong|span|dfn)\b[^>]*>/g, '').split(/<[^>]*>/), ...attributes].map((words) => words.replace(/&#?\w+;/g, ''));
}

/** Without the sentences of the made-up language, which stand between ⟦ and ⟧. A caption may begin or end within one. */
function outsideOfMarks(words) {
  const rest = words.replace(/⟦[^⟦⟧]*⟧/g, '');
  return rest === words ? words.replace(/^.*⟧|⟦.*$/gs, '') : outsideOfMarks(rest);
}

test('with a made-up table no English is left on a page', async () => {
  const pages = await renderPages(await newEngines(), json(LAST_BUILD), 'long');
  assert.equal(pages.length, PAGES.length);
  const left = pages.flatMap(([, page]) => wordsIn(page).map(outsideOfMarks).filter((words) => /[a-z]{2}/.test(words)));
  assert.deepEqual([...new Set(left.map((words) => words.trim()))], ['Distributed Data MicroSims']);
});

test('bold words and terms are found between Chinese letters', () => {
  assert.equal(html('按**“保存”**按钮，再看*（副本）*们。'), '<p>按<strong>“保存”</strong>按钮，再看<em>（副本）</em>们。</p>\n');
  const glossary = [
    { term: '法定人数', also: [], means: '多少个节点。', english: 'quorum' },
    { term: 'Raft', also: [], means: '一种协议。', english: 'Raft' },
    { term: 'Übergabe', also: ['über'], means: 'So.', english: 'handoff' },
  ];
  const mark = annotator([], Object.assign(new Locale('en'), { glossary }));
  assert.equal(mark('有3个法定人数W'), '有3个<dfn tabindex="0" title="多少个节点。In English: quorum">法定人数</dfn>W');
  assert.equal(mark('用Raft选举'), '用<dfn tabindex="0" title="一种协议。">Raft</dfn>选举');
  assert.equal(mark('überall, darüber'), 'überall, darüber');
  assert.match(mark('Über alles'), /^<dfn .*>Über<\/dfn> alles$/);
});

test('a link that its English sentence lacks is refused, with the file and what is allowed', () => {
  assert.throws(() => new Locale('de').linked('chapter', 'a.1', 'Sieh [hier](2).', { 1: 'x' }), /languages\/de\/chapter\.json: "a\.1" has a link \(2\); allowed: 1/);
});

test('with the pictures of every language, the folder that authors copy stays under 90 MB', () => {
  const files = readdirSync('dist/sims', { recursive: true }).map((path) => statSync(`dist/sims/${path}`)).filter((entry) => entry.isFile());
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  assert.ok(bytes < 90e6, `it has ${bytes} bytes`);
});

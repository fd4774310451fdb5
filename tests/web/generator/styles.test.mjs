// Styles that are known to slow down a running sim, or to fail in the oldest Safari that we support.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { transformSync } from 'esbuild';
import { root, text } from '../../../web/generator/common/files.mjs';

/** A :has() and a combinator, followed by something that any element could match. */
const HAS_THEN_ANY_ELEMENT = /:has\([^{,]*\)(?:\s*[>+~]\s*|\s+)(?:\*|:not\()/;
/** A :has() on an element that contains the whole page. */
const HAS_ON_WHOLE_PAGE = /(?::root|(?<!-)body|\.page|\.layout|\.has-board)[^\s{,>+~]*:has\(/;

/** Rewrites nested rules with their full selectors. @param {string} css */
const unnest = (css) => transformSync(css, { loader: 'css', supported: { nesting: false } }).code;

test('no rule uses :has() in a way that makes every DOM change restyle the page', () => {
  assert.match(unnest('.story:has(.recap) > :not(.recap) { top: 0 }'), HAS_THEN_ANY_ELEMENT);
  assert.match(unnest('.actions { &:has(.answer) { > * { top: 0 } } }'), HAS_THEN_ANY_ELEMENT);
  assert.match(unnest('.layout { &.wide:has(#settings) { top: 0 } }'), HAS_ON_WHOLE_PAGE);
  const sheets = readdirSync(join(root, 'web'), { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  assert.ok(sheets.length > 10);
  for (const sheet of sheets) {
    const css = unnest(text(`web/${sheet}`));
    for (const slow of [HAS_THEN_ANY_ELEMENT, HAS_ON_WHOLE_PAGE]) assert.equal(slow.exec(css)?.[0], undefined, sheet);
  }
});

/** Our stylesheets, and the scripts that can set styles, each with its text. */
const STYLED = ['web', 'shell-html']
  .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`))
  .filter((file) => /\.(css|ts|html)$/.test(file))
  .map((file) => ({ file, source: text(file) }));

/** @param {RegExp} pattern */
const filesWith = (pattern) => STYLED.filter(({ source }) => pattern.test(source)).map(({ file }) => file);

test('text-decoration names only the line, because Safari before 26.2 drops it if it has a style or a thickness', () => {
  const shorthand = /(?:text-decoration|textDecoration): *'?[\w-]+ +[\w.]/;
  assert.match('text-decoration: underline dotted;', shorthand);
  assert.match("textDecoration: 'underline wavy',", shorthand);
  assert.deepEqual(filesWith(shorthand), []);
});

test('nothing is aligned with `safe`, which Safari before 17.6 drops', () => {
  const safe = /(?:align|justify|place)-(?:content|items|self):[^;]*\bsafe /;
  assert.match('justify-content: safe center;', safe);
  assert.deepEqual(filesWith(safe), []);
});

test('a page with print margins also limits its width, because Safari before 18.2 ignores @page', () => {
  const pages = STYLED.flatMap(({ source }) => [...source.matchAll(/@page (\w+) \{/g)].map(([, name]) => ({ name, source })));
  assert.ok(pages.length > 0);
  for (const { name, source } of pages) assert.match(source, new RegExp(`\\.${name} main \\{\\s+max-width: \\d+mm`), name);
});

// Nothing is stored in a browser unless web/common/stored.ts lists it. The compiler checks each key that is passed to
// browser-storage.ts against the list, and this test checks that there is no other way in.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, text } from '../../../web/generator/common/files.mjs';

const sources = ['web', 'shell-html']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
  )
  // A learner's program has no storage, and its runtime only names what is missing.
  .filter((path) => /\.(ts|mjs|js|html|cpp)$/.test(path) && !path.startsWith('web/node/runtime/'))
  .map((path) => ({ path, code: text(path).replace(/\/\*\*[\s\S]*?\*\/|(^|\s)\/\/.*/g, '') }));

/** @param {RegExp} pattern */
const filesWith = (pattern) => sources.filter(({ code }) => pattern.test(code)).map(({ path }) => path);

test('only browser-storage.ts uses localStorage and sessionStorage', () => {
  assert.deepEqual(filesWith(/\b(local|session)Storage\b/), ['web/common/browser-storage.ts']);
});

test('no key is cast into a listed one', () => {
  assert.deepEqual(filesWith(/\bas (Local|Tab)Key\b/), []);
});

test('the window name and the history state hold only what the list says', () => {
  assert.deepEqual(filesWith(/\bwindow\.name = /), ['web/common/carry-work.ts']);
  assert.deepEqual(filesWith(/\b(push|replace)State\((?!null|history\.state)/), [
    'web/common/hand-over.ts',
    'web/module/module.ts',
  ]);
});

test('there is no other kind of storage', () => {
  const others = /\bindexedDB\b|\.cookie\b|\bcookieStore\b|\bcaches\.|\bnavigator\.storage\b|serviceWorker\.register/;
  assert.deepEqual(filesWith(others), []);
});

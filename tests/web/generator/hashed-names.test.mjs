// Names that distinguish builds.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isHashedName, hashedName, withHashedNames } from '../../../web/generator/common/hashed-names.mjs';

test('the name of a file changes with its content', () => {
  assert.match(hashedName('page.js', 'a'), /^page\.[0-9a-f]{8}\.js$/);
  assert.equal(hashedName('page.js', 'a'), hashedName('page.js', 'a'));
  assert.notEqual(hashedName('page.js', 'a'), hashedName('page.js', 'b'));
  assert.ok(isHashedName(hashedName('microsims.wasm', 'a')));
  for (const name of ['embed.js', 'microsim.d.ts', 'licences.html', 'quorum-calculator.png']) assert.ok(!isHashedName(name));
});

test('pages name the files of their build, and keep other names', () => {
  const names = { 'page.js': 'page.00000000.js' };
  assert.equal(withHashedNames('<script src="../shared/page.js">', names), '<script src="../shared/page.00000000.js">');
  assert.equal(withHashedNames('<link href="page.js">', names), '<link href="page.00000000.js">');
  const others = '<a href="main.html"> <img src="https://a.b/page.js"> page.js <meta name="page.js">';
  assert.equal(withHashedNames(others, names), others);
});

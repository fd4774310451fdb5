// package.json has the version. Two files cannot read it: tools/release writes it into them.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json, text } from '../../../web/generator/common/files.mjs';

const { version } = json('package.json');

test('the lock file has the version of the project, and the citation that of the last release', () => {
  const lock = json('package-lock.json');
  const [, cited] = /^version: (.+)$/m.exec(text('CITATION.cff'));
  const [released] = text('tests/released/releases.txt').trim().split('\n').at(-1).split(' ');
  assert.deepEqual([lock.version, lock.packages[''].version, cited], [version, version, released]);
});

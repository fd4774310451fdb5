// Which class members the minifier may rename.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { privateNames } from '../../../web/generator/common/private-names.mjs';

const CLASS = 'class A { private readonly rows = []; private async fill() { this.rows.push(this.size); } size = 1; }';

test('a private member may be renamed, and a public one may not', () => {
  assert.deepEqual(privateNames(CLASS), ['rows', 'fill']);
});

test('a name stays if anything else has it too', () => {
  for (const other of [
    'table.rows',
    'const { rows } = page',
    'send({ rows: 2 })',
    "page['rows']",
    'class B { rows = 1 }',
  ])
    assert.deepEqual(privateNames(`${CLASS} ${other}`), ['fill'], other);
});

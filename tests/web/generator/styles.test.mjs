// Selectors that are known to slow down a running sim.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root, text } from '../../../web/generator/common/files.mjs';

/** A :has() and a combinator, followed by something that any element could match. */
const HAS_THEN_ANY_ELEMENT = /:has\([^{,]*\)(?:\s*[>+~]\s*|\s+)(?:\*|:not\()/;

test('no rule depends on :has() for arbitrary elements, which makes every DOM change restyle the page', () => {
  assert.match('.story:has(.recap) > :not(.recap) {', HAS_THEN_ANY_ELEMENT);
  const sheets = readdirSync(join(root, 'web'), { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.css'));
  assert.ok(sheets.length > 10);
  for (const sheet of sheets) assert.equal(HAS_THEN_ANY_ELEMENT.exec(text(`web/${sheet}`))?.[0], undefined, sheet);
});

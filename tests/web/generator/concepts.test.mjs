// How a term's page picks its moment, and whether the data behind the glossary is consistent.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadAbout } from '../../../web/generator/common/about.mjs';
import { conceptData } from '../../../web/generator/site/concept-data.mjs';
import { findShot } from '../../../web/generator/site/concepts.mjs';

const step = (id, terms, resultTerms = []) => ({ id, terms, resultTerms, link: `?do=${id}@0&at=1` });
const PUZZLE = { ...step('puzzle', ['lease'], ['lease']), isPuzzle: true };
const sim = (id, ...steps) => ({ id, story: { steps: [...steps, PUZZLE] }, about: { runs: [{ id: 'crash', link: '?do=crash@0&at=2' }] } });
const LEASE = { term: 'lease', also: ['leases'], sim: 'locks' };
const other = sim('other', step('mention', ['lease'], ['lease']));

test('a term links to the step whose result names it, in any spelling', () => {
  const locks = sim('locks', step('setup', ['lease']), step('expire', ['Leases'], ['Leases']));
  assert.equal(findShot({ ...LEASE, run: 'crash' }, [other, locks]).url, 'sims/locks/main.html?do=expire@0&at=1');
});

test('if its own story lacks the term, its scenario comes first, then its diagram, then another story', () => {
  const sims = [other, sim('locks', step('first', ['quorum']))];
  assert.equal(findShot({ ...LEASE, run: 'crash', figure: {} }, sims).url, 'sims/locks/main.html?do=crash@0&at=2&play=1');
  assert.equal(findShot({ ...LEASE, figure: {} }, sims), undefined);
  assert.equal(findShot(LEASE, sims).url, 'sims/other/main.html?do=mention@0&at=1');
});

test("a term never shows a puzzle's solution, even if only the puzzle names it", () => {
  assert.equal(findShot(LEASE, [sim('locks', step('setup', ['lease']))]).url, 'sims/locks/main.html?do=setup@0&at=1');
  assert.equal(findShot(LEASE, [sim('locks', step('first', ['quorum']))]), undefined);
});

test('every term has a page of its own, and every fallback scenario exists', () => {
  const concepts = conceptData();
  assert.equal(new Set(concepts.map(({ id }) => id)).size, concepts.length);
  for (const { term, sim: simId, run } of concepts.filter((concept) => concept.run)) {
    assert.ok(loadAbout(simId).runs.some(({ id }) => id === run), term);
  }
});

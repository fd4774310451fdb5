// The size budgets, in KB after Brotli compression. The output lists the measured sizes.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TRANSLATED_TAGS } from '../../web/generator/i18n/languages.mjs';
import { SIM_IDS } from '../../web/generator/i18n/tables.mjs';
import { compressedSize, firstFiles, sharedFile } from './sizes.mjs';

/** @type {(what: string, budget: number, filesByCase: [string, string[]][]) => void} */
function fits(what, budget, filesByCase) {
  test(`${what}: at most ${budget} KB`, (t) => {
    const sizes = filesByCase.map(([name, files]) => ({ name, kb: compressedSize(files) / 1000 })).sort((a, b) => b.kb - a.kb);
    t.diagnostic(sizes.map(({ name, kb }) => `${name} ${kb.toFixed(1)}`).slice(0, SIM_IDS.length).join(', '));
    assert.deepEqual(sizes.filter(({ kb }) => kb > budget), []);
  });
}

const movesFiles = (id) => ['moves.wasm', `${id}-moves.wasm`, 'around.js'].map((name) => sharedFile(name));
const laterFiles = (id) => [...movesFiles(id), ...['more.wasm', `${id}-more.wasm`].map((name) => sharedFile(name))];

fits('before the first picture', 132, SIM_IDS.map((id) => [id, firstFiles('dist', id)]));

// Write a Node responds only once its whole page has loaded.
const OTHER_SIMS = SIM_IDS.filter((id) => id !== 'write-a-node');

fits('before the first move', 254, OTHER_SIMS.map((id) => [id, [...firstFiles('dist', id), ...movesFiles(id)]]));

const wholePage = (id) => [id, [...firstFiles('dist', id), ...laterFiles(id)]];

const TOPOLOGY = 'replication-topology-comparison';

fits('a whole page', 304, OTHER_SIMS.filter((id) => id !== TOPOLOGY).map(wholePage));

fits("Topology's page, which has three kinds of cluster", 328, [wholePage(TOPOLOGY)]);

fits("Write a Node's page, which includes the search for failing runs", 322, [wholePage('write-a-node')]);

fits('the editor and the interpreter of Write a Node', 438, [['all', ['quickjs.wasm', 'workbench.js', 'workbench.css'].map((name) => sharedFile(name))]]);

// The page's typeface loads after its first move is possible, and comes on top of the budgets for a whole page.
const fontFiles = (subset) => [subset, [400, 600].map((weight) => sharedFile(`inter-${subset}-${weight}.woff2`))];

fits('the typeface', 17, [fontFiles('english')]);

fits('the accented letters of the typeface', 20, [fontFiles('latin')]);

fits(
  'what a translation adds before the first picture',
  8,
  TRANSLATED_TAGS.flatMap((tag) =>
    SIM_IDS.map((id) => [`${id} in ${tag}`, [sharedFile(`${id}-language.wasm`), `dist/sims/shared/languages/${tag}/first/${id}.json`]]),
  ),
);

// The stage's folders form layers, in the order in which its README lists them.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const STAGE = 'sims/stage';
const layers = [...readFileSync(`${STAGE}/README.md`, 'utf8').matchAll(/^\| `(\w+)\/` \|/gm)].map(([, name]) => name);

test('the README lists every folder of the stage', () => {
  const folders = readdirSync(STAGE, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  assert.deepEqual([...layers].sort(), folders.map(({ name }) => name).sort());
});

test('a folder of the stage includes only those that are listed before it, and no sim', () => {
  const sims = readdirSync('sims').filter((name) => name !== 'stage');
  for (const [index, layer] of layers.entries()) {
    const files = readdirSync(`${STAGE}/${layer}`, { recursive: true }).filter((file) => /\.[ch]pp$/.test(file));
    for (const file of files) {
      const source = readFileSync(`${STAGE}/${layer}/${file}`, 'utf8');
      for (const [line, top, folder] of source.matchAll(/^#include "(\w+)\/(?:(\w+)\/)?.*/gm)) {
        const isAbove = top === 'stage' ? layers.indexOf(folder) > index : sims.includes(top);
        assert.ok(!isAbove, `${layer}/${file}: ${line}`);
      }
    }
  }
});

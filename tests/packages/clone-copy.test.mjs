// tools/copy builds only the chosen sims, yet writes the same pages and modules as the npm package, which has all of them.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { emptyFolder, run } from './folders.mjs';

const SIMS = ['gossip-protocol-spread', 'quorum-calculator'];

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter((path) => statSync(join(folder, path)).isFile())
    .sort();
const timesIn = (folder) => filesIn(folder).map((path) => [path, statSync(join(folder, path)).mtimeMs]);

for (const extras of [['--answers', '--languages=es', '--offline'], []]) {
  const options = [`--sims=${SIMS}`, ...extras];
  test(`tools/copy ${options.join(' ')}`, () => {
    const [ours, theirs] = [emptyFolder(), emptyFolder()];
    const dist = timesIn('dist');
    run('tools/copy', [ours, ...options]);
    assert.deepEqual(timesIn('dist'), dist);
    assert.deepEqual(readdirSync('build/copy/dist/sims').sort(), [...SIMS, 'shared']);

    run('node', ['web/package/npm/command.mjs', 'copy', theirs, ...options]);
    // The whole site also keeps the gallery's pictures of scenarios there.
    const names = (folder) => filesIn(folder).filter((path) => !path.includes('/runs/') || path.includes('/story-'));
    assert.deepEqual(names(ours), names(theirs));
    for (const path of filesIn(ours).filter((path) => /\.(html|wasm)$/.test(path)))
      assert.ok(readFileSync(join(ours, path)).equals(readFileSync(join(theirs, path))), path);

    assert.doesNotMatch(run('tools/copy', [ours]), /Linking|Assembling/);
  });
}

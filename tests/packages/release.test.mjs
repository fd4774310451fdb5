// tools/release in a copy of the tree. Substitutes stand for the compilers and for the recorder of links.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { test } from 'node:test';
import { emptyFolder, run } from './folders.mjs';

const tree = emptyFolder();
const git = (...words) => run('git', words, { cwd: tree });
const read = (path) => readFileSync(join(tree, path), 'utf8');
function write(path, content) {
  mkdirSync(dirname(join(tree, path)), { recursive: true });
  writeFileSync(join(tree, path), content, { mode: 0o755 });
}
function commit() {
  git('add', '.');
  git('commit', '--quiet', '--message', 'A change');
}
const release = (version, more) =>
  spawnSync('tools/release', [version], { cwd: tree, encoding: 'utf8', env: { ...process.env, PATH: `${tree}/build:${process.env.PATH}`, ...more } });

run('bash', ['-c', `cp -r --parents .gitignore .clang-tidy-baseline package*.json CITATION.cff .ci/release-notes tools/{release,say.sh,lock.sh,programs.sh} web languages/languages.json shell-html sims/*.json sims/*/*.json tests/released tests/golden/links/example '${tree}'`]);
for (const folder of ['dist', 'node_modules']) symlinkSync(resolve(folder), join(tree, folder));
for (const program of ['tools/setup', 'tools/build', 'tools/tidy', 'build/cmake']) write(program, '#!/bin/sh\n');
write('build/native/tests/golden/links/links', '#!/bin/sh\necho "$@"\n[ "$2" != "$BROKEN" ] || echo "?do=lost" >&2\n');
write('tests/golden/links/programs.mjs', "console.log('links with programs');\n");
write('CHANGELOG.md', '## 100.0.0\n\nNewer.\n\n## 99.0.0\n\nOlder.\n\n## 98.0.0\n\n');
git('init', '--quiet');
git('config', 'user.name', 'test');
git('config', 'user.email', 'test@localhost');
commit();

test('it refuses a wrong version and uncommitted changes', () => {
  assert.match(release('v99').stderr, /give three numbers/);
  assert.match(release('0.2.0').stderr, /must be higher than/);
  write('notes.txt', 'mine');
  assert.match(release('99.0.0').stderr, /commit or remove.*notes\.txt/s);
  rmSync(join(tree, 'notes.txt'));
});

test('0.10.0 comes after 0.9.0', (t) => {
  t.after(() => git('restore', 'tests/released/releases.txt'));
  write('tests/released/releases.txt', '0.9.0 commit\n');
  assert.match(release('0.10.0').stderr, /CHANGELOG.md has no entry/, 'it gets past the comparison');
  write('tests/released/releases.txt', '0.9.0 commit\n0.10.0 commit\n');
  assert.match(release('0.9.1').stderr, /must be higher than 0\.10\.0/);
});

test('it refuses a version whose changelog entry is missing or empty', () => {
  for (const version of ['97.0.0', '98.0.0']) assert.match(release(version).stderr, new RegExp(`CHANGELOG.md has no entry for ${version}`));
  assert.equal(git('status', '--porcelain') + git('tag'), '');
});

test('a broken link stops it, and nothing is left behind', () => {
  assert.match(release('99.0.0', { BROKEN: 'quorum-calculator' }).stderr, /links of quorum-calculator first:\n\?do=lost/);
  assert.equal(git('status', '--porcelain') + git('tag'), '');
});

test('it sets the version, records links, commits and tags', () => {
  const { status, stderr } = release('99.0.0');
  assert.equal(status, 0, stderr);
  assert.equal(git('status', '--porcelain') + git('describe'), 'v99.0.0\n');
  for (const file of ['package.json', 'package-lock.json', 'CITATION.cff']) assert.match(read(file), /version"?: "?99\.0\.0/);
  assert.ok(read('tests/released/releases.txt').endsWith(`\n99.0.0 ${git('rev-parse', 'HEAD~')}`), 'names a commit, since a clone may have no tags');
  assert.equal(read('tests/golden/links/99.0.0/cap-theorem.txt'), 'record cap-theorem\n');
  assert.equal(read('tests/golden/links/99.0.0/programs/write-a-node.txt'), 'links with programs\n');
  assert.match(release('99.0.0').stderr, /must be higher than 99\.0\.0/);
});

test('the next release records only new links', () => {
  write('tests/golden/links/99.0.0/paxos.txt', '?adopt=true&link-version=99.0.0&seed=1\n');
  write('build/native/tests/golden/links/links', '#!/bin/sh\nfor seed in 1 2; do echo "?adopt=true&link-version=100.0.0&seed=$seed"; done\n');
  commit();
  assert.equal(release('100.0.0').status, 0);
  assert.equal(read('tests/golden/links/100.0.0/paxos.txt'), '?adopt=true&link-version=100.0.0&seed=2\n');
  assert.ok(!existsSync(join(tree, 'tests/golden/links/100.0.0/programs/write-a-node.txt')));
});

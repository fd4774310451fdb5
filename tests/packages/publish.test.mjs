// Published pages: each version keeps its address, and a second address always has the newest version.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { emptyFolder, run } from './folders.mjs';

test('each version has its own folder, which is never replaced, and the newest is also latest/', () => {
  const [home, clone, pages] = [emptyFolder(), emptyFolder(), emptyFolder()];
  const git = (...words) => run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], { cwd: clone });
  run('git', ['init', '--quiet', '--bare', home]);
  git('clone', '--quiet', home, '.');
  git('commit', '--quiet', '--allow-empty', '--message', 'A release');

  mkdirSync(join(pages, 'sims'));
  for (const version of ['0.9.0', '0.10.0', '0.9.1']) {
    writeFileSync(join(pages, 'sims/page.html'), version);
    run(resolve('.ci/publish'), [pages, version], { cwd: clone });
  }
  assert.match(run(resolve('.ci/publish'), [pages, '0.10.0'], { cwd: clone }), /already published/);
  const published = (path) => run('git', ['show', `gh-pages:${path}/sims/page.html`], { cwd: home });
  assert.deepEqual(['0.9.0', '0.9.1', '0.10.0', 'latest'].map(published), ['0.9.0', '0.9.1', '0.10.0', '0.10.0']);
});

test('a site near its limit gets a warning, and one over it an error that leaves every version in place', () => {
  const [home, clone, pages] = [emptyFolder(), emptyFolder(), emptyFolder()];
  const git = (...words) => run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], { cwd: clone });
  run('git', ['init', '--quiet', '--bare', home]);
  git('clone', '--quiet', home, '.');
  git('commit', '--quiet', '--allow-empty', '--message', 'A release');
  const publish = (version, limit, folder = pages) =>
    spawnSync(resolve('.ci/publish'), [folder, version], { cwd: clone, encoding: 'utf8', env: { ...process.env, MICROSIMS_SITE_LIMIT_MB: limit } });
  const outcome = ({ status, stderr }) => `${status} ${stderr}`;

  writeFileSync(join(pages, 'page.html'), Buffer.alloc(990_000));
  assert.match(outcome(publish('1.0.0', '1')), /^1 .*would have 2 MB/, 'latest/ counts too');
  assert.equal(outcome(publish('1.0.0', '4')), '0 ');
  assert.match(outcome(publish('1.1.0', '4')), /^0 .*warning/);
  assert.match(outcome(publish('1.2.0', '4')), /^0 .*warning/);
  const before = run('git', ['rev-parse', 'gh-pages'], { cwd: home });
  assert.match(outcome(publish('1.3.0', '4')), /^1 .*would have 5 MB.*limit is 4 MB/);
  for (const version of ['', '.', 'latest']) assert.match(outcome(publish(version, '9')), /^1 .*not a version/);
  assert.match(outcome(publish('1.0.0', '9', emptyFolder())), /^1 .*has no pages/);
  assert.equal(run('git', ['rev-parse', 'gh-pages'], { cwd: home }), before);
});

test("the newest release's commit is found without a tag, until its pages and its packages are published", () => {
  const [home, clone, pages, programs] = [emptyFolder(), emptyFolder(), emptyFolder(), emptyFolder()];
  const git = (...words) => run('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], { cwd: clone }).trim();
  run('git', ['init', '--quiet', '--bare', home]);
  git('clone', '--quiet', home, '.');
  mkdirSync(join(clone, 'tests/released'), { recursive: true });
  function release(version, inPackage = version) {
    appendFileSync(join(clone, 'tests/released/releases.txt'), `${version} parent\n`);
    writeFileSync(join(clone, 'package.json'), JSON.stringify({ version: inPackage }, null, 2));
    git('add', '.');
    git('commit', '--quiet', '--message', 'A release');
    git('commit', '--quiet', '--allow-empty', '--message', 'A later change');
    return git('rev-parse', 'HEAD~');
  }
  /** `gh` is the script that stands in for GitHub's list of releases. */
  function unpublished(gh) {
    writeFileSync(join(programs, 'gh'), `#!/bin/sh\n${gh}\n`, { mode: 0o755 });
    const env = { ...process.env, PATH: `${programs}:${process.env.PATH}` };
    const { status, stdout, stderr } = spawnSync(resolve('.ci/unpublished'), { cwd: clone, encoding: 'utf8', env });
    return status ? `failed: ${stderr}` : stdout;
  }

  const older = release('0.9.0');
  const found = `version=0.10.0\ncommit=${release('0.10.0')}\n`;
  assert.equal(unpublished(''), found);
  assert.equal(unpublished('echo v0.10.0'), found, 'the pages are missing');
  writeFileSync(join(pages, 'page.html'), '');
  run(resolve('.ci/publish'), [pages, '0.10.0'], { cwd: clone });
  assert.equal(unpublished('echo v0.9.0'), found, 'the packages are missing');
  assert.equal(unpublished('echo v0.9.0; echo v0.10.0'), '');
  assert.match(unpublished('exit 1'), /^failed/);
  git('tag', 'v0.10.0', older);
  assert.match(unpublished(''), /^failed.*the tag v0\.10\.0 is at/);
  release('0.11.0', '0.10.0');
  assert.match(unpublished(''), /^failed.*has another version/);
});

test("a release's notes are its own entry in the changelog, and an earlier release has none", () => {
  const cwd = emptyFolder();
  const notes = (version) => spawnSync(resolve('.ci/release-notes'), [version], { cwd, encoding: 'utf8' });
  writeFileSync(join(cwd, 'CHANGELOG.md'), '# Changelog\n\n## 1.0.10\n\n### New\n\n- A sim\n\n## 1.0.1\n\nA fix\n');
  assert.equal(notes('1.0.10').stdout, '### New\n\n- A sim\n');
  assert.equal(notes('1.0.1').stdout, 'A fix\n');
  assert.equal(notes('1.0.0').status, 1);
});

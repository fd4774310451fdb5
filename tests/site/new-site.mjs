// An author's site, for the tests of the `copy` command.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { emptyFolder } from '../packages/folders.mjs';

const COMMAND = resolve('web/package/npm/command.mjs');

/** A new site whose static files are in `name`. Paths are relative to its sims folder. */
export function newSite(name = 'docs', mkdocsSettings = undefined) {
  const cwd = emptyFolder();
  mkdirSync(join(cwd, name), { recursive: true });
  if (mkdocsSettings !== undefined) writeFileSync(join(cwd, 'mkdocs.yml'), mkdocsSettings);
  const at = (path = '') => join(cwd, name, 'sims', path);
  const attempt = (...args) => spawnSync('node', [COMMAND, 'copy', ...args], { cwd, encoding: 'utf8' });
  return {
    cwd,
    at,
    attempt,
    copy(...options) {
      const { status, stdout, stderr } = attempt(name, ...options);
      assert.equal(status, 0, stderr);
      return stdout;
    },
    files: () =>
      readdirSync(at(), { recursive: true })
        .filter((path) => statSync(at(path)).isFile())
        .sort(),
    folders: () => readdirSync(at()).sort(),
    read: (path) => readFileSync(at(path), 'utf8'),
    write(path, content = 'mine') {
      mkdirSync(dirname(at(path)), { recursive: true });
      writeFileSync(at(path), content);
    },
  };
}

// While npm builds a package from a git repository, node_modules/.bin comes first on the PATH.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { emptyFolder, run } from './folders.mjs';

test('Emscripten links with its own Binaryen when another one is first on the PATH', () => {
  const programs = emptyFolder();
  for (const name of ['wasm-opt', 'wasm-metadce', 'wasm-emscripten-finalize']) {
    writeFileSync(join(programs, name), `#!/bin/sh\necho 'the wrong ${name}' >&2\nexit 1\n`, { mode: 0o755 });
  }
  const project = emptyFolder();
  writeFileSync(join(project, 'hello.cpp'), '#include <cstdio>\nint main() { std::puts("hello"); }\n');
  writeFileSync(
    join(project, 'CMakeLists.txt'),
    'cmake_minimum_required(VERSION 3.24)\nproject(hello CXX)\nadd_executable(hello hello.cpp)\n',
  );

  const options = { cwd: project, env: { ...process.env, PATH: `${programs}:${process.env.PATH}` } };
  const toolchain = resolve('cmake/emscripten-toolchain.cmake');
  run('cmake', ['-B', 'build', '-G', 'Ninja', '--toolchain', toolchain, '-DCMAKE_BUILD_TYPE=MinSizeRel'], options);
  run('cmake', ['--build', 'build'], options);
  assert.equal(run('node', ['--require', resolve('cmake/no-fetch.cjs'), 'build/hello.js'], options), 'hello\n');
});

// Lists the module's components and their licenses as HTML.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../common/files.mjs';
import { escapeHtml } from '../common/template.mjs';

const emscripten = execFileSync('em-config', ['EMSCRIPTEN_ROOT'], { encoding: 'utf8' }).trim();

/** `files` are license files. They are relative to the dependency's folder if there is a `source`, which names it. */
const COMPONENTS = [
  { name: 'These MicroSims', licence: 'MIT License', files: ['LICENSE'] },
  { name: 'Dear ImGui', licence: 'MIT License', source: 'imgui', files: ['LICENSE.txt'] },
  { name: 'SDL', licence: 'zlib License', source: 'SDL2', files: ['LICENSE.txt'] },
  { name: 'xxHash', licence: 'BSD 2-Clause License', source: 'xxHash', files: ['LICENSE'] },
  {
    name: 'Inter, the typeface',
    licence: 'SIL Open Font License 1.1',
    files: ['node_modules/inter-ui/LICENSE.txt'],
  },
  {
    name: 'musl, the C library',
    licence: 'MIT License',
    files: [join(emscripten, 'system/lib/libc/musl/COPYRIGHT')],
  },
  { name: 'fflate', licence: 'MIT License', files: ['node_modules/fflate/LICENSE'] },
  { name: 'Emscripten', licence: 'MIT License', files: [] },
  { name: 'libc++', licence: 'Apache License 2.0 with LLVM exceptions', files: [] },
];

/** Only Write a Node ships these. */
const EDITOR_COMPONENTS = [
  ['QuickJS-ng and quickjs-emscripten', '@jitl/quickjs-ng-wasmfile-release-sync'],
  ['quickjs-wasi', 'quickjs-wasi'],
  ['CodeMirror', '@codemirror/view'],
  ['Lezer, the parser of CodeMirror', '@lezer/lr'],
  ...['@marijn/find-cluster-break', 'crelt', 'style-mod', 'w3c-keyname'].map((name) => [
    `${name}, a part of CodeMirror`,
    name,
  ]),
].map(([name, folder]) => ({ name, licence: 'MIT License', files: [`node_modules/${folder}/LICENSE`] }));

/** Only the front page ships this. */
const SEARCH_COMPONENT = { name: 'MiniSearch', licence: 'MIT License', files: ['node_modules/minisearch/LICENSE.txt'] };

/** All components, each with its full license text if available. */
export function licences(buildFolder, { withEditor = false, withSearch = false } = {}) {
  const components = [
    ...COMPONENTS,
    ...(withEditor ? EDITOR_COMPONENTS : []),
    ...(withSearch ? [SEARCH_COMPONENT] : []),
  ];
  const sections = components.map(({ name, licence, source, files }) => {
    const folders = source ? [`.deps/${source}`, `${buildFolder}/_deps/${source.toLowerCase()}-src`] : ['.'];
    const found = folders
      .flatMap((folder) => files.map((file) => (file.startsWith('/') ? file : join(root, folder, file))))
      .find((file) => existsSync(file));
    const fullTextHtml = found ? `<pre>${escapeHtml(readFileSync(found, 'utf8').trim())}</pre>` : '';
    return `<h2>${escapeHtml(name)}</h2><p>${escapeHtml(licence)}</p>${fullTextHtml}`;
  });
  return `<h1 id="licences-title">Licenses</h1>${sections.join('')}`;
}

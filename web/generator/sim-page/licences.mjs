// Lists the module's components and their licenses as HTML.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { root } from '../common/files.mjs';
import { escapeHtml } from '../common/template.mjs';

const emscripten = execFileSync('em-config', ['EMSCRIPTEN_ROOT'], { encoding: 'utf8' }).trim();

/** `file` has the license. It is relative to the dependency's folder if there is a `source`, which names it. */
const COMPONENTS = [
  { name: 'These MicroSims', licence: 'MIT License', file: 'LICENSE' },
  { name: 'Dear ImGui', licence: 'MIT License', source: 'imgui', file: 'LICENSE.txt' },
  { name: 'stb_truetype and stb_rect_pack, parts of Dear ImGui', licence: 'Public domain' },
  { name: 'SDL', licence: 'zlib License', source: 'SDL2', file: 'LICENSE.txt' },
  { name: 'xxHash', licence: 'BSD 2-Clause License', source: 'xxHash', file: 'LICENSE' },
  {
    name: 'Inter, the typeface',
    licence: 'SIL Open Font License 1.1',
    file: 'node_modules/inter-ui/LICENSE.txt',
  },
  {
    name: 'musl, the C library',
    licence: 'MIT License',
    file: join(emscripten, 'system/lib/libc/musl/COPYRIGHT'),
  },
  { name: 'fflate', licence: 'MIT License', file: 'node_modules/fflate/LICENSE' },
  { name: 'scure-base', licence: 'MIT License', file: 'node_modules/@scure/base/LICENSE' },
  { name: 'jsonc-parser', licence: 'MIT License', file: 'node_modules/jsonc-parser/LICENSE.md' },
  { name: 'Emscripten', licence: 'MIT License' },
  { name: 'libc++', licence: 'Apache License 2.0 with LLVM exceptions' },
];

/** quickjs-wasi contains it, but not its license. */
const QUICKJS = {
  name: 'QuickJS-ng',
  licence: 'MIT License',
  file: 'web/generator/sim-page/quickjs-ng-license.txt',
};

/** Only Write a Node ships these, and QUICKJS. */
const EDITOR_COMPONENTS = [
  ['quickjs-wasi', 'quickjs-wasi'],
  ['CodeMirror', '@codemirror/view'],
  ['Lezer, the parser of CodeMirror', '@lezer/lr'],
  ...['@marijn/find-cluster-break', 'crelt', 'style-mod', 'w3c-keyname'].map((name) => [
    `${name}, a part of CodeMirror`,
    name,
  ]),
].map(([name, folder]) => ({ name, licence: 'MIT License', file: `node_modules/${folder}/LICENSE` }));

/** No sim's page ships these. They are in the front page, the results page and the `judge` command. */
const SITE_COMPONENTS = [
  { name: 'MiniSearch', licence: 'MIT License', file: 'node_modules/minisearch/LICENSE.txt' },
  { name: 'postal-mime', licence: 'MIT No Attribution License', file: 'node_modules/postal-mime/LICENSE.txt' },
  { name: 'csv-stringify', licence: 'MIT License', file: 'node_modules/csv-stringify/LICENSE' },
];

/** All components, each with its full license text if available. */
export function licences(buildFolder, { withEditor = false, withSite = false } = {}) {
  const components = [
    ...COMPONENTS,
    ...(withEditor ? [QUICKJS, ...EDITOR_COMPONENTS] : []),
    ...(withSite ? SITE_COMPONENTS : []),
  ];
  const sections = components.map(({ name, licence, source, file }) => {
    const folders = source ? [`.deps/${source}`, `${buildFolder}/_deps/${source.toLowerCase()}-src`] : ['.'];
    const found = file && folders.map((folder) => resolve(root, folder, file)).find(existsSync);
    const fullTextHtml = found ? `<pre>${escapeHtml(readFileSync(found, 'utf8').trim())}</pre>` : '';
    return `<h2>${escapeHtml(name)}</h2><p>${escapeHtml(licence)}</p>${fullTextHtml}`;
  });
  return `<h1 id="licences-title">Licenses</h1>${sections.join('')}`;
}

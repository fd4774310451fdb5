// The files in sims/shared/: the scripts, styles and fonts of every sim page.

import { createHash } from 'node:crypto';
import { bundle, HOST_BROWSERS } from '../common/bundle.mjs';
import { list, put, remove, text } from '../common/files.mjs';
import { isHashedName, hashedName, withHashedNames } from '../common/hashed-names.mjs';
import { privateNamePattern } from '../common/private-names.mjs';
import { fill } from '../common/template.mjs';
import { linkedFontRules, webFonts } from '../common/typeface.mjs';
import { readFont } from '../engine/engine.mjs';
import { completeTable, LANGUAGES } from '../i18n/tables.mjs';
import { conformance } from './conformance.mjs';
import { licences } from './licences.mjs';
import { workbenchFiles } from './workbench.mjs';

/**
 * @typedef {{ buildFolder: string, dist: string, minify: boolean }} Target  CMake's build folder, and the output folder
 * @typedef {Awaited<ReturnType<typeof writeSharedFiles>>} SharedFiles
 */

/** It is a TrueType collection, but some servers neither send nor compress a .ttc file. */
const SCENE_FONT_FILE = 'scene-font.ttf';

/** Scripts that a page loads on demand. Each one comes after those that it imports, to learn their hashed names. */
const LAZY_SCRIPTS = {
  'translation-file': 'web/common/translation-file.ts',
  guide: 'web/page/guide/guide.ts',
  'hand-in': 'web/page/results/hand-in.ts',
  manual: 'web/page/help/manual.ts',
  scenario: 'web/page/guide/scenario.ts',
  monkey: 'web/page/monkey.ts',
};

/**
 * Asks Chromium to compile a whole script on another thread while it loads, instead of each function on the main thread
 * when it is first called. That pays only for scripts whose functions mostly run at startup.
 * @param {string} script
 */
const compiledEagerly = (script) => `//# allFunctionsCalledOnLoad\n${script}`;

/**
 * Terser is too slow to run on every script, but after Brotli its output is about 5% smaller than esbuild's.
 * @type {(script: string, mangle?: import('terser').MangleOptions) => Promise<string>}
 */
async function withTerser(script, mangle = {}) {
  const terser = await import('terser');
  const { code = '' } = await terser.minify(script, { ecma: 2020, compress: { passes: 2 }, mangle });
  return code;
}

/** Bundles a script that a page needs to start. @type {typeof bundle} */
async function bundleStartupScript(path, options) {
  const script = await bundle(path, options);
  if (!options.minify) return compiledEagerly(script);
  return compiledEagerly(await withTerser(script, { properties: { regex: privateNamePattern() } }));
}

/** The script that embed.js loads for a page with questions. It has its few sentences in every language. */
async function questionsScript(options) {
  const wordsIn = (table) =>
    Object.fromEntries(['answer', 'name', 'unsaved', 'too_long'].map((key) => [key, table[`page.results_${key}`]]));
  const define = {
    QUESTION_WORDS: Object.fromEntries(
      Object.keys(LANGUAGES).map((tag) => [tag, wordsIn(completeTable('shared', tag))]),
    ),
    QUESTION_CSS: await bundle('web/host/questions.css', options),
  };
  return bundle('web/host/questions.ts', { ...options, define });
}

/**
 * Writes the shared files. Returns what the pages need to refer to these files, or to inline them.
 * @param {Target} target
 * @param {import('./sim-pages.mjs').Sim[]} sims
 */
export async function writeSharedFiles({ buildFolder, dist, minify }, sims) {
  const [workbench, AROUND_CSS, HELP_CSS, GUIDE_CSS] = await Promise.all([
    workbenchFiles(minify),
    ...['around', 'help/help', 'guide/guide'].map((name) => bundle(`web/page/${name}.css`, { minify })),
  ]);
  const font = readFont(buildFolder);
  const SCENE_FONT = {
    url: `../shared/${hashedName(SCENE_FONT_FILE, font)}`,
    integrity: `sha256-${createHash('sha256').update(font).digest('base64')}`,
  };
  const define = { MAY_EDIT: true, SCENE_FONT, AROUND_CSS, HELP_CSS, GUIDE_CSS };
  const files = { [SCENE_FONT_FILE]: font, ...workbench.files };
  const lazyUrls = { workbench: `./${hashedName('workbench.js', files['workbench.js'])}` };
  for (const [name, path] of Object.entries(LAZY_SCRIPTS)) {
    files[`${name}.js`] = await bundle(path, { minify, format: 'esm', define, external: lazyUrls });
    lazyUrls[name] = `./${hashedName(`${name}.js`, files[`${name}.js`])}`;
  }
  for (const { name, bytes } of await webFonts()) files[name] = bytes;
  const fontRules = await linkedFontRules('');
  const bundles = Object.entries({
    'begin.js': bundleStartupScript('web/page/boot/begin.ts', { minify, define }),
    'page.js': bundleStartupScript('web/page/page.ts', { minify, define, external: lazyUrls }),
    'page.css': bundle('web/page/page.css', { minify }).then((css) => css + fontRules),
    'lesson.js': bundle('web/site/lesson.ts', { minify }),
    'students.js': bundle('web/site/students.ts', { minify }),
    'results.js': bundle('web/site/results.ts', { minify }),
    'check-worker.js': bundle('web/site/check/worker.ts', { minify }),
    'check-mail.js': bundle('web/site/check/mail-parser.ts', { minify }),
    'quickjs-check.js': bundle('web/site/check/interpreter.ts', { minify, define: workbench.define }),
    'sheet.js': bundle('web/site/sheet.ts', { minify }),
    'reading.css': bundle('shell-html/styles/reading.css', { minify }).then((css) => css + fontRules),
  });
  await Promise.all(bundles.map(async ([name, content]) => (files[name] = await content)));

  // Only our own pages refer to the files above, so their names carry a hash and browsers can cache them forever.
  // People who embed a sim refer to the ones added below, as do cached pages of earlier releases, so those keep their names.
  const names = Object.fromEntries(Object.entries(files).map(([name, content]) => [name, hashedName(name, content)]));
  const heights = Object.fromEntries(sims.map(({ id, height }) => [id, height]));
  const embeddingPageOptions = { minify: true, browsers: HOST_BROWSERS };
  const embed = await bundle('web/host/embed.ts', { ...embeddingPageOptions, define: { HEIGHTS: heights } });
  const shared = {
    ...Object.fromEntries(Object.entries(files).map(([name, content]) => [names[name], content])),
    ...Object.fromEntries(sims.map(({ scriptName, script }) => [scriptName, compiledEagerly(script)])),
    'embed.js': minify ? await withTerser(embed) : embed,
    'refresh.js': await bundle('web/page/boot/refresh.ts', { minify }),
    'questions.js': await questionsScript(embeddingPageOptions),
    'anywidget.js':
      embed + (await bundle('web/package/anywidget.ts', { ...embeddingPageOptions, minify, format: 'esm' })),
    'microsim.d.ts': text('web/microsim.d.ts'),
    'conformance.html': withHashedNames(conformance(), names),
    'licences.html': withHashedNames(
      fill('licences.html', { licences: licences(buildFolder, { withEditor: true, withSite: true }) }),
      names,
    ),
  };
  const folder = `${dist}/sims/shared`;
  for (const [name, content] of Object.entries(shared)) put(`${folder}/${name}`, content);
  for (const name of list(folder)) {
    if (isHashedName(name) && !(name in shared)) remove(`${folder}/${name}`);
  }
  return { names, files, define, workbench };
}

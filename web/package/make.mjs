// Builds the installable packages from dist/:
//
//   node web/package/make.mjs [authors] [npm] [scorm]
//
// `authors` means the zips for books and websites. With no arguments it builds all three. Called by tools/package.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { json, put, remove, root, text } from '../generator/common/files.mjs';
import { authorsFiles } from './authors.mjs';
import { writeEntries } from './entries.mjs';
import { ALL_BUT_ANSWERS, EXTRAS, readContents, selectFiles } from './npm/copy/select.mjs';
import { scormFiles } from './scorm.mjs';
import { writeZip } from './zip.mjs';

const { name, version } = json('package.json');
const releaseDate = new Date(/^date-released: (\S+)$/m.exec(text('CITATION.cff'))[1]);
const outputFolder = join(root, 'packages');

const source = join(root, 'dist/sims');

/** The zips for authors, by the end of their names. */
const ZIPS = {
  '': { ...ALL_BUT_ANSWERS, markdown: false },
  '-mkdocs': { ...ALL_BUT_ANSWERS, markdown: true },
  '-with-answers': { ...ALL_BUT_ANSWERS, extras: EXTRAS, markdown: false },
  '-specified': { sims: ['specified'], languages: [], extras: ['offline'], markdown: false },
};

const FORMATS = {
  async authors() {
    const release = `${name}-${version}`;
    for (const [suffix, choices] of Object.entries(ZIPS)) {
      const files = await authorsFiles({ name: release, version, source, choices });
      writeZip(join(outputFolder, `${release}${suffix}.zip`), files, releaseDate);
    }
  },
  npm() {
    // Only an installation from Git needs our "prepare" script, and npm warns about any package that has one. So this
    // packs a copy whose package.json has no scripts.
    const manifest = { ...json('package.json'), scripts: undefined };
    const libraries = manifest.bundleDependencies.map((library) => `node_modules/${library}`);
    const folder = 'build/npm';
    remove(folder);
    const entries = writeEntries();
    for (const path of [...manifest.files, ...libraries, 'LICENSE', 'README.md'])
      cpSync(join(root, path), join(root, folder, path), { recursive: true });
    put(`${folder}/package.json`, `${JSON.stringify(manifest, null, 2)}\n`);
    execFileSync('npm', ['pack', '--silent', '--pack-destination', outputFolder], { cwd: join(root, folder) });
    for (const path of [folder, ...entries]) remove(path);
  },
  async scorm() {
    for (const { id, title } of readContents(source).sims) {
      const sim = { id, title, version, canvasHeight: json(`dist/sims/${id}/metadata.json`).canvasHeight };
      const pages = selectFiles(source, { sims: [id], languages: [], extras: ['offline'], markdown: false });
      writeZip(join(outputFolder, `${sim.id}-${version}-scorm.zip`), await scormFiles(sim, pages), releaseDate);
    }
  },
};

const requestedFormats = process.argv.slice(2);
mkdirSync(outputFolder, { recursive: true });
for (const [format, make] of Object.entries(FORMATS))
  if (!requestedFormats.length || requestedFormats.includes(format)) await make();
for (const file of readdirSync(outputFolder).sort()) {
  console.log(`    ${(statSync(join(outputFolder, file)).size / 1e6).toFixed(1).padStart(5)} MB  packages/${file}`);
}

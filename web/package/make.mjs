// Builds the installable packages from dist/:
//
//   node web/package/make.mjs [authors] [npm] [scorm]
//
// `authors` means the zips for books and websites. With no arguments it builds all three. Called by tools/package.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { json, root, text } from '../generator/common/files.mjs';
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
    const entries = writeEntries();
    execFileSync('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', outputFolder], { cwd: root });
    for (const entry of entries) rmSync(join(root, entry), { recursive: true });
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

// Writes the pages around the sims: lessons, gallery, concepts and chapter, with their pictures.

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withNames } from './builds.mjs';
import { bundle } from './bundle.mjs';
import { chapter } from './chapter.mjs';
import { conceptPages } from './concepts.mjs';
import { put, root, text } from './files.mjs';
import { gallery } from './gallery.mjs';
import { incidentPictures } from './incidents.mjs';
import { lessonHtml, lessonPage, pictureOf } from './lesson.mjs';
import { metadata } from './metadata.mjs';
import { neighboursOf } from './path.mjs';
import { pictures } from './pictures.mjs';
import { scoreOf } from './score.mjs';
import { strip } from './strips.mjs';
import { sheetHtml, studentsHtml } from './students.mjs';

/** Call it when every main.html is written. `names` has the names of the shared files. */
export async function writeSite(sims, { drawing, names, minify }) {
  for (const sim of sims) {
    const { id, about } = sim;
    const folder = `dist/sims/${id}`;
    const data = `${JSON.stringify(metadata(sim, about), null, 2)}\n`;
    put(`${folder}/metadata.json`, data);
    const { light, dark } = pictures(drawing, id, about.moment);
    put(`${folder}/${id}.png`, light);
    put(`${folder}/${id}-dark.png`, dark);
    const told = { ...about, runs: (about.runs ?? []).map((run) => ({ ...run, strip: strip(drawing, id, run.link) })) };
    const drawn = new Map(told.runs.flatMap(({ strip }, i) => strip.map(({ png }, j) => [pictureOf(i, j), png])));
    for (const [name, png] of drawn) put(`${folder}/${name}`, png);
    for (const name of drawn.size ? readdirSync(join(root, folder, 'runs')) : []) {
      if (!drawn.has(`runs/${name}`)) rmSync(join(root, folder, 'runs', name)); // from an earlier build
    }
    const { score } = scoreOf(id, { main: text(`${folder}/main.html`), metadata: data, index: lessonPage(sim, told, 0), picture: light });
    const placed = { ...sim, ...neighboursOf(sims, id) };
    put(`${folder}/index.md`, lessonPage(placed, told, score));
    put(`${folder}/index.html`, withNames(lessonHtml(placed, told), names));
    put(`${folder}/students.html`, withNames(studentsHtml(placed, told), names));
    put(`${folder}/sheet.html`, withNames(sheetHtml(placed, told), names));
  }
  put('dist/.nojekyll', ''); // GitHub Pages then serves the files as they are
  for (const name of ['gallery', 'chapter']) {
    put(`dist/${name}.css`, await bundle(`shell-html/${name}.css`, { minify }));
    put(`dist/${name}.js`, await bundle(`web/site/${name}.ts`, { minify }));
  }
  for (const [path, content] of [...incidentPictures(drawing, sims), ...conceptPages(drawing, sims)]) put(`dist/${path}`, content);
  put('dist/index.html', gallery(sims));
  put('dist/chapter.html', withNames(chapter(sims), names));
}

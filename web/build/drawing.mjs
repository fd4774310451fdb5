// Draws what the pages show of one sim in one language, unless that is already there.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { conceptsOf } from './concepts.mjs';
import { Edition, ENGLISH } from './edition.mjs';
import { json, put, root, text } from './files.mjs';
import { incidentsOf } from './incidents.mjs';
import { useLanguage } from './languages.mjs';
import { pictures } from './pictures.mjs';
import { films, stills } from './scenes.mjs';
import { picturesOfStrip } from './strips.mjs';
import { tableIn } from './tables.mjs';

/**
 * @typedef {{ stamp: string, files: string[], strips: import('./strips.mjs').Frame[][] }} Drawn
 *   `stamp`: a hash of all that the pictures depend on; `strips`: of each famous run
 */

const recordOf = (id, tag) => `build/site/${tag}/${id}.json`;

/** What the last build has drawn. @type {(id: string, tag: string) => Drawn | undefined} */
export const drawnOf = (id, tag) => (existsSync(join(root, recordOf(id, tag))) ? json(recordOf(id, tag)) : undefined);

const hashOf = (contents) => contents.reduce((sum, content) => sum.update(content), createHash('sha256')).digest('hex');

/** A hash of the module, and of the scripts that draw with it. @param {string} buildFolder */
export function stampOfTools(buildFolder) {
  const scripts = ['drawing', 'engine', 'interpreter', 'meter', 'pictures', 'png', 'scenes', 'strips'].map((name) => `web/build/${name}.mjs`);
  const programs = readdirSync(join(root, 'web/node'), { recursive: true }).filter((path) => /\.[jt]s$/.test(path)).map((path) => `web/node/${path}`);
  return hashOf([readFileSync(join(root, buildFolder, 'web/microsims.wasm')), ...[...scripts, ...programs.sort(), 'package-lock.json'].map(text)]);
}

/**
 * @param {import('../module/engine').Engine} engine
 * @param {import('./path.mjs').Sim[]} sims
 * @param {{ id: string, tag: string, tools: string }} job  `tools`: their stamp
 */
export function draw(engine, sims, { id, tag, tools }) {
  const { about } = sims.find((sim) => sim.id === id);
  const [incidents, concepts] = [incidentsOf, conceptsOf].map((shotsOf) => shotsOf(sims, ENGLISH).filter(({ sim }) => sim === id));
  const stamp = hashOf([
    tools,
    JSON.stringify([
      tableIn(id, tag),
      Object.entries(tableIn('shared', tag)).filter(([key]) => /^(@|stage\.)/.test(key)),
      about.moment,
      about.runs.map(({ link }) => link),
      [...incidents, ...concepts].map((shot) => [shot.id, shot.run.link, shot.at, shot.rows, shot.film]),
    ]),
  ]);
  const before = drawnOf(id, tag);
  if (before?.stamp === stamp && before.files.every((path) => existsSync(join(root, 'dist', path)))) return;

  const { folder } = new Edition(tag);
  useLanguage(engine, id, tag);
  const files = new Map([
    ...[...incidents, ...concepts].flatMap((shot) => stills(engine, { ...shot, folder })),
    ...incidents.flatMap((shot) => films(engine, { ...shot, folder }, shot.film)),
  ]);
  if (tag === 'en') {
    const { light, dark } = pictures(engine, id, about.moment);
    files.set(`sims/${id}/${id}.png`, light).set(`sims/${id}/${id}-dark.png`, dark);
  }
  const strips = about.runs.map(({ link }, i) =>
    picturesOfStrip(engine, id, link).map(({ png, ...frame }, j) => {
      const file = `runs/${folder}${i + 1}-${j + 1}.png`;
      files.set(`sims/${id}/${file}`, png);
      return { ...frame, file };
    }),
  );
  for (const [path, content] of files) put(`dist/${path}`, content);
  // A concept that has moved to another sim keeps its picture's name, so only strips are removed.
  for (const path of before?.files ?? []) if (path.startsWith('sims/') && !files.has(path)) rmSync(join(root, 'dist', path), { force: true });
  put(recordOf(id, tag), JSON.stringify({ stamp, files: [...files.keys()], strips }));
}

// Plays one sim's story and renders its images in one language. Both are slow, so build/site/ records a hash of the
// inputs, and the work is skipped while the hash matches.

import { exists, json, put, remove } from '../common/files.mjs';
import { playStory, readStory } from '../engine/story.mjs';
import { useLanguage } from '../i18n/languages.mjs';
import { ENGLISH } from '../i18n/locale.mjs';
import { completeTable } from '../i18n/tables.mjs';
import { coverShot, loadConcepts } from '../site/concepts.mjs';
import { loadIncidents } from '../site/incidents.mjs';
import { pictures } from './pictures.mjs';
import { renderScenario, renderScene, stepShot } from './scenes.mjs';
import { hashOf } from './source-hashes.mjs';

/**
 * @typedef {import('../../module/engine').Engine} Engine
 * @typedef {import('../site/pages.mjs').Site} Site
 * @typedef {import('../site/path.mjs').Sim} Sim
 * @typedef {import('../i18n/locale.mjs').Locale} Locale
 */

const cacheFile = (id, tag, kind) => `build/site/${tag}/${id}-${kind}.json`;
/** Lists the images in the site's output folder. */
const pictureRecord = (site, id, tag) => cacheFile(id, tag, `pictures-in-${site.dist.replace(/\W/g, '-')}`);
const readCache = (file) => (exists(file) ? json(file) : undefined);

/** Hashes everything that a sim's story or images in one language depend on, including `extra`. */
function inputHash(site, sim, { tag, shared }, extra) {
  const stageStrings = Object.entries(shared).filter(([key]) => /^(@|stage\.)/.test(key));
  return hashOf([site.sourceHashes[sim.id], JSON.stringify([completeTable(sim.id, tag), stageStrings, extra])]);
}

/**
 * A quick build plays no story, so it gets only those that are up to date.
 * @type {(engine: Engine, site: Site, sim: Sim, locale: Locale) => import('../engine/story.mjs').Story | undefined}
 */
export function cachedStory(engine, site, sim, locale) {
  const file = cacheFile(sim.id, locale.tag, 'story');
  const hash = inputHash(site, sim, locale);
  if (readCache(file)?.hash !== hash) {
    if (site.quick) return undefined;
    useLanguage(engine, sim.id, locale.tag);
    put(file, JSON.stringify({ hash, story: readStory(engine, sim.id) }));
  }
  return readCache(file).story;
}

/**
 * Whether a sim's images have been drawn in that language since the sim last changed. A changed translation keeps the
 * old images until they are redrawn.
 * @type {(site: Site, sim: Sim, tag: string) => boolean}
 */
export function isDrawn(site, sim, tag) {
  const entry = readCache(pictureRecord(site, sim.id, tag));
  return entry?.sourceHash === site.sourceHashes[sim.id] && exists(`${site.dist}/${entry.files.at(-1)}`);
}

/** The scenarios of a sim that the site shows, each once. */
function scenarioShots(site, sim) {
  const concepts = loadConcepts(site.sims, ENGLISH);
  const shots = [...loadIncidents(site.sims, ENGLISH), ...concepts].map(({ shot }) => shot);
  const own = [...shots, coverShot(sim)].filter((shot) => shot?.sim === sim.id && shot.run);
  return [...new Map(own.map((shot) => [shot.name, shot])).values()];
}

/**
 * Writes the images into the output folder, unless they are up to date. Returns how many it drew.
 * @type {(engine: Engine, site: Site, sim: Sim, locale: Locale) => number}
 */
export function draw(engine, site, sim, locale) {
  const { tag, folder } = locale;
  const { id, about } = sim;
  const record = pictureRecord(site, id, tag);
  const shots = site.copy ? [] : scenarioShots(site, sim);
  const hasStoryboard = site.copy?.storyboards ?? true;
  const hash = inputHash(site, sim, locale, [
    about.moment,
    hasStoryboard,
    shots.map(({ name, run }) => [name, run.link]),
  ]);
  const previous = readCache(record);
  if (previous?.hash === hash && previous.files.every((path) => exists(`${site.dist}/${path}`))) return 0;

  useLanguage(engine, id, tag);
  const files = shots.flatMap((shot) => renderScenario(engine, shot, folder));
  for (const step of hasStoryboard ? playStory(engine, id) : [])
    files.push(...renderScene(engine, stepShot(sim, step), folder, { wide: !site.copy }));
  if (locale.isEnglish) {
    const { light, dark } = pictures(engine, id, about.moment);
    files.push([`sims/${id}/${id}.png`, light], [`sims/${id}/${id}-dark.png`, dark]);
  }
  const paths = files.map(([path]) => path);
  // If this is interrupted, the next build must redraw these images, and still know which ones to remove.
  put(record, JSON.stringify({ files: [...(previous?.files ?? []), ...paths] }));
  for (const [path, content] of files) put(`${site.dist}/${path}`, content);
  for (const path of previous?.files ?? []) if (!paths.includes(path)) remove(`${site.dist}/${path}`);
  put(record, JSON.stringify({ hash, sourceHash: site.sourceHashes[id], files: paths }));
  return files.length;
}

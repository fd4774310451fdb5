// Renders a sim's whole scene, without its title, sentence or settings, for the front page, glossary and lessons.

import { fill } from '../common/template.mjs';
import { openLink } from '../engine/engine.mjs';
import { joinSentences } from '../i18n/locale.mjs';
import { smallPng } from './png.mjs';

// In CSS pixels. `top` is the height of the header that sims/stage/raster/still.cpp draws above the scene.
const NARROW = { width: 400, top: 98 };
const WIDE = { width: 680, top: 76 };
const HEIGHT = 320;

const PIXEL_RATIO = 2;
const MAX_COLORS = 72;

/**
 * @typedef {import('../../module/engine').Engine} Engine
 * @typedef {import('../site/path.mjs').Sim} Sim
 * @typedef {{ id: string, name: string, sentence: string, link: string, afterward?: string, source?: { title: string, url: string } }} Run
 *   A scenario in about.json.
 * @typedef {{ sim: string, name: string, title: string, caption: string, url: string, run?: Run, at?: number }} Shot
 *   A moment in a sim, which is the result of a story step unless it has a `run`. `name` is part of its file names, `url`
 *   is relative to the front page, and `at` is the time to show in seconds (by default, the end of the run).
 * @typedef {[path: string, content: Buffer]} File
 */

/** @type {(sim: Sim, step: import('../engine/story.mjs').Step) => Shot} */
export const stepShot = ({ id }, step) => ({
  sim: id,
  name: `story-${step.id}`,
  title: step.title,
  caption: joinSentences([step.question, step.result]), // a result may start by answering the question
  url: `sims/${id}/main.html${step.link}`,
});

/** @type {(sim: Sim, runId: string, at?: number) => Shot} */
export function scenarioShot({ id, about }, runId, at) {
  const run = about.runs.find((each) => each.id === runId);
  if (!run) throw new Error(`shell-html/data refers to the scenario "${runId}" of ${id}, which doesn't exist`);
  return {
    sim: id,
    name: at === undefined ? runId : `${runId}-${Math.round(1000 * at)}`,
    title: run.name,
    caption: run.sentence,
    url: `sims/${id}/main.html${run.link}&play=1`,
    run,
    at,
  };
}

// Lessons use only the narrow images. Those stay in the sim's folder, which authors copy into their books.
const narrowPath = ({ sim, name }, folder) => `sims/${sim}/runs/${folder}${name}`;
const widePath = ({ sim, name }, folder) => `pictures/${folder}${sim}-${name}`;

/**
 * The HTML for a shot's image. `from` is the page's folder, and `wide` uses the wide image where there is room for it.
 * @type {(shot: Shot, locale: { folder: string }, options?: { alt?: string, from?: string, wide?: boolean }) => string}
 */
export function sceneHtml(shot, { folder }, { alt = '', from = '', wide = false } = {}) {
  const relative = (path) => (path.startsWith(from) ? path.slice(from.length) : from.replace(/[^/]+/g, '..') + path);
  const wideSources = wide
    ? fill('scene-wide.html', { path: relative(widePath(shot, folder)), width: WIDE.width, height: HEIGHT }).trim()
    : '';
  const path = relative(narrowPath(shot, folder));
  return fill('scene.html', { wideSources, path, width: NARROW.width, height: HEIGHT, alt }).replace(/\n\s*/g, '');
}

/**
 * Renders what the engine currently shows, in both themes: narrow, and also wide unless `wide` is false.
 * @type {(engine: Engine, shot: Shot, folder: string, options?: { wide?: boolean }) => File[]}
 */
export const renderScene = (engine, shot, folder, { wide = true } = {}) =>
  [[NARROW, narrowPath(shot, folder)], ...(wide ? [[WIDE, widePath(shot, folder)]] : [])].flatMap(([size, path]) =>
    [false, true].map((dark) => {
      const { width, data } = engine.picture(size.width, PIXEL_RATIO, dark, true);
      const [start, end] = [size.top, size.top + HEIGHT].map((y) => 4 * width * y * PIXEL_RATIO);
      const png = smallPng({ width, height: HEIGHT * PIXEL_RATIO, data: data.subarray(start, end) }, MAX_COLORS);
      return [`${path}${dark ? '-dark' : ''}.png`, png];
    }),
  );

/** @type {(engine: Engine, shot: Shot, folder: string) => File[]} */
export function renderScenario(engine, shot, folder) {
  const { sim, run, at } = shot;
  openLink(engine, sim, run.link);
  if (engine.controls().some(({ id }) => id === 'explore')) engine.set('explore', false);
  if (at > engine.end()) throw new Error(`The scenario "${run.id}" of ${sim} ends before ${at} s`);
  if (at !== undefined) engine.seek(at);
  return renderScene(engine, shot, folder);
}

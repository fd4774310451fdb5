// Writes each sim's own pages: main.html, and offline.html, which has everything inlined.

import { gzipSync } from 'node:zlib';
import { loadAbout } from '../common/about.mjs';
import { bundle } from '../common/bundle.mjs';
import { json, put } from '../common/files.mjs';
import { withHashedNames } from '../common/hashed-names.mjs';
import { withProgress } from '../common/progress.mjs';
import { fill } from '../common/template.mjs';
import { inlineFontRules } from '../common/typeface.mjs';
import { openLink, expandLink } from '../engine/engine.mjs';
import { offlineTables } from '../i18n/languages.mjs';
import { englishTable } from '../i18n/tables.mjs';
import { measurePrintHeight } from '../images/pictures.mjs';
import { glossaryHtml } from '../site/words.mjs';
import { offlinePartOf } from '../splitter/split.mjs';
import { firstScreen } from './first-screen.mjs';
import { licences } from './licences.mjs';
import { WRITE_A_NODE } from './workbench.mjs';

/**
 * @typedef {import('./shared-files.mjs').Target} Target
 * @typedef {import('./shared-files.mjs').SharedFiles} SharedFiles
 * @typedef {ReturnType<typeof describeSims>[number]} Sim
 */

/**
 * Every sim in the module, with its controls, its lesson and its first screen.
 * @param {import('../../module/engine').Engine} engine
 * @param {{ quick?: boolean }} options  `quick` doesn't play the scenarios, so it misses mistakes in their commands
 */
export function describeSims(engine, { quick = false } = {}) {
  const { version } = json('package.json');
  return Array.from(withProgress('Opening the sims', JSON.parse(engine.simIds())), (id) => {
    const about = loadAbout(id);
    if (!about.drawHeight) {
      const file = `sims/${id.replaceAll('-', '_')}/about.json`;
      console.warn(`    ${file} lacks "drawHeight": the height at which the controls begin, at a width of 700 px`);
    }
    // Expand each scenario's link, but keep the original as `short`, by which the page recognizes the scenario.
    for (const run of about.runs ?? [])
      Object.assign(run, { short: run.link, link: expandLink(engine, id, run.link, { play: !quick }) });
    openLink(engine, id, '');
    const controls = JSON.parse(engine.controls()).map(({ rect: _, ...control }) => control);
    const sim = { id, title: englishTable(id).title, version, controls, about };
    return { ...sim, ...firstScreen(engine, sim), printHeight: measurePrintHeight(engine, id) };
  });
}

/**
 * @param {Target} target
 * @param {SharedFiles} shared
 * @param {Sim} sim
 * @param {{ id: string, title: string }} [next]  the next sim on the path, unless this is the last
 */
export function writeMainPage({ dist }, { names }, sim, next) {
  const html = fill('sim.html', {
    ...commonValues(sim),
    ...sim.early,
    nextId: next?.id ?? '',
    nextTitle: next?.title ?? '',
    nextProblem: englishTable('shared')[`path.${sim.id}.next`] ?? '',
    lab: sim.about.lab ? ' data-lab' : '',
    ownStyle: sim.id === WRITE_A_NODE ? '\n    <link rel="stylesheet" href="../shared/workbench.css">' : '',
    page: sim.page(true),
  });
  put(`${dist}/sims/${sim.id}/main.html`, withHashedNames(html, names).replace(/ *<!--.*?-->\n/g, ''));
}

/**
 * @param {Target} target
 * @param {SharedFiles} shared
 * @param {import('./shared-files.mjs').Module} module
 * @param {Sim[]} sims
 */
export async function writeOfflinePages({ buildFolder, dist, minify }, { files, define, workbench }, module, sims) {
  const bundlePageScript = async (extraDefines) =>
    inlineScript(await bundle('web/page/page.ts', { minify, define: { ...define, ...extraDefines } }));
  const style = (await bundle('web/page/page.css', { minify })) + (await inlineFontRules());
  const withoutEditor = {
    style,
    licences: licences(buildFolder),
    ownModule: '',
    script: await bundlePageScript({ MAY_EDIT: false }),
  };
  const withEditor = {
    style: style + files['workbench.css'],
    licences: licences(buildFolder, { withEditor: true }),
    ownModule: workbench.inlineModule,
    script: await bundlePageScript(workbench.define),
  };
  const pack = (contents, level) => gzipSync(contents, { level }).toString('base64');
  const partOf = ({ id }) => module.parts[`${offlinePartOf(id)}.wasm`];
  const unsplit = sims.every(partOf) ? undefined : pack(module.wasm, 6);
  for (const sim of withProgress('Writing the offline pages', sims)) {
    const tables = { ...offlineTables(sim.id), [`en/lessons/${sim.id}`]: englishScenarios(sim.id) };
    const html = fill('offline.html', {
      ...commonValues(sim),
      ...(sim.id === WRITE_A_NODE ? withEditor : withoutEditor),
      page: sim.page(false),
      languages: pack(JSON.stringify(tables), 9),
      wasm: unsplit ?? pack(partOf(sim), 9),
      engine: inlineScript(module.script),
    });
    put(`${dist}/sims/${sim.id}/offline.html`, html);
  }
}

/** @param {Sim} sim */
const commonValues = ({ id, title, height, printHeight, about, earlyWords }) => ({
  id,
  title,
  heights: `${height} ${printHeight}`,
  sentence: about.sentence,
  terms: glossaryHtml(id, about),
  scenarios: inlineJson(scenarioOutlines(about)),
  earlyWords: inlineJson(earlyWords),
});

/** @returns {import('../../page/lesson').ScenarioOutline[]} */
const scenarioOutlines = ({ runs }) =>
  runs.map((run) => ({
    link: run.link,
    parameters: run.short,
    followUp: runs.findIndex(({ id }) => id === run.then),
    captionTimes: (run.captions ?? []).map(({ at }) => at),
    source: run.source,
  }));

const englishScenarios = (id) =>
  Object.fromEntries(Object.entries(englishTable(`lessons/${id}`)).filter(([key]) => key.startsWith('runs.')));

const inlineJson = (data) => JSON.stringify(data).replaceAll('<', '\\u003c');

const inlineScript = (code) => code.replace(/<(?=\/script|!--)/gi, '\\x3c');

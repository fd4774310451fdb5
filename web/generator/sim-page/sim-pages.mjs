// Writes each sim's own pages: main.html, and offline.html, which has everything inlined.

import { gzipSync } from 'node:zlib';
import { loadAbout } from '../common/about.mjs';
import { bundle } from '../common/bundle.mjs';
import { json, list, put, remove } from '../common/files.mjs';
import { withHashedNames } from '../common/hashed-names.mjs';
import { withProgress } from '../common/progress.mjs';
import { fill, inlineJson } from '../common/template.mjs';
import { inlineFontRules } from '../common/typeface.mjs';
import { expandLink, loadEngines, openLink, readFont } from '../engine/engine.mjs';
import { offlineTables, writeLanguages } from '../i18n/languages.mjs';
import { englishTable, SIM_IDS } from '../i18n/tables.mjs';
import { measurePrintHeight } from '../images/pictures.mjs';
import { glossaryHtml } from '../site/words.mjs';
import { findNeighbors } from '../site/path.mjs';
import { firstScreen } from './first-screen.mjs';
import { findLimits } from './limits.mjs';
import { licences } from './licences.mjs';
import { writeModule } from './modules.mjs';
import { writeSharedFiles } from './shared-files.mjs';
import { WRITE_A_NODE } from './workbench.mjs';

/**
 * @typedef {import('./shared-files.mjs').Target} Target
 * @typedef {import('./shared-files.mjs').SharedFiles} SharedFiles
 * @typedef {ReturnType<typeof describeSim> & import('./modules.mjs').Module} Sim
 */

/**
 * Writes the main.html of these sims and every file that it loads, and removes the other sims.
 * @param {Target} target
 * @param {string[]} ids
 * @param {{ quick?: boolean }} options  `quick` doesn't play the scenarios, so it misses mistakes in their commands.
 *   It also doesn't offer an offline page, since none follows.
 */
export async function writeSimPages(target, ids, { quick = false } = {}) {
  const engines = await loadEngines(target.buildFolder, ids);
  const sims = Array.from(withProgress('Opening the sims', ids), (id) => ({
    ...describeSim(engines[id], id, quick),
    ...writeModule(target, id),
  }));
  // An earlier build may have had other sims, or been interrupted in put().
  for (const id of SIM_IDS) if (!ids.includes(id)) remove(`${target.dist}/sims/${id}`);
  for (const path of list(target.dist, { recursive: true })) {
    if (path.includes('.unfinished-')) remove(`${target.dist}/${path}`);
  }
  const shared = await writeSharedFiles(target, sims);
  writeLanguages(ids, target.dist);
  for (const sim of sims)
    writeMainPage(target, shared, sim, { next: findNeighbors(sims, sim.id).next, hasOfflinePage: !quick });
  return { sims, shared };
}

/**
 * A sim's controls, its lesson and its first screen.
 * @param {import('../../module/engine').Engine} engine
 * @param {string} id
 * @param {boolean} quick
 */
function describeSim(engine, id, quick) {
  const about = loadAbout(id);
  if (!about.drawHeight) {
    const file = `sims/${id.replaceAll('-', '_')}/about.json`;
    console.warn(`    ${file} lacks "drawHeight": the height at which the controls begin, at a width of 700 px`);
  }
  // Expand each scenario's link, but keep the original as `short`, by which the page recognizes the scenario.
  for (const run of about.runs)
    Object.assign(run, { short: run.link, link: expandLink(engine, id, run.link, { play: !quick }) });
  const limits = findLimits(engine, id);
  openLink(engine, id, '');
  const controls = engine.controls().map(({ rect: _, ...control }) => ({
    ...control,
    limitedBy: limits.get(control.id),
  }));
  const sim = { id, title: englishTable(id).title, version: json('package.json').version, controls, about };
  return { ...sim, ...firstScreen(engine, sim), printHeight: measurePrintHeight(engine, id) };
}

/**
 * @param {Target} target
 * @param {SharedFiles} shared
 * @param {Sim} sim
 * @param {{ next?: { id: string, title: string }, hasOfflinePage: boolean }} links  The last sim on the path has no `next`.
 */
function writeMainPage({ dist }, { names }, sim, { next, hasOfflinePage }) {
  const html = fill('sim.html', {
    ...commonValues(sim),
    ...sim.early,
    moduleName: sim.moduleName,
    scriptName: sim.scriptName,
    offlineLink: hasOfflinePage ? ' <a href="offline.html">Open the offline version</a>' : '',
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
 * @param {Sim[]} sims
 */
export async function writeOfflinePages({ buildFolder, dist, minify }, { files, define, workbench }, sims) {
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
  const pack = (contents) => gzipSync(contents, { level: 9 }).toString('base64');
  for (const sim of withProgress('Writing the offline pages', sims)) {
    const tables = { ...offlineTables(sim.id), [`en/lessons/${sim.id}`]: englishScenarios(sim.id) };
    const html = fill('offline.html', {
      ...commonValues(sim),
      ...(sim.id === WRITE_A_NODE ? withEditor : withoutEditor),
      page: sim.page(false),
      languages: pack(JSON.stringify(tables)),
      font: pack(readFont(buildFolder)),
      wasm: pack(sim.wasm),
      engine: inlineScript(sim.script),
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
  terms: glossaryHtml(englishTable(id), about),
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

const inlineScript = (code) => code.replace(/<(?=\/script|!--)/gi, '\\x3c');

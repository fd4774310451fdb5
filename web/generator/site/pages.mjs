// Generates the site in every language: the lessons, gallery, concept pages and chapter, along with their images.

import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { ANSWER_KEY, FRAME_SCRIPT } from '../../package/npm/copy/select.mjs';
import { bundle } from '../common/bundle.mjs';
import { put, root, text } from '../common/files.mjs';
import { withHashedNames } from '../common/hashed-names.mjs';
import { withProgress } from '../common/progress.mjs';
import { linkedFontRules } from '../common/typeface.mjs';
import { loadEngines, openLink } from '../engine/engine.mjs';
import { listStory } from '../engine/story.mjs';
import { useLanguage } from '../i18n/languages.mjs';
import { ENGLISH, Locale } from '../i18n/locale.mjs';
import { localizedPath, localizePage } from '../i18n/page-language.mjs';
import { LANGUAGES } from '../i18n/tables.mjs';
import { LAST_BUILD } from '../i18n/translating.mjs';
import { cachedStory, isDrawn } from '../images/drawing.mjs';
import { drawAll } from '../images/render-workers.mjs';
import { sourceHashes } from '../images/source-hashes.mjs';
import { chapter } from './chapter.mjs';
import { conceptPages } from './concepts.mjs';
import { writeContents } from './contents.mjs';
import { gallery } from './gallery.mjs';
import { answerKeyHtml, lessonHtml, lessonMarkdown } from './lesson.mjs';
import { metadata } from './metadata.mjs';
import { PARAMETERS_PAGE, parametersHtml } from './parameters.mjs';
import { findNeighbors, simsInOrder } from './path.mjs';
import { addPreviews } from './previews.mjs';
import { labHtml, resultsHtml, sheetHtml, studentsHtml } from './students.mjs';

/**
 * @typedef {import('./path.mjs').Sim} Sim
 * @typedef {import('../../module/engine').Engine} Engine
 * @typedef {import('../engine/engine.mjs').Engines} Engines
 * @typedef {{ ids: string[], lessonTags: string[], storyboards: boolean, offline: boolean }} CopyPlan
 *   What a copy needs: its sims, the languages of its lessons, whether they have pictures, and whether it has offline pages.
 * @typedef {{ names: Record<string, string>, minify: boolean, buildFolder: string, dist: string, siteUrl?: string, quick?: boolean, copy?: CopyPlan }} Settings
 *   `names` maps each shared file to its hashed name. With `copy`, the site is only its sims folder.
 * @typedef {Settings & { sims: Sim[], sourceHashes: Record<string, string> }} Site
 */

/**
 * Writes the site's scripts and styles. Returns the Site, and saves a full one as LAST_BUILD, so that images and
 * translations can be updated later.
 * @type {(sims: Sim[], settings: Settings) => Promise<Site>}
 */
export async function prepareSite(sims, settings) {
  const { minify, dist } = settings;
  const site = {
    ...settings,
    // The site is saved as JSON, and needs neither a sim's module nor its first screen.
    sims: sims.map(({ wasm, script, page, early, earlyWords, about, ...sim }) => ({
      ...sim,
      about: { ...about, activities: about.activities.map(withExperimentLink) },
      transcript: about.lab ? text(`labs/transcripts/${sim.id}.txt`) : undefined,
    })),
    sourceHashes: sourceHashes(sims.map(({ id }) => id)),
  };
  const engines = await enginesOf(site);
  for (const sim of withProgress('Playing the stories', site.sims))
    sim.story = cachedStory(engines[sim.id], site, sim, ENGLISH);
  if (site.copy) return site;
  put(`${dist}/.nojekyll`, ''); // keeps GitHub Pages from running Jekyll on the files
  for (const name of ['gallery', 'chapter']) {
    const fontRules = name === 'gallery' ? await linkedFontRules('sims/shared/') : ''; // the chapter has reading.css
    put(`${dist}/${name}.css`, (await bundle(`shell-html/styles/${name}.css`, { minify })) + fontRules);
    put(`${dist}/${name}.js`, await bundle(`web/site/${name}.ts`, { minify }));
  }
  if (site.quick) return site;
  put(LAST_BUILD, JSON.stringify(site));
  utimesSync(join(root, LAST_BUILD), new Date(), new Date()); // put() leaves an unchanged file alone
  return site;
}

/** @type {(site: Site) => Promise<Engines>} */
export const enginesOf = ({ buildFolder, sims }) =>
  loadEngines(
    buildFolder,
    sims.map(({ id }) => id),
  );

/** If an activity takes place in an experiment from its first move on, the link that sets it up opens that. */
function withExperimentLink(activity) {
  const { begin = '', play: [first = [], second = []] = [] } = activity;
  if (first.join() !== 'set,explore,true' || second[1] !== 'question') return activity;
  return { ...activity, begin: `${begin ? `${begin}&` : '?'}question=${second[2]}`, opensExperiment: true };
}

/**
 * Renders the images for the given languages, then writes the pages for all languages. Every main.html must already
 * exist.
 * @type {(site: Site, tags: string[]) => Promise<void>}
 */
export async function writeSite(site, tags) {
  if (tags.length) console.log(`    Drew ${await drawAll(site, tags)} pictures (${tags.join(', ')})`);
  const engines = await enginesOf(site);
  const pageTags = site.copy?.lessonTags ?? Object.keys(LANGUAGES);
  for (const tag of withProgress('Writing the pages in each language', pageTags)) await writePages(engines, site, tag);
  // Link previews are made from the English pictures.
  if (site.sims.every((sim) => isDrawn(site, sim, 'en')))
    await addPreviews(join(root, site.dist), simsInOrder(site.sims), {
      site: site.siteUrl,
    });
  writeContents({ ...site, sims: site.sims.map((sim) => withTasks(engines[sim.id], sim, 'en')) });
}

/** @type {(engines: Engines, site: Site, tag: string) => Promise<void>} */
export async function writePages(engines, site, tag) {
  for (const [path, content] of await renderPages(engines, site, tag)) put(`${site.dist}/${path}`, content);
}

/**
 * Renders a language's pages as [path, content] pairs. They use the English images until their own have been rendered.
 * @type {(engines: Engines, site: Site, tag: string) => Promise<[path: string, content: string][]>}
 */
export async function renderPages(engines, site, tag) {
  const imageTag = site.sims.every((sim) => isDrawn(site, sim, tag)) ? tag : 'en';
  const locale = new Locale(tag, imageTag);
  const sims = site.sims.map((sim) => ({
    ...locale.translate(sim),
    ...translatedLabels(engines[sim.id], sim, tag),
    story: sim.story && translatedStory(sim.story, cachedStory(engines[sim.id], site, sim, locale) ?? sim.story),
    hasPictures: isDrawn(site, sim, imageTag),
  }));
  const lessons = sims.map((sim) => ({ ...sim, ...findNeighbors(sims, sim.id, locale) }));
  const homework = lessons.map((sim) => withTasks(engines[sim.id], sim, tag));
  const pages = [
    ...(site.copy ? [] : pagesAroundSims(sims, locale)),
    ['sims/shared/results.html', resultsHtml(homework, locale)],
    ...sims.filter(({ transcript }) => transcript).map((sim) => [`sims/${sim.id}/lab.html`, labHtml(sim, locale)]),
    ...lessons.map((sim) => [`sims/${sim.id}/${ANSWER_KEY}`, answerKeyHtml(sim, sim.about, locale)]),
    ...sims.map((sim) => [`sims/${sim.id}/${PARAMETERS_PAGE}`, parametersHtml(sim, locale)]),
    ...homework.flatMap((sim) => [
      [`sims/${sim.id}/index.html`, lessonHtml(sim, sim.about, locale)],
      [`sims/${sim.id}/students.html`, studentsHtml(sim, sim.about, locale)],
      [`sims/${sim.id}/sheet.html`, sheetHtml(sim, sim.about, locale)],
    ]),
  ];
  const script = await bundle('web/site/language.ts', { minify: site.minify });
  const files = pages.map(([path, html]) => [
    localizedPath(path, tag),
    localizePage(withHashedNames(html, site.names), { path, locale, script }),
  ]);
  return [...files, ...(locale.isEnglish ? homework.flatMap(courseToolFiles) : [])];
}

const pagesAroundSims = (sims, locale) => [
  ['index.html', gallery(sims, locale)],
  ['chapter.html', chapter(sims, locale)],
  ...conceptPages(sims, locale),
];

/** A quick build plays no stories, but homework needs the same puzzles and task numbers as in any other build. */
function withTasks(engine, sim, tag) {
  if (sim.story) return sim;
  useLanguage(engine, sim.id, tag);
  return { ...sim, story: listStory(engine, sim.id) };
}

/** A sim's controls and experiments in one language. Only the engine knows their labels. */
function translatedLabels(engine, sim, tag) {
  useLanguage(engine, sim.id, tag);
  openLink(engine, sim.id, '');
  const translated = engine.controls();
  const controls = sim.controls.map((control) => {
    const { label, optionLabels } = translated.find(({ id }) => id === control.id);
    return { ...control, label, optionLabels };
  });
  const experiments = engine
    .page()
    .panes.filter((pane) => pane?.words)
    .map(({ id, words }) => ({ id, title: words }));
  return { controls, experiments };
}

/** A translated story that keeps the English terms and links, so that every language shows a term at the same moment. */
const translatedStory = (english, { steps, recap, goals }) => ({
  steps: english.steps.map(({ terms, resultTerms, link }, i) => ({ ...steps[i], terms, resultTerms, link })),
  recap,
  goals,
});

const courseToolFiles = (sim) => [
  [`sims/${sim.id}/metadata.json`, `${JSON.stringify(metadata(sim, sim.about), null, 2)}\n`],
  [
    `sims/${sim.id}/${FRAME_SCRIPT}`,
    text('web/host/frame.js').replace('canvasHeight = 0', `canvasHeight = ${sim.suggestedHeight}`),
  ],
  [`sims/${sim.id}/index.md`, lessonMarkdown(sim, sim.about)],
];

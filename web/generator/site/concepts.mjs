// Renders a page for each term, with its definition and the moment in a sim that shows it.

import { inline } from '../common/markdown.mjs';
import { escapeHtml } from '../common/template.mjs';
import { scenarioShot, sceneHtml, stepShot } from '../images/scenes.mjs';
import { conceptData } from './concept-data.mjs';
import { figureHtml } from './figure.mjs';
import { puzzlesOf } from './homework.mjs';
import { requireSim, simsInOrder } from './path.mjs';
import { storyMarkdown } from './storyboard.mjs';

/**
 * @typedef {import('./path.mjs').Sim} Sim
 * @typedef {import('../i18n/locale.mjs').Locale} Locale
 * @typedef {import('../images/scenes.mjs').Shot} Shot
 * @typedef {import('./concept-data.mjs').ConceptData} ConceptData
 * @typedef {ConceptData & { name: string, heading: string, means: string, spellings: string[], shot?: Shot }} Concept
 *   `name`, `heading`, `means` and `spellings` are translated.
 */

/**
 * The step of a sim's story that marks a term, preferring one whose result names it. A puzzle doesn't count, because
 * its picture, its caption and its link would give away the solution.
 * @type {(concept: ConceptData, sim: Sim) => Shot | undefined}
 */
function storyShot({ term, also }, sim) {
  const spellings = [term, ...also].map((spelling) => spelling.toLowerCase());
  const isSpelling = (marked) => spellings.includes(marked.toLowerCase());
  const puzzles = puzzlesOf(sim);
  const steps = (sim.story?.steps ?? []).filter((step) => !puzzles.includes(step));
  const step =
    steps.find(({ resultTerms }) => resultTerms.some(isSpelling)) ?? steps.find(({ terms }) => terms.some(isSpelling));
  return step && stepShot(sim, step);
}

/** @type {(concept: ConceptData, sim: Sim) => Shot | undefined} */
const shotInOwnSim = (concept, sim) =>
  storyShot(concept, sim) ?? (concept.run ? scenarioShot(sim, concept.run, concept.at) : undefined);

/**
 * The moment that shows a term. Its own sim, scenario and figure come before a passing mention in another story.
 * @type {(concept: ConceptData, sims: Sim[]) => Shot | undefined}
 */
export function findShot(concept, sims) {
  const own = concept.sim && shotInOwnSim(concept, requireSim(sims, concept.sim));
  if (own || concept.figure) return own;
  return sims.map((sim) => storyShot(concept, sim)).find(Boolean);
}

/**
 * The picture that stands for a sim: the moment that shows its first term in concepts.json, or else its first scenario.
 * @type {(sim: Sim) => Shot}
 */
export function coverShot(sim) {
  const concept = conceptData().find((each) => each.sim === sim.id);
  return (concept && shotInOwnSim(concept, sim)) ?? scenarioShot(sim, sim.about.runs[0].id);
}

/**
 * Loads the terms in one language, in its alphabetical order.
 * @type {(sims: Sim[], locale: Locale) => Concept[]}
 */
export function loadConcepts(sims, locale) {
  const ordered = simsInOrder(sims, locale);
  return conceptData()
    .map((concept) => {
      const entry = locale.glossary.find(({ english }) => english === concept.term);
      const [name, means] = ['term', 'means'].map((key) => entry?.[key] ?? locale.say(`concept.${concept.id}.${key}`));
      const shot = findShot(concept, ordered);
      const heading = concept.keepCase ? name : name[0].toUpperCase() + name.slice(1);
      return { ...concept, name, heading, means, spellings: entry?.also ?? [], shot, sim: shot?.sim ?? concept.sim };
    })
    .sort((a, b) => a.name.localeCompare(b.name, locale.locale));
}

/** @type {(concepts: Concept[], folder: string) => string} */
export const conceptLinks = (concepts, folder) =>
  concepts.map(({ id, name }) => `<li><a href="${folder}${id}.html">${escapeHtml(name)}</a></li>`).join('\n');

/** @type {(sims: Sim[], locale: Locale) => [path: string, html: string][]} */
export function conceptPages(sims, locale) {
  const [concepts, ordered] = [loadConcepts(sims, locale), simsInOrder(sims, locale)];
  return concepts.map((concept) => {
    const { id, term, name, heading, means } = concept;
    const sim = ordered.find((each) => each.id === concept.sim);
    const englishTerm = locale.markdown('all.english_term', {
      term: `<span lang="en" translate="no">${escapeHtml(term)}</span>`,
    });
    const related = concepts.filter((other) => other !== concept && other.sim === concept.sim);
    const page = locale.fill('concept.html', {
      heading,
      original: name.toLowerCase() === term.toLowerCase() ? '' : ` <small>${englishTerm}</small>`,
      means,
      figure: illustration(concept, sim, locale),
      sim: sim ? locale.fill('concept-sim.html', sim) : '',
      related: conceptLinks(related, ''),
    });
    return [`concepts/${id}.html`, page];
  });
}

/** @type {(concept: Concept, sim: Sim | undefined, locale: Locale) => string} */
function illustration(concept, sim, locale) {
  const { shot } = concept;
  if (!shot) return concept.figure ? figureHtml(concept, locale) : '';
  const alt = locale.say('concept.picture', { title: sim.title, moment: shot.title });
  return locale.fill('concept-moment.html', {
    scene: sceneHtml(shot, locale, { alt, from: 'concepts/', wide: true }),
    title: shot.title,
    caption: inline(storyMarkdown(shot.caption)),
    url: shot.url,
    action: locale.say(shot.run ? 'all.watch' : 'concept.open'),
  });
}

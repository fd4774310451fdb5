// A page for each concept in shell-html/concepts.json: one sentence, and the picture of a famous run.

import { json } from './files.mjs';
import { stopsOf } from './path.mjs';
import { addressOf, runOf, sceneHtml, stills } from './scenes.mjs';
import { escapeHtml, fill } from './template.mjs';

const FILE = 'shell-html/concepts.json';

/**
 * @typedef {import('./path.mjs').Sim} Sim
 * @typedef {import('./scenes.mjs').Shot & { term: string, means: string, caption?: string }} Concept
 *   `caption`: for a run whose own sentence cannot stand alone
 */

/** @type {(entry: { term: string }) => string} */
const idOf = ({ term }) => term.toLowerCase().replaceAll(' ', '-');

/** @type {(sim: string) => string[]} */
export const conceptIdsOf = (sim) => json(FILE).filter((entry) => entry.sim === sim).map(idOf);

/**
 * A term of the glossary has its meaning from there, so that a sim and this page say the same.
 * @type {(sims: Sim[]) => Concept[]}
 */
export function conceptsOf(sims) {
  const glossary = json('sims/glossary.json');
  return json(FILE).map((entry) => {
    const means = entry.means ?? glossary.find(({ term }) => term === entry.term)?.means;
    if (!means) throw new Error(`${FILE}: “${entry.term}” is not in sims/glossary.json, so it needs "means"`);
    return { ...entry, id: idOf(entry), means, run: runOf(sims, entry, FILE) };
  });
}

/**
 * Links in the order of the alphabet, as items of a list.
 * @type {(concepts: Concept[], folder: string) => string}
 */
export const conceptLinks = (concepts, folder) =>
  [...concepts]
    .sort((a, b) => a.id.localeCompare(b.id, 'en'))
    .map(({ id, term }) => `<li><a href="${folder}${id}.html">${escapeHtml(term)}</a></li>`)
    .join('\n');

/** @type {(engine: import('./scenes.mjs').Engine, sims: Sim[]) => import('./scenes.mjs').File[]} */
export function conceptPages(engine, sims) {
  const [concepts, stops] = [conceptsOf(sims), stopsOf(sims)];
  return concepts.flatMap((concept) => {
    const { id, term, means, sim, run } = concept;
    const { title, question } = stops.find((stop) => stop.id === sim);
    const pictures = stills(engine, concept);
    const page = fill('concept.html', {
      term: term[0].toUpperCase() + term.slice(1),
      means,
      sim,
      title,
      question,
      caption: concept.caption ?? run.sentence,
      address: addressOf(concept),
      scene: sceneHtml(concept, { alt: `${title}: ${run.name}`, up: '../' }),
      others: conceptLinks(concepts.filter((other) => other !== concept), ''),
    });
    return [[`concepts/${id}.html`, page], ...pictures];
  });
}

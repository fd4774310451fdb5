// The learning path (shell-html/data/path.json): the one order of the sims, which the front page, the recaps, the
// lessons and the chapter follow.

import { ENGLISH } from '../i18n/locale.mjs';
import { json } from '../common/files.mjs';
import { completeTable, SIM_IDS } from '../i18n/tables.mjs';

/**
 * @typedef {object} Sim
 * @property {string} id
 * @property {string} title
 * @property {string} moduleName  in the sim's folder
 * @property {string} scriptName  of Emscripten's script, in the shared folder
 * @property {object[]} controls
 * @property {{ sentence: string, explanation?: { puzzle: string }, assessment: { question: string }[], runs: import('../images/scenes.mjs').Run[] }} about
 * @property {import('../engine/story.mjs').Story} [story]
 * @property {{ id: string, title: string }[]} [experiments]
 * @property {string} [transcript]  the output of its lab
 */

/**
 * @typedef {Sim & { question: string, aliases?: string[] }} PathEntry  `aliases` are other names that people search for.
 * @typedef {{ previous?: PathEntry, next?: PathEntry }} Neighbors
 */

/**
 * The sections of the learning path. Sims that the file doesn't list go in a final section, and sims that
 * this build leaves out are skipped.
 * @param {Sim[]} sims
 * @returns {{ id: string, title: string, color: string, sims: PathEntry[] }[]}
 */
export function pathSections(sims, locale = ENGLISH) {
  const path = json('shell-html/data/path.json').map((part) => ({
    ...part,
    title: locale.say(`part.${part.id}.title`),
    sims: part.sims.map(({ id, aliases }) => ({ id, aliases, question: locale.shared[`path.${id}`] })),
  }));
  const listed = path.flatMap((part) => part.sims.map(({ id }) => id));
  const others = sims
    .filter(({ id }) => !listed.includes(id))
    .map(({ id, about }) => ({ id, question: about.sentence }));
  if (others.length) path.push({ id: 'more', title: locale.say('gallery.more_title'), color: 'blue', sims: others });
  const isLeftOut = ({ id }) => SIM_IDS.includes(id) && !sims.some((sim) => sim.id === id);
  return path.map((part) => ({
    ...part,
    sims: part.sims.filter((entry) => !isLeftOut(entry)).map((entry) => ({ ...requireSim(sims, entry.id), ...entry })),
  }));
}

/** @param {Sim[]} sims */
export const simsInOrder = (sims, locale = ENGLISH) => pathSections(sims, locale).flatMap((part) => part.sims);

/**
 * A sim's neighbors don't depend on which sims are built, because its recap leads up to one particular next sim.
 * @param {Sim[]} sims
 * @param {string} id
 * @returns {Neighbors}
 */
export function findNeighbors(sims, id, locale = ENGLISH) {
  const leftOut = SIM_IDS.filter((other) => !sims.some((sim) => sim.id === other)).map((other) => ({
    id: other,
    title: locale.shared[`title.${other}`],
    about: { sentence: completeTable(`lessons/${other}`, locale.tag).sentence },
  }));
  const ordered = simsInOrder([...sims, ...leftOut], locale);
  const index = ordered.findIndex((sim) => sim.id === id);
  return { previous: ordered[index - 1], next: ordered[index + 1] };
}

/** @param {Sim[]} sims */
export function requireSim(sims, id) {
  const sim = sims.find((each) => each.id === id);
  if (!sim) throw new Error(`shell-html/data refers to the sim "${id}", which doesn't exist`);
  return sim;
}

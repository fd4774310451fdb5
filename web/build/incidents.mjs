// The incidents with which the gallery begins: shell-html/incidents.json. Each is a famous run of a sim.

import { json } from './files.mjs';
import { addressOf, films, runOf, sceneHtml, stills } from './scenes.mjs';
import { fill } from './template.mjs';

const FILE = 'shell-html/incidents.json';

/**
 * @typedef {import('./path.mjs').Sim} Sim
 * @typedef {import('./scenes.mjs').Shot & { where: string, title: string, question: string, film: number[] }} Incident
 *   `film`: the first and the last second of its moving picture, which comes to rest as the still one
 */

/** @type {(sims: Sim[]) => Incident[]} */
const incidentsOf = (sims) => json(FILE).map((entry) => ({ ...entry, run: runOf(sims, entry, FILE), at: entry.at ?? entry.film[1] }));

/** @param {Sim[]} sims */
export const incidentCards = (sims) =>
  incidentsOf(sims)
    .map((incident) => fill('incident.html', { ...incident, address: addressOf(incident), scene: sceneHtml(incident) }))
    .join('');

/** @type {(engine: import('./scenes.mjs').Engine, sims: Sim[]) => import('./scenes.mjs').File[]} */
export const incidentPictures = (engine, sims) =>
  incidentsOf(sims).flatMap((incident) => [...stills(engine, incident), ...films(engine, incident, incident.film)]);

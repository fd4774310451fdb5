// Renders the front page: a live cluster, the five figures, the path and search. The incidents, the glossary and the
// list of lesson plans are on it too, and appear when a link leads to them.

import { SPECIFIED } from '../../package/npm/copy/select.mjs';
import { lessonMinutes, outlinesScript } from './homework.mjs';
import { escapeHtml } from '../common/template.mjs';
import { sceneHtml } from '../images/scenes.mjs';
import { conceptLinks, coverShot, loadConcepts } from './concepts.mjs';
import { figureIcon } from './figure-icons.mjs';
import { incidentCard, loadIncidents } from './incidents.mjs';
import { pathSections, requireSim } from './path.mjs';
import { searchIndex } from './search-index.mjs';

/** The sim beside the heading. Its first step breaks a database with one stroke. */
const LIVE_SIM = 'split-brain-scenario';

/** @type {(sims: import('./path.mjs').Sim[], locale: import('../i18n/locale.mjs').Locale) => string} */
export function gallery(sims, locale) {
  const sections = pathSections(sims, locale);
  const ordered = sections.flatMap((section) => section.sims);
  const [concepts, incidents] = [loadConcepts(sims, locale), loadIncidents(sims, locale)];
  const live = requireSim(sims, LIVE_SIM);
  const figureLink = (template, { id, title }) =>
    locale.fill(template, { id, title, shortTitle: locale.say(`gallery.short.${id}`), icon: figureIcon(id) }).trim();
  const isFigure = ({ id }) => SPECIFIED.includes(id);
  const stations = ({ id, title, color, sims: members }) =>
    members.map((sim, i) =>
      locale.fill('station.html', {
        ...sim,
        number: ordered.indexOf(sim) + 1,
        color,
        heading: i ? '' : `<h3 id="topic-${id}">${escapeHtml(title)}</h3>`,
        scene: sceneHtml(coverShot(sim), locale),
        figureLink: isFigure(sim) ? figureLink('station-figure.html', sim) : '',
      }),
    );
  const plan = (sim) =>
    `<li><a href="sims/${sim.id}/index.html">${escapeHtml(sim.title)}</a> · ${locale.html('teachers.minutes', { minutes: lessonMinutes(sim) })}</li>`;
  return locale.fill('gallery.html', {
    firstId: ordered[0].id,
    figures: ordered
      .filter(isFigure)
      .sort((a, b) => SPECIFIED.indexOf(a.id) - SPECIFIED.indexOf(b.id))
      .map((sim) => figureLink('figure-link.html', sim))
      .join('\n'),
    liveId: live.id,
    liveTitle: live.title,
    liveStep: `${live.id}/${live.story?.steps[0]?.id}`,
    index: searchIndex({ sims: ordered, concepts, incidents }, locale),
    stations: sections.flatMap(stations).join(''),
    incidents: incidents.map((incident) => incidentCard(incident, locale)).join(''),
    concepts: conceptLinks(concepts, 'concepts/'),
    plans: ordered.map(plan).join('\n'),
    teachers: locale.html('teachers.summary', {}, { plans: '#teachers', results: 'sims/shared/results.html' }),
    about: locale.html('gallery.about', {}, locale.legalLinks('sims/shared/')),
    outlines: outlinesScript(ordered),
    words: locale.scriptStrings('gallery'),
  });
}

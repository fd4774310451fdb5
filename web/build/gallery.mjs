// The front page: incidents, then all sims by their questions, then the concepts.

import { conceptLinks, conceptsOf } from './concepts.mjs';
import { incidentCards } from './incidents.mjs';
import { partsOf } from './path.mjs';
import { sceneHtml } from './scenes.mjs';
import { fill } from './template.mjs';

/** @param {import('./path.mjs').Sim[]} sims */
export function gallery(sims) {
  const concepts = conceptsOf(sims);
  const card = ({ id, title, question, about }, shows) => {
    const first = concepts.find(({ sim }) => sim === id);
    const scene = first ? sceneHtml(first) : '';
    return fill('card.html', { id, title, question, scene, minutes: about.minutes.typical, kind: id === shows ? ' shown' : '' });
  };
  const parts = partsOf(sims).map((part) => fill('part.html', { ...part, cards: part.sims.map((sim) => card(sim, part.shows)).join('') }));
  return fill('gallery.html', { incidents: incidentCards(sims), parts: parts.join(''), concepts: conceptLinks(concepts, 'concepts/') });
}

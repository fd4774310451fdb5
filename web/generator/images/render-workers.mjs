// Renders the site's images on all cores, with one job for each sim and language.

import { mapInThreads } from '../common/threads.mjs';
import { loadEngine } from '../engine/engine.mjs';
import { addFallbackFont } from '../engine/letters.mjs';
import { Locale } from '../i18n/locale.mjs';
import { cachedStory, draw } from './drawing.mjs';

/**
 * Draws every missing or outdated picture and returns how many there were.
 * @param {import('../site/pages.mjs').Site} site
 * @param {string[]} tags  the languages
 */
export async function drawAll(site, tags) {
  const jobs = tags.flatMap((tag) => site.sims.map((sim) => ({ sim, tag })));
  const counts = await mapInThreads(
    { url: import.meta.url, factory: 'createRenderer', shared: site, activity: 'Illustrating the sims' },
    jobs,
  );
  return counts.reduce((sum, count) => sum + count, 0);
}

/**
 * Runs once per thread. Returns a function that renders one sim's pictures and story in one language.
 * @param {import('../site/pages.mjs').Site} site
 */
export function createRenderer(site) {
  return async ({ sim, tag }) => {
    const engine = await addFallbackFont(await loadEngine(site.buildFolder, sim.id));
    const locale = new Locale(tag);
    const count = draw(engine, site, sim, locale);
    cachedStory(engine, site, sim, locale);
    return count;
  };
}

// What an author pastes into their site: the iframes, and in a book the lines for its nav.

import { INDEX_PAGE } from './select.mjs';

/**
 * @typedef {import('./command.mjs').Request} Request
 * @typedef {import('./report.mjs').Outcome} Outcome
 * @typedef {import('./report.mjs').IsNews} IsNews
 */

/** @type {(request: Request, outcome: Outcome, isNews: IsNews) => string[]} */
export function iframes({ site, choices, earlier, repeatsSnippets }, { sims }, isNews) {
  /** The older formats don't list what was printed. @param {string} id */
  const wasPrinted = (id) => !repeatsSnippets && !earlier?.reported && earlier?.files.includes(`${id}/main.html`);
  const paragraphs = site.forms.flatMap(({ advice, prefix }) => {
    const frames = sims
      .filter(({ id }) => isNews(`${prefix}sims/${id}/main.html`) && !wasPrinted(id))
      .map(({ iframe }) => iframe.replace(' src="', (start) => start + prefix));
    // In a book, each sim has a script of its own that does this.
    const script = `Also paste this once into that page or your layout. It fits the frames to a phone's screen.

<script src="${prefix}sims/shared/embed.js" defer></script>`;
    if (!frames.length) return [];
    return choices.markdown ? [advice, ...frames] : [advice, ...frames, script];
  });
  return site.doubt && paragraphs.length ? [...paragraphs, site.doubt] : paragraphs;
}

/** @type {(request: Request, outcome: Outcome, isNews: IsNews) => string[]} */
export function navLines({ site: { nav, index = INDEX_PAGE } }, { sims, files }, isNews) {
  if (!nav) return [];
  const lessons = sims.map(({ id }) => `${id}/index.md`).filter((path) => files.has(path));
  // With navigation.indexes, a section's first index.md becomes its heading, so that mustn't be a sim's.
  const heading = lessons.length && /^\w+\.md$/.test(index) ? [index] : [];
  const pages = [...heading, ...lessons]
    .map((path) => `sims/${path}`)
    .filter((page) => !nav.entries.includes(page) && isNews(page));
  if (!pages.length) return [];
  const isToml = nav.file.endsWith('.toml');
  const lines = pages.map((page) => (isToml ? `  "${page}",` : `  - ${page}`));
  if (pages[0] !== `sims/${index}` || pages.length < lessons.length)
    return [`Add ${pages.length > 1 ? 'these lessons' : 'this page'} to the nav in ${nav.file}:`, lines.join('\n')];
  const nested = lines.map((line) => `  ${line}`);
  const section = isToml ? ['  { "MicroSims" = [', ...nested, '  ] },'] : ['  - MicroSims:', ...nested];
  return [`Add the lessons to the nav in ${nav.file}:`, section.join('\n')];
}

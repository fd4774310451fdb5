// The iframes that an author pastes into their site.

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

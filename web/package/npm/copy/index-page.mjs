// Puts together a book's index page for the chosen sims, from the pieces in contents.json.

/**
 * @typedef {object} IndexPieces  Markdown in one language, from web/generator/site/index-page.mjs
 * @property {Record<'opening' | 'lecture' | 'warmUp' | 'wrapUp' | 'homework' | 'ending' | 'firstFive', string>} text
 * @property {number} otherMinutes  of the warm-up and the wrap-up
 * @property {Record<string, { item: string, step: string, task: string, inClass: number, atHome: number }>} sims
 */

const SIMS_PER_CLASS = 5;

/**
 * @param {{ indexPage: Record<string, IndexPieces> }} contents
 * @param {{ id: string }[]} sims
 * @param {string} [language]
 * @param {string} [toSims]  the URL of the sims folder from the page's folder, such as "../"
 */
export function indexPage(contents, sims, language = 'en', toSims = '') {
  const { text, otherMinutes, sims: pieces } = contents.indexPage[language] ?? contents.indexPage.en;
  const listed = sims.map(({ id }) => pieces[id]);
  const taught = listed.slice(0, SIMS_PER_CLASS);
  const steps = [text.warmUp, ...taught.map(({ step }) => step), text.wrapUp];
  const blocks = [
    text.opening,
    listed.map(({ item }) => item).join('\n'),
    ...(listed.length > taught.length ? [text.firstFive] : []),
    text.lecture.replace('{minutes}', `${taught.reduce((sum, { inClass }) => sum + inClass, otherMinutes)}`),
    steps.map((step, i) => `${i + 1}. ${step}`).join('\n'),
    text.homework.replace('{minutes}', `${taught.reduce((sum, { atHome }) => sum + atHome, 0)}`),
    ...taught.map(({ task }) => task),
    text.ending,
  ];
  return `${blocks.join('\n\n').replaceAll('{sims}', toSims)}\n`;
}

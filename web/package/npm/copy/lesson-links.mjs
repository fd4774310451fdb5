// A lesson's activities and answers were written for our sizes, amounts and names. In a book with other defaults, the
// links and frames that they describe keep ours, so that the text stays true.

/** A sim's URL in HTML or Markdown, with its query. The last group is there if the link has a target. */
const SIM_URL = /(?<=(?:href|src)="|\]\()(?:main|offline)\.html(\?[^")]*)?(?=(" target=|\)\{ target=)|[")])/g;

/** A recorded run ignores the book's defaults anyway. */
const RUN = /[?&;](do|at)=/;

/** The story and its puzzles word themselves for any amounts and names. */
const STORY = /[?&;](story=1|task=)/;

/**
 * @param {string} page  a lesson, a student page, a worksheet or an answer key
 * @param {string} path  relative to the sims folder
 * @param {string} example  our amounts and names, as in "balance=600&"
 */
export function withOwnSettings(page, path, example) {
  const [id, name] = path.split('/');
  // The key retells the story, and the worksheet has the puzzles' rules.
  const quotesStory = /^(answers|sheet)\./.test(name);
  const separator = name.endsWith('.md') ? '&' : '&amp;';
  // With this parameter, a link starts from our defaults and this example (sims/stage/session/url_settings.hpp).
  const defaults = `defaults=${encodeURIComponent(`${example}name=${id}`)}`;
  return page.replace(SIM_URL, (url, query = '', target = '') => {
    const isActivity = target && !STORY.test(query);
    if (RUN.test(query) || !(isActivity || quotesStory)) return url;
    return `${url}${query ? separator : '?'}${defaults}`;
  });
}

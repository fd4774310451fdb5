// What an author adds to the lists in a book's settings: the lessons, the Markdown extension and the script. An entry is
// written the way that its list is, because a second key with the same name would silently replace the first.

import { INDEX_PAGE } from './select.mjs';

/**
 * @typedef {import('./book.mjs').Book} Book
 * @typedef {import('./settings.mjs').List} List
 * @typedef {import('./command.mjs').Request} Request
 * @typedef {import('./report.mjs').Outcome} Outcome
 * @typedef {import('./report.mjs').IsNews} IsNews
 */

const SCRIPT = 'sims/shared/embed.js';

/** @type {(list: List, entries: string[], heading?: string) => string} */
function formatEntries({ style, indent }, entries, heading) {
  if (style === 'toml') {
    const quoted = entries.map((entry) => `"${entry}"`).join(', ');
    return heading ? `{ "${heading}" = [${quoted}] }` : quoted;
  }
  if (style === 'brackets') return heading ? `{${heading}: [${entries.join(', ')}]}` : entries.join(', ');
  if (style === 'braces' || style === 'mapping') return entries.map((entry) => `${indent}${entry}: {}`).join('\n');
  const lines = entries.map((entry) => `${indent}${heading ? '  ' : ''}- ${entry}`);
  return [...(heading ? [`${indent}- ${heading}:`] : []), ...lines].join('\n');
}

/** @type {(list: List) => string} */
function whereIn({ file, style }) {
  if (style === 'dashes' || style === 'mapping') return file;
  return `${file}, inside its ${style === 'braces' ? 'braces' : 'brackets'} and with a comma between entries`;
}

/** @type {(book: Book, key: string, entry: string, why: string) => string[]} */
function addEntry({ file, lists }, key, entry, why) {
  const list = lists[key];
  if (list) return [`${why} Add this to your ${key} in ${whereIn(list)}:`, formatEntries(list, [entry])];
  if (file.endsWith('.toml')) return [`${why} Add this under [project] in ${file}:`, `${key} = ["${entry}"]`];
  return [`${why} Add this to ${file}:`, `${key}:\n  - ${entry}`];
}

/** @type {(book: Book, request: Request, outcome: Outcome, isNews: IsNews) => string[]} */
function navEntries({ nav, lists }, { site: { index = INDEX_PAGE } }, { sims, files }, isNews) {
  if (!nav || !lists.nav) return [];
  const lessons = sims.map(({ id }) => `${id}/index.md`).filter((path) => files.has(path));
  // With navigation.indexes, a section's first index.md becomes its heading, so that mustn't be a sim's.
  const heading = lessons.length && /^\w+\.md$/.test(index) ? [index] : [];
  const pages = [...heading, ...lessons]
    .map((path) => `sims/${path}`)
    .filter((page) => !JSON.stringify(nav).includes(page) && isNews(page));
  if (!pages.length) return [];
  const isSection = pages[0] === `sims/${index}` && pages.length >= lessons.length;
  return [
    `Add ${pages.length > 1 ? 'these lessons' : 'this page'} to your nav in ${whereIn(lists.nav)}:`,
    formatEntries(lists.nav, pages, isSection ? 'MicroSims' : undefined),
  ];
}

/** @type {(request: Request, outcome: Outcome, isNews: IsNews) => string[]} */
export function bookEntries(request, outcome, isNews) {
  const { book } = request.site;
  if (!book || !request.choices.markdown) return [];
  const paragraphs = navEntries(book, request, outcome, isNews);
  // Without it, a lesson shows text such as "{ .md-button }", so this is repeated on every run.
  if (book.lacksAttrList && outcome.sims.some(({ id }) => outcome.files.has(`${id}/index.md`)))
    paragraphs.push(...addEntry(book, 'markdown_extensions', 'attr_list', 'The lessons need a Markdown extension.'));
  if (book.scripts && !JSON.stringify(book.scripts).includes(SCRIPT) && isNews(SCRIPT))
    paragraphs.push(...addEntry(book, 'extra_javascript', SCRIPT, 'Your own homework pages need a script.'));
  for (const [key, { file, isRepeated }] of Object.entries(book.lists)) {
    if (isRepeated)
      paragraphs.push(
        `Warning: ${file} has ${key} more than once, and only the last one counts. Merge them into one list.`,
      );
  }
  return paragraphs;
}

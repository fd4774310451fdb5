// The chapter. Its text is that of the example book, where a question is a paragraph that begins in bold, followed
// by a sim and a folded answer. Here the three get guesses to choose from, and the parts get a list.

import { text } from './files.mjs';
import { html } from './markdown.mjs';
import { escapeHtml, fill } from './template.mjs';
import { marker } from './words.mjs';

const HEADING = /<h2 id="(.+?)">(.+?)<\/h2>/g;
const QUESTION = /<p><strong>([^<]+)<\/strong>((?:(?!<\/p>).)*)<\/p>\s*<p>(<micro-sim id="(\w+)"[^>]*><\/micro-sim>)<\/p>\s*(?=<details[^>]*?(?: data-guesses="([^"]+)")?>)/gs;

/** @param {import('./path.mjs').Sim[]} sims */
export function chapter(sims) {
  const words = text('examples/book/docs/index.md');
  const page = html(words).replace(QUESTION, (_, question, task, sim, id, guesses) =>
    fill('question.html', { question, task, sim, guesses: guessesOf(id, guesses) }),
  );
  const headings = [...page.matchAll(HEADING)];
  let number = 0;
  const placed = () => `<a class="place" href="#parts">Part ${++number} of ${headings.length}</a>`;
  return fill('chapter.html', {
    title: /^# (.*)/.exec(words)[1],
    count: headings.length,
    parts: headings.map(([, id, title]) => `<li><a href="#${id}">${title}</a></li>`).join('\n'),
    text: marker(sims.flatMap(({ controls }) => controls))(page).replace(HEADING, (_, id, title) => `<h2 id="${id}">${placed()} ${title}</h2>`),
  });
}

/** "Yes!|No": the right guess ends with "!". */
const guessesOf = (id, guesses = '') =>
  (guesses.match(/[^|]+/g) ?? [])
    .map((guess) => {
      const words = escapeHtml(guess.replace(/!$/, ''));
      return `<label><input type="radio" name="${id}" value="${words}"${guess.endsWith('!') ? ' data-right' : ''}> ${words}</label>`;
    })
    .join('\n');

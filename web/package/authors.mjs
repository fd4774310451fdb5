// The zips for book authors: a copy of the sims, the license, and instructions for embedding them.

import { loadAbout } from '../generator/common/about.mjs';
import { bundle } from '../generator/common/bundle.mjs';
import { text } from '../generator/common/files.mjs';
import { html } from '../generator/common/markdown.mjs';
import { withPolicy } from '../generator/common/policy.mjs';
import { fill } from '../generator/common/template.mjs';
import { linkedFontRules } from '../generator/common/typeface.mjs';
import { hashesOf, RECORD, recordOf } from './npm/copy/record.mjs';
import { chosenSims, readContents, selectFiles } from './npm/copy/select.mjs';

const MANUALS = ['embed', 'hosts', 'mkdocs'];

/**
 * Returns a zip's files as a Map from path to content, all inside a folder called `name`.
 * @param {{ name: string, version: string, source: string, choices: import('./npm/copy/select.mjs').Choices }} zip
 */
export async function authorsFiles({ name, version, source, choices }) {
  const copy = selectFiles(source, choices);
  copy.set(RECORD, recordOf({ choices, reported: [] }, hashesOf(copy)));
  const files = new Map([...copy].map(([path, content]) => [`sims/${path}`, content]));
  files.set('LICENSE', text('LICENSE'));
  const style = await bundle('shell-html/styles/reading.css', { minify: true });
  files.set('docs/style.css', style + (await linkedFontRules('../sims/shared/')));
  const sims = chosenSims(readContents(source), choices);
  const example = sims.find(({ id }) => id === 'quorum-calculator').iframe;
  const rows = sims.map((sim) => fill('book-sim.html', { ...sim, sentence: loadAbout(sim.id).sentence }));
  files.set('put-it-into-your-book.html', withPolicy(fill('book.html', { version, example, sims: rows.join('') })));
  const types = copy.has('shared/microsim.d.ts') ? { '../web/microsim.d.ts': '../sims/shared/microsim.d.ts' } : {};
  for (const manual of MANUALS) {
    const linkedTo = (type) =>
      readDoc(manual, { ...types, ...Object.fromEntries(MANUALS.map((each) => [`${each}.md`, `${each}.${type}`])) });
    const [, title] = /^# (.*)/.exec(linkedTo('md'));
    files.set(`docs/${manual}.md`, linkedTo('md'));
    files.set(`docs/${manual}.html`, withPolicy(fill('manual.html', { title, text: html(linkedTo('html')) })));
  }
  return new Map([...files].map(([path, content]) => [`${name}/${path}`, content]));
}

/**
 * Reads a page from docs/ and rewrites its links to their `targets` in the zip. Links to files that aren't in the zip
 * become plain text.
 * @param {string} page
 * @param {Record<string, string>} targets
 */
const readDoc = (page, targets) =>
  text(`docs/${page}.md`).replace(/\[([^\]]+)\]\((?!\w+:|[#/])([^)#]+)(#[^)]*)?\)/g, (_, label, file, fragment = '') =>
    targets[file] ? `[${label}](${targets[file]}${fragment})` : `${label} (see the repository)`,
  );

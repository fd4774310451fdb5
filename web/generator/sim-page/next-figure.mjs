// The link from a figure's own page to the next one in the textbook, whose order a book's class plan has too.
// The last one leads to the chapter.

import { fill } from '../../common/fill.mjs';
import { SPECIFIED } from '../../package/npm/copy/select.mjs';
import { completeTable } from '../i18n/tables.mjs';

/**
 * Returns nothing for a sim that isn't one of the five.
 * @type {(id: string, language: string) => { href: string, label: string } | undefined}
 */
export function nextFigure(id, language) {
  if (!SPECIFIED.includes(id)) return undefined;
  const site = completeTable('site', language);
  const next = SPECIFIED[SPECIFIED.indexOf(id) + 1];
  if (!next) return { href: '../../chapter.html', label: site['figure.to_chapter'] };
  const { title } = completeTable(next, language);
  return { href: `../${next}/main.html`, label: fill(site['figure.next'], { title }, language) };
}

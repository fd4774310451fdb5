// The link from a figure's own page to the next figure. The last one leads to the chapter.

import { fill } from '../../common/fill.mjs';
import { completeTable } from '../i18n/tables.mjs';
import { FIGURE_IDS } from '../site/path.mjs';

/**
 * Returns nothing for a sim that isn't one of the five.
 * @type {(id: string, language: string) => { href: string, label: string } | undefined}
 */
export function nextFigure(id, language) {
  if (!FIGURE_IDS.includes(id)) return undefined;
  const site = completeTable('site', language);
  const next = FIGURE_IDS[FIGURE_IDS.indexOf(id) + 1];
  if (!next) return { href: '../../chapter.html', label: site['figure.to_chapter'] };
  const { title } = completeTable(next, language);
  return { href: `../${next}/main.html`, label: fill(site['figure.next'], { title }, language) };
}

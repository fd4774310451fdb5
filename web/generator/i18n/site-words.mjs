// Collects the site's English text into the flat tables that languages/TAG/site.json and chapter.json translate. The
// allowed markup is **bold**, *emphasis*, `code` and [link text](name).

import { chapterBlocks, collectPieces } from '../site/chapter-text.mjs';
import { conceptData } from '../site/concept-data.mjs';
import { json } from '../common/files.mjs';

/** @type {(prefix: string, words: Record<string, string | undefined>) => [string, string][]} */
const withPrefix = (prefix, words) =>
  Object.entries(words).flatMap(([name, sentence]) => (sentence ? [[`${prefix}.${name}`, sentence]] : []));

/**
 * The English table for site.json. It omits the terms in the glossary, which is translated separately.
 * @returns {Record<string, string>}
 */
export function siteTable() {
  const conceptEntries = ({ id, term, definition, figure }) => [
    ...(definition ? withPrefix(`concept.${id}`, { term, means: definition }) : []),
    ...(figure?.rows ?? []).flatMap((row, i) => row.map((box, j) => [`concept.${id}.figure.${i + 1}.${j + 1}`, box])),
    ...withPrefix(`concept.${id}.figure`, { caption: figure?.caption }),
  ];
  return Object.fromEntries([
    ...Object.entries(json('shell-html/texts.json')),
    ...json('shell-html/data/incidents.json').flatMap(({ id, where, title, question }) =>
      withPrefix(`incident.${id}`, { where, title, question }),
    ),
    ...json('shell-html/data/path.json').map(({ id, title }) => [`part.${id}.title`, title]),
    ...json('shell-html/data/path.json').flatMap(({ sims }) =>
      sims.flatMap(({ id, answer }) => withPrefix(`path.${id}`, { answer })),
    ),
    ...conceptData().flatMap(conceptEntries),
  ]);
}

/**
 * The chapter's text.
 * @returns {Record<string, string>}
 */
export const chapterTable = () =>
  Object.fromEntries(collectPieces(chapterBlocks()).map(({ key, english }) => [key, english]));

// Remembers which of our texts each entry of wording.json changed. An entry names a text or a key, and a release may
// change either one.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {{ section: string, name: string, keys: string[], texts: string[], values?: string[] }} Target
 *   `name` is the entry's left side, each key has the form "TABLE:KEY", and `texts` are their English. `values`
 *   are the placeholders that the entry must keep. Up to 0.13.0, a record didn't list those.
 * @typedef {import('./wording-file.mjs').Section} Section
 */

/** @param {Section} section */
export const sectionId = ({ language, sim }) => `${language}/${sim}`;

/**
 * @param {string} target  the sims folder
 * @param {import('./record.mjs').Copy | undefined} earlier
 * @param {Section[]} sections
 * @returns {Target[]}
 */
export function earlierTargets(target, earlier, sections) {
  if (!earlier) return [];
  if (earlier.wording) return earlier.wording;
  // The record has no such list, but the reworded pages show what each entry changed.
  const pages = earlier.files.filter((path) => path.endsWith('/main.html') && existsSync(join(target, path)));
  return sections.flatMap((section) => {
    const tablesByPage = pages
      .filter((path) => section.sim === 'all' || path === `${section.sim}/main.html`)
      .map((path) => tablesIn(readFileSync(join(target, path), 'utf8'), section.language));
    const byEnglish = new Map(tablesByPage.flatMap(({ html = {} }) => Object.entries(html)));
    const byKey = new Map(
      tablesByPage
        .flatMap(({ html: _, ...tables }) => Object.entries(tables))
        .flatMap(([table, texts]) => Object.entries(texts).map(([key, text]) => [`${table}:${key}`, text])),
    );
    return section.entries.map(([name, sentence]) => {
      const applied = byEnglish.get(name) ?? sentence; // the author may have changed the entry since
      /** @param {Map<string, string>} changes */
      const changedBy = (changes) => [...changes].filter(([, text]) => text === applied).map(([from]) => from);
      return { section: sectionId(section), name, keys: changedBy(byKey), texts: changedBy(byEnglish) };
    });
  });
}

/** @type {(page: string, language: string) => Record<string, Record<string, string>>} */
function tablesIn(page, language) {
  const json = new RegExp(`id="wording-${language}">(.*?)</script>`, 's').exec(page)?.[1];
  return JSON.parse(json ?? '{}');
}

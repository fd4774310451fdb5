// Writes sims/shared/contents.json, which says who needs each file in dist/sims. Every package selects its files from
// this list (web/package/npm/copy/select.mjs).

import { readdirSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { conditionsOfOwn, languageOf } from '../../package/npm/copy/select.mjs';
import { put, root, text } from '../common/files.mjs';
import { isHashedName } from '../common/hashed-names.mjs';
import { Locale } from '../i18n/locale.mjs';
import { LANGUAGES } from '../i18n/tables.mjs';
import { WRITE_A_NODE } from '../sim-page/workbench.mjs';
import { indexPieces } from './index-page.mjs';
import { iframeHtml, neighborLink } from './lesson.mjs';
import { requireSim, simsInOrder } from './path.mjs';

/** @typedef {{ locale: Locale, path: import('./path.mjs').PathEntry[] }} Edition  the sims in order, in one language */

const CONTENTS = 'shared/contents.json';

/** @param {import('./pages.mjs').Site} site  whose sims all have a story */
export function writeContents({ sims, dist }) {
  const folder = join(root, dist, 'sims');
  const paths = readdirSync(folder, { recursive: true })
    .map((path) => path.replaceAll(sep, '/'))
    .filter((path) => path !== CONTENTS && !path.includes('.unfinished-') && statSync(join(folder, path)).isFile())
    .sort();
  const ids = sims.map(({ id }) => id);
  const sourceOf = (isWanted) => paths.flatMap((path) => (isWanted(path) ? text(`${dist}/sims/${path}`) : [])).join();
  const simPages = sourceOf((path) => path.endsWith('/main.html'));
  const otherPages = sourceOf((path) => /\/(?!main\.|offline\.)[\w-]+\.html$/.test(path));

  /** @param {string} name  a file in shared/ */
  function conditionsOfShared(name) {
    const users = sims.filter(({ scriptName }) => scriptName === name);
    if (users.length === 1) return [users[0].id];
    if (/^(workbench|quickjs)/.test(name)) return [WRITE_A_NODE];
    if (name === 'questions.js') return ['lessons'];
    if (name.endsWith('.d.ts')) return ['all'];
    if (name.endsWith('.html')) return name === 'licences.html' ? [] : ['lessons', ...languageOf(name)];
    return isHashedName(name) && otherPages.includes(name) && !simPages.includes(name) ? ['lessons'] : [];
  }

  /** @param {string[]} path  a file in shared/languages/ */
  function conditionsOfTable([tag, ...rest]) {
    if (!rest.length) return ['translations'];
    const table = rest.at(-1).replace('.json', '');
    const owner = table === 'editor' ? WRITE_A_NODE : ids.find((id) => id === table);
    // An English page fetches only its scenarios. The other English tables are a reference for translators.
    const language = tag === 'en' && rest[0] !== 'lessons' ? 'translations' : tag;
    return owner ? [owner, language] : [language];
  }

  const conditionsOf = ([top, name, ...rest]) => {
    if (top !== 'shared') return [top, ...conditionsOfOwn(top, name, rest)];
    return name === 'languages' ? conditionsOfTable(rest) : conditionsOfShared(name);
  };
  const editions = Object.keys(LANGUAGES).map((tag) => translatedPath(sims, new Locale(tag)));
  /** @type {import('../../package/npm/copy/select.mjs').Contents} */
  const contents = {
    languages: LANGUAGES,
    sims: simsInOrder(sims).map((sim) => ({
      id: sim.id,
      title: sim.title,
      height: sim.suggestedHeight,
      iframe: iframeHtml(sim, `sims/${sim.id}/main.html`),
      links: Object.fromEntries(editions.map((edition) => [edition.locale.tag, linksTo(sim.id, edition)])),
    })),
    indexPage: Object.fromEntries(editions.map(({ locale, path }) => [locale.tag, indexPieces(path, locale)])),
    files: Object.fromEntries(paths.map((path) => [path, conditionsOf(path.split('/'))])),
  };
  put(`${dist}/sims/${CONTENTS}`, JSON.stringify(contents));
}

/** @type {(sims: import('./path.mjs').Sim[], locale: Locale) => Edition} */
function translatedPath(sims, locale) {
  const translated = sims.map((sim) => locale.translate(sim));
  return { locale, path: simsInOrder(translated, locale) };
}

/** The links to a lesson, from which a partial copy makes its own chain. @type {(id: string, edition: Edition) => object} */
function linksTo(id, { locale, path }) {
  const link = (rel) => neighborLink(requireSim(path, id), rel, 'index.html', locale);
  return { prev: link('prev'), next: link('next') };
}

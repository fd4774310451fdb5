// The parameters that an author sets for a whole site with --set. The record keeps them, each sim's own module checks
// them, and they go into the sims' pages, where web/page/boot/book.ts reads them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startModule } from '../../../common/start-module.mjs';
import { isColor } from './colors.mjs';
import { withOwnSettings } from './lesson-links.mjs';

/**
 * @typedef {Record<string, string>} Defaults  values by "NAME" for every sim that has it, or by "SIM/NAME" for one
 * @typedef {{ key: string, name: string, value: string }} Default
 * @typedef {{ id: string, title: string }} Sim
 *
 * @typedef {object} Checked
 * @property {Map<string, URLSearchParams>} bySim  the values that each sim accepts
 * @property {Map<string, string>} ownExamples  for each sim with a changed control, our values of the amounts and names
 *   that the author has replaced, as a query
 * @property {string[]} effects  a line for each of those, as the sim shows it
 * @property {string[]} problems
 */

/**
 * The parameters that aren't controls. Each returns what is wrong with a value, or ''.
 * @type {Map<string, (value: string) => string>}
 */
const PAGE_PARAMETERS = new Map();
PAGE_PARAMETERS.set('accent', (value) => (isColor(value) ? '' : 'write a color such as 1565c0 or teal'));
PAGE_PARAMETERS.set('goals', (value) => (/^(0|1|true|false)$/.test(value) ? '' : 'write 0 or 1'));

/** @param {string} key */
const nameOf = (key) => key.slice(key.indexOf('/') + 1);

/** @param {Defaults} defaults */
export const describeDefaults = (defaults) =>
  Object.entries(defaults)
    .map((entry) => entry.join('='))
    .join(' ');

/**
 * Applies --set and --unset. Throws on a mistake that can be found without the sims.
 * @type {(earlier: Defaults, options: import('./arguments.mjs').Options) => Defaults}
 */
export function changeDefaults(earlier, { set, unset }) {
  const missing = unset.find((key) => !Object.hasOwn(earlier, key));
  if (missing) throw new Error(`"${missing}" isn't set; this copy has ${describeDefaults(earlier) || 'no settings'}`);
  for (const [key, value] of Object.entries(set)) {
    const problem = PAGE_PARAMETERS.get(nameOf(key))?.(value);
    if (problem) throw new Error(`${key}=${value} can't be used: ${problem}`);
  }
  const kept = Object.entries(earlier).filter(([key]) => !unset.includes(key));
  return { ...Object.fromEntries(kept), ...set };
}

/** A sim's own value takes the place of the one for all sims. @type {(defaults: Defaults, id: string) => Default[]} */
const defaultsOf = (defaults, id) =>
  Object.entries(defaults)
    .map(([key, value]) => ({ key, name: nameOf(key), value }))
    .filter(({ key, name }) => key === `${id}/${name}` || (key === name && !(`${id}/${name}` in defaults)));

/** Starts the module that a sim's page loads. @type {(files: import('./plan.mjs').Files, source: string, id: string) => ReturnType<typeof startModule>} */
function startSim(files, source, id) {
  const page = `${files.get(`${id}/main.html`)}`;
  /** @param {RegExp} url */
  const read = (url) => readFileSync(join(source, id, url.exec(page)?.[0] ?? ''));
  const font = [...files.keys()].find((path) => path.startsWith('shared/scene-font.')) ?? '';
  return startModule({
    wasm: read(/[\w.-]+\.wasm(?=")/),
    script: `${read(/\.\.\/shared\/microsims\.[\w.-]+/)}`,
    font: readFileSync(join(source, font)),
  });
}

/**
 * Opens the sim with these values together, since one can limit another.
 * @type {(engine: import('../../../module/engine').Engine, values: Default[]) => import('../../../module/engine').OpenedUrl}
 */
function open(engine, values) {
  engine.beginOpening(
    values.map(({ name, value }) => `${name}=${encodeURIComponent(value)}`).join('&'),
    '',
    false,
    false,
  );
  return engine.finishOpening();
}

/**
 * Asks the sim's module about the values for its controls.
 * @param {import('../../../module/engine').Engine} engine
 * @param {Default[]} values
 * @returns {{ names: string[], ownExample: string, results: (Default & { problem?: string, shown: string })[] }} what can
 *   be set, our side of the author's amounts and names, and a result for each value that the sim has a control for
 */
function tryValues(engine, values) {
  const names = open(engine, []).settings.filter((name) => name !== 'program');
  const own = values.filter(({ name }) => names.includes(name));
  const ours = engine.controls();
  const { warnings, example } = open(engine, own);
  const controls = engine.controls();
  const replaced = ours.filter(({ id }) => new URLSearchParams(example).has(id));
  const ownExample = replaced.map(({ id, value }) => `${id}=${encodeURIComponent(`${value}`)}&`).join('');
  const results = own.map((each) => {
    const warning = warnings.find(({ parameter }) => parameter === each.name);
    const { label = each.name, valueText = each.value } = controls.find(({ id }) => id === each.name) ?? {};
    const problem = warning?.kind === 'bad_comma' ? 'write the number without a comma' : warning?.reason;
    return { ...each, problem, shown: `${label}: ${valueText}` };
  });
  return { names, ownExample, results };
}

/** @type {(defaults: Defaults, sims: Sim[], files: import('./plan.mjs').Files, source: string) => Promise<Checked>} */
export async function checkDefaults(defaults, sims, files, source) {
  /** @type {Checked} */
  const checked = { bySim: new Map(), ownExamples: new Map(), effects: [], problems: [] };
  /** What each sim that was asked can set. @type {Map<string, string[]>} */
  const namesBySim = new Map();
  /** @type {{ title: string, key: string, value: string, problem: string }[]} */
  const rejected = [];
  for (const { id, title } of sims) {
    const all = defaultsOf(defaults, id);
    const accepted = all.filter(({ name }) => PAGE_PARAMETERS.has(name));
    if (accepted.length < all.length) {
      const { names, ownExample, results } = tryValues(await startSim(files, source, id), all);
      namesBySim.set(id, names);
      for (const result of results) {
        if (result.problem) {
          rejected.push({ ...result, problem: result.problem, title });
        } else {
          accepted.push(result);
          checked.ownExamples.set(id, ownExample);
          checked.effects.push(`${title} - ${result.shown}`);
        }
      }
    }
    checked.bySim.set(id, new URLSearchParams(accepted.map(({ name, value }) => [name, value])));
  }
  for (const { title, key, value, problem } of rejected) {
    const suited = sims.find(({ id }) => checked.bySim.get(id)?.get(key) === value);
    const remedy = suited ? ` To set it for one sim, write ${suited.id}/${key}=${value}.` : '';
    checked.problems.push(`${title} can't use ${key}=${value}: ${problem.replace(/\.?$/, '.')}${remedy}`);
  }
  for (const key of Object.keys(defaults).filter((each) => !PAGE_PARAMETERS.has(nameOf(each)))) {
    const asked = [...namesBySim].filter(([id]) => key === nameOf(key) || key === `${id}/${nameOf(key)}`);
    if (asked.length && !asked.some(([, names]) => names.includes(nameOf(key))))
      checked.problems.push(unknownSetting(key, asked));
  }
  return checked;
}

/** @type {(key: string, namesBySim: [string, string[]][]) => string} */
function unknownSetting(key, namesBySim) {
  // A sim has dozens of numbered controls, such as cut-1-2, which would bury the others.
  const lines = namesBySim.map(([id, names]) => `\n    ${id}: ${names.filter((name) => !/-\d/.test(name)).join(', ')}`);
  return `There is no setting "${key}". You can set ${[...PAGE_PARAMETERS.keys()].join(', ')} and these:${lines.join('')}`;
}

/** @type {(files: import('./plan.mjs').Files, defaults: Defaults, checked: Checked) => void} */
export function addDefaults(files, defaults, { bySim, ownExamples }) {
  for (const [path, content] of files) {
    const [id, name = ''] = path.split('/');
    if (id === 'shared' && isPage(name, 'results')) files.set(path, withAccent(`${content}`, defaults.accent));
    const values = bySim.get(id);
    if (!values || !`${values}`) continue;
    if (name === 'main.html' || name === 'offline.html') {
      files.set(path, withSettings(`${content}`, values));
    } else if (isPage(name, 'parameters')) {
      files.set(path, withDefaultColumn(`${content}`, values));
    } else if (name === 'index.md' || isPage(name, 'index', 'students', 'sheet', 'answers')) {
      const example = ownExamples.get(id);
      const lesson = example === undefined ? `${content}` : withOwnSettings(`${content}`, path, example);
      files.set(path, name === 'index.md' ? lesson : withAccent(lesson, values.get('accent')));
    }
  }
}

/** Whether the file is one of these pages, in any language. @type {(name: string, ...pages: string[]) => boolean} */
const isPage = (name, ...pages) => name.endsWith('.html') && pages.includes(name.split('.')[0]);

/** @type {(page: string, values: URLSearchParams) => string} */
function withSettings(page, values) {
  // It must precede the scripts, which can run before the rest of the page is parsed.
  const element = `<meta name="microsim-settings" content="${`${values}`.replaceAll('&', '&amp;')}">\n    `;
  return page.replace(/(?=<title>)/, element);
}

/** @type {(page: string, accent?: string | null) => string} */
const withAccent = (page, accent) => (accent ? withSettings(page, new URLSearchParams({ accent })) : page);

/** Corrects the last cell of each setting's row in parameters.html. @type {(page: string, values: URLSearchParams) => string} */
const withDefaultColumn = (page, values) =>
  page.replace(
    /(<tr>\s*<td><code>([\w-]+)<\/code>(?:(?!<\/tr>).)*<td>).*?(?=<\/td>\s*<\/tr>)/gs,
    (row, start, name) => {
      const text = values.get(name)?.replace(/[&<]/g, (character) => `&#${character.charCodeAt(0)};`);
      return text ? `${start}<code>${text}</code>` : row;
    },
  );

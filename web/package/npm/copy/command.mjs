// The `copy` command, which the npm package and tools/copy share.

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { findEarlierCopy, isMkDocs, mkDocsSettings } from './earlier.mjs';
import { chosenSims, EVERYTHING, EXTRAS, readContents, selectFiles } from './select.mjs';
import { writeCopy } from './write.mjs';

export const HELP = `distributed-data-microsims copy FOLDER [OPTIONS]

Copies sims to FOLDER/sims, and prints an iframe for each. FOLDER has your site's static files: "docs" with MkDocs,
"public" with Vite, Next.js and Nuxt, "static" with SvelteKit and Docusaurus.

  --sims=ID,ID       only these sims, in English. "specified" means the textbook's five, and "all" means all.
  --languages=de,es  adds these languages, or "all"
  --lessons          adds the student pages and worksheets, and in MkDocs the lesson plans without their answers
  --answers          also adds the lesson plans with their answers
  --offline          adds each sim as a single file, which opens from a disk

--sims replaces the choices of an earlier copy, and the other options by themselves add to them. Without options,
it upgrades the earlier copy, or copies everything if there is none.`;

/**
 * @typedef {import('./select.mjs').Choices} Choices
 * @typedef {{ sims: string[], languages: string[] }} Names
 * @typedef {{ folder: string, choices: Choices, earlier?: import('./earlier.mjs').Copy }} Request
 */

/**
 * Works out what to copy, without writing anything. Throws if the arguments are wrong.
 * @param {string[]} args
 * @param {Names} known
 * @returns {Request}
 */
export function readRequest(args, known) {
  const { folders, given } = parseArguments(args);
  if (folders.length !== 1) throw new Error('copy takes one folder, as in: copy docs --sims=specified');
  const [folder] = folders;
  requireFolder(folder);
  const earlier = findEarlierCopy(join(folder, 'sims'), known.sims);
  const hasOptions = args.length > 1;
  const nothing = { sims: given.sims.length ? [] : ['all'], languages: [], extras: [] };
  const base = given.sims.length ? nothing : (earlier?.choices ?? (hasOptions ? nothing : EVERYTHING));
  const both = (kind) => [...new Set([...base[kind], ...given[kind]])];
  const choices = {
    sims: both('sims'),
    languages: both('languages'),
    extras: both('extras'),
    markdown: base.markdown ?? (isMkDocs(folder) || !!earlier?.choices.markdown),
  };
  requireKnown('sim', choices.sims, ['specified', 'all', ...[...known.sims].sort()]);
  requireKnown('language', choices.languages, ['all', ...known.languages]);
  return { folder, choices, earlier };
}

/** @param {string[]} args */
function parseArguments(args) {
  const folders = [];
  const given = { sims: [], languages: [], extras: [] };
  for (const rest = [...args]; rest.length; ) {
    const argument = rest.shift();
    const [, list, value] = /^--(sims|languages)(?:=(.*))?$/s.exec(argument) ?? [];
    if (list) given[list].push(...(value ?? rest.shift() ?? '').split(',').map((name) => name.trim()));
    else if (EXTRAS.some((extra) => argument === `--${extra}`)) given.extras.push(argument.slice(2));
    else if (!argument.startsWith('-')) folders.push(argument);
    else requireKnown('option', [argument], ['--sims=ID,ID', '--languages=TAG,TAG', ...EXTRAS.map((e) => `--${e}`)]);
  }
  return { folders, given };
}

/** @type {(kind: string, names: string[], allowed: string[]) => void} */
function requireKnown(kind, names, allowed) {
  const unknown = names.find((name) => !allowed.includes(name));
  if (unknown !== undefined) throw new Error(`there is no ${kind} "${unknown}"; choose from ${allowed.join(', ')}`);
}

/** @param {string} folder */
function requireFolder(folder) {
  const isFolder = (path) => existsSync(path) && statSync(path).isDirectory();
  if (isFolder(folder)) return;
  const parent = dirname(folder);
  const others = (isFolder(parent) ? readdirSync(parent) : [])
    .filter((name) => !/^(\.|node_modules$)/.test(name))
    .map((name) => join(parent, name))
    .filter(isFolder);
  const choice = others.length ? `choose from ${others.join(', ')}, or ` : '';
  throw new Error(`there is no folder "${folder}"; ${choice}create it first if the name is right`);
}

/**
 * Copies the sims, and returns the report for the author.
 * @param {string} source  the build's sims folder
 * @param {Request} request
 */
export function copy(source, { folder, choices, earlier }) {
  const target = join(folder, 'sims');
  if (existsSync(target) && realpathSync(target) === realpathSync(source))
    throw new Error(`${target} is the folder that the sims are copied from; choose another`);
  const contents = readContents(source);
  const files = selectFiles(source, choices, contents);
  writeCopy(target, choices, files, earlier?.files ?? []);

  const sims = chosenSims(contents, choices);
  const removed = earlier ? chosenSims(contents, earlier.choices).filter((sim) => !sims.includes(sim)) : [];
  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0);
  const { prefix, advice } = pathFromPages(folder);
  return [
    `The sims are in ${target}: ${files.size + 1} files, ${(bytes / 1e6).toFixed(1)} MB (${describe(choices)}).`,
    ...(removed.length ? [`Removed, because --sims leaves them out: ${removed.map(({ id }) => id).join(', ')}`] : []),
    advice,
    ...sims.map(({ iframe }) => iframe.replace(' src="', `$&${prefix}`)),
  ].join('\n\n');
}

/** The options that make this copy. @param {Choices} choices */
const describe = ({ sims, languages, extras }) =>
  [`--sims=${sims}`, ...(languages.length ? [`--languages=${languages}`] : []), ...extras.map((e) => `--${e}`)].join(
    ' ',
  );

/** What goes before "sims/" in an iframe's URL, and for which pages that holds. @param {string} folder */
function pathFromPages(folder) {
  const settings = mkDocsSettings(folder);
  const deeper = 'add one ../ for each folder below that';
  if (settings !== undefined && !/^use_directory_urls *[:=] *(false|no|off)/im.test(settings)) {
    const [index, page, chapter] = ['index.md', 'page.md', 'page/index.md'].map((name) => join(folder, name));
    return {
      prefix: '../',
      advice: `Paste an iframe into ${page} or ${chapter}, and ${deeper}.\nIn ${index}, remove the ../`,
    };
  }
  if (settings === undefined && /^(public|static)$/.test(basename(resolve(folder))))
    return {
      prefix: '/',
      advice: "Paste an iframe into any page. If your site's URL has a path, put it before /sims/.",
    };
  return { prefix: '', advice: `Paste an iframe into a page in ${folder}, and ${deeper}.` };
}

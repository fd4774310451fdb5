// Recognizes the placeholders that the MicroSim book tools (dmccreary/claude-skills) put into the folder of a sim that
// nobody has built yet. A file is one only as long as it's exactly what a tool wrote: a template with its blanks filled in.

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { simplified } from './arguments.mjs';
import { isWithinSizeLimit } from './limits.mjs';
import { hashOf } from './record.mjs';

const FILES = ['main.html', 'index.md', 'metadata.json'];

/** The fingerprints that takeApart() gives for the tools' files, in each of their versions up to July 2026. */
export const TEMPLATES = new Set([
  // scaffold-microsims-from-todo.py
  '06694f789dec852b',
  '91b05bdc51849e11',
  '49454e1b7611a87c',
  '6a6b2b76af3faccb',
  'da229751a94c1c45',
  '2f24293b35835ccb',
  '851a8588c311ea59',
  // generate-sim-scaffold.py
  '3d650f639ef6e165',
  '4e8a46ff993dbdf2',
  '886a7815af6dc088',
  '246b31b67f22f33b',
  '61e8303c9f9046da',
]);

/** The blanks that a tool fills with the specification's own words. An author might reword these in place. */
const PROSE = [
  /(?<=^title: |^# |^ *<(?:title|h1)>)(?:(?! using |<\/).)+/gm,
  /(?<=^description: (?!Interactive )|Learning Objective(?::<\/strong> |\n\n))(?:(?!<\/p>).)+/gm,
  /(?<=^ {2}"(?:title|description)": "(?!Interactive MicroSim for )).*(?=",$)/gm,
  /(?<=^```text\n).*?(?=\n```\n\n## Related)|(?<=SPECIFICATION \(from chapter index\.md\):\n).*?(?=-->)/gms,
];

/** The other blanks: the library, the level, the chapter, the date and the book's own details. */
const DETAILS = [
  /(?<=^(?:library|bloom_level): |(?:Library|Bloom \w+):(?:\*\*|<\/strong>) | using ).*/gm,
  /(?<=^description: Interactive ).* MicroSim for(?= \.$)|(?<=\[)Chapter [\d?]+: .*\/index\.md(?=\)\.?$)/gm,
  /(?<=<iframe src=")\S*(?=sims\/)|^ *<(?:script src|link rel="stylesheet" href)="https:.*\n/gm,
  /(?<="(?:date|creator|author|language|rights|library|framework|bloom\w+|chapter\w*)": ).*/g,
  /(?<="subject": \[)[^\]]*/g,
];

/** @param {string} file */
const textOf = (file) =>
  statSync(file, { throwIfNoEntry: false })?.isFile() && isWithinSizeLimit(file)
    ? readFileSync(file, 'utf8').replaceAll('\r\n', '\n')
    : '';

/** Splits a file into the fingerprint of its template, and the prose that fills the blanks. @param {string} file */
export function takeApart(file) {
  const id = basename(dirname(file));
  let text = textOf(file);
  const prose = PROSE.flatMap((blank) => text.match(blank) ?? []);
  for (const blank of PROSE) text = text.replace(blank, '');
  const [title] = prose;
  for (const name of title ? [id, title, title.toLowerCase()] : []) text = text.replaceAll(name, '');
  for (const blank of DETAILS) text = text.replace(blank, '');
  return { fingerprint: hashOf(text), prose };
}

/** Only the letters and digits of a text, which each format escapes and indents in its own way. @param {string} text */
const lettersOf = (text) => simplified(text.replace(/\\(u\w{4}|[nt])|[^\0-~]/g, ''));

/** @type {(file: string) => boolean} */
export function isPlaceholder(file) {
  const [folder, name] = [dirname(file), basename(file)];
  const id = basename(folder);
  if (name === `${id}.png`) return isPlaceholder(join(folder, 'main.html')); // its screenshot
  // One tool writes a page that only loads this script, so that page is finished once the script is there.
  if (!FILES.includes(name) || (name === 'main.html' && textOf(join(folder, `${id}.js`)))) return false;
  const { fingerprint, prose } = takeApart(file);
  // Prose that nobody has reworded is also in the specification, or in another of the tool's files.
  const others = [...FILES.filter((other) => other !== name), `../TODO/${id}.json`];
  const source = lettersOf(others.map((other) => textOf(join(folder, other))).join());
  return TEMPLATES.has(fingerprint) && prose.every((words) => source.includes(lettersOf(words)));
}
